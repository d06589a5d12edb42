// Accounts for the requests that are still in flight when a simulated run ends. They have no latency yet, and ignoring them would make a
// stuck system look fast. The age of each is a lower bound of its latency.
//
// The functions add those ages to means and percentiles where they raise them visibly. They also decide which calls hang, and so count as
// unanswered. A row is a flow or an owner (a component).
import { PERCENTILES, type MeasuredEstimate, type LatencyMeasure } from '../../network/index.js';
import type { CallCounts } from '../engine.js';
import { AGE_SECONDS, SLOWEST_BIN } from '../kernel/call-totals.js';
import type { SimulationModel } from '../program/model.js';
import { latencyMeasure } from './estimates.js';
import { countAbove, binLowerBound, quantileOf, sumOfHistograms, type Histogram } from './histogram.js';
import { withWaits, type LatencySample, type UnansweredWaits } from './timeouts.js';

/** Factor by which ages must raise a time to count. Every healthy run ends with work in progress, whose ages would bias its times. */
export const VISIBLE_AGE_FACTOR = 1.01;

/** The sum of some times, and their number. */
type TimeSum = readonly [seconds: number, count: number];

/** The mean time of finished work, or that with the ages of unfinished work when it is higher. Null without any work. */
export function meanWithAges([seconds, finished]: TimeSum, [ages, unfinished]: TimeSum): number | null {
  if (finished === 0) return unfinished > 0 ? ages / unfinished : null;
  const all = (seconds + ages) / (finished + unfinished);
  return all > (VISIBLE_AGE_FACTOR * seconds) / finished ? all : seconds / finished;
}

/** The ages of the calls in flight of a flow or an owner. Null without any. */
export function unfinishedSample(kernel: CallCounts, row: number): UnansweredWaits | null {
  const seconds = kernel.outcome(row, AGE_SECONDS);
  const waits = seconds > 0 ? kernel.ages(row) : null;
  return waits && { waits, seconds };
}

/** Calls hang when at least `calls` of them are older than `factor` times the slowest ended call. A long tail does not explain that. */
const HANG_RULES = [
  { calls: 5, factor: 1.5 },
  { calls: 1, factor: 10 },
];
/**
 * A few users who wait for their answers never have five calls in flight. So one call hangs when it exceeds these multiples of the slowest
 * ended call and of the longest work, also when no call has ended.
 */
const BLOCKED_USER_FACTORS = { slowest: 1.5, work: 10 };

/**
 * Number of calls that hang. When a rule above finds calls that are far too old, all calls older than the slowest ended one count. The
 * rules allow for the Apdex threshold and for the work of the slowest path, because none of that path's calls may have ended yet.
 */
export function hangingCalls(
  kernel: CallCounts,
  row: number,
  ages: Histogram,
  { closed, thresholds, longestWork }: Pick<SimulationModel, 'closed' | 'thresholds' | 'longestWork'>,
): number {
  const bin = kernel.outcome(row, SLOWEST_BIN);
  const slowest = bin < 0 ? 0 : binLowerBound(bin + 1);
  const work = longestWork[row] ?? 0;
  const apdexThreshold = thresholds[row] ?? 0;
  const areOlder = (calls: number, age: number): boolean => countAbove(ages, age + apdexThreshold) >= calls * (ages.weight ?? 1);
  const hangs = bin >= 0 && HANG_RULES.some(({ calls, factor }) => areOlder(calls, factor * Math.max(slowest, work)));
  const blocks = closed[row] === true && areOlder(1, Math.max(BLOCKED_USER_FACTORS.slowest * slowest, BLOCKED_USER_FACTORS.work * work));
  return hangs || blocks ? countAbove(ages, slowest) : 0;
}

/** The calls of one replication. */
interface CallOutcomes extends LatencySample {
  readonly unfinished?: UnansweredWaits | null;
  readonly arrivalRate: number;
  readonly outcomes: number;
  readonly errors: readonly (number | null)[];
  readonly availability: number | null;
}

function unansweredCalls({ outcomes, errors, availability }: CallOutcomes): number {
  return Math.round(outcomes * errors.reduce<number>((rest, ratio) => rest - (ratio ?? 0), 1 - (availability ?? 1)));
}

/** Adds a lower bound to each latency that the calls in flight raise. */
export function withUnfinished(ended: LatencyMeasure, samples: readonly CallOutcomes[], periods: number): LatencyMeasure {
  const ages = samples.map((sample) => sample.unfinished);
  const unfinished = ages.reduce((sum, each) => sum + (each?.waits.total ?? 0), 0);
  if (unfinished === 0) return ended;
  const merged = samples.map((sample, index) => withWaits(withWaits(sample, sample.timeouts), ages[index]));
  const ratio = unfinished / merged.reduce((sum, { latencies }) => sum + (latencies?.total ?? 0), 0);
  const all = latencyMeasure(merged, periods);
  // Blocked users never send enough calls for a percentile, however long the run is.
  const ofFew = (name: keyof LatencyMeasure): number | null =>
    name !== 'mean' && samples.some((sample) => unansweredCalls(sample) > 0)
      ? quantileOf(sumOfHistograms(merged.flatMap(({ latencies }) => latencies ?? [])), PERCENTILES[name])
      : null;
  const of = (name: keyof LatencyMeasure): MeasuredEstimate => {
    const own = ended[name];
    const value = all[name].value ?? ofFew(name) ?? 0;
    return value > VISIBLE_AGE_FACTOR * ((own.withTimeouts ?? own).value ?? 0) ? { ...own, withUnfinished: { value, ratio } } : own;
  };
  return { mean: of('mean'), p50: of('p50'), p90: of('p90'), p95: of('p95'), p99: of('p99'), p999: of('p999') };
}
