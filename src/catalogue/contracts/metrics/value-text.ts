import { formatQuantity } from '../../../model/index.js';
import type { FitRange, MetricValue, Unit } from './results.js';
import { DIGITS_OF, DIMENSION_OF } from './units.js';

/** Formats a value: `24.1ms`, `61%`, `12k/s`, or a dash when it is undefined. The accuracy limits the number of digits. */
export function metricText(value: number | null, unit: Unit, accuracy: MetricValue['accuracy'] = 'exact'): string {
  if (value === null) return '–';
  return formatQuantity(Math.abs(value) < smallestShown(unit) ? 0 : value, DIMENSION_OF[unit], DIGITS_OF[accuracy]);
}

const INFINITE: readonly (readonly [metrics: RegExp, meaning: string])[] = [
  [/^(?:recovery_time|rto)$/, 'no recovery'],
  [/^(?:days_to_full|(?:catch_up|detection|failover|restore|takeover)_time)$/, 'never'],
  [/^saturation$/, 'no capacity'],
  [/^(?:mean|p\d+)$/, 'overloaded'],
  [/^(?:queue_length|in_flight|pool_wait|lag|lag_time|oldest_age|end_to_end|replication_lag)$/, 'keeps growing'],
];

/** The meaning of an infinite value of a metric, in place of that value. */
export function infiniteText(metric = ''): string {
  return INFINITE.find(([metrics]) => metrics.test(metric))?.[1] ?? 'infinite';
}

/** Smaller values are shown as 0: ratios below 10⁻⁶, counts below 10⁻³ and times below a nanosecond. */
export function smallestShown(unit: Unit): number {
  return unit === 's' ? 1e-9 : unit === '1' ? 1e-3 : 1e-6;
}

/** The range of a metric under the uncertainty of a fit: `80ms to 95.2ms`. */
export function fitRangeText([low, high]: FitRange, unit: Unit): string {
  return `${metricText(low, unit, 'close')} to ${metricText(high ?? Infinity, unit, 'close')}`;
}

/** A likely range with two digits: `20 to 70%`, `80ms to 1.2s`, or `80ms or more` when it includes an overload. */
export function likelyText([low, high]: FitRange, unit: Unit): string {
  const textOf = (end: number): string => metricText(Number(end.toPrecision(2)), unit);
  if (high === null) return `${textOf(low)} or more`;
  const [from, to] = [textOf(low), textOf(high)];
  const suffixOf = (text: string): string => (unit === 'USD/mo' ? '/mo' : text.replace(/^[\d.,]+/, ''));
  const common = unit !== '1' && unit !== '1/s' && suffixOf(from) === suffixOf(to) && !from.includes(' ') ? suffixOf(to) : '';
  return from === to ? from : `${from.replace(common, '')} to ${to}`;
}
