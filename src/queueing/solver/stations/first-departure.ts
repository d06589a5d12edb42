import { sumBy } from '../../../base/index.js';
import type { Queue } from './queue.js';
import { workPoints } from './work-points.js';

/**
 * Mean time until the first of some busy servers becomes free, in mean service times. Each is at a random point of its work, so this is the
 * integral of the tail of the residual time to the power of the servers. That tail is linear between two service times.
 */
export function firstDeparture(mix: NonNullable<Queue['mix']>, servers: number): number {
  const points = mix
    .flatMap(({ time, rate }) => workPoints(time).map((point) => ({ time: point.time, rate: rate * point.weight })))
    .sort((one, other) => other.time - one.time);
  const work = sumBy(points, ({ time, rate }) => time * rate);
  let slope = 0;
  let tail = 0;
  let integral = 0;
  points.forEach(({ time, rate }, index) => {
    slope += rate / work;
    const next = tail + slope * (time - (points[index + 1]?.time ?? 0));
    if (slope > 0) integral += (next ** (servers + 1) - tail ** (servers + 1)) / ((servers + 1) * slope);
    tail = next;
  });
  return integral * slope;
}
