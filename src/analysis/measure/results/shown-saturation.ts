// Reads and formats the saturation of a component for diagrams and tables. Saturation is the demand on its busiest resource, such as its
// threads, divided by the capacity, so it can exceed 100%. Where it is not known, the utilisation is shown.
import { shareLabel } from '../../../base/index.js';
import type { MetricValues, RunResults } from '../../../catalogue/contracts/metrics/results.js';

export interface ShownSaturation {
  /** Demand divided by capacity, at most `MAX_SHOWN_SATURATION`. */
  readonly ratio: number;
  /** The name of the fullest resource, such as `threads`. */
  readonly resource?: string;
}

/** Higher ratios look the same. So does a demand without any capacity, which JSON has no number for. */
export const MAX_SHOWN_SATURATION = 10;

/** Null for a component without resources. */
export function shownSaturationOf(metrics: MetricValues | undefined): ShownSaturation | null {
  const known = [metrics?.saturation, metrics?.utilisation].find((each) => each?.unbounded ?? Number.isFinite(each?.value));
  if (!known) return null;
  const { value, resource } = known;
  return { ratio: Math.min(MAX_SHOWN_SATURATION, Math.max(0, value ?? Infinity)), ...(resource !== undefined && { resource }) };
}

/** The saturation of a component over the time of a run. */
export function shownSaturationSeries(timeline: RunResults['timeline'], component: string): readonly (number | null)[] | undefined {
  return timeline?.series[`components.${component}.saturation`] ?? timeline?.series[`components.${component}.utilisation`];
}

/** `140%`, or `threads 140%` with a resource. */
export function shownSaturationText({ ratio, resource }: ShownSaturation): string {
  return `${resource === undefined ? '' : `${resourceWord(resource)} `}${ratio >= MAX_SHOWN_SATURATION ? `over ${MAX_SHOWN_SATURATION}× capacity` : shareLabel(ratio)}`;
}

const OVERLOADED = 'overloaded';

/** A saturation that is short enough for a card of the diagram. */
export function shortSaturationText(ratio: number): string {
  return ratio >= MAX_SHOWN_SATURATION ? OVERLOADED : shareLabel(ratio);
}

/** The word before a saturation. Partitions are shown as consumers: these are busy, and the partitions only limit their number. */
export function resourceWord(resource: string): string {
  return resource === 'partitions' ? 'consumers' : resource;
}

/** Growth of a lag, as a ratio of the published messages, that chance does not explain. */
const MIN_LAG_GROWTH = 0.005;

/** True for a queue whose consumers fall behind. */
export function isFallingBehind({ lag, lag_slope: slope, throughput }: MetricValues): boolean {
  return lag?.unbounded ?? (slope?.value ?? 0) > MIN_LAG_GROWTH * (throughput?.value ?? 0);
}
