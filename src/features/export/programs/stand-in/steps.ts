// Translates the steps of a flow into those of a stand-in.
import { forwardingOf, guardScopeInProgram } from '../../../../analysis/compile/index.js';
import { memoiseByObject } from '../../../../base/index.js';
import { callBatchingsOf } from '../../../../catalogue/contracts/batching.js';
import { callRowsOf, meanRunsOfBlock, rowsAfter, stepsAfterFailure, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { isChangingCall } from '../../../../catalogue/contracts/data-calls.js';
import { keyFiltersOf } from '../../../../catalogue/contracts/event-calls.js';
import { breakerOf } from '../../../../catalogue/contracts/primitives/circuit-breaker.js';
import { recordSize } from '../../../../catalogue/contracts/record-size.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { bypassesCache, isLookup } from '../../../../catalogue/kinds/data/cache/calls.js';
import { exclusiveWays, isKind, type CallStep, type Component, type Flow, type FlowStep } from '../../../../model/index.js';
import { isApplication } from '../software.js';
import { amountsOf, bytesOf, callId, itemTimeOf, keysOf, limitedBytes, networkOf, replicaShare, timeOf, waitFieldOf } from './calls.js';
import { isProxy } from './clients.js';
import type { Call, Step } from './program/service.js';
import type { Scene } from './scene.js';
import { noteOptions } from './unplayed.js';
import { isStandIn } from './workloads.js';

/** The calls of a stand-in to one component. `isReal` is false when it imitates all of them. */
export interface Use {
  readonly rows: Set<CallRow>;
  isReal: boolean;
}

export interface Place {
  readonly scene: Scene;
  readonly self: Component;
  readonly flow: Flow;
  /** Collects the callees. */
  readonly uses: Map<Component, Use>;
  /** True behind an imitated component, whose callees the stand-in cannot reach. */
  readonly isImitated?: boolean;
  /** The timeout of calls without their own. */
  readonly timeout?: number | undefined;
}

const rowsByCall = memoiseByObject((flow: Flow) => new Map(callRowsOf(flow).map((row) => [row.call, row])));

export function stepsOf(steps: readonly FlowStep[], place: Place): Step[] {
  return steps.flatMap((step): Step | Step[] => {
    switch (step.step) {
      case 'call':
        return callSteps(step, place);
      case 'parallel':
        return {
          do: 'parallel',
          steps: stepsOf(step.branches, place).map((each) => (each.do === 'repeat' ? { ...each, atOnce: true } : each)),
        };
      case 'chance':
        return { do: 'chance', probability: meanRunsOfBlock(step), steps: stepsOf(step.steps, place) };
      case 'choice':
        return {
          do: 'choice',
          steps: exclusiveWays(step).map((way) => ({ do: 'chance', probability: meanRunsOfBlock(way), steps: stepsOf(way.steps, place) })),
        };
      case 'repeat':
        return { do: 'repeat', times: meanRunsOfBlock(step), steps: stepsOf(step.steps, place) };
      case 'transaction': {
        const inside = stepsOf(step.steps, place);
        const database = place.scene.find(step.database);
        return database && use(database, place) ? { do: 'transaction', to: database.id, steps: inside } : inside;
      }
    }
  });
}

/** Returns true when the stand-in really calls the component. */
export function use(callee: Component, { uses, scene, self, isImitated }: Place, row?: CallRow): boolean {
  const isReal = !isImitated && scene.isLinked(self, callee) && scene.clientOf(callee) !== undefined;
  const known = uses.get(callee) ?? { rows: new Set(), isReal };
  known.isReal ||= isReal;
  if (row) known.rows.add(row);
  uses.set(callee, known);
  return isReal;
}

function callSteps(call: CallStep, place: Place): Step[] {
  const { scene, self, flow } = place;
  const row = rowsByCall(flow).get(call);
  const callee = scene.find(call.to);
  if (!row || !callee) return [];
  noteOptions(call, self, scene);
  const steps = [call.isPush ? pushOf(call, place) : locked(callOf(row, callee, place), row, callee, scene)];
  const store = scene.find(call.options.outbox ?? '');
  if (!store) return call.mode === 'async' ? [{ do: 'background', steps }] : steps;
  scene.note(self.id, 'Its stand-in relays the `outbox` from memory, so a crash loses the unsent messages.');
  const insert = callOf(outboxWrite(row, store), store, place);
  return [{ do: 'outbox', row: { ...insert, keys: { name: 'outbox', count: 2 ** 48, exponent: 0 } }, steps }];
}

/** The write of the message of a call to its `outbox`. */
export function outboxWrite(row: CallRow, { id: to }: Component): CallRow {
  const { from, source } = row.call;
  const write = { step: 'call', from, to, mode: 'sync', operation: 'write', options: {}, then: [] } as const;
  return { ...row, call: { ...write, onMiss: null, onFailure: null, source } };
}

function pushOf({ options: { fan_out = 1 } }: CallStep, { scene, self }: Place): Step {
  scene.note(self.id, 'Its stand-in spends the time of each push, and sends nothing to the users.');
  return { do: 'work', time: { type: 'constant', value: fan_out * Number(self.properties.push_time ?? 0) } };
}

/** A write to a hot row holds its lock for its whole time. */
function locked(step: Call, { call }: CallRow, store: Component, scene: Scene): Step {
  return typeof store.properties.hot_rows === 'number' && !scene.isServed(store) && isChangingCall(call) && !step.isImitated && !step.batch
    ? { do: 'transaction', to: store.id, steps: [step] }
    : step;
}

function actionOf({ call, flow }: CallRow, callee: Component, { architecture, clientOf }: Scene): Call['action'] {
  if (isKind(callee, 'message_queue')) return 'publish';
  const onward = forwardingOf(call, flow.origin, null, architecture);
  if (isKind(callee, 'cdn')) return onward.does === 'misses' && clientOf(callee) === undefined ? 'lookup' : 'request';
  if (isKind(callee, 'cache')) {
    const view = viewOf<'cache'>(callee);
    if (isLookup(call) && (onward.does === 'misses' || call.onMiss || call.then.length === 0)) return 'lookup';
    if (!bypassesCache(view, call)) return 'write';
    return view.consistency === 'invalidate' ? 'invalidate' : 'read';
  }
  if (!isKind(callee, 'data_store') && !isKind(callee, 'search_engine')) return 'request';
  if (isChangingCall(call)) return 'write';
  return call.options.lock === true && isKind(callee, 'sql_database') ? 'lock' : 'read';
}

function callOf(row: CallRow, callee: Component, place: Place): Call {
  const { scene } = place;
  const { call } = row;
  const { options } = call;
  const polls = call.operation === 'consume';
  if (polls) scene.note(place.self.id, `Its stand-in only imitates \`consume\`. Write \`${call.to} ~> ${call.from}\` for a consumer.`);
  const isReal = use(callee, polls ? { ...place, isImitated: true } : place, row);
  const action = actionOf(row, callee, scene);
  const hasKeys = isReal && action !== 'request' && action !== 'publish';
  const batching = callBatchingsOf(scene.architecture).collecting.get(row);
  const stored = action === 'publish' ? viewOf<'message_queue'>(callee).message_size : recordSize(callee, scene.architecture);
  const { request, response } = bytesOf(row, callee, scene);
  const distance = options.network === undefined && scene.distanceOf?.(place.self, callee);
  const playsTime = !isReal || (action !== 'request' && !scene.isTimedElsewhere?.(callee));
  const onMiss = call.onMiss && action === 'lookup' ? call.onMiss : null;
  return {
    do: 'call',
    id: callId(row),
    to: callee.id,
    action,
    isImitated: !isReal || undefined,
    bytes: (action === 'lookup' ? response : request) || limitedBytes(stored ?? 0, callee, scene),
    ...(hasKeys && { keys: keysOf(call, callee, scene), replicaShare: replicaShare(row, callee) || undefined }),
    ...(hasKeys && scene.platform === 'aws' && isKind(callee, 'object_storage') && call.then.length > 0 && eventKeyOf(row)),
    ...(playsTime && { time: timeOf(call, callee, scene), itemTime: itemTimeOf(row, callee, scene) }),
    ...(!isReal && waitFieldOf(call, callee, scene)),
    ...(isKind(callee, 'external_service') && { amounts: amountsOf(call, callee) }),
    // A called stand-in plays them itself.
    ...(!(isReal && (isStandIn(callee) || scene.isServed(callee))) && { network: networkOf(call), errors: options.errors }),
    ...(distance && { network: distance }),
    closesConnection: options.keep_alive === false || undefined,
    timeout: options.timeout ?? place.timeout,
    retries: scene.retriesOf?.(call, place.self, callee) ?? options.retries,
    backoff: options.backoff,
    hedgeAfter: options.hedge_after,
    retryBudget: options.retry_budget,
    limit: options.concurrency_limit,
    breaker: options.circuit_breaker && breakerOf(call.from, options.circuit_breaker),
    scope: guardScopeInProgram(call, scene.architecture),
    batch: batching && { buffer: batching.index, size: batching.size, linger: options.linger },
    behind: call.then.length > 0 ? stepsBehind(row, callee, isReal, { ...place, timeout: undefined }) : undefined,
    ...(onMiss && { onMiss: stepsOf(onMiss, isKind(callee, 'cdn') ? { ...place, isImitated: true } : place) }),
    ...(call.onFailure && { onFailure: stepsOf(stepsAfterFailure(call) ?? [], place) }),
  };
}

/** The calls of a callee that the stand-in makes for it. */
function stepsBehind({ call, flow }: CallRow, callee: Component, isReal: boolean, place: Place): Step[] | undefined {
  if (isKind(callee, 'cache')) {
    const steps = stepsOf(call.then, place);
    return !isLookup(call) && viewOf<'cache'>(callee).write === 'back' ? [{ do: 'background', steps }] : steps;
  }
  const isPassed = isKind(callee, 'dns') || isKind(callee, 'waf');
  const makesCalls =
    isPassed ||
    isApplication(callee) ||
    isProxy(callee) ||
    ['cdn', 'external_service', 'identity_provider'].some((kind) => isKind(callee, kind));
  if (isReal || !makesCalls) return undefined;
  const steps = stepsOf(call.then, isPassed ? place : { ...place, isImitated: true });
  const onward = forwardingOf(call, flow.origin, null, place.scene.architecture);
  return onward.does === 'one'
    ? [{ do: 'one', choices: steps.map((step, index) => ({ weight: onward.shares[index] ?? 0, step })) }]
    : steps;
}

/** The start and the end of a key that the rule of EventBridge passes on. The folder tells the object from a result in the same bucket. */
function eventKeyOf(row: CallRow): Pick<Call, 'folder' | 'ending'> {
  const [filter] = rowsAfter(row).flatMap(({ call, outer }) => (outer === row ? keyFiltersOf(call) : []));
  return { folder: `${filter?.prefix ?? ''}incoming/`, ...(filter?.suffix && { ending: filter.suffix }) };
}
