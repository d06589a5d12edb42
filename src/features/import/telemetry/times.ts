import { sum } from '../../../base/index.js';
import { duration, rounded } from '../words.js';

/** The 99th percentile of the standard normal distribution. */
const Z99 = 2.326;
/** Fewer values give only a mean. */
const MIN_VALUES = 30;

export function percentile(values: readonly number[], share: number): number {
  return Float64Array.from(values).sort()[Math.ceil(values.length * share) - 1] ?? 0;
}

/**
 * A distribution for measured times, in Arch syntax. The mean determines the utilisation, so a lognormal with the measured median and p99 is
 * used only if it has the mean within 5%. Otherwise the mean and the variance are matched.
 */
export function fittedTime(values: readonly number[]): string {
  const mean = sum(values) / values.length;
  if (values.length < MIN_VALUES || mean < 1e-6) return duration(mean);
  const scv = sum(values.map((value) => (value / mean - 1) ** 2)) / values.length;
  if (scv < 0.002) return `constant(${duration(mean)})`;
  const median = percentile(values, 0.5);
  const p99 = percentile(values, 0.99);
  const fittedMean = median * Math.exp((Math.log(p99 / median) / Z99) ** 2 / 2);
  if (p99 > median * 1.05 && Math.abs(fittedMean / mean - 1) < 0.05) return `lognormal(median: ${duration(median)}, p99: ${duration(p99)})`;
  if (scv > 1.2) return `hyperexponential(mean: ${duration(mean)}, scv: ${rounded(scv)})`;
  return scv < 0.66 ? `erlang(stages: ${Math.round(1 / scv)}, mean: ${duration(mean)})` : duration(mean);
}
