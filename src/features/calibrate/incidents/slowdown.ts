import { sumBy } from '../../../base/index.js';
import { heaviestRun, quantileOf, runsWhere, type Expected } from './incident.js';

/** A window has this many requests, and lasts this many designed latencies, so that the busy periods of a queue end within it. */
const WINDOW = { requests: 30, latencies: 200 };
/** A slow window exceeds the usual latency by this factor, and by this many standard deviations. */
const SLOW = { factor: 2, deviations: 3 };
/** The lower bounds of a mild slowdown, whose windows must add up to three times as much beyond them. */
const MILD = { factor: 1.3, deviations: 1.5 };

interface Window {
  readonly intervals: readonly Expected[];
  /** The logarithm of the mean latency over the designed one. */
  readonly excess: number;
}

/** The longest span that is slower than the design and than the rest of the source. Empty without one. */
export function slowdownIn(intervals: readonly Expected[]): readonly Expected[] {
  const windows = windowsOf(intervals);
  const overall = deviationOf(windows);
  const excesses = windows.map(({ excess }) => excess);
  // The lower quartile is outside of an incident that lasts most of the time. It lies 0.67 deviations below the median.
  const usual = Math.max(0, quantileOf(excesses, 0.25) + 0.67 * overall);
  const levelOf = (window: Window): number | undefined => window.intervals[0]?.level;
  const deviations = new Map([...Map.groupBy(windows, levelOf)].map(([level, own]) => [level, Math.max(overall, deviationOf(own))]));
  const slowness = (window: Window, bound = SLOW): number =>
    (window.excess - usual) / Math.max(Math.log(bound.factor), bound.deviations * (deviations.get(levelOf(window)) ?? 0));
  // One very slow request makes one slow window. An incident has three in a row, or two that are far beyond the bound.
  const [longest] = runsWhere(windows, (window) => slowness(window) > 1)
    .filter((run) => sumBy(run, (window) => Math.min(1.5, slowness(window))) >= 3)
    .sort((a, b) => b.length - a.length);
  const evidence = (window: Window): number => Math.min(1, slowness(window, MILD) - 1);
  const mild = heaviestRun(windows, evidence);
  return (longest ?? (sumBy(mild, evidence) >= 3 ? mild : [])).flatMap((window) => window.intervals);
}

function windowsOf(intervals: readonly Expected[]): Window[] {
  const windows: Window[] = [];
  let open: Expected[] = [];
  for (const interval of intervals) {
    open.push(interval);
    if (sumBy(open, ({ timed }) => timed) < WINDOW.requests) continue;
    if (sumBy(open, ({ duration }) => duration) < WINDOW.latencies * interval.designed) continue;
    const excess = Math.log(sumBy(open, ({ time }) => time) / sumBy(open, ({ timed, highest }) => timed * highest));
    if (Number.isFinite(excess)) windows.push({ intervals: open, excess });
    open = [];
  }
  return windows;
}

/** The standard deviation from the median step between windows. An incident changes only the steps at its start and its end. */
function deviationOf(windows: readonly Window[]): number {
  const steps = windows.slice(1).map(({ excess }, index) => Math.abs(excess - (windows[index]?.excess ?? 0)));
  return steps.length < 5 ? 0 : 1.05 * quantileOf(steps, 0.5);
}
