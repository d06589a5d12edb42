// The parts of a run that are measured on their own. Each repeats the replication with the same random numbers, and measures only its part.
import type { Period } from '../../model/index.js';
import { peakPeriod, type Experiment, type Network } from '../network/index.js';

export interface PlannedPeriod {
  /** The period as the experiment names it. */
  readonly period: Period | 'peak';
  /** Seconds after the start. */
  readonly from: number;
  readonly until: number;
}

/** The periods of an experiment that lie within a run of some seconds. */
export function plannedPeriods(network: Network, { periods = [] }: Experiment, duration: number): PlannedPeriod[] {
  return periods.flatMap((period) => {
    const times = period === 'peak' ? peakPeriod(network, duration) : { from: period.from, until: period.until ?? duration };
    return times && times.from < times.until && times.until <= duration ? [{ period, from: times.from, until: times.until }] : [];
  });
}

/** Ratio of a time by which a boundary lies before it. It is far above the rounding error of a sum of times. */
const JUST_BEFORE = 1e-12;

/**
 * The start and the length of the measurement of a period. The kernel handles the events at a time before it stops there, so a written
 * boundary lies just before its time. A fault at the boundary then belongs to the period that starts there.
 */
export function measuredSpan({ period, from, until }: PlannedPeriod): [start: number, seconds: number] {
  if (period === 'peak') return [from, until - from];
  const start = from * (1 - JUST_BEFORE);
  return [start, (period.until === null ? until : until * (1 - JUST_BEFORE)) - start];
}
