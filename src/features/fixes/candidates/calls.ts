// Repairs by the options of the calls to a component: timeouts, retries, hedging and asynchronous calls.
import { callsIn, callsInSteps } from '../../../catalogue/contracts/call-graph.js';
import { callPathTo } from '../../../catalogue/contracts/call-table.js';
import { isChangingCall, isWrite } from '../../../catalogue/contracts/data-calls.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { engineOf } from '../../../catalogue/kinds/edge/load_balancer/engines/index.js';
import { retryOf } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import { isKind, quantityLiteral, statedOperatorOf, type CallStep } from '../../../model/index.js';
import { editsOnCalls, callPositionKey, type FixLever, type CandidateEdit, type PropertyTexts } from './candidate-edit.js';
import {
  choiceLevers,
  hasKind,
  hasApplicationCode,
  joinedEdit,
  solvedMetricOrZero,
  editsOnComponent,
  editableSyncCalls,
  replicasOf,
  callRowsTo,
  type FixContext,
} from './fix-context.js';
import { raisedTimeout } from '../../../catalogue/contracts/advised-values.js';

const time = (seconds: number): string => quantityLiteral(seconds, 'duration', 2);

function callsTo(site: FixContext): CallStep[] {
  return editableSyncCalls(site).filter(({ to }) => to === site.component);
}

function leverOn(calls: readonly CallStep[], type: FixLever['type'], values: readonly PropertyTexts[], condition?: string): FixLever[] {
  const options = values.flatMap((each) => editsOnCalls(calls, each, condition));
  return calls.slice(0, 1).map((first) => ({ component: first.to, key: callPositionKey(first), type, options }));
}

/** The condition under which calls may be sent twice. */
function repeatable(calls: readonly CallStep[]): string | undefined {
  const unsafe = calls.find((call) => (call.operation === null || isChangingCall(call)) && !call.options.idempotency_key);
  return unsafe && `a call to ${unsafe.to} is idempotent`;
}

/** A repeated call that leads to a write needs a key, or the write can take effect twice. */
function missingKey(calls: readonly CallStep[], { architecture }: FixContext): PropertyTexts {
  const unprotected = calls.filter(({ options }) => !options.idempotency_key);
  const writes = [...callsInSteps(unprotected)].some((call) => isWrite(call, architecture) && !call.options.idempotency_key);
  return writes ? { idempotency_key: 'on' } : {};
}

function most(calls: readonly CallStep[], option: 'timeout' | 'retries' | 'backoff'): number {
  return Math.max(0, ...calls.map(({ options }) => options[option] ?? 0));
}

export function longerTimeoutLevers(site: FixContext): FixLever[] {
  const calls = callsTo(site).filter(({ options }) => options.timeout !== undefined);
  if (most(calls, 'timeout') === 0) return [];
  return leverOn(
    calls,
    'ladder',
    [1, 1.5, 2, 3, 5].map((factor) => ({
      timeout: raisedTimeout(most(calls, 'timeout'), solvedMetricOrZero(site, site.component, 'p99'), factor),
    })),
  );
}

/** Seconds for which a write waits for others. Our estimate of a delay that a user does not notice. */
const BATCH_WAIT = 0.1;
/** The writes from which a batch is worth its code. Our estimate. */
const SMALLEST_BATCH = 5;
/** Seconds below which no timer of a client hedges a call. */
const SHORTEST_HEDGE = 0.001;

/** The longest run of a function at the common providers, in seconds. */
const LONGEST_RUN = 900;
/** A share of failed runs that is no reason for a longer timeout. */
const RARE = 0.001;

/** A function ends at its own timeout, however long its caller waits. */
export function functionTimeoutLevers(site: FixContext): FixLever[] {
  const { architecture, component } = site;
  const own = viewAt(architecture, component, 'function')?.timeout;
  if (own === undefined) return [];
  const longer = [2, 3, 5, 10, 30].map((factor) => Math.min(LONGEST_RUN, Math.ceil(factor * own))).filter((each) => each > own);
  const chain = functionChainOf(site);
  const options = [...new Set(longer)].flatMap((seconds) => {
    const edits = chain.flatMap(({ id, timeout }) => (timeout < seconds ? editsOnComponent(site, id, { timeout: `${seconds}s` }) : []));
    return edits.length > 1 ? [joinedEdit(edits)] : edits;
  });
  return [{ component, key: `${component}.timeout`, type: 'ladder', options }];
}

/** The function, the functions that wait for it, and those that it waits for and that time out. The shortest timeout ends the request. */
function functionChainOf(site: FixContext): { id: string; timeout: number }[] {
  const { architecture, component } = site;
  const calls = architecture.flows.flatMap((flow) => callsIn(flow));
  const awaitedIn = (call: CallStep): string[] => [...callsInSteps(call.then, 'awaited')].map(({ to }) => to);
  const late = calls
    .flatMap((call) => (call.to === component ? awaitedIn(call) : []))
    .filter((id) => solvedMetricOrZero(site, id, 'errors') > RARE);
  const waiting = calls.filter((call) => awaitedIn(call).includes(component)).map(({ to }) => to);
  return [...new Set([component, ...waiting, ...late])].flatMap((id) => {
    const timeout = viewAt(architecture, id, 'function')?.timeout;
    return timeout === undefined ? [] : { id, timeout };
  });
}

/** A managed balancer repeats no request, and one with retries of its own takes them from its `retry`. */
function canRetry({ from }: CallStep, { architecture }: FixContext): boolean {
  const balancer = viewAt(architecture, from, 'load_balancer');
  return (
    !balancer ||
    !((engineOf(balancer).isManaged ?? statedOperatorOf(balancer.component) === 'provider') || engineOf(balancer).retry.isAlwaysOn)
  );
}

/** A balancer with retries of its own sends them to the next replica, at first only for one that is down. */
export function redispatchLevers(site: FixContext): FixLever[] {
  return [...Map.groupBy(callsTo(site), ({ from }) => from)].flatMap(([id, calls]) => {
    const balancer = viewAt(site.architecture, id, 'load_balancer');
    if (!balancer || !engineOf(balancer).retry.isAlwaysOn) return [];
    const retry = retryOf(balancer, replicasOf(site, site.component));
    if (!retry) return [];
    const next = retry.replica === 'next' ? {} : { 'retry.replica': 'next' };
    const errors = retry.on.includes('timeout') ? {} : { 'retry.errors': '[connect, reset, timeout]' };
    const timed = editsOnCalls(calls, { timeout: earlyTimeout(site), ...missingKey(calls, site) }, repeatable(calls));
    return choiceLevers(id, 'retry', [
      ...editsOnComponent(site, id, next),
      joinedEdit([...editsOnComponent(site, id, { ...next, ...errors }), ...timed]),
    ]);
  });
}

function earlyTimeout(site: FixContext): string {
  return time(1.5 * Math.max(0.01, solvedMetricOrZero(site, site.component, 'p99')));
}

/** A wait far above the usual answer would be the new tail of the latency. */
function missingBackoff(calls: readonly CallStep[], site: FixContext): PropertyTexts {
  const wait = Math.min(0.1, Math.max(0.005, solvedMetricOrZero(site, site.component, 'mean') / 4));
  return most(calls, 'backoff') === 0 ? { backoff: quantityLiteral(wait, 'duration', 1) } : {};
}

export function moreRetriesLevers(site: FixContext): FixLever[] {
  const own = new Set(callsTo(site));
  const calls = callRowsTo(site.component, site)
    .filter(({ call }) => own.has(call))
    .flatMap((row) => callPathTo(row, 'parent').findLast(({ call }) => canRetry(call, site))?.call ?? []);
  const pause = missingBackoff(calls, site);
  const values = [1, 2, 3, 5, 7].map((count) => ({
    retries: String(most(calls, 'retries') + count),
    ...pause,
    ...missingKey(calls, site),
  }));
  return leverOn(calls, 'choices', values, repeatable(calls));
}

/** A call that hangs is given up early, and tried at another replica. */
export function retryAfterTimeoutLevers(site: FixContext): FixLever[] {
  const calls = callsTo(site).filter((call) => canRetry(call, site));
  const pause = missingBackoff(calls, site);
  const values = [2, 4].map((count) => ({ timeout: earlyTimeout(site), retries: String(count), ...pause, ...missingKey(calls, site) }));
  return leverOn(calls, 'choices', values, repeatable(calls));
}

/** Seconds. The second is for retries that are too few for the first. */
const PATIENT_BACKOFFS = [1, 5];

/** The retries that a call has already outlast a short outage. */
export function longerBackoffLevers(site: FixContext): FixLever[] {
  const calls = callsTo(site).filter((call) => call.options.retries && canRetry(call, site));
  const waits = PATIENT_BACKOFFS.filter((seconds) => seconds > most(calls, 'backoff'));
  return leverOn(
    calls,
    'choices',
    waits.map((seconds) => ({ backoff: time(seconds) })),
  );
}

export function shorterBackoffLevers(site: FixContext): FixLever[] {
  const calls = callsTo(site).filter(({ options }) => options.retries && options.backoff);
  return leverOn(
    calls,
    'ladder',
    [2, 4, 10, 20].map((factor) => ({ backoff: time(most(calls, 'backoff') / factor) })),
  );
}

export function hedgingLevers(site: FixContext): FixLever[] {
  const calls = callsTo(site).filter(({ from, options }) => hasApplicationCode(from, site) && options.hedge_after === undefined);
  const p50 = solvedMetricOrZero(site, site.component, 'p50');
  const p95 = solvedMetricOrZero(site, site.component, 'p95');
  const values = [p95, (p50 + p95) / 2, p50].map((after) => ({ hedge_after: time(after) }));
  return p50 > 0 && p95 > SHORTEST_HEDGE ? leverOn(calls, 'choices', values, repeatable(calls)) : [];
}

/** The other calls of the request need a part of the deadline. */
export function deadlineTimeoutLevers(site: FixContext): FixLever[] {
  const { deadline } = site;
  if (deadline === undefined) return [];
  const calls = callsTo(site).filter(
    ({ from, options }) => hasApplicationCode(from, site) && (options.timeout ?? Infinity) > 0.8 * deadline,
  );
  return leverOn(
    calls,
    'choices',
    [0.8, 0.6, 0.4].map((share) => ({ timeout: time(share * deadline) })),
  );
}

/** A service answers without the component when it fails. A timeout ends the wait for one that hangs. */
export function optionalCallLevers(site: FixContext): FixLever[] {
  const { architecture, component: id } = site;
  const calls = callsTo(site).filter(
    (call) =>
      hasApplicationCode(call.from, site) &&
      !call.onFailure &&
      !call.onMiss &&
      ![...callsInSteps([call])].some((each) => isWrite(each, architecture)),
  );
  const [first] = calls;
  if (!first || hasKind(id, site, 'data_store', 'message_queue', 'cache')) return [];
  const longest = Math.min(2 * Math.max(0.04, solvedMetricOrZero(site, id, 'p99')), (site.deadline ?? Infinity) / 2);
  const timeout = calls.every(({ options }) => (options.timeout ?? Infinity) <= longest)
    ? []
    : [{ optional: 'on', timeout: time(longest) }];
  const condition = `${first.from} can answer without ${id}`;
  const options = [{ optional: 'on' }, ...timeout].flatMap((values) => editsOnCalls(calls, values, condition));
  return choiceLevers(
    id,
    'calls',
    options.map((each) => ({ ...each, serviceChange: 'no-result' })),
  );
}

/** Several small writes share the fixed work of one. */
export function batchingLevers(site: FixContext): FixLever[] {
  const { component: id } = site;
  if (!hasKind(id, site, 'data_store')) return [];
  const rate = solvedMetricOrZero(site, id, 'throughput');
  const calls = callsTo(site).filter(
    (call) => call.operation === 'write' && hasApplicationCode(call.from, site) && call.options.batch === undefined && !call.options.lock,
  );
  const linger = Math.min(BATCH_WAIT, (site.deadline ?? Infinity) / 4);
  const batch = Math.ceil(Number((rate * linger).toPrecision(1)));
  const values = batch >= SMALLEST_BATCH ? [{ batch: String(batch), linger: time(linger) }] : [];
  return leverOn(calls, 'choices', values, `several writes to ${id} can be sent as one request`);
}

export function asynchronousCallLevers(site: FixContext): FixLever[] {
  // The call after a miss or a failure gets the answer that is lacking.
  const substitutes = callRowsTo(site.component, site).flatMap((row) =>
    callPathTo(row).some(({ part }) => part !== 'handler') ? row.call : [],
  );
  return callsTo(site).flatMap((call) => (substitutes.includes(call) ? [] : asyncLevers(call, site)));
}

/** A read has a result, and a write to a store must be acknowledged. */
function asyncLevers(call: CallStep, site: FixContext): FixLever[] {
  const { from, to, source, operation, onMiss, onFailure } = call;
  const callee = componentAt(site.architecture, to);
  const isPossible = callee && (hasApplicationCode(to, site) || isKind(callee, 'external_service')) && hasApplicationCode(from, site);
  const behind = [...callsInSteps(call.then)];
  const onlyReads =
    operation === 'read' || (!isChangingCall(call) && behind.length > 0 && behind.every((each) => each.operation === 'read'));
  if (!isPossible || onlyReads || onMiss || onFailure) return [];
  const arrow = { ...source, end: { line: source.start.line, character: source.start.character + '->'.length } };
  const option: CandidateEdit = {
    title: `Call ${to} asynchronously from ${from}`,
    changes: [{ change: 'replace', source: arrow, text: '~>' }],
    condition: `${from} does not need the answer of ${to}`,
    serviceChange: 'no-result',
  };
  return [{ component: to, key: callPositionKey(call), type: 'choices', options: [option] }];
}
