// Sums and means of measured figures.
import type { Figure, Interval, Period, Times } from '../measurements.js';

/** The weighted sum of independent figures. Its noise is unknown when that of a part is. */
export function weightedSum(parts: readonly (readonly [figure: Figure, weight: number])[]): Figure {
  const used = parts.filter(([, weight]) => weight > 0);
  const value = used.reduce((sum, [figure, weight]) => sum + weight * figure.value, 0);
  if (used.some(([{ noise }]) => noise === null)) return { value, noise: null };
  return { value, noise: Math.sqrt(used.reduce((sum, [{ noise }, weight]) => sum + (weight * (noise ?? 0)) ** 2, 0)) };
}

export function sumOf(figures: readonly Figure[]): Figure {
  return weightedSum(figures.map((figure) => [figure, 1]));
}

/** The share of one rate in its sum with another. */
export function shareOf(own: Figure, others: Figure): Figure {
  const total = own.value + others.value;
  if (!(total > 0)) return { value: 0, noise: null };
  const noise =
    own.noise === null || others.noise === null ? null : Math.hypot(own.noise * others.value, others.noise * own.value) / total ** 2;
  return { value: own.value / total, noise };
}

/** Undefined when a part with a weight lacks its figure. */
export function meanOf(
  periods: readonly Period[],
  pick: (period: Period) => Figure | undefined,
  weigh: (period: Period) => number,
): Figure | undefined {
  const total = periods.reduce((sum, period) => sum + weigh(period), 0);
  const parts: [Figure, number][] = [];
  for (const period of periods.filter((each) => weigh(each) > 0)) {
    const figure = pick(period);
    if (!figure) return undefined;
    parts.push([figure, weigh(period) / total]);
  }
  return parts.length > 0 ? weightedSum(parts) : undefined;
}

/** The mean rate over all periods. */
export function meanRate(periods: readonly Period[]): Figure | undefined {
  return meanOf(
    periods.filter(({ rate }) => rate),
    ({ rate }) => rate,
    ({ duration = 1 }) => duration,
  );
}

/** Joins the series of several routes or operations, period by period. The percentiles of a mixture do not follow from those of its parts. */
export function joined(series: readonly (readonly Period[])[]): readonly Period[] {
  const [first = []] = series;
  return series.length === 1 ? first : first.map((_, index) => joinedPeriod(series.flatMap((periods) => periods[index] ?? [])));
}

export function joinedIntervals(series: readonly (readonly Interval[])[]): Interval[] {
  return (series[0] ?? []).map((interval, index) => {
    const total = (field: keyof Interval): number => series.reduce((sum, intervals) => sum + (intervals[index]?.[field] ?? 0), 0);
    return { ...interval, requests: total('requests'), failed: total('failed'), timed: total('timed'), time: total('time') };
  });
}

function joinedPeriod(parts: readonly Period[]): Period {
  const arrived = ({ requests, rate }: Period): number => requests ?? rate?.value ?? 0;
  const answered = (period: Period): number => arrived(period) * (1 - (period.errors?.value ?? 0));
  const busy = parts.filter((part) => arrived(part) > 0);
  const [first] = busy;
  if (first && busy.length === 1) return first;
  const { start, duration, users, settings } = first ?? parts[0] ?? {};
  const rates = parts.flatMap(({ rate }) => rate ?? []);
  const errors = meanOf(parts, (part) => part.errors, arrived);
  const failureTime = meanOf(
    parts,
    (part) => (part.failureTime === undefined ? undefined : { value: part.failureTime, noise: null }),
    (part) => arrived(part) - answered(part),
  );
  const times = (pick: (period: Period) => Times | undefined): Times | undefined => {
    const mean = meanOf(parts, (part) => pick(part)?.mean, answered);
    return mean && { mean };
  };
  const [latency, withoutQueue] = [times((part) => part.latency), times((part) => part.withoutQueue)];
  return {
    ...(start !== undefined && { start }),
    ...(duration !== undefined && { duration }),
    ...(users !== undefined && { users }),
    ...(first?.requests !== undefined && { requests: parts.reduce((sum, { requests = 0 }) => sum + requests, 0) }),
    ...(rates.length > 0 && { rate: sumOf(rates) }),
    ...(settings && { settings }),
    ...(parts.some(({ unsteady }) => unsteady) && { unsteady: true }),
    ...(parts.some(({ includesFailures }) => includesFailures) && { includesFailures: true }),
    ...(errors && { errors }),
    ...(failureTime && { failureTime: failureTime.value }),
    ...(latency && { latency }),
    ...(withoutQueue && { withoutQueue }),
  };
}
