// The workers or threads of a server that wait while an external service hangs, by Little's law.
import { budgetableCalls } from '../../fixes/candidates/caller-guards.js';
import { guardLoadOf } from '../../fixes/candidates/guard-load.js';
import { sumBy } from '../../../base/index.js';
import type { ComponentView } from '../../../catalogue/contracts/behaviour.js';
import { repeatsOf, type CallRow } from '../../../catalogue/contracts/call-table.js';
import { isOverloaded } from '../../../catalogue/contracts/metrics/resource.js';
import { breakerOf } from '../../../catalogue/contracts/primitives/circuit-breaker.js';
import { threadsOf } from '../../../catalogue/contracts/primitives/machine-cores.js';
import { MAIN_STATION_ROLE } from '../../../catalogue/contracts/primitives/server.js';
import { solvedMetric, type RuleContext } from '../../../catalogue/contracts/rule.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { reachableCallees } from '../../../catalogue/contracts/topology.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import type { CallOptions, CallStep, Flow } from '../../../model/index.js';
import { hangingTriesPerHolder } from '../../../queueing/network/guard-scope.js';
import { steadyReplicas } from '../../../queueing/network/index.js';

/** Seconds for which an ordinary incident lets a provider hang. */
const HANG = 60;

/** The share of the requests of a server from which their starvation is reported. Our estimate. */
const VISIBLE = 0.01;

interface HangingCall {
  readonly row: CallRow;
  /** Calls per second that each hold a thread while the provider hangs. A request ends at its first call that fails without a fallback. */
  readonly rate: number;
  /** The calls in progress while the provider works. */
  readonly usual: number;
}

/** The calls of one server to one provider, and the threads that they compete for. All numbers are totals of the replicas. */
export interface Exposure {
  readonly server: ComponentView<'app_server'>;
  readonly provider: ComponentView<'external_service'>;
  readonly calls: readonly HangingCall[];
  /** The replicas at the stated load. Waiting threads use no processor, so an autoscaler adds none in time. */
  readonly replicas: number;
  readonly threads: number;
  /** The threads that are busy with other work than these calls. */
  readonly busy: number;
  /** The flows with requests that could succeed without the provider. */
  readonly bystanders: readonly Flow[];
}

/** Groups the calls of a provider by server. It omits servers without a thread limit, overloaded ones, and the calls that no user awaits. */
export function exposuresTo(provider: ComponentView<'external_service'>, context: RuleContext): Exposure[] {
  if (!context.results) return [];
  const rows = context.callsOf(provider.id).map((row, index) => ({ row, index }));
  const waiting = rows.filter(({ row }) => row.isAwaited && row.call.mode === 'sync' && row.call.options.batch === undefined);
  return [...Map.groupBy(waiting, ({ row }) => row.call.from)].flatMap(([id, own]): Exposure | [] => {
    const server = viewAt(context.architecture, id, 'app_server');
    const each = server && threadsOf(server.component);
    const pool = each ? context.needs(id).find(({ type }) => type === 'threads') : undefined;
    if (!server || !each || !pool || isOverloaded(pool)) return [];
    const { demanded } = context.callRates();
    const requests = new Map(context.callsOf(id).map((row, index) => [row, demanded[id]?.[index] ?? 0]));
    const surviving = new Map(requests);
    const mean = solvedMetric(provider, 'mean', context) ?? 0;
    const calls = own.flatMap(({ row, index }): HangingCall | [] => {
      const { parent, call, blocks } = row;
      const [sent, all] = [demanded[provider.id]?.[index] ?? 0, (parent && requests.get(parent)) ?? 0];
      if (!parent || sent === 0 || all === 0) return [];
      const { serial, parallel } = repeatsOf(row);
      const left = surviving.get(parent) ?? 0;
      const rate = left * Math.min(1, sent / (serial * parallel * all));
      const usual = sent * Math.min(mean, call.options.timeout ?? Infinity);
      if (call.onFailure === null) surviving.set(parent, left - rate);
      // The branches of a `parallel` block wait in one thread.
      const siblings = own.filter((other) => other.row.blocks.some((block) => block.step === 'parallel' && blocks.includes(block)));
      return { row, usual, rate: call.onFailure === null ? rate : (rate * serial) / Math.max(1, siblings.length) };
    });
    const { network, builder } = context.compiled;
    const replicas = steadyReplicas(network, builder.lookup(id, MAIN_STATION_ROLE) ?? -1, context.demanded());
    const others = [...surviving].filter(([{ isAwaited }, rate]) => isAwaited && rate > 0);
    const isVisible = sumBy(others, ([, rate]) => rate) >= VISIBLE * sumBy([...requests.values()], (rate) => rate);
    if (calls.length === 0 || replicas < 1) return [];
    return {
      server,
      provider,
      calls,
      replicas,
      threads: each * replicas,
      busy: Math.max(0, pool.demand - sumBy(calls, ({ usual }) => usual)),
      bystanders: isVisible ? [...new Set(others.map(([{ flow }]) => flow))] : [],
    };
  });
}

/** The mean number of threads that the calls hold while the provider hangs. `optionsOf` gives the options of a call after an edit. */
export function heldThreads(
  exposure: Exposure,
  context: RuleContext,
  optionsOf: (call: CallStep) => CallOptions = ({ options }): CallOptions => options,
): number {
  const { calls, replicas } = exposure;
  const unguarded = calls.filter(({ row }) => !breakerOpens(row.call, exposure, context));
  // Calls with the same limit share it.
  const held = sumBy([...Map.groupBy(unguarded, ({ row }) => optionsOf(row.call).concurrency_limit ?? Infinity)], ([limit, own]) =>
    Math.min(
      limit * replicas,
      sumBy(own, ({ row: { call }, rate }) => rate * holdTime(optionsOf(call), retriesOf(call, context))),
    ),
  );
  // A user who waits for an answer sends no further request.
  const origins = [...new Set(calls.map(({ row }) => row.flow.origin))];
  const users = sumBy(origins, (id) => viewAt(context.architecture, id, 'users')?.count ?? Infinity);
  return held / (1 + held / users);
}

/** True when the calls take the threads that other requests need. */
export function starvesOthers(exposure: Exposure, context: RuleContext): boolean {
  const { server, threads, busy, bystanders } = exposure;
  if (bystanders.length === 0) return false;
  const held = heldThreads(exposure, context);
  // The other work rests on service times, so it counts only when the design states them.
  return held >= threads || (held + busy >= threads && statesTimes(server.id, context));
}

/** Seconds for which a call holds its thread, with all attempts. Each backoff is random, so it takes half of its limit on average. */
function holdTime({ timeout = Infinity, backoff = 0 }: CallOptions, retries: number): number {
  return Math.min(HANG, timeout * (1 + retries) + (backoff * (2 ** retries - 1)) / 2);
}

/** The mean retries of a call when all attempts fail. */
function retriesOf(call: CallStep, context: RuleContext): number {
  const { retries = 0, retry_budget: budget } = call.options;
  return budget !== undefined && budgetableCalls([call], context).length > 0 ? Math.min(retries, budget) : retries;
}

/** True when the breaker of a call opens in the first half of the incident, and then stays open for longer than a trial call hangs. */
function breakerOpens(call: CallStep, { calls }: Exposure, context: RuleContext): boolean {
  const { circuit_breaker: written, timeout } = call.options;
  if (!written || timeout === undefined) return false;
  const { errors, window, minimum, openFor } = breakerOf(call.from, written);
  const guarded = calls.flatMap(({ row }) => (row.call.options.circuit_breaker ? row.call : []));
  const filled = minimum / hangingTriesPerHolder(guardLoadOf(call, guarded, context));
  return filled <= window && timeout + Math.max(filled, errors * window) <= HANG / 2 && openFor >= timeout;
}

/** True when a server and all components behind it state their `time`. */
function statesTimes(id: string, context: RuleContext): boolean {
  return [id, ...reachableCallees(id, context)].every((each) => {
    const component = context.component(each);
    return component !== null && isSet(component, 'time');
  });
}
