import type { Estimate } from './measure.js';
import { durationText, percentText } from './print.js';

/** An expectation whose verdict the interpreter knows. */
export interface Limit {
  readonly text: string;
  readonly holds: boolean;
  readonly estimate: Estimate;
}

const FACTOR = 1.5;

/**
 * Returns a limit that fails and one that holds, each a factor of 1.5 beyond the interval. A time whose interval reaches 0 gets neither:
 * rare events decide it, so the upper end is not reliable. Above 50 % errors, the limits are on the availability.
 */
export function limitsAround(estimate: Estimate): Limit[] {
  const { metric, subject, value, low, high } = estimate;
  const limit = (text: string, holds: boolean): Limit => ({ text, holds, estimate });
  if (metric !== 'errors') {
    const below = (time: number, holds: boolean): Limit => limit(`${metric}(${subject}) < ${durationText(time)}`, holds);
    return low > 0 ? [below(low / FACTOR, false), below(high * FACTOR, true)] : [];
  }
  const onRatio = (start: string, ratio: number, holds: boolean): Limit[] =>
    ratio > 0 && ratio < 1 ? [limit(`${start} ${percentText(ratio)}`, holds)] : [];
  if (value <= 0.5)
    return [...onRatio(`errors(${subject}) <`, low / FACTOR, false), ...onRatio(`errors(${subject}) <`, high * FACTOR, true)];
  const start = `availability(${subject}) >`;
  return [...onRatio(start, (1 - low) * FACTOR, false), ...onRatio(start, (1 - high) / FACTOR, true)];
}
