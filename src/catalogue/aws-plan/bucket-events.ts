// The calls of a bucket are rules of EventBridge. Notifications of S3 itself allow one target for an event, and no FIFO queue.
import type { Component } from '../../model/index.js';
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { BucketEventPlan, BucketPlan, ManagedPlan } from '../aws-resources/managed-services.js';
import { accessOf } from '../aws-resources/permissions.js';
import type { RegionPlan } from '../aws-resources/plan.js';
import { rowsAfter, callRowsOf, type CallRow } from '../contracts/call-table.js';
import { isChangingCall } from '../contracts/data-calls.js';
import { keyFiltersOf, type KeyFilter } from '../contracts/event-calls.js';
import { caused, refusing } from '../plan-parts/note.js';
import { detachedText, type Border } from './border.js';

const ACTIONS: Partial<Record<ManagedPlan['is'], string>> = {
  function: 'lambda:InvokeFunction',
  queue: 'sqs:SendMessage',
  topic: 'sns:Publish',
  stream: 'kinesis:PutRecord',
};

/** The calls of a bucket to one callee. */
interface Calls {
  readonly to: string;
  readonly rows: readonly CallRow[];
}

export function withBucketEvents(region: RegionPlan, border: Border, context: PlanContext): RegionPlan {
  const managed = region.managed.map((each) => {
    if (each.is !== 'bucket') return each;
    const events = [...callsOf(each, context)].flatMap(([to, rows]) => eventOf(each, { to, rows }, region, border, context) ?? []);
    return events.length > 0 ? { ...each, events } : each;
  });
  return { ...region, managed };
}

/** The calls of a bucket, by their callee. A connection outside flows has none. */
function callsOf({ origin: { component } }: BucketPlan, { design }: PlanContext): Map<string, readonly CallRow[]> {
  const rows = design.flows.flatMap(callRowsOf).filter(({ call }) => call.from === component);
  const connections = design.connections.filter(({ from }) => from === component);
  return new Map<string, readonly CallRow[]>([
    ...connections.map(({ to }) => [to, []] as const),
    ...Map.groupBy(rows, ({ call }) => call.to),
  ]);
}

function eventOf(
  { origin, replicatesTo }: BucketPlan,
  { to, rows }: Calls,
  { managed }: RegionPlan,
  border: Border,
  context: PlanContext,
): BucketEventPlan | null {
  const bucket = context.find(origin.component);
  const callee = context.find(to);
  if (!bucket || !callee) return null;
  // The topic of a queue follows the queue.
  const target = managed.findLast((each) => each.origin.component === to);
  const action = target && ACTIONS[target.is];
  const operations = rows.map(({ parent }) => parent?.call.operation ?? null);
  const refuse = (reason: string): null => {
    context.note(bucket, `Nothing is built for its call to \`${to}\`, because ${reason}.`);
    return null;
  };
  if (!target || !action) return refuse('its events reach only functions, SQS and Kinesis in its region');
  if (target.is === 'topic' && target.fifo) return refuse('EventBridge cannot publish to a FIFO topic');
  if (rows.some(({ call }) => call.mode === 'sync')) return refuse('S3 waits for no answer: write `~>`');
  if (accessOf({ operations }).has('read')) return refuse('S3 has no event for a read');
  const other = border.outside(origin) ?? border.outside(target.origin);
  if (other) {
    context.note(border.outside(origin) ? callee : bucket, detachedText(other), 'broken');
    return null;
  }
  context.note(bucket, `EventBridge passes its changes to \`${to}\`, at least once and in any order. \`cost()\` leaves these events out.`);
  if (replicatesTo.length > 0)
    context.note(bucket, 'Its replica sends no events, also after a failover: each copied object would be one.', 'action');
  return {
    key: context.newKey(`${origin.key}_${context.originOf(callee).key}_events`),
    target: target.origin.key,
    action,
    keys: filtersOf(bucket, { to, rows }, context).map(patternOf),
    sendsRecords: sendsRecords(bucket, { to, rows }, context),
    messageGroup: target.is === 'queue' && target.fifo ? origin.key : null,
  };
}

/** The filters of all calls to a target. Empty for all objects. */
function filtersOf(bucket: Component, { to, rows }: Calls, context: PlanContext): KeyFilter[] {
  const writesBack =
    rows.flatMap(rowsAfter).some(({ call }) => call.to === bucket.id && isChangingCall(call)) ||
    (rows.length === 0 && context.callsFrom(to).some((edge) => edge.to === bucket.id));
  const stated = rows.map(({ call }) => keyFiltersOf(call));
  const isOpen = stated.length === 0 || stated.some((each) => each.length === 0);
  if (isOpen && writesBack) {
    const message = `The results of \`${to}\` in the same bucket would start it again. Write a \`key_prefix\` or \`key_suffix\` on \`${bucket.id} ~> ${to}\`${rows.length === 0 ? ' in a flow' : ''}.`;
    context.note(bucket, refusing({ type: 'misrouting' }, caused({ type: 'object keys', to }, message)), 'broken');
  }
  if (isOpen) return [];
  const filters = stated.flat();
  const isAll = filters.some(({ prefix, suffix }) => prefix + suffix === '');
  if (writesBack && isAll)
    context.note(bucket, `The results of \`${to}\` start it again. Its code must ignore them, or it runs without end.`, 'action');
  else if (writesBack) context.note(bucket, `A result of \`${to}\` whose key matches its filter starts it again.`);
  return isAll ? [] : [...new Map(filters.map((each) => [JSON.stringify(each), each])).values()];
}

/** An object matches any pattern of a list, so a start and an end together need a wildcard. */
function patternOf({ prefix, suffix }: KeyFilter): BucketEventPlan['keys'][number] {
  if (suffix === '') return { prefix };
  if (prefix === '') return { suffix };
  return { wildcard: [prefix, suffix].map((text) => text.replaceAll(/[*\\]/g, String.raw`\$&`)).join('*') };
}

function sendsRecords(bucket: Component, { to, rows }: Calls, context: PlanContext): boolean {
  if (rows.some(({ call }) => call.options.envelope === true)) return false;
  context.note(
    bucket,
    `\`${to}\` gets the \`Records\` of S3, always with the name \`ObjectCreated:Put\`. Their key is that of EventBridge, so test one with \`+\` or \`%\`. For the event of EventBridge, write \`envelope: on\` on the call.`,
  );
  return true;
}
