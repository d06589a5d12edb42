// The records that a simulation follows. The solver ignores them.
import type { Distribution, Popularity } from './distribution.js';

export interface Ledger {
  readonly holders: readonly Holder[];
  /** The accesses of one flow are consecutive. */
  readonly accesses: readonly Access[];
  /** Seconds until the caches have replaced their initial values, none of which is stale. */
  readonly settles: number;
}

/** A component that has data or an effect. */
export interface Holder {
  readonly owner: string;
  /** The store of a cache. */
  readonly store: number | null;
  /** Without a replica set: the chance that a read reaches only replicas that lag, their number, and the lag of each. */
  readonly lagging: { readonly chance: number; readonly replicas: number; readonly lag: Distribution } | null;
}

/** A call of a flow that reads or changes a record. Other accesses are named by their index. */
export interface Access {
  readonly flow: number;
  readonly holder: number;
  /** Accesses of one table share the versions of their records. That of a cache is the one of its store. Null when no flow needs versions. */
  readonly table: number | null;
  readonly keys: number;
  readonly popularity: Popularity;
  /** The first access with the same key, and the depth of the scope for which that key is drawn. */
  readonly keyOf: number;
  readonly keyDepth: number;
  /** The reads and the writes of the same record by the same request, and its changes of caches. */
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  readonly puts: readonly number[];
  /** The table that gets its records first, and the writes of the request to it. */
  readonly original: { readonly table: number; readonly writes: readonly number[] } | null;
  /** Number of times that a request is meant to make the call. */
  readonly times: number;
  /** The repetitions that have no second effect: all, those of an enclosing scope, or none. */
  readonly ignores: 'all' | 'outer' | 'none';
  /** True for a write that has no effect when the record has changed since its read. */
  readonly checksVersion: boolean;
  /** True for a write that can replace a newer value of its `original`. */
  readonly canOvertake: boolean;
  /** The writes of its request that a read does not see before their commit. */
  readonly uncommitted: readonly number[];
  /** The writes to other holders that belong to this one. With `isOptional`, a request may also leave one out without a failure. With `isQueued`, a message leads to one. */
  readonly pairs: readonly { readonly access: number; readonly holder: number; readonly isOptional: boolean; readonly isQueued: boolean }[];
}

/** In the order of the constants in the kernel's `record-codes.ts`, which describes them. */
export const RECORD_ACTIONS = [
  'open',
  'enter',
  'leave',
  'read',
  'write',
  'stage',
  'settle',
  'once',
  'lookup',
  'hit',
  'fill',
  'put',
  'remove',
  'lock',
  'unlock',
  'address',
] as const;

/** A step that tells the ledger what a request does. Only `lock` can take time or fail. */
export interface RecordStep {
  readonly do: 'record';
  readonly action: (typeof RECORD_ACTIONS)[number];
  readonly access: number;
  /** The replica set of the step before, or −2 for a read that cannot miss a write. For `lock`, the owner of the enclosing call that keeps the lock. */
  readonly operand?: number;
}

/** The effect of a fault on the data of a holder without a replica set. Times are seconds, and `share` is that of the writes or reads. */
export interface DataFault {
  readonly owner: string;
  /** A `loss` takes the writes from `at` until `end`. During a `split`, reads lack the writes since `at`. */
  readonly type: 'loss' | 'split';
  readonly at: number;
  readonly end: number;
  readonly share: number;
  /** A loss also takes earlier writes. Each is at risk for a uniform time between these two. */
  readonly exposure?: readonly [number, number];
}

/** Both lists are in the order of the constants in the kernel's `record-codes.ts`. */
export const ANOMALIES = [
  'stale_reads',
  'missed_own_writes',
  'lost_updates',
  'duplicate_effects',
  'lost_writes',
  'diverged_writes',
  'aborts',
] as const;
export const RECORD_EVENTS = [
  'missing',
  'read',
  'read_replica',
  'hit',
  'filled',
  'wrote',
  'put',
  'removed',
  'repeated',
  'lost',
  'served',
  'retried',
] as const;

export interface RecordEvent {
  readonly at: number;
  /** Identifies a request within one example. 0 for an event of the holder itself. */
  readonly request: number;
  /** For `retried`, the owner of the call. */
  readonly access: number;
  readonly type: (typeof RECORD_EVENTS)[number];
  readonly version: number | null;
}

/** The cases of one anomaly at one holder. */
export interface AnomalyCount {
  readonly count: number;
  readonly chances: number;
  /** Measured seconds. */
  readonly seconds: number;
  /** Empty without a case. */
  readonly example: readonly RecordEvent[];
}
