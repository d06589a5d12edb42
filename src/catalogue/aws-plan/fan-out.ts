// The consumers of one SQS queue compete for its messages. Where each must get them all, an SNS topic copies them to a queue for each.
import { referencesOf, type Architecture, type Component } from '../../model/index.js';
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { FanOutPlan, ManagedPlan, QueuePlan, UsePlan } from '../aws-resources/managed-services.js';
import { alarmText } from '../aws-resources/texts.js';
import { permissionsFor } from '../aws-resources/permissions.js';
import type { AlarmPlan, Origin, Placement, Plan, RegionPlan, ServicePlan } from '../aws-resources/plan.js';
import { callGraph, callsIn } from '../contracts/call-graph.js';
import { viewAt, viewsOf } from '../contracts/view.js';
import { checkSharedQueue, checkSubscribers } from '../kinds/messaging/message_queue/misrouting.js';
import { subscribersOf } from '../kinds/messaging/message_queue/subscribers.js';
import { recording } from '../plan-parts/note.js';
import { isLog } from '../plan/stores.js';

export function withFanOut(region: RegionPlan, architecture: Architecture, context: PlanContext): RegionPlan {
  noteOtherQueues(region, architecture, context);
  return region.managed.reduce((next, each) => (each.is === 'queue' ? planQueue(next, each, architecture, context) : next), region);
}

/** The key of a component, with those of its topic and of the queues of its consumers. */
export function keysWithFanOut({ regions }: Plan, { key, component }: Origin): string[] {
  const topics = regions.flatMap(({ managed }) => managed.filter((each) => each.is === 'topic'));
  return [key, ...topics.flatMap(({ origin, queues }) => (origin.component === component ? [origin.key, ...queues] : []))];
}

/** The rows of the topics in the table of components. */
export function fanOutPlacements({ managed }: RegionPlan): Placement[] {
  return managed.flatMap(({ is, origin }) => (is === 'topic' ? { origin, built: 'SNS topic, with an SQS queue for each consumer' } : []));
}

function planQueue(region: RegionPlan, planned: QueuePlan, architecture: Architecture, context: PlanContext): RegionPlan {
  const { origin } = planned;
  const component = context.find(origin.component);
  if (!component) return region;
  const consumers = [...region.services, ...region.managed.filter((each) => each.is === 'function')]
    .filter(({ uses }) => uses.some(({ key, actions }) => key === origin.key && actions.includes('sqs:ReceiveMessage')))
    .map((each) => each.origin);
  const before = context.previous(component, planned.fifo ? 'fifo_queue' : 'queue');
  // Behind a topic, the waiting messages belong to one consumer.
  const isKept = before.fanOut !== undefined || consumers.some(({ key }) => key === before.consumer);
  const consumer = (isKept ? before.consumer : undefined) ?? consumers[0]?.key;
  const queue: QueuePlan = { ...planned, ...(consumer !== undefined && { consumer }) };
  const all = subscribersOf(architecture, component.id);
  const readers = envelopeReaders(component.id, context);
  const isNamed = namesTopic(region, component.id);
  const isStated = readers.length > 0 || isNamed;
  const ids = consumers.map((each) => each.component);
  if (all.length === 0 && !isStated && before.fanOut === undefined) {
    const refusal = checkSharedQueue(architecture, component.id, ids);
    if (refusal) context.note(component, refusal, 'broken');
    else if (consumers.length > 1)
      context.note(component, 'Its consumers share one queue, so each of them can get the messages of any flow.');
    return { ...region, managed: region.managed.map((each) => (each === planned ? queue : each)) };
  }
  const fanOut = before.fanOut ?? (before.deadLetters === undefined ? 'new' : 'added');
  const prefix = origin.variablePrefix.toUpperCase();
  const old = fanOut === 'added' ? ` A message to \`${prefix}_QUEUE_URL\` reaches only one of them.` : '';
  const reason = all.length === 0 && isStated ? 'its programs are written for SNS' : 'each consumer has its own queue';
  const warning = fanOut === 'added' && before.fanOut === undefined ? 'action' : undefined;
  context.note(
    component,
    `Publishers must send to the SNS topic in \`${prefix}_TOPIC_ARN\`, because ${reason}.${all.length === 0 && isStated ? '' : old}`,
    warning,
  );
  if (warning && all.length > 0) {
    const message = `It gets an SNS topic. Until its publishers send to \`${prefix}_TOPIC_ARN\`, their messages reach only one consumer.`;
    context.note(component, recording({ name: 'topic', value: 'added', effect: 'address' }, message));
  }
  if (all.length === 0 && isStated) context.note(component, 'Its topic gives each consumer every message. `cost()` leaves it out.');
  else if (all.length === 0)
    context.note(component, 'It keeps the topic of an earlier export, which gives each consumer every message. `cost()` leaves it out.');
  if (isNamed) noteEventFormats(component, context);
  const refusal = checkSubscribers(architecture, component.id, ids);
  if (refusal) context.note(component, refusal, 'broken');
  return withTopic(region, { ...queue, fanOut }, consumers, context);
}

/**
 * Checks the queues that are no SQS queue of the plan. Lambda passes every record of a log to its function, while a program with a client of
 * its own selects its records, or binds its own queue to get copies.
 */
function noteOtherQueues({ services, managed }: RegionPlan, architecture: Architecture, context: PlanContext): void {
  const functions = managed.filter((each) => each.is === 'function' && each.sources.length > 0);
  for (const { id, component } of viewsOf(architecture, 'message_queue')) {
    if (managed.some(({ is, origin }) => is === 'queue' && origin.component === id)) continue;
    const callees = callGraph(architecture).callees(id);
    const readers = (isLog(component) ? functions : services)
      .map(({ origin }) => origin.component)
      .filter((each) => callees.includes(each));
    if (!isLog(component) && subscribersOf(architecture, id).length > 0) continue;
    const refusal = (isLog(component) ? checkSubscribers : checkSharedQueue)(architecture, id, readers);
    if (refusal) context.note(component, refusal, 'broken');
  }
}

/** True if a program has the topic of a queue in its `env`. Its code then publishes to SNS. */
function namesTopic({ services, managed }: RegionPlan, queue: string): boolean {
  return [...services, ...managed.filter((each) => each.is === 'function')]
    .flatMap(({ program }) => program.templates ?? [])
    .flatMap(([, template]) => referencesOf(template))
    .some(({ component, attribute }) => component === queue && attribute === 'topic_arn');
}

/** Code for SNS reads one of three formats, and only the design can say which. */
function noteEventFormats(queue: Component, context: PlanContext): void {
  const calls = context.design.flows.flatMap(callsIn).filter(({ from }) => from === queue.id);
  for (const [to, own] of Map.groupBy(calls, (call) => call.to)) {
    if (own.some(({ options }) => options.envelope !== undefined)) continue;
    const direct = viewAt(context.design, to, 'function')
      ? ' A handler that reads `Records[].Sns` must read `Records[].body` instead.'
      : '';
    const message = `\`${to}\` gets each plain message from SQS. Write \`envelope: on\` on its call if it reads the notification of SNS, or else \`envelope: off\`.${direct}`;
    context.note(queue, message, 'action');
  }
}

/** The consumers of a queue that read the notification of SNS. */
function envelopeReaders(queue: string, { design }: PlanContext): string[] {
  const calls = design.flows.flatMap(callsIn).filter(({ from, options }) => from === queue && options.envelope);
  return [...new Set(calls.map(({ to }) => to))];
}

function withTopic(region: RegionPlan, queue: QueuePlan, consumers: readonly Origin[], context: PlanContext): RegionPlan {
  const { origin, fifo } = queue;
  const copies = new Map(consumers.filter(({ key }) => key !== queue.consumer).map((each) => [each.key, copyFor(queue, each, context)]));
  const queueOf = ({ key }: Origin): string => copies.get(key)?.origin.key ?? origin.key;
  const readers = envelopeReaders(origin.component, context);
  const enveloped = consumers.filter(({ component }) => readers.includes(component)).map(queueOf);
  const topic: FanOutPlan = {
    is: 'topic',
    origin: { ...origin, key: context.newKey(`${origin.key}_topic`) },
    port: null,
    fifo,
    queues: consumers.length > 0 ? consumers.map(queueOf) : [origin.key],
    ...(enveloped.length > 0 && { enveloped }),
  };
  const usesOf = (caller: Pick<ServicePlan, 'origin' | 'uses'>): UsePlan[] =>
    caller.uses.flatMap((use) => {
      if (use.key !== origin.key) return use;
      const publish = use.actions.includes('sqs:SendMessage') ? [permissionsFor(topic, new Set(['write'] as const))] : [];
      // A publisher that was written for the queue keeps working until its next release.
      if (queue.fanOut === 'added') return [{ ...use, key: queueOf(caller.origin) }, ...publish];
      const receive = { ...permissionsFor(queue, new Set(['consume'] as const)), key: queueOf(caller.origin) };
      return consumers.includes(caller.origin) ? [receive, ...publish] : publish;
    });
  const managed = region.managed.flatMap((each): ManagedPlan | ManagedPlan[] => {
    if (each.origin.key === origin.key) return [queue, ...copies.values(), topic];
    if (each.is === 'schedule' && each.target === origin.key) return { ...each, target: topic.origin.key };
    if (each.is !== 'function') return each;
    const sources = each.sources.map((source) => (source.key === origin.key ? { ...source, key: queueOf(each.origin) } : source));
    return { ...each, uses: usesOf(each), sources };
  });
  const watching = region.alarms.filter(({ watches }) => watches === origin.key);
  const alarms = [...copies].flatMap(([consumer, copy]) =>
    watching.map((alarm): AlarmPlan => ({
      ...alarm,
      key: context.newKey(`${alarm.key}_${consumer}`),
      watches: copy.origin.key,
      description: alarmText(`${alarm.description} (${copy.origin.component})`),
    })),
  );
  const services = region.services.map((each) => ({ ...each, uses: usesOf(each) }));
  return { ...region, services, managed, alarms: [...region.alarms, ...alarms] };
}

/** The queue of a further consumer, which gets it in the same variable. */
function copyFor(queue: QueuePlan, consumer: Origin, context: PlanContext): QueuePlan {
  const { origin } = queue;
  const key = context.newKey(`${origin.key}_${consumer.key}`);
  return { ...queue, origin: { ...origin, key, component: `${origin.component}@${consumer.component}` }, consumer: consumer.key };
}
