/** Actions of a `RECORD` step. A request opens its notes, and has a scope of its own for each run of a loop and of an idempotent call. */
export const OPEN = 0;
export const ENTER = 1;
export const LEAVE = 2;
export const READ = 3;
export const WRITE = 4;
/** A write in a transaction, and its effect at the commit. */
export const STAGE = 5;
export const SETTLE = 6;
/** Skips the next step when the write is a repetition without an effect. */
export const ONCE = 7;
/** Actions at a cache. `LOOKUP`, `PUT` and `REMOVE` choose the key of the next step. */
export const LOOKUP = 8;
export const HIT = 9;
export const FILL = 10;
export const PUT = 11;
export const REMOVE = 12;
export const LOCK = 13;
export const UNLOCK = 14;
/** Gives the next message of a task the key of an access. */
export const ADDRESS = 15;
/** Skips the next step after a write that has met another version. Only the compiler emits it. */
export const IF_SETTLED = 16;

/** The counts of a holder. */
export const STALE_READS = 0;
export const MISSED_OWN_WRITES = 1;
export const LOST_UPDATES = 2;
export const DUPLICATE_EFFECTS = 3;
export const LOST_WRITES = 4;
export const DIVERGED_WRITES = 5;
export const ABORTS = 6;
export const ANOMALY_COUNT = 7;

/** Events of a request. Those from `HAS_READ` to `HAS_FILLED` give it a value. */
export const MISSING = 0;
export const HAS_READ = 1;
export const HAS_READ_REPLICA = 2;
export const HAS_HIT = 3;
export const HAS_FILLED = 4;
export const HAS_WRITTEN = 5;
export const HAS_PUT = 6;
export const HAS_REMOVED = 7;
export const HAS_REPEATED = 8;
export const WAS_LOST = 9;
export const WAS_SERVED = 10;
/** In the place of the access, this event has the owner whose call is retried. */
export const HAS_RETRIED = 11;

/** Flags of a pair of writes. */
export const IS_OPTIONAL = 1;
export const IS_QUEUED = 2;

/** The repetitions that a write ignores. */
export const IGNORES_NONE = 0;
export const IGNORES_OUTER = 1;
export const IGNORES_ALL = 2;
