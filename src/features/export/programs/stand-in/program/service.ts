// The format of services.json. Times are in seconds, and sizes in bytes.
import type { DurationDistribution } from '../../../../../queueing/network/distribution.js';
import type { GuardScope } from '../../../../../queueing/network/guard-scope.js';
import type { CircuitBreaker } from '../../../../../queueing/network/guards.js';

export type Time = DurationDistribution;
export type BreakerSettings = Omit<CircuitBreaker, 'owner' | 'scope'>;

/** One replica of a program, with its part of the flows. */
export interface Service {
  readonly id: string;
  readonly replicas: number;
  readonly cores: number;
  readonly threads?: number | undefined;
  /** The time slice of threads that share cores. */
  readonly slice?: number | undefined;
  readonly queue?: number | undefined;
  readonly queueTimeout?: number | undefined;
  readonly dropsCancelled?: boolean | undefined;
  readonly contention?: number | undefined;
  readonly coherency?: number | undefined;
  /** The share of the requests that it rejects as unauthenticated or invalid. */
  readonly rejects?: number | undefined;
  readonly startup?: number | undefined;
  /** The instances of a function that runs as a server. */
  readonly instances?: { readonly coldStart: Time; readonly keepWarm: number; readonly provisioned: number; readonly timeout: number };
  /** True when only schedules call it. It then plays one run and exits. */
  readonly isJob: boolean;
  readonly healthPaths: readonly string[];
  /** Further bounds of the latency histogram. */
  readonly limits: readonly number[];
  readonly entries: readonly Entry[];
  readonly links: readonly Link[];
  readonly schedules: readonly Schedule[];
}

export interface Schedule {
  readonly id: string;
  /** Null for a single run. */
  readonly every: number | null;
  readonly at: number;
  readonly count: number;
  readonly concurrency: number | null;
  readonly spread: number;
  readonly skipsOverlap: boolean;
}

/** The work for one call of a flow. */
export interface Entry {
  /** The ID of the call, or of the one that reaches the proxy or the queue before it. */
  readonly call: string;
  readonly flow: string;
  /** Null when it accepts every method. */
  readonly method: string | null;
  /** The method of its own requests, when `method` is null. Default: GET. */
  readonly sentMethod?: string;
  /** Each parameter has the form `:id`. */
  readonly path: string;
  readonly endpoint?: string | undefined;
  /** The queue or the schedule that starts it. Absent for a request. */
  readonly trigger?: string | undefined;
  /** The schedule whose request it gets, also through a proxy. */
  readonly schedule?: string;
  /** True for the first program of its flow. */
  readonly isFirst: boolean;
  /** Its frequency among the entries. */
  readonly weight: number;
  /** Its mean number of runs for each message, or for each request of a schedule. */
  readonly runs: number;
  readonly time: Time;
  /** The most items of a batch. */
  readonly items?: number | undefined;
  readonly itemTime?: number | undefined;
  readonly wait?: Time | undefined;
  readonly network?: Time | undefined;
  readonly errors?: number | undefined;
  readonly response: number;
  readonly steps: readonly Step[];
}

interface Chance {
  readonly do: 'chance';
  readonly probability: number;
  readonly steps: readonly Step[];
}

export type Step =
  | Call
  | { readonly do: 'one'; readonly choices: readonly { readonly weight: number; readonly step: Step }[] }
  | { readonly do: 'work'; readonly time: Time }
  | { readonly do: 'parallel' | 'background'; readonly steps: readonly Step[] }
  | Chance
  /** A request takes at most one of the steps. */
  | { readonly do: 'choice'; readonly steps: readonly Chance[] }
  | { readonly do: 'repeat'; readonly times: number; readonly atOnce?: boolean; readonly steps: readonly Step[] }
  | { readonly do: 'transaction'; readonly to: string; readonly steps: readonly Step[] }
  | { readonly do: 'outbox'; readonly row: Call; readonly steps: readonly Step[] };

export interface Keys {
  readonly name: string;
  readonly count: number;
  /** The exponent of Zipf's law. 0 is uniform. */
  readonly exponent: number;
  /** True when all calls of a request have the same key. */
  readonly perRequest?: boolean;
}

export interface Call {
  readonly do: 'call';
  readonly id: string;
  readonly to: string;
  readonly action: 'request' | 'publish' | 'read' | 'lock' | 'write' | 'delete' | 'lookup' | 'invalidate';
  /** True when the process plays the callee too. */
  readonly isImitated?: true | undefined;
  /** Set by the program, for the write after a cache miss. */
  readonly isFill?: true | undefined;
  readonly bytes: number;
  readonly keys?: Keys | undefined;
  /** The texts before and after the key of a written object. */
  readonly folder?: string;
  readonly ending?: string;
  /** The share of the calls that go to a read replica. */
  readonly replicaShare?: number | undefined;
  readonly wait?: Time;
  /** The least time at the callee. */
  readonly time?: Time | undefined;
  readonly itemTime?: number | undefined;
  /** The amount that it takes from each quota of its link. */
  readonly amounts?: readonly { readonly first: number; readonly further: number }[];
  readonly network?: Time | undefined;
  readonly errors?: number | undefined;
  readonly closesConnection?: true | undefined;
  readonly timeout?: number | undefined;
  readonly retries?: number | undefined;
  readonly backoff?: number | undefined;
  readonly hedgeAfter?: number | undefined;
  readonly retryBudget?: number | undefined;
  readonly limit?: number | undefined;
  readonly breaker?: BreakerSettings | undefined;
  /** The processes or clients that this program plays. Each has its own breaker and retry budget. */
  readonly scope?: Omit<GuardScope, 'station'> | undefined;
  readonly batch?: { readonly buffer: number; readonly size: number; readonly linger?: number | undefined } | undefined;
  /** The calls of a cache or of an imitated callee. */
  readonly behind?: readonly Step[] | undefined;
  readonly onMiss?: readonly Step[] | undefined;
  readonly onFailure?: readonly Step[] | undefined;
}

/** The cores of a callee. `share` is the part of their load that comes from all replicas of this service. */
export interface Capacity {
  readonly cores: number;
  readonly share: number;
  readonly hasNoQueue?: boolean;
}

export interface Cache {
  readonly ttl?: number | undefined;
  readonly coalesces: boolean;
  /** Lookups per second, their hit ratio, and the time until an unused entry is evicted, as designed. */
  readonly rate: number;
  readonly hitRatio: number;
  readonly evictedAfter?: number | undefined;
  /** True when the design states the hit ratio. It then holds whichever entries the cache has. */
  readonly isMeasured?: true;
}

export interface Queue {
  /** The start of the variable with its name. */
  readonly prefix: string;
  /** The subscribers, or one empty name for a single queue. */
  readonly groups: readonly string[];
  readonly partitions: number;
  readonly acks: number;
  readonly linger: number;
  readonly visibility: number;
  readonly consumer?: ConsumerSettings | undefined;
}

export interface ConsumerSettings {
  readonly group: string;
  readonly slots: number;
  readonly prefetch: number;
  readonly fetch: number;
  /** Null without a limit. */
  readonly attempts: number | null;
  readonly retryAfter: number;
  /** True when other components take messages from the same queue. */
  readonly competes: boolean;
}

/** A callee, or a queue that the service consumes. */
export interface Link {
  readonly id: string;
  /** A file in clients/. Absent when all calls are imitated. */
  readonly client?: string | undefined;
  /** The start of its variables. */
  readonly prefix?: string | undefined;
  readonly onAws?: true | undefined;
  /** The attributes of its spans. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly pool?: number | undefined;
  readonly idleTimeout?: number | undefined;
  readonly isCluster?: true | undefined;
  readonly tableKeys?: readonly { readonly name: string; readonly type: 'S' | 'N' | 'B' }[] | undefined;
  readonly capacity?: Capacity | undefined;
  readonly replicaCapacity?: Capacity | undefined;
  readonly availability?: number | undefined;
  /** Token buckets, with the rates for all replicas of this service. */
  readonly quotas?: readonly { readonly rate: number; readonly size: number }[] | undefined;
  readonly cache?: Cache | undefined;
  readonly queue?: Queue | undefined;
}
