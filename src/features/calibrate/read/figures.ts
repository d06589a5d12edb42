import type { Figure } from '../measurements.js';

/** The size of each unit of time, in seconds. */
export const SECONDS: ReadonlyMap<string, number> = new Map([
  ...['ns', 'nanoseconds'].map((word) => [word, 1e-9] as const),
  ...['us', 'µs', 'μs', 'usec', 'micros', 'microseconds'].map((word) => [word, 1e-6] as const),
  ...['ms', 'msec', 'millis', 'milliseconds'].map((word) => [word, 1e-3] as const),
  ...['s', 'sec', 'secs', 'second', 'seconds'].map((word) => [word, 1] as const),
  ...['m', 'min', 'minute', 'minutes'].map((word) => [word, 60] as const),
  ...['h', 'hour', 'hours'].map((word) => [word, 3600] as const),
]);

/** A value without known noise. Undefined for a value that no measurement can have. */
export function figure(value: number | undefined, noise: number | null = null): Figure | undefined {
  if (value === undefined || !Number.isFinite(value) || value < 0) return undefined;
  return { value, noise: noise !== null && Number.isFinite(noise) ? noise : null };
}

/** The noise of the share of independent trials that hit: the longer side of Wilson's interval. */
export function shareNoise(hits: number, trials: number): number {
  const z = 1.96;
  const share = hits / trials;
  const centre = (hits + (z * z) / 2) / (trials + z * z);
  return Math.abs(centre - share) + (z * Math.sqrt(hits * (1 - share) + (z * z) / 4)) / (trials + z * z);
}

export function shareOf(hits: number, trials: number): Figure | undefined {
  return trials > 0 && hits <= trials ? figure(hits / trials, shareNoise(hits, trials)) : undefined;
}

/** The rate of a count, with the noise of Poisson arrivals. */
export function rateOf(count: number, seconds: number | undefined): Figure | undefined {
  return seconds === undefined ? undefined : figure(count / seconds, (1.96 * Math.sqrt(count + 1)) / seconds);
}
