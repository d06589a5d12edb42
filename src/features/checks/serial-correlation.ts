import { firstIndex } from '../../base/index.js';

/** The number of following values with which each value is compared. A queue with many servers correlates many values a little. */
const LAGS = 10;
/** The least sum of the correlations. A single server reaches it at about 25 % utilisation, where waiting adds a third to the mean. */
const LEAST_SUM = 0.4;
/** The least sum in standard deviations of independent values. */
const LEAST_DEVIATIONS = 5;
/** The least standard deviation of the correlated part, as a ratio of the mean. A slight drift of the clock rate is less. */
const LEAST_SIZE = 0.15;

/** The covariance of the values with themselves, for the lags from 0 to `LAGS`. */
function autocovariances(values: readonly number[]): { mean: number; variance: number; lagged: number[] } {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const [variance = 0, ...lagged] = Array.from({ length: LAGS + 1 }, (_, lag) => {
    let sum = 0;
    for (let index = lag; index < values.length; index++) sum += ((values[index] ?? 0) - mean) * ((values[index - lag] ?? 0) - mean);
    return sum / values.length;
  });
  return { mean, variance, lagged };
}

/** The number of smaller values in a sorted list. */
function rankIn(sorted: Float64Array, value: number): number {
  return firstIndex(0, sorted.length, (index) => (sorted[index] ?? 0) >= value);
}

/** True for values in ascending or descending order, also in several such parts. Their order is not that of the measurement. */
function isSorted(values: readonly number[]): boolean {
  const steps = values.slice(1).map((value, index) => Math.sign(value - (values[index] ?? 0)));
  return Math.min(...[1, -1].map((sign) => steps.filter((step) => step === sign).length)) <= 0.02 * steps.length;
}

/**
 * True when long values follow each other, as the latencies behind a queue do. Independent service times do not. The test uses ranks, so
 * its rate of false alarms does not depend on the distribution.
 */
export function hasSerialCorrelation(values: readonly number[]): boolean {
  if (values.length < 5 * LAGS || isSorted(values)) return false;
  const sorted = Float64Array.from(values).sort();
  const ranks = autocovariances(values.map((value) => rankIn(sorted, value)));
  const sum = ranks.lagged.reduce((total, each) => total + each, 0) / ranks.variance;
  if (sum < Math.max(LEAST_SUM, LEAST_DEVIATIONS * Math.sqrt(LAGS / values.length))) return false;
  // Single outliers would dominate the covariance.
  const limit = sorted[Math.floor(0.99 * sorted.length)] ?? Infinity;
  const { mean, lagged } = autocovariances(values.map((value) => Math.min(value, limit)));
  return Math.max(...lagged) >= (LEAST_SIZE * mean) ** 2;
}
