import type { Estimate, Measurements } from '../../../queueing/network/index.js';
import { metricText } from './value-text.js';

/** n chances without a case mean a ratio below 3 / n, with a confidence of 95 % (Hanley & Lippman-Hand, JAMA 1983). */
export const UNSEEN_CASES = 3;

/** The count of a loss that a fault can cause. A simulated 0 is luck, and gives only an upper bound. */
export function possibleLoss(count: Estimate, { run }: Measurements): Estimate {
  if (count.value !== 0 || !run) return count;
  const high = UNSEEN_CASES / Math.max(1, run.replications);
  return {
    ...count,
    value: null,
    ci: null,
    bounds: { high },
    method: `possible, but not seen, so probably below ${metricText(high, '1')} in a run`,
  };
}
