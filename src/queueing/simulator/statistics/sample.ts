// Turns the raw counters of one finished replication (an independent random run) into its sample: the rates, ratios and mean times of every
// part of the network. `measure.ts` combines the samples.
//
// The event loop (the kernel) gives each counter by an index and a column. An area is the integral of a count over time. A row is a flow or
// an owner (a component). Requests that pile up or hang at the end count as unanswered. Shards are saved parts of a divided simulation.
import {
  REQUEST_FAILURE_CAUSES,
  maxReplicas,
  distributionMean,
  type AttemptRates,
  type FaultReactions,
  type ReplicaSet,
  type CapacityUsage,
} from '../../network/index.js';
import { finalFailures, flowBalance } from './balance.js';
import { attemptCounts, attemptSample } from './attempt-measure.js';
import { guardSample, type GuardSample } from './guard-measure.js';
import type { Histogram } from './histogram.js';
import { logSample, type LogSample } from './log-measure.js';
import { timeoutSample, type TimeoutSample, type UnansweredWaits } from './timeouts.js';
import { hangingCalls, meanWithAges, unfinishedSample } from './unfinished.js';
import type { CallCounts, ReplicationEngine } from '../engine.js';
import type { TimeInterval } from '../primitives/intervals.js';
import type { MeasuredPart, ReplicationRun, ReplicationTimeline } from '../replication.js';
import { LIMITER_REQUESTS, LIMITER_REFUSALS } from '../kernel/token-buckets.js';
import {
  COMMITS,
  CONFLICTS,
  COPY_AGE,
  FAILING,
  FAILOVERS,
  LAG_COUNT,
  LAG_SUM,
  LOST_COMMITS,
  PAUSED_SUM,
  READS,
  STALE,
} from '../kernel/replica-set-state.js';
import { HEALTHY_AREA, ROUTED, ROUTED_IMBALANCE } from '../kernel/router-totals.js';
import { CHANGES, MAX_SERVING, SERVING_AREA, SCALING_LAG_SECONDS, SCALING_LAG_COUNT } from '../kernel/scaler.js';
import {
  ARRIVED,
  BUSY_AREA,
  IMBALANCE,
  REPLAY_WAIT,
  STARTED,
  STILL_WAITING,
  WAITED,
  WAITED_SO_FAR,
  WAITING_AREA,
} from '../kernel/station-totals.js';
import { ENTRIES_AREA, EVICTIONS, EXPIRATIONS, HITS, LOOKUPS } from '../kernel/store.js';
import { ANSWERED, ARRIVALS, AREA, FAILED, INSIDE, ANSWER_SECONDS, APDEX_SATISFIED, APDEX_TOLERATED } from '../kernel/call-totals.js';
import { entryFactor } from '../program/store-size.js';
import { ledgerSample, type LedgerSample } from './anomaly-measure.js';
import { bufferSamples, type BufferSample } from './buffer-measure.js';
import { completionSampleOf, type CompletionSample } from './completion.js';

/** Measurements of one replication. Rates are per second and ratios refer to finished calls. Null without a measurement. */
export interface ReplicationSample {
  readonly calls: readonly CallSample[];
  readonly attempts: readonly AttemptRates[];
  readonly stations: readonly Readonly<
    Record<'arrivalRate' | 'utilisation' | 'queueLength' | 'imbalance', number> & { wait: number | null }
  >[];
  readonly stores: readonly Readonly<Record<'lookups' | 'evictions' | 'expirations' | 'entries', number> & { hitRatio: number | null }>[];
  readonly routers: readonly Readonly<Record<'routed' | 'imbalance' | 'healthy', number>>[];
  readonly limiters: readonly { readonly refused: number | null; readonly arrivalRate: number }[];
  readonly replicaSets: readonly {
    readonly writes: number;
    readonly lostWrites: number;
    readonly staleReads: number | null;
    readonly conflicts: number | null;
    readonly lag: number | null;
    readonly failoverTime: number | null;
    readonly failovers: number;
    readonly leaderless: number;
    readonly copyAge: number | null;
  }[];
  readonly logs: readonly LogSample[];
  readonly scalers: readonly ScalerSample[];
  readonly guards: GuardSample;
  readonly buffers?: readonly BufferSample[];
  /** Data anomalies, such as stale reads. Only in a run with the consistency check (`ledger`). */
  readonly anomalies?: LedgerSample;
  readonly usage: CapacityUsage;
  readonly course: ReplicationTimeline;
  /** Only in a run with faults. */
  readonly reactions?: FaultReactions;
  /** The samples of the separately measured parts of the run. Absent in those samples. */
  readonly periods?: readonly ReplicationSample[];
  /** By sliding window and position. Absent without windows. */
  readonly windows?: readonly (readonly WindowSample[])[];
  readonly events: number;
  readonly warmup: number;
  readonly seconds: number;
}

export type WindowSample = Omit<ReplicationSample, 'course'>;

export interface ScalerSample {
  readonly instances: number;
  readonly most: number;
  readonly lag: number | null;
  readonly changes: number;
}

/** Calls of a flow or an owner. */
export interface CallSample {
  readonly arrivalRate: number;
  readonly throughput: number;
  readonly inFlight: number;
  readonly mean: number | null;
  readonly latencies: Histogram | null;
  /** Absent when no call timed out. */
  readonly timeouts?: TimeoutSample;
  /** The calls in flight at the end. Null without any. */
  readonly unfinished: UnansweredWaits | null;
  /** Number of simulated requests whose outcome is known. */
  readonly outcomes: number;
  /** Ratios of failures by cause, in the order of `REQUEST_FAILURE_CAUSES`. */
  readonly errors: readonly (number | null)[];
  readonly availability: number | null;
  readonly apdex: number | null;
  /** The difference between the requests that entered a flow and those that ended or remain. Absent when they agree. */
  readonly unaccounted?: number;
  /** Only for a flow that the run has followed through its asynchronous stages. */
  readonly completion?: CompletionSample;
}

/** The calls of a replication, or of running processes. */
interface CountedCalls extends Pick<MeasuredPart, 'before'> {
  readonly kernel: CallCounts;
  readonly model: Pick<MeasuredPart['model'], 'closed' | 'bursts' | 'thresholds' | 'longestWork'>;
}

/** Ratio of the arrivals above which additional requests in flight count as unanswered. */
const BACKLOG_RATIO = 0.05;

/** The sample of a replication that has ended, and those of the periods that it has measured, in the order of their starts. */
export function samplesOf(
  replication: ReplicationRun,
  windowsOf: () => WindowSample[][] = () => [],
): {
  readonly sample: ReplicationSample;
  readonly shared: readonly Omit<ReplicationSample, 'course'>[];
} {
  replication.kernel.recordUnfinished();
  const windows = windowsOf();
  const sample = { ...sampleOf(replication), ...(windows.length > 0 && { windows }) };
  const shared = replication.periods.map((part, period) => {
    part.kernel.selectPeriod?.(period);
    const { course: _, ...own } = sampleOf(part);
    return own;
  });
  return { sample, shared };
}

export function sampleOf(replication: MeasuredPart): ReplicationSample {
  const { model, kernel, from, course } = replication;
  const { network } = model;
  const seconds = Math.max(Number.MIN_VALUE, kernel.now - from);
  const ratio = (part: number, whole: number): number | null => (whole > 0 ? part / whole : null);
  const scaled = (network.scalers ?? []).map((_, index): ScalerSample => {
    const of = (column: number): number => kernel.scaler(index, column);
    return {
      instances: of(SERVING_AREA) / seconds,
      most: of(MAX_SERVING),
      lag: ratio(of(SCALING_LAG_SECONDS), of(SCALING_LAG_COUNT)),
      changes: of(CHANGES),
    };
  });
  // Mean number of replicas of scaled stations.
  const instances: number[] = [];
  // The kernel has a queue for every replica that a scaler may add. This is the ratio of the queues that were used, because unused ones do
  // not belong in a mean.
  const present: number[] = [];
  network.scalers?.forEach(({ station }, index) => {
    instances[station] = (scaled[index]?.instances ?? 0) || 1;
    if (network.stations[station]?.queueing === 'per_replica')
      present[station] = Math.max(1, scaled[index]?.most ?? 1) / maxReplicas(network, station);
  });
  return {
    calls: model.thresholds.map((_, row) => {
      const own = callSample(replication, row, seconds);
      return network.followedFlows?.includes(row) ? { ...own, completion: completionSampleOf(kernel, row, seconds) } : own;
    }),
    attempts: attemptSample(replication.attemptsBefore, attemptCounts(model, kernel), seconds),
    stations: network.stations.map(({ replicas, servers }, station) => {
      const of = (column: number): number => kernel.station(station, column);
      return {
        arrivalRate: of(ARRIVED) / seconds,
        utilisation: Math.min(1, of(BUSY_AREA) / seconds / (instances[station] ?? Math.max(1, replicas)) / servers),
        queueLength: of(WAITING_AREA) / seconds,
        wait: meanWithAges([of(WAITED), of(STARTED)], [of(WAITED_SO_FAR), of(STILL_WAITING)]),
        imbalance: of(IMBALANCE),
      };
    }),
    stores: network.stores.map((_, store) => {
      const of = (column: number): number => kernel.store(store, column);
      // Read first, because this also counts the entries that have expired by now.
      const entries = of(ENTRIES_AREA) / seconds;
      return {
        lookups: of(LOOKUPS) / seconds,
        hitRatio: ratio(of(HITS), of(LOOKUPS)),
        evictions: of(EVICTIONS) / seconds,
        expirations: of(EXPIRATIONS) / seconds,
        entries: entries / entryFactor(model.storeSizes[store]),
      };
    }),
    routers: network.routers.map(({ station }, router) => ({
      routed: kernel.router(router, ROUTED) / seconds,
      imbalance: kernel.router(router, ROUTED_IMBALANCE) * (kernel.router(router, ROUTED) > 0 ? (present[station] ?? 1) : 1),
      healthy: kernel.router(router, HEALTHY_AREA) / seconds,
    })),
    limiters: network.limiters.map((_, limiter) => ({
      refused: ratio(kernel.limiter(limiter, LIMITER_REFUSALS), kernel.limiter(limiter, LIMITER_REQUESTS)),
      arrivalRate: kernel.limiter(limiter, LIMITER_REQUESTS) / seconds,
    })),
    replicaSets: network.replicaSets.map((replicaSet, set) => {
      const of = (column: number): number => kernel.replicaSet(set, column);
      const lossAt = model.schedule.failovers.find((failover) => failover.set === set)?.at;
      return {
        writes: of(COMMITS) / seconds,
        lostWrites: of(LOST_COMMITS),
        staleReads: ratio(of(STALE), of(READS)),
        conflicts: ratio(of(CONFLICTS), of(COMMITS)),
        lag: replicationLagOf(replicaSet, set, kernel),
        failoverTime: ratio(of(FAILING), of(FAILOVERS)),
        failovers: of(FAILOVERS),
        leaderless: model.schedule.interruptions.reduce(
          (sum, each) => (each.set === set && each.missing === 'leader' ? sum + overlap(each, from, kernel.now) : sum),
          0,
        ),
        copyAge: lossAt !== undefined && lossAt <= kernel.now && of(COPY_AGE) >= 0 ? of(COPY_AGE) : null,
      };
    }),
    ...(network.ledger && { anomalies: ledgerSample(network.ledger, kernel, seconds) }),
    scalers: scaled,
    guards: guardSample(network, kernel, seconds),
    ...bufferSamples(network, kernel, seconds),
    logs: (network.logs ?? []).map((log, index) => ({
      ...logSample(log, index, kernel, seconds, course.lags[index] ?? []),
      unsent: finalFailures(kernel, network, log.owner),
    })),
    usage: replication.usage.measured(seconds),
    course,
    ...(replication.faults && { reactions: { ...replication.faults.counts, takeovers: model.schedule.takeovers } }),
    events: kernel.eventCount,
    warmup: from,
    seconds: kernel.now,
  };
}

/** Seconds of a period between two times. */
function overlap({ at, end }: TimeInterval, from: number, until: number): number {
  return Math.max(0, Math.min(end, until) - Math.max(at, from));
}

/**
 * Number of requests in progress at the end of the run that are no sign of an overload: those of the last start of a schedule, and those of
 * users who wait for their answers. Owners get as many calls for each request of a flow as in the whole run.
 */
function expectedInFlight({ kernel, model, before }: CountedCalls, row: number): number {
  const ofFlow = (flow: number): number =>
    model.closed[flow] === true ? Math.max(0, kernel.outcome(flow, INSIDE) - (before[flow] ?? 0)) : (model.bursts[flow] ?? 0);
  if (row < model.bursts.length) return ofFlow(row);
  const all = model.bursts.reduce((sum, _, flow) => sum + ofFlow(flow), 0);
  if (all === 0) return 0;
  const arrivals = model.bursts.reduce((sum, _, flow) => sum + kernel.outcome(flow, ARRIVALS), 0);
  const calls = arrivals > 0 ? kernel.outcome(row, ARRIVALS) / arrivals : 0;
  // All waiting users can be at one owner, however rarely they call it.
  return all * (model.closed.includes(true) ? Math.max(1, calls) : calls);
}

export function callSample(replication: CountedCalls, row: number, seconds: number): CallSample {
  const { kernel, model, before } = replication;
  const get = (column: number): number => kernel.outcome(row, column);
  const arrivals = get(ARRIVALS);
  const answered = get(ANSWERED);
  const failed = REQUEST_FAILURE_CAUSES.map((_, cause) => get(FAILED + cause));
  const ended = answered + failed.reduce((sum, each) => sum + each, 0);
  // `INSIDE` is the number of calls in flight at the end, and `before` that at the start of the measurement.
  const grown = Math.max(0, get(INSIDE) - (before[row] ?? 0) - expectedInFlight(replication, row));
  const hasPiledUp = grown > BACKLOG_RATIO * arrivals && grown > 100;
  const backlog = hasPiledUp ? Math.max(0, Math.min(grown, arrivals - ended)) : 0;
  const unfinished = unfinishedSample(kernel, row);
  const hanging = unfinished ? hangingCalls(kernel, row, unfinished.waits, model) : 0;
  const all = ended + Math.max(backlog, hanging);
  const ratio = (part: number): number | null => (all > 0 ? part / all : null);
  const timeouts = timeoutSample(kernel, row);
  return {
    arrivalRate: arrivals / seconds,
    throughput: answered / seconds,
    inFlight: get(AREA) / seconds,
    mean: answered > 0 ? get(ANSWER_SECONDS) / answered : null,
    latencies: kernel.latencies(row),
    ...(timeouts && { timeouts }),
    unfinished,
    outcomes: all / (kernel.weightOf?.(row) ?? kernel.weight ?? 1),
    errors: failed.map(ratio),
    availability: ratio(answered),
    apdex: ratio(get(APDEX_SATISFIED) + get(APDEX_TOLERATED) / 2),
    ...(row < model.bursts.length && flowBalance(kernel, row)),
  };
}

/**
 * Mean replication lag of a set in one replication: as its reads saw it, or else its commits, with the wait in the logs of its followers. Null
 * without both.
 */
function replicationLagOf(set: ReplicaSet, index: number, kernel: ReplicationEngine): number | null {
  const of = (column: number): number => kernel.replicaSet(index, column);
  const inLogs = set.followers.reduce<number>(
    (sum, station, shard) => (station === null ? sum : sum + (set.shardShares[shard] ?? 0) * kernel.station(station, REPLAY_WAIT)),
    0,
  );
  if (of(LAG_COUNT) > 0) return of(LAG_SUM) / of(LAG_COUNT) + inLogs;
  if ((set.remoteCopy && set.remoteCopy !== 'serves') || (of(COMMITS) === 0 && inLogs === 0)) return null;
  return inLogs + (set.replication === 'sync' ? 0 : distributionMean(set.lag) + of(PAUSED_SUM) / Math.max(1, of(COMMITS)));
}
