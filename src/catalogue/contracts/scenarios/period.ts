import type { Period } from '../../../model/index.js';

/** A time at a boundary belongs to the period that starts there. */
export function isInPeriod(time: number, { from, until }: Period): boolean {
  return from <= time && time < (until ?? Infinity);
}

/** The seconds between two times that lie in a period. */
export function secondsInPeriod(start: number, end: number, { from, until }: Period): number {
  return Math.max(0, Math.min(end, until ?? Infinity) - Math.max(start, from));
}
