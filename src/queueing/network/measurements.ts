// Declares the results that both engines, the solver and the simulator, return for a queueing network. Most values are estimates with an
// accuracy or a confidence interval. The analysis translates them into the metrics of components.
//
// The lists follow the indices of the network's parts (primitives). An owner is a component, a station a queue with servers, a store a
// cache, a log a message broker, and a scaler an autoscaler. A boundary is a group of owners that is measured as one. A holder is a
// component with data, and an anomaly a consistency fault such as a stale read.
//
// A replication is one independent simulated run. A shortcut simulates only some of the requests, or follows rates in place of requests
// (the fluid model). A run balances when its arrivals equal its outcomes and the work in progress.
import type { WindowPositions } from './sliding-window.js';
import type { Period, WithClauses } from '../../model/index.js';
import type { MessageAccount } from './account.js';
import type { AttemptRates } from './attempts.js';
import type { Doubt } from './doubt.js';
import type { FaultRun } from './fault-run.js';
import type { RequestFailureCause } from './network.js';
import type { CapacityUsage } from './usage.js';
import type { AnomalyCount } from './ledger.js';

/**
 * Results of an engine for a network, by the index of each primitive. Kinds derive their metrics from them. Units are seconds, per second
 * and ratios.
 */
export interface NetworkMeasurements {
  readonly engine: 'solver' | 'simulator';
  readonly flows: readonly CallMeasure[];
  /** Results by owner index. */
  readonly owners: readonly CallMeasure[];
  /** The calls that enter each boundary. Absent when the network has none. */
  readonly boundaries?: readonly CallMeasure[];
  /** By the `counter` of a call. Absent without a result. */
  readonly attempts?: readonly AttemptRates[];
  readonly stations: readonly StationMeasure[];
  readonly stores: readonly StoreMeasure[];
  readonly routers: readonly RouterMeasure[];
  readonly limiters: readonly LimiterMeasure[];
  readonly replicaSets: readonly ReplicaSetMeasure[];
  /** Results by log. Absent when the network has none. */
  readonly logs?: readonly LogMeasure[];
  /** Results by scaler. Absent when the network has none. */
  readonly scalers?: readonly ScalerMeasure[];
  /** Results by breaker, pool, retry budget and shedder. Absent when the network has none. */
  readonly breakers?: readonly BreakerMeasure[];
  readonly pools?: readonly PoolMeasure[];
  readonly retryBudgets?: readonly LimiterMeasure[];
  readonly shedders?: readonly LimiterMeasure[];
  /** Absent when the network has none. */
  readonly buffers?: readonly BufferMeasure[];
  /** By holder, and in the order of `ANOMALIES`. Only a simulation that has followed the records has them. */
  readonly anomalies?: readonly (readonly AnomalyMeasure[])[];
  /** Absent without a result. */
  readonly usage?: CapacityUsage<MeasuredEstimate>;
  /** The results of the experiment's periods that lie within the run. Absent without one. */
  readonly periods?: readonly { readonly period: Period | 'peak'; readonly measurements: NetworkMeasurements }[];
  /** The experiment's windows. Absent in a steady state, whose windows are all alike. */
  readonly windows?: readonly MeasuredPositions[];
  /** Only the solver finds these. Absent without one. */
  readonly retryOverloads?: readonly RetryOverload[];
  /** The sources whose runs outlast their interval, with the requests per second that they reach. Only the solver finds these. */
  readonly overruns?: readonly { readonly source: number; readonly rate: number }[];
  readonly timeline: RunTimeline | null;
  /** The single replications of a simulation with faults. Absent in other runs. */
  readonly faultRuns?: readonly FaultRun[];
  readonly run: RunFacts | null;
  /** Sentences for the user about assumptions and unknown values. */
  readonly notes: readonly string[];
  /** The `notes` about a run that is too short for its values. Absent without one. */
  readonly $cautions?: readonly string[];
  /** The owners of the stations whose overload these notes report. */
  readonly $overloaded?: readonly string[];
  /** The reason why there is no result (too large, cancelled, invalid network). Every value is null then. Absent when there is a result. */
  readonly error?: string;
}

/**
 * Accuracy of a value: `exact` theory, `close` (within 2%), `fair` (within 10%) and `rough` (worse). A `simulated` value has a confidence
 * interval instead.
 */
export type AccuracyGrade = 'exact' | 'close' | 'fair' | 'rough' | 'simulated';

export interface BufferMeasure {
  /** Items per second, and their mean number in a batch. */
  readonly items: MeasuredEstimate;
  readonly size: MeasuredEstimate;
  /** Mean seconds of an item in the buffer. */
  readonly wait: MeasuredEstimate;
  /** Items that are lost in a run. */
  readonly lost: MeasuredEstimate;
}

/** The counts are those of all replications together. */
export interface AnomalyMeasure extends AnomalyCount {
  readonly perRun: MeasuredEstimate;
  readonly ratio: MeasuredEstimate;
  /** Mean seconds since the first write that a stale read lacks. */
  readonly age: MeasuredEstimate;
  /** True when the run has forgotten writes that it needed. */
  readonly isIncomplete: boolean;
}

/** The lowest and the highest possible value. An end without a limit is absent. */
export interface Bounds {
  readonly low?: number;
  readonly high?: number;
}

export interface MeasuredEstimate extends WithClauses {
  /** Null when the value is not defined (no data, no steady state). Infinity when it grows without limit. */
  readonly value: number | null;
  /** 95 % confidence interval, when simulated with more than one replication. */
  readonly ci: readonly [number, number] | null;
  readonly accuracy: AccuracyGrade;
  /** The formula or method: `M/M/c (Erlang C)`, `Che's approximation`, `5 replications`. */
  readonly method: string;
  /** A feature that the formula ignores and that can change the value by more than its accuracy. Absent when there is none. */
  readonly doubt?: Doubt;
  /** The overloaded components at which the requests of a solved latency wait. Absent when there is none. */
  readonly overloaded?: readonly string[];
  /** The cause of a null value that a simulation, a price or a mechanism that is not modelled would give. */
  readonly lacks?: 'simulation' | 'price' | 'mechanism';
  /** Set for a null value that only a run which follows the records gives. */
  readonly $needsRecords?: true;
  /** Set for the cost of a component when its written `cost` is the whole value, or a part of it. */
  readonly $writtenCost?: 'whole' | 'part';
  /** Ratio by which a solved value may be too low, when the solver has a closer estimate than the limit of `accuracy`. */
  readonly margin?: number;
  /** Limits of a solved value that hold whatever the solver ignores. Absent where they say no more than the value. */
  readonly bounds?: Bounds;
  /** The known part of a cost whose value is null, because a price is missing. */
  readonly atLeast?: number;
  /** Set for a time that was still counting at the end of the run: its start, and the seconds that it has reached. */
  readonly unfinished?: { readonly since: number; readonly seconds: number };
  /** The mean over all servers, beside a utilisation that is that of the busiest of several roles. */
  readonly allRoles?: number;
  /** The type of the resource that a saturation is that of. */
  readonly resource?: string;
  /** The name of the resource or the property that limits the duration of a run. */
  readonly limitedBy?: string;
  /** A latency over the answered calls and those that timed out, each with the time that its caller waited. Absent when none timed out. */
  readonly withTimeouts?: Pick<MeasuredEstimate, 'value' | 'ci' | 'accuracy'>;
  /** The least value of a simulated latency with the requests that still wait at the end, and their ratio. Absent when they do not raise it. */
  readonly withUnfinished?: { readonly value: number; readonly ratio: number };
}

export interface LatencyMeasure {
  readonly mean: MeasuredEstimate;
  readonly p50: MeasuredEstimate;
  readonly p90: MeasuredEstimate;
  readonly p95: MeasuredEstimate;
  readonly p99: MeasuredEstimate;
  readonly p999: MeasuredEstimate;
}

/** The time from the start of a request until its answer and all its asynchronous stages have ended. */
export type CompletionMeasure = Omit<LatencyMeasure, 'mean'>;

/** The requests of a followed flow that have begun in a replication, on average. A `lost` one has a failed call or a lost message. */
export type RequestFates = Readonly<Record<'completed' | 'lost' | 'unfinished', number>>;

/**
 * Calls of a flow or of a component: arrivals, the latency of answered calls, and the causes of failures. A component counts every try of
 * its callers. A try that its caller gave up counts as timed out, although its work continues.
 */
export interface CallMeasure {
  readonly arrivalRate: MeasuredEstimate;
  /** Answered calls per second. */
  readonly throughput: MeasuredEstimate;
  readonly inFlight: MeasuredEstimate;
  readonly latency: LatencyMeasure;
  /** Ratio of the arrivals that failed, by cause. */
  readonly errors: Readonly<Record<RequestFailureCause, MeasuredEstimate>>;
  /** Accuracy of the sum of these ratios. Absent when it is that of the least accurate one. */
  readonly failures?: Pick<MeasuredEstimate, 'accuracy' | 'margin'>;
  /** Ratio of the arrivals that were answered. */
  readonly availability: MeasuredEstimate;
  /** The simulated availability with a typical client timeout. Absent when no call took that long. */
  readonly timely?: number;
  /** The same with the longest usual timeout. */
  readonly inTime?: number;
  /**
   * Apdex score (apdex.org): calls answered within T plus half of those answered within 4T, as a ratio of the arrivals. T is
   * `apdexThreshold`.
   */
  readonly apdex: MeasuredEstimate;
  /** Only for a flow that a simulation has followed. */
  readonly completion?: CompletionMeasure;
  readonly fates?: RequestFates;
  /** The most requests of a flow by which a replication does not balance. Absent when all do. */
  readonly unaccounted?: number;
}

export interface StationMeasure {
  readonly arrivalRate: MeasuredEstimate;
  readonly utilisation: MeasuredEstimate;
  /** Number of waiting requests over all queues, without those in service. */
  readonly queueLength: MeasuredEstimate;
  readonly wait: MeasuredEstimate;
  /** Highest mean load of a replica divided by the mean over all replicas. 1 is even. */
  readonly imbalance: MeasuredEstimate;
}

/** Lookups, evictions and expirations per second. */
export interface StoreMeasure {
  readonly lookups: MeasuredEstimate;
  readonly hitRatio: MeasuredEstimate;
  readonly evictions: MeasuredEstimate;
  readonly expirations: MeasuredEstimate;
  /** Mean number of stored entries. */
  readonly entries: MeasuredEstimate;
}

export interface RouterMeasure {
  /** Requests per second. */
  readonly routed: MeasuredEstimate;
  readonly imbalance: MeasuredEstimate;
  /** Mean number of replicas that the router sends requests to. */
  readonly healthy: MeasuredEstimate;
}

export interface LimiterMeasure {
  /** Ratio of refused requests, or of refused retries for a retry budget. */
  readonly refused: MeasuredEstimate;
  /** Requests per second at a rate limiter. */
  readonly arrivalRate?: MeasuredEstimate;
}

export interface ReplicaSetMeasure {
  /** Commits per second. */
  readonly writes: MeasuredEstimate;
  /** Number of acknowledged writes that failovers lost in the entire run. */
  readonly lostWrites: MeasuredEstimate;
  /** Ratio of the reads from followers that returned old data. */
  readonly staleReads: MeasuredEstimate;
  /** Ratio of the commits to a record whose last change came from another leader and had not arrived yet. */
  readonly conflicts: MeasuredEstimate;
  /** Mean seconds from a commit until it is visible. */
  readonly lag: MeasuredEstimate;
  /** Seconds without a primary per failover. Null when there was no failover. */
  readonly failoverTime: MeasuredEstimate;
  /** Number of failovers in the entire run that ended with another primary. */
  readonly failovers: MeasuredEstimate;
  /** Seconds without a primary in the entire run, summed over the shards. */
  readonly leaderless: MeasuredEstimate;
  /** Age of the remote replica's data in seconds when all other data was lost. Null when not everything was lost. */
  readonly copyAge: MeasuredEstimate;
}

export interface LogMeasure {
  /** Messages appended per second. */
  readonly published: MeasuredEstimate;
  /** Messages lost through the death of a broker in the entire run: acknowledged ones, and those published without acknowledgement. */
  readonly lost: MeasuredEstimate;
  /** Mean number of partitions with fewer replicas than configured. */
  readonly underReplicated: MeasuredEstimate;
  /** Messages of the busiest partition divided by the mean over all partitions. 1 is even. */
  readonly imbalance: MeasuredEstimate;
  /** Mean number of publications whose last attempt has failed. Only a simulation counts them. */
  readonly unsent?: number;
  readonly groups: readonly GroupMeasure[];
}

export interface GroupMeasure {
  /** Messages handled per second. Repeated messages count once. */
  readonly consumed: MeasuredEstimate;
  /** Mean number of messages that are appended and not yet handled by the group. */
  readonly lag: MeasuredEstimate;
  /** Change of the lag per second, from the start of the measurement to its end. The solver omits it where the loads determine it. */
  readonly growth?: MeasuredEstimate;
  /** True when a simulation ends with a backlog that is not shrinking. */
  readonly endsBehind?: boolean;
  /** Mean seconds from the append of a message until its successful attempt begins. */
  readonly wait: MeasuredEstimate;
  /** Seconds from the append of a message until its handling ends. A percentile among the messages that are never handled is Infinity. */
  readonly latency: LatencyMeasure;
  /** The highest age of an unfinished message at any moment of the measurement, in seconds. */
  readonly oldestAge: MeasuredEstimate;
  /** Number of messages in the entire run that were handled more than once, became dead letters, or were dropped unhandled. */
  readonly duplicates: MeasuredEstimate;
  readonly deadLetters: MeasuredEstimate;
  readonly dropped: MeasuredEstimate;
  readonly rebalances: MeasuredEstimate;
  /** Only in a simulation that knows all of its terms. */
  readonly account?: MessageAccount;
  /** The most messages by which a replication does not balance. Absent when all do. */
  readonly unaccounted?: number;
}

export interface BreakerMeasure {
  /** Ratio of the time during which the breaker is open. */
  readonly open: MeasuredEstimate;
  /** Ratio of the calls that the breaker refuses. */
  readonly refused: MeasuredEstimate;
  /** Number of times that the breaker opened in the entire run. */
  readonly openings: MeasuredEstimate;
}

export interface PoolMeasure {
  /** Mean number of connections in use, and of calls that wait for one. */
  readonly inUse: MeasuredEstimate;
  readonly waiting: MeasuredEstimate;
  /** Mean wait in seconds of the calls that got a connection after waiting. */
  readonly wait: MeasuredEstimate;
  /** Ratio of the calls that were rejected because too many were waiting. */
  readonly rejected: MeasuredEstimate;
}

export interface ScalerMeasure {
  /** Mean and maximum number of replicas in service. */
  readonly instances: MeasuredEstimate;
  readonly maxInstances: MeasuredEstimate;
  /** The mean of the solver over runs and idle times. Its `instances` are those of the steady state. Absent when they stay the same. */
  readonly overCycle?: MeasuredEstimate;
  /** Mean seconds from the need for more replicas until they serve. Null when there was no such need. */
  readonly lag: MeasuredEstimate;
  /** Number of scaling changes in the entire run. */
  readonly changes: MeasuredEstimate;
}

export interface RunTimeline {
  /** Seconds between two points. */
  readonly step: number;
  /** By step: the ratio of its requests that were simulated. Only with a shortcut. */
  readonly observed?: readonly number[];
  readonly flows: readonly {
    readonly throughput: readonly number[];
    readonly p99: readonly (number | null)[];
    readonly errors: readonly number[];
    /** Failures per second. */
    readonly failures?: readonly number[];
    /** The sum of the latencies of the answers, per second. Divided by `throughput`, it is their mean. */
    readonly latencySums?: readonly number[];
    /** Failures per second, and mean requests in flight. Only in a run with faults. */
    readonly service?: { readonly failures: readonly number[]; readonly inFlight: readonly number[] };
  }[];
  readonly stations: readonly {
    readonly utilisation: readonly number[];
    readonly queueLength: readonly number[];
    /** Replicas out of service at the end of each step. Only for a station with random failures. */
    readonly stopped?: readonly number[];
  }[];
  /** Mean number of calls in progress, by owner. */
  readonly callsInFlight?: readonly (readonly number[])[];
  /** Mean number of waiting calls, by pool. Absent when the network has none. */
  readonly poolQueues?: readonly (readonly number[])[];
  /** Number of replicas in service, by scaler. Absent when the network has none. */
  readonly instances?: readonly (readonly number[])[];
  /** Consumer lag in messages, by log and group. Absent when the network has no logs. */
  readonly lags?: readonly (readonly (readonly number[])[])[];
  /** Age of the oldest unfinished message at the end of each step, by log and group. */
  readonly oldestAges?: readonly (readonly (readonly number[])[])[];
  /** By log: the messages that were published in each step. */
  readonly published?: readonly (readonly number[])[];
  /** By step. */
  readonly usage?: readonly CapacityUsage[];
  /** Only for a network with `siteGroups`. */
  readonly traffic?: TrafficTimeline;
}

/** The traffic between components, as counts by time step. A site is the place of a call in the text of the design. */
export interface TrafficTimeline {
  /** By owner: the calls that were answered or timed out, and the seconds that their callers waited. */
  readonly owners: readonly { readonly waits: readonly number[]; readonly seconds: readonly number[] }[];
  /** By group of sites: the tries that began, those that failed, and those that were answered. */
  readonly calls: readonly {
    readonly tries: readonly number[];
    readonly failures: readonly number[];
    readonly answers: readonly number[];
  }[];
}

export interface RunFacts {
  readonly events: number;
  readonly simulatedSeconds: number;
  /** Seconds removed from the start of each replication. */
  readonly warmup: number;
  readonly wallSeconds: number;
  readonly replications: number;
  /** Simulated seconds after which a replication was aborted, because too much work had accumulated. Absent when all were completed. */
  readonly abortedAt?: number;
  /** Set when every daily curve stayed at its peak. */
  readonly atDailyPeak?: true;
  /** Set when the run ended before a load shape had reached its peak. */
  readonly missesPeak?: true;
  /** Set when only some of the requests were simulated. */
  readonly shortcut?: ShortcutFacts;
}

/** The settings of a run that simulates only some of the requests. */
export interface ShortcutSettings {
  /** Factor by which the simulated system is smaller than the real one. */
  readonly scale: number;
  /** Fewest events in a sample of a steady period. */
  readonly sampleEvents: number;
  /** Set when the fluid model runs in place of the kernel. */
  readonly fluid?: true;
}

/** A mechanism or a state that a shortcut leaves out, such as `the cold starts`. The owner is null when it concerns all components. */
export interface Omission {
  readonly owner: string | null;
  readonly feature: string;
}

export interface ShortcutFacts extends ShortcutSettings {
  /** Ratio of the time that was simulated. */
  readonly simulatedTime: number;
  /** Ratio by which the scaled system changes the time of a request. */
  readonly distortion: number;
  /** Ratio by which the scaled system changes the extent of a fault. */
  readonly faultError: number;
  /** The reason why the run does not represent the system. Absent when it does. */
  readonly problem?: string;
  /** The parts that the fluid model has left out. Absent without any. */
  readonly omitted?: readonly Omission[];
}

/** A station that retries keep overloaded, once its calls time out. Loads are ratios of its capacity. */
export interface RetryOverload {
  /** The index of the station in the solver's network. `component` has its owner. */
  readonly station: number;
  readonly component: string;
  /** The load of the first attempts. */
  readonly calm: number;
  /** The load of all attempts. */
  readonly load: number;
  /** The repeated calls. `share` is the load of one attempt. A nested call runs within another of them. */
  readonly calls: readonly { readonly from: string | null; readonly to: string; readonly share: number; readonly isNested: boolean }[];
}

export interface MeasuredPositions extends WindowPositions {
  /** Pools one position of each replication, by its index in `starts`. Null leaves a replication out. */
  readonly pooled: (positionIn: (replication: number) => number | null) => NetworkMeasurements;
}
