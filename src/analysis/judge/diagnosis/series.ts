// Types and arithmetic for the time series of a simulation with faults. A series has one value for each time step. The simulator records
// series by the index of a queue or a cache, and `seriesByComponent` regroups them by component. The other functions add series, and take
// sums and ratios over ranges of steps.
import type { FaultRun } from '../../../queueing/network/index.js';
import { ownerRole } from '../../../catalogue/contracts/primitives/network-builder.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { DesignCompilation } from '../../compile/compile.js';

/** One value for each time step of a run. */
export type StepSeries = readonly number[];

/**
 * The time from a group of overlapping faults to the next group, in seconds and as indices of steps. One story (an incident timeline)
 * covers this time.
 */
export interface StoryWindow {
  /** Seconds of a step. */
  readonly step: number;
  /** The start of the first fault of the group, in seconds. */
  readonly from: number;
  /** The start of the next group, or the end of the run, in seconds. */
  readonly until: number;
  /** The step that contains `from`. */
  readonly first: number;
  /** The step after the last one of the window. */
  readonly end: number;
  /** Number of steps before the first fault of the run. They show the usual values. */
  readonly usual: number;
  /** The real requests for each simulated one, when a smaller system stands for a large one. 1 when absent. */
  readonly scale?: number | undefined;
}

/** One replication (an independent repetition of the simulation), with its series by the id of a component. */
export interface ReplicationSeries {
  readonly run: FaultRun;
  /** Requests that wait for its servers, threads or connections. */
  readonly waiting: ReadonlyMap<string, StepSeries>;
  /** The lag of the slowest consumer group. */
  readonly lags: ReadonlyMap<string, StepSeries>;
  readonly calls: ReadonlyMap<string, FaultRun['calls'][number]>;
  readonly caches: ReadonlyMap<string, FaultRun['stores'][number]>;
}

/** Regroups the series of a replication by component. `step` is the length of a time step in seconds. */
export function seriesByComponent(
  run: FaultRun,
  { network, roles }: DesignCompilation,
  { components }: RunResults,
  step: number,
): ReplicationSeries {
  const { stations, stores, pools = [], logs = [] } = network;
  const queues = Map.groupBy(
    [
      ...stations.map(({ owner }, index) => ({ owner, series: run.queueLength[index] ?? [] })),
      ...pools.map(({ owner }, index) => ({ owner, series: (run.poolWaits[index] ?? []).map((seconds) => seconds / step) })),
    ],
    ({ owner }) => owner,
  );
  // The network also models DNS resolvers and tokens as caches (`stores`). They have no `hit_ratio` metric, and are skipped.
  const caches = Map.groupBy(
    stores.flatMap(({ owner }, index) => {
      const counts = run.stores[index];
      return counts && components[owner]?.metrics.hit_ratio ? [{ owner, ...counts }] : [];
    }),
    ({ owner }) => owner,
  );
  return {
    run,
    waiting: new Map([...queues].map(([id, own]) => [id, addSeries(own.map(({ series }) => series))])),
    lags: new Map(logs.map(({ owner }, log) => [owner, combined(run.lags[log] ?? [], Math.max)])),
    calls: new Map(
      [...roles].flatMap(([id, own]) => {
        const counts = run.calls[own.get(ownerRole()) ?? -1];
        return counts ? [[id, counts] as const] : [];
      }),
    ),
    caches: new Map(
      [...caches].map(([id, own]) => [
        id,
        { lookups: addSeries(own.map(({ lookups }) => lookups)), hits: addSeries(own.map(({ hits }) => hits)) },
      ]),
    ),
  };
}

/** The sum of several series in each step. */
export function addSeries(all: readonly StepSeries[]): StepSeries {
  return combined(all, (a, b) => a + b);
}

function combined([first = [], ...others]: readonly StepSeries[], combine: (a: number, b: number) => number): StepSeries {
  return others.reduce((total, series) => total.map((value, at) => combine(value, series[at] ?? 0)), first);
}

/** The sum of the steps from `first` up to, but without, `end`. */
export function sumOfSteps(series: StepSeries, first: number, end: number): number {
  let sum = 0;
  for (let at = first; at < end; at++) sum += series[at] ?? 0;
  return sum;
}

/** The ratio of the sums of two series over some steps. 0 when the second sum is 0. */
export function ratioOfSteps(part: StepSeries, whole: StepSeries, first: number, end: number): number {
  const total = sumOfSteps(whole, first, end);
  return total > 0 ? Math.min(1, sumOfSteps(part, first, end) / total) : 0;
}

/** A range of steps, and the ratio of two series in it. */
export interface RatioBlock {
  readonly first: number;
  readonly end: number;
  readonly ratio: number;
}

/** Divides a window into blocks of steps in which `whole` has at least the sum `size`, so that their ratios have little noise. */
export function ratioBlocksOf(part: StepSeries, whole: StepSeries, { first, end, scale = 1 }: StoryWindow, size: number): RatioBlock[] {
  const blocks: RatioBlock[] = [];
  let [start, sum] = [first, 0];
  for (let at = first; at < end; at++) {
    sum += whole[at] ?? 0;
    if (sum < size * scale) continue;
    blocks.push({ first: start, end: at + 1, ratio: ratioOfSteps(part, whole, start, at + 1) });
    [start, sum] = [at + 1, 0];
  }
  return blocks;
}

/**
 * The first step of a window with a count above 0, or -1. A step includes its end, and so the immediate reactions to a fault at that time.
 */
export function firstStepWithCount(counts: StepSeries, { from, until, step, end }: StoryWindow): number {
  const indexOf = (time: number): number => Math.ceil(time / step) - 1;
  return counts.findIndex((count, at) => count > 0 && at >= indexOf(from) && (end >= counts.length || at < indexOf(until)));
}

/** The end of a step, in seconds. */
export function endOfStep(index: number, { step }: StoryWindow): number {
  return (index + 1) * step;
}
