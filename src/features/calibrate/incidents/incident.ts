import type { Interval } from '../measurements.js';

/** An interval with the designed value of a metric under its load. */
export interface Expected extends Interval {
  /** The period whose load level gives the value. */
  readonly level: number;
  readonly designed: number;
  /** The designed value with its possible error and the tolerance. */
  readonly highest: number;
  /** A cause of a difference that is no drift. */
  readonly excuse: string | undefined;
}

/** NaN without values. */
export function quantileOf(values: readonly number[], share: number): number {
  return Float64Array.from(values).sort()[Math.floor(share * values.length)] ?? NaN;
}

/** The runs of successive items that pass a test. */
export function runsWhere<T>(items: readonly T[], passes: (item: T) => boolean): T[][] {
  const runs: T[][] = [[]];
  for (const item of items) {
    if (passes(item)) runs.at(-1)?.push(item);
    else runs.push([]);
  }
  return runs.filter(({ length }) => length > 0);
}

/** The successive items with the largest sum of their scores. Empty when no score is positive. */
export function heaviestRun<T>(items: readonly T[], score: (item: T) => number): T[] {
  let open = { from: 0, sum: 0 };
  let best = { ...open, to: 0 };
  for (const [index, item] of items.entries()) {
    if (open.sum <= 0) open = { from: index, sum: 0 };
    open.sum += score(item);
    if (open.sum > best.sum) best = { ...open, to: index + 1 };
  }
  return items.slice(best.from, best.to);
}

/** `from 2026-03-02 11:00:00 to 13:00:00 UTC`. */
export function timeText(intervals: readonly Pick<Interval, 'start' | 'duration'>[]): string {
  const { start = 0, duration = 0 } = intervals.at(-1) ?? {};
  const [from, to] = [clockText(intervals[0]?.start ?? 0), clockText(start + duration)];
  return `from ${from} to ${to.replace(from.slice(0, 11), '')} UTC`;
}

function clockText(seconds: number): string {
  const date = new Date(1000 * seconds);
  return Number.isNaN(date.getTime()) ? `${seconds} s` : date.toISOString().slice(0, 19).replace('T', ' ');
}
