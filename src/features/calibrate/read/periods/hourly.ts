import { sum } from '../../../../base/index.js';

/** A longer time without requests is a time without a recording. */
const LONGEST_IDLE = 12 * 3600;

export function hourOf(time: number): number {
  return ((Math.floor(time / 3600) % 24) + 24) % 24;
}

/** The seconds of an interval that lie in each hour of the day. */
export function secondsByHour(from: number, to: number): number[] {
  const until = (time: number, hour: number): number => {
    const days = Math.floor(time / 86_400);
    return days * 3600 + Math.min(3600, Math.max(0, time - days * 86_400 - hour * 3600));
  };
  return Array.from({ length: 24 }, (_, hour) => until(to, hour) - until(from, hour));
}

/** The recorded seconds in each hour of the day, for sorted intervals with requests. Undefined unless half of every hour is recorded. */
export function recordedHours(intervals: readonly { readonly first: number; readonly last: number }[]): number[] | undefined {
  const joined: [number, number][] = [];
  for (const { first, last } of intervals) {
    const open = joined.at(-1);
    if (open && first - open[1] < LONGEST_IDLE) open[1] = Math.max(open[1], last);
    else joined.push([first, last]);
  }
  const parts = joined.map(([from, to]) => secondsByHour(from, to));
  const hours = Array.from({ length: 24 }, (_, hour) => sum(parts.map((each) => each[hour] ?? 0)));
  return hours.every((seconds) => seconds >= 1800) ? hours : undefined;
}
