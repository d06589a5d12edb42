// Repairs by the options of the calls to a component: timeouts, retries, hedging and asynchronous calls.
import { isChange } from '../../catalogue/contracts/data-calls.js';
import { componentAt, viewAt } from '../../catalogue/contracts/view.js';
import { engineOf } from '../../catalogue/kinds/edge/load_balancer/engines/index.js';
import { isKind, quantityLiteral, type CallStep } from '../../model/index.js';
import { onCalls, placeKey, type Lever, type Option, type Values } from './option.js';
import { isService, metricOf, onComponent, ownCalls, rowsTo, type Site } from './site.js';
import { raisedTimeout } from '../../catalogue/contracts/advised-values.js';

const time = (seconds: number): string => quantityLiteral(seconds, 'duration', 2);

function callsTo(site: Site): CallStep[] {
  return ownCalls(site).filter(({ to }) => to === site.component);
}

function leverOn(calls: readonly CallStep[], type: Lever['type'], values: readonly Values[], condition?: string): Lever[] {
  const options = values.flatMap((each) => onCalls(calls, each, condition));
  return calls.slice(0, 1).map((first) => ({ component: first.to, key: placeKey(first), type, options }));
}

/** The condition under which calls may be sent twice. */
function repeatable(calls: readonly CallStep[]): string | undefined {
  const unsafe = calls.find((call) => (call.operation === null || isChange(call)) && !call.options.idempotency_key);
  return unsafe && `a call to ${unsafe.to} is idempotent`;
}

function most(calls: readonly CallStep[], option: 'timeout' | 'retries' | 'backoff'): number {
  return Math.max(0, ...calls.map(({ options }) => options[option] ?? 0));
}

export function longerTimeout(site: Site): Lever[] {
  const calls = callsTo(site).filter(({ options }) => options.timeout !== undefined);
  if (most(calls, 'timeout') === 0) return [];
  return leverOn(
    calls,
    'ladder',
    [1, 1.5, 2, 3, 5].map((factor) => ({ timeout: raisedTimeout(most(calls, 'timeout'), metricOf(site, site.component, 'p99'), factor) })),
  );
}

/** The longest run of a function at the common providers, in seconds. */
const LONGEST_RUN = 900;

/** A function ends at its own timeout, however long its caller waits. */
export function longerRun(site: Site): Lever[] {
  const { architecture, component } = site;
  const own = viewAt(architecture, component, 'function')?.timeout;
  if (own === undefined) return [];
  const longer = [2, 3, 5, 10, 30].map((factor) => Math.min(LONGEST_RUN, Math.ceil(factor * own))).filter((each) => each > own);
  const options = [...new Set(longer)].flatMap((seconds) => onComponent(site, component, { timeout: `${seconds}s` }));
  return [{ component, key: `${component}.timeout`, type: 'ladder', options }];
}

/** A managed balancer repeats no request. */
function canRetry({ from }: CallStep, { architecture }: Site): boolean {
  const balancer = viewAt(architecture, from, 'load_balancer');
  return !balancer || !(engineOf(balancer).isManaged ?? balancer.managed);
}

export function moreRetries(site: Site): Lever[] {
  const own = new Set(callsTo(site));
  const calls = rowsTo(site.component, site)
    .filter(({ call }) => own.has(call))
    .flatMap(({ call, parent }) => (canRetry(call, site) ? call : (parent?.call ?? [])));
  // A wait far above the usual answer would be the new tail of the latency.
  const wait = Math.min(0.1, Math.max(0.005, metricOf(site, site.component, 'mean') / 4));
  const pause = most(calls, 'backoff') === 0 ? { backoff: quantityLiteral(wait, 'duration', 1) } : {};
  const values = [1, 2, 3, 5].map((count) => ({ retries: String(most(calls, 'retries') + count), ...pause }));
  return leverOn(calls, 'choices', values, repeatable(calls));
}

/** A call that hangs is given up early, and tried at another replica. */
export function retryAfterTimeout(site: Site): Lever[] {
  const calls = callsTo(site).filter((call) => canRetry(call, site));
  const usual = Math.max(0.01, metricOf(site, site.component, 'p99'));
  const values = [2, 4].map((count) => ({ timeout: time(1.5 * usual), retries: String(count) }));
  return leverOn(calls, 'choices', values, repeatable(calls));
}

export function shorterBackoff(site: Site): Lever[] {
  const calls = callsTo(site).filter(({ options }) => options.retries && options.backoff);
  return leverOn(
    calls,
    'ladder',
    [2, 4, 10, 20].map((factor) => ({ backoff: time(most(calls, 'backoff') / factor) })),
  );
}

export function hedging(site: Site): Lever[] {
  const calls = callsTo(site).filter(({ from, options }) => isService(from, site) && options.hedge_after === undefined);
  const p50 = metricOf(site, site.component, 'p50');
  const p95 = metricOf(site, site.component, 'p95');
  const values = [p95, (p50 + p95) / 2, p50].map((after) => ({ hedge_after: time(after) }));
  return p50 > 0 && p95 > 0 ? leverOn(calls, 'choices', values, repeatable(calls)) : [];
}

/** The other calls of the request need a part of the deadline. */
export function timeoutWithinDeadline(site: Site): Lever[] {
  const { deadline } = site;
  if (deadline === undefined) return [];
  const calls = callsTo(site).filter(({ from, options }) => isService(from, site) && (options.timeout ?? Infinity) > 0.8 * deadline);
  return leverOn(
    calls,
    'choices',
    [0.8, 0.6, 0.4].map((share) => ({ timeout: time(share * deadline) })),
  );
}

export function asynchronousCalls(site: Site): Lever[] {
  return callsTo(site).flatMap((call) => asyncLevers(call, site));
}

/** A read has a result, and a write to a store must be acknowledged. */
function asyncLevers(call: CallStep, site: Site): Lever[] {
  const { from, to, source, operation, onMiss, onFailure } = call;
  const callee = componentAt(site.architecture, to);
  const isPossible = callee && (isService(to, site) || isKind(callee, 'external_service')) && isService(from, site);
  if (!isPossible || operation === 'read' || onMiss || onFailure) return [];
  const arrow = { ...source, end: { line: source.start.line, character: source.start.character + '->'.length } };
  const option: Option = {
    title: `Call ${to} asynchronously from ${from}`,
    changes: [{ change: 'replace', source: arrow, text: '~>' }],
    condition: `${from} does not need the answer of ${to}`,
    dropsResult: true,
  };
  return [{ component: to, key: placeKey(call), type: 'choices', options: [option] }];
}
