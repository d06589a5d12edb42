import type { Figure } from './measurements.js';

export type ObservedMetric = 'throughput' | 'mean' | 'p50' | 'p90' | 'p95' | 'p99' | 'errors' | 'utilisation' | 'hit_ratio';

/** A measured metric of a flow or a component of the design. */
export interface Observation {
  /** `total` is the mixture of all flows. */
  readonly of: { readonly type: 'flow' | 'component'; readonly name: string } | { readonly type: 'total' };
  readonly metric: ObservedMetric;
  readonly figure: Figure;
  /** True for `errors` that were answered too fast to have taken service. */
  readonly isFast?: true;
}

/** A measured load, and the metrics under it, with the names of the design. */
export interface Level {
  readonly source: string;
  /** The day of the measurement, such as `2026-03-01`. */
  readonly date?: string;
  /** The arrival rate of each measured flow. Empty for a closed load. */
  readonly rates: Readonly<Record<string, number>>;
  /** The number of users of a closed load. */
  readonly users?: number;
  /** The share of each flow in a closed load, if the source shows it. */
  readonly shares?: Readonly<Record<string, number>>;
  /** Values of constants that differ between levels, as for `--set`: the further columns of a table. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly observations: readonly Observation[];
}
