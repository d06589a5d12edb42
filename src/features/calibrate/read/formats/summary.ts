import type { Period, Times } from '../../measurements.js';
import { figure, SECONDS, shareOf } from '../figures.js';
import { present } from '../format.js';
import { hasTail, PERCENTILES } from '../periods/noise.js';

export type TimeValues = Partial<Record<keyof Times, number | undefined>>;

/** The totals of a run of a load tool. */
export interface Summary {
  readonly requests: number | undefined;
  readonly failed: number | undefined;
  readonly rate: number | undefined;
  readonly times: TimeValues;
  /** True when the times are those of successful requests. */
  readonly isApart: boolean;
  readonly users?: number | undefined;
}

/** A duration such as `1m2.5s` or `850µs`, in seconds. */
export function durationOf(text: string): number {
  const parts = [...text.slice(0, 40).matchAll(/(\d+(?:\.\d+)?)([a-zµμ]+)/g)];
  return parts.length === 0 ? NaN : parts.reduce((sum, [, value, unit = '']) => sum + Number(value) * (SECONDS.get(unit) ?? NaN), 0);
}

/** Times without known noise. A percentile with too few requests above it is left out. */
export function plainTimes(times: TimeValues, count = Infinity): Times | undefined {
  const percentiles = PERCENTILES.filter(([, share]) => hasTail(count, share)).map(([name]) => name);
  const figures = present(Object.fromEntries((['mean', 'deviation', ...percentiles] as const).map((name) => [name, figure(times[name])])));
  return count > 0 && Object.keys(figures).length > 0 ? figures : undefined;
}

export function summaryPeriod({ requests, failed, rate, times, isApart, users }: Summary): Period {
  const count = figure(requests)?.value;
  const lost = figure(failed)?.value ?? 0;
  const latency = count !== undefined && lost >= count ? undefined : plainTimes(times, (count ?? Infinity) - (isApart ? lost : 0));
  return present({
    duration: figure((count ?? NaN) / (rate ?? NaN))?.value,
    requests: count,
    users: figure(users)?.value,
    rate: figure(rate),
    errors: failed === undefined || count === undefined ? undefined : shareOf(lost, count),
    latency,
    includesFailures: latency && !isApart && lost > 0 ? (true as const) : undefined,
  });
}
