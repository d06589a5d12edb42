import { ticks } from '../../../base/index.js';

/** Steps of a time axis, in seconds. */
const CLOCK = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, 86_400];

/** About `count` round times from 0 to `end` seconds, for example every 30 seconds. */
export function timeTicks(end: number, count: number): readonly number[] {
  const step = CLOCK.find((each) => each * count >= end);
  if (end < 1 || step === undefined) return ticks(0, end, count);
  return Array.from({ length: Math.floor(end / step + 1e-9) + 1 }, (_, index) => index * step);
}

/** Upper limit of an axis that starts at 0: the next round number above a value. */
export function axisMaximum(value: number): number {
  if (!(value > 0) || !Number.isFinite(value)) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return ([1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10].find((each) => each * power >= value * 1.02) ?? 12) * power;
}

/** SVG path of a line. A missing value interrupts it. */
export function linePath(values: readonly (number | null)[], x: (point: number) => number, y: (value: number) => number): string {
  let path = '';
  let isDrawing = false;
  values.forEach((value, point) => {
    if (value === null || !Number.isFinite(value)) {
      isDrawing = false;
      return;
    }
    path += `${isDrawing ? 'L' : 'M'}${x(point).toFixed(1)} ${y(value).toFixed(1)}`;
    isDrawing = true;
  });
  return path;
}
