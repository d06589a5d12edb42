/** The ways in which data can be wrong, each by the name of its metric. */
export type AnomalyMetric = 'stale_reads' | 'missed_own_writes' | 'lost_updates' | 'duplicate_effects' | 'lost_writes' | 'diverged_writes';

/** An anomaly that a run has seen at a component, or that its calls allow. One that the design rules out has no entry. */
export interface AnomalyFigures {
  readonly metric: AnomalyMetric;
  readonly component: string;
  /** The number of cases in all replications together. */
  readonly count: number;
  /** The number of reads or writes that could have been a case. */
  readonly chances: number;
  /** Cases per second. Null when none was seen. */
  readonly rate: number | null;
  /** Upper bounds with a confidence of 95 %, per chance and per second. Only when none was seen. */
  readonly atMost?: { readonly ratio: number; readonly rate: number };
  /** The reason why the run has neither a count nor a bound. */
  readonly uncounted?: string;
  /** Set when the count presumes that calls without a `record` concern the same one. */
  readonly presumed?: true;
  /** One case of the run, in the order of time. Absent when none was seen. */
  readonly example?: readonly AnomalyStep[];
  /** The events of the example as one clause, with names between backticks. */
  readonly cause?: string;
  /** The alternatives for the calls of the example, the preferred one first. */
  readonly repairs?: readonly AnomalyRepair[];
}

export interface AnomalyRepair {
  readonly name: string;
  readonly title: string;
  /** A fact outside of the model that must be true for it. */
  readonly condition?: string;
  /** The drawback of the fix, in words. It is not a price. */
  readonly cost: string;
  /** The way in which the data still goes wrong with it. */
  readonly risk: string;
}

export interface AnomalyStep {
  /** Seconds since the start of the run. */
  readonly at: number;
  /** The request that comes first is 1. Repetitions of a request keep its number. Null for an event of the component, whose `from` is its `to`. */
  readonly request: 1 | 2 | null;
  /** The flow of the request. Null for an event of the component. */
  readonly flow: string | null;
  /** The id of the caller. */
  readonly from: string;
  /** The id of the callee. */
  readonly to: string;
  /** The position of the call in its flow, from 0. Absent in older files. */
  readonly call?: number;
  /** The type of the event, such as `read`, `read_replica` or `wrote`. Absent in older files. */
  readonly event?: string;
  /** The event, as the label of an arrow: `reads version 3 from a replica`. */
  readonly text: string;
  /** The version of the record, which counts its writes in the run. Null for a step without one. */
  readonly version: number | null;
}
