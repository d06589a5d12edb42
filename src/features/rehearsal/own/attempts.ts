// The attempts of a call, from the counts while it fails. Ordinary code does not mark its retries.
import type { Assessment } from './comparison.js';
import { expectedTries, isAnswered, isLost, LEAST, MIN_CALLS, MOST, untested, type Evidence } from './evidence.js';
import type { Exchange } from './tap.js';

/** The traces that must show a number of attempts. */
const MIN_TRACES = 5;
/** Seconds by which a call in the background may follow its request. */
const DETACHED_DELAY = 1;
/** The retries of each process that a budget may allow beyond its share. The simulation has half as many. */
const BUDGET_RESERVE = 20;

/** Successive calls. All calls from `from` to before `next` are among them, and the last starts at `to`. */
interface Period {
  readonly calls: number;
  readonly from: number;
  readonly to: number;
  readonly next: number;
}

function periodOf(calls: readonly Exchange[], first: number, last: number): Period {
  return { calls: last - first + 1, from: calls[first]?.start ?? 0, to: calls[last]?.start ?? 0, next: calls[last + 1]?.start ?? Infinity };
}

/** The most successive calls without an answer. */
function longestOutage(calls: readonly Exchange[]): Period {
  let longest = periodOf(calls, 0, -1);
  let first = 0;
  for (const [index, call] of calls.entries()) {
    if (isAnswered(call)) first = index + 1;
    else if (isLost(call) && index - first >= longest.calls) longest = periodOf(calls, first, index);
  }
  return longest;
}

/** The most first tries of all requests that can have made a call in a period. A program may continue a request that its caller has lost. */
function mostTries(evidence: Evidence, { from, to }: Period, fails: boolean): number {
  const isDetached = evidence.written.some((each) => each.isDetached);
  const since = isDetached ? (evidence.calls.find(isLost)?.start ?? from) - DETACHED_DELAY : from;
  const open = evidence.arrivals.filter(({ start, end, outcome }) => start <= to && (end >= since || outcome === 'abandoned'));
  const { mean, margin } = expectedTries(evidence, open, { ...MOST, fails }, Math.max);
  return mean + margin;
}

/** The fewest first tries of the requests that made all their calls in an outage. */
function leastTries(evidence: Evidence, { from, next }: Period): number {
  const inside = evidence.arrivals.filter(
    (each) => each.start >= from && each.end < next && (isAnswered(each) || each.outcome === 'failed'),
  );
  const { mean, margin } = expectedTries(evidence, inside, { ...LEAST, fails: true }, Math.min);
  return Math.max(0, mean - margin);
}

/** The attempts in the traces whose calls all failed, or 0 without enough traces. Retries of the program's caller share a trace. */
function tracedAttempts(evidence: Evidence): number {
  const arrivals = Map.groupBy(evidence.arrivals, ({ trace }) => trace);
  const counts = [...Map.groupBy(evidence.calls, ({ trace }) => trace)].flatMap(([trace, calls]) => {
    const own = arrivals.get(trace);
    if (trace === undefined || !own || !calls.every(isLost) || own.some(({ outcome }) => outcome === 'waiting')) return [];
    const { mean } = expectedTries(evidence, own, { ...MOST, fails: true, takesAllBranches: true }, Math.max);
    return mean > 0 ? calls.length / mean : [];
  });
  return counts.sort((a, b) => b - a)[MIN_TRACES - 1] ?? 0;
}

/** A budget may save up for the whole run, because libraries differ in that. */
function exceededBudget(evidence: Evidence, outage: Period, scale: number): Assessment | undefined {
  const written = Math.max(
    ...evidence.written.map(({ call }) => (call.hedgeAfter === undefined ? call.retryBudget : undefined) ?? Infinity),
  );
  const tries = scale * mostTries(evidence, outage, true);
  const earned = written * scale * mostTries(evidence, { ...outage, from: -Infinity }, false);
  const retries = outage.calls - tries;
  const processes = evidence.program.replicas * Math.max(1, ...evidence.written.map(({ call }) => call.scope?.each ?? 1));
  return retries > earned + BUDGET_RESERVE * processes ? { type: 'retry-budget', seen: retries / tries, written } : undefined;
}

/** True when the design has a reason for fewer calls than its retries allow. */
function mayHoldBack({ program, written, firstOtherFault }: Evidence, outage: Period): boolean {
  const limits = written.flatMap(({ call }) => [call.retryBudget, call.breaker, call.limit, call.hedgeAfter]);
  return (
    [...limits, program.queue, program.queueTimeout, program.rejects, program.deadline].some((limit) => limit !== undefined) ||
    written.some(({ isDetached }) => isDetached) ||
    firstOtherFault <= outage.to
  );
}

/** `scale` is the ratio of the seen to the written calls while the callee answers. The seen attempts are a lower bound. */
export function assessAttempts(evidence: Evidence, scale: number): Assessment {
  const { calls } = evidence;
  const lost = calls.filter(isLost).length;
  if (lost < MIN_CALLS) return untested(lost === 0 ? 'never-failed' : 'inconclusive');
  const outage = longestOutage(calls);
  const troubled = periodOf(calls, calls.findIndex(isLost), calls.findLastIndex(isLost));
  const traced = tracedAttempts(evidence);
  // Fewer calls than written can come from a cache, which an outage empties.
  const surplus = Math.max(1, scale);
  const seen = Math.max(
    outage.calls < MIN_CALLS ? 1 : Math.ceil(outage.calls / mostTries(evidence, outage, true) / surplus),
    Math.ceil(troubled.calls / mostTries(evidence, troubled, false) / surplus),
    Math.round(traced / surplus),
  );
  const written = evidence.written.map(({ attempts }) => attempts);
  const most = Math.max(...written);
  const least = Math.min(...written);
  if (seen > most) return { type: 'attempts', seen, written: most };
  const budget = exceededBudget(evidence, outage, surplus);
  if (budget) return budget;

  const upperBound = outage.calls / leastTries(evidence, outage);
  const isExact = scale === 1 && (traced === seen || (outage.calls >= MIN_CALLS && Math.floor(upperBound) === seen));
  if (isExact && seen === least && seen === most) return { type: 'match' };
  if (isExact && seen < least && !mayHoldBack(evidence, outage)) return { type: 'attempts', seen, written: least };
  return untested('inconclusive');
}
