// The features that the solver has no formula for, with their effects on solved metrics.

/** A feature that the solver ignores and that can change a value by factors. `owner` is the component at which it occurs. */
export interface Doubt {
  readonly cause: DoubtCause;
  readonly owner: string;
}

/** Limits of the real value, as multiples of the solved one. An end without a limit is absent. */
interface Effect {
  readonly least?: number;
  readonly most?: number;
  /** True when the feature can end the growth of a value that is solved as unbounded. */
  readonly bounds?: true;
}

/** The groups of metrics on which the effect of a feature can be known. */
type Affected = 'latency' | 'errors' | 'utilisation';

interface Feature extends Partial<Record<Affected, Effect>> {
  /** The end of the sentence "The solver ignores …". */
  readonly text: (owner: string) => string;
}

/** The feature only adds to the value, or removes little. The solved value itself is rough: it may be twice the real one. */
const RAISES: Effect = { least: 0.5 };
/** A limit shortens only the longest waits, so a latency that is solved as finite stays long. */
const LIMITS: Effect = { ...RAISES, bounds: true };
const LOWERS: Effect = { most: 1 };
/** The error of a rate. */
const SLIGHT: Effect = { least: 1 / 1.05 };

/** A metric without an entry can have any value. */
const FEATURES = {
  retry_storm: { text: (owner) => `recurring storms of repeated calls to ${owner}`, latency: RAISES, errors: RAISES },
  cache_storm: {
    text: (owner) => `recurring storms of repeated calls for the values of ${owner}, whose loads time out or take long`,
    latency: RAISES,
    errors: RAISES,
  },
  open_breaker: {
    text: (owner) => `that failures can open the circuit breaker for calls to ${owner}`,
    errors: RAISES,
    utilisation: LOWERS,
  },
  critical_load: {
    text: (owner) => `how near the load is to the capacity of the servers of ${owner}`,
    latency: RAISES,
    utilisation: SLIGHT,
  },
  critical_pool: {
    text: (owner) => `how near the load is to the capacity of the threads, connections or locks of ${owner}`,
    latency: RAISES,
  },
  limited_overload: { text: (owner) => `that an overload ends in rejections at the limit of ${owner}`, latency: LIMITS, errors: RAISES },
  abandoned_calls: {
    text: (owner) => `calls that give up while they wait for a free thread, connection or lock of ${owner}`,
    errors: RAISES,
  },
  codel: { text: (owner) => `the load shedding of ${owner} by CoDel`, latency: LIMITS, errors: RAISES },
  load_shedding: { text: (owner) => `the load shedding of ${owner}` },
  fallback_load: { text: (owner) => `how many calls to ${owner} fail and reach their fallback` },
  deadlock: { text: (owner) => `that calls which hold all threads or connections of ${owner} can wait for a second one for ever` },
  blocked_pool: { text: (owner) => `that calls of an overloaded component hold the threads or connections of ${owner}` },
  repeated_outage: { text: (owner) => `that retries meet the same outage of ${owner}` },
  oscillating_load: { text: (owner) => `that the load of ${owner} swings between two states` },
  oscillating_timeouts: { text: (owner) => `that the timeouts of calls to ${owner} swing between two states` },
  queued_misses: { text: (owner) => `that the misses of ${owner} queue until enough of them share a load` },
  burst_misses: { text: (owner) => `that the values of ${owner} expire between bursts, whose lookups then miss together` },
  burst_contention: { text: (owner) => `that requests which reach ${owner} together slow each other down` },
  burst_discipline: { text: (owner) => `how the bursts of a schedule share ${owner} with other requests` },
  burst_on_one_replica: { text: (owner) => `that the bursts of a schedule reach a single replica of ${owner}` },
  overlapping_bursts: { text: (owner) => `that the bursts of several schedules can reach ${owner} together` },
  burst_rejections: { text: (owner) => `the rejections of ${owner} while a burst arrives` },
} as const satisfies Record<string, Feature>;

export type DoubtCause = keyof typeof FEATURES;

/** The end of the sentence "The solver ignores …". */
export function doubtText({ cause, owner }: Doubt): string {
  return FEATURES[cause].text(owner);
}

export function effectOf({ cause }: Doubt, affected: Affected): Effect {
  const feature: Feature = FEATURES[cause];
  return feature[affected] ?? {};
}
