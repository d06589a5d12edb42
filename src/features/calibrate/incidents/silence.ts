import { sumBy } from '../../../base/index.js';
import type { Interval } from '../measurements.js';
import { quantileOf, runsWhere } from './incident.js';

type Count = Pick<Interval, 'start' | 'duration' | 'requests'>;

/** The rates in a silence and beside it, as shares of the median rate. Traffic that fades at night passes slowly between them. */
const RATE = { silent: 0.02, beside: 0.1 };
/** The shortest silence, in seconds and in missing requests. */
const SHORTEST = { seconds: 60, requests: 50 };

/** The first span in which the requests stop at once, as when the server that records them is down. Empty without one. */
export function silenceIn(intervals: readonly Interval[]): readonly Count[] {
  const counts = intervals.flatMap((interval, index): Count[] => {
    const start = interval.start + interval.duration;
    const duration = (intervals[index + 1]?.start ?? start) - start;
    return duration > 1 ? [interval, { start, duration, requests: 0 }] : [interval];
  });
  const rateOf = ({ requests, duration }: Count): number => requests / duration;
  const median = quantileOf(counts.filter(({ requests }) => requests > 0).map(rateOf), 0.5);
  const isSudden = (run: readonly Count[]): boolean => {
    const from = counts.findIndex((each) => each === run[0]);
    const to = from + run.length;
    // The interval next to a silence has a part of it.
    const sides = [counts[from - 2], counts[to + 1]].filter((each) => each !== undefined);
    const beside = Math.min(median, ...sides.map(rateOf));
    const seconds = sumBy(run, ({ duration }) => duration);
    return beside >= RATE.beside * median && seconds >= SHORTEST.seconds && beside * seconds >= SHORTEST.requests;
  };
  return runsWhere(counts, (each) => rateOf(each) < RATE.silent * median).find(isSudden) ?? [];
}
