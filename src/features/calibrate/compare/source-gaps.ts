// The parts of a source that a check has not used, or cannot judge.
import { percent, sum } from '../../../base/index.js';
import type { Comparison, SourceSummary } from '../calibration.js';
import type { Measurements } from '../measurements.js';

/** The share of a source that may be unreadable. */
const FEW_UNREAD = 0.01;
/** The share of production that may be outside of the load levels. It is still searched for incidents. */
const FEW_UNSTEADY = 0.1;
/** The share of production that may be left out because it is slow. More could decide p99. */
const FEW_SLOW = 0.01;
/** A time above this multiple of the designed one does not pass as noise. */
const FAR = 3;

/** Unread lines may all be failures, so their share must also be within the `budget` of errors. */
export function sourceGaps(
  { source, load, notes }: SourceSummary,
  measurements: Measurements,
  comparisons: readonly Comparison[],
  budget: number,
): string[] {
  const unread = Math.min(1, sum(notes.map((note) => note.unread ?? 0)));
  const leftOut = (code: string): number =>
    load === 'test' ? 0 : sum(notes.map((note) => (note.code === code ? (note.unsteady ?? 0) : 0)));
  const [unsteady, slow] = [leftOut('ramp'), leftOut('warm-up')];
  // A load tool counts its refused requests as failures.
  const refused = measurements.load === 'test' && measurements.flaw === undefined ? sum(notes.map((note) => note.clientErrors ?? 0)) : 0;
  const { gaps = [] } = measurements;
  const allowed = Math.min(FEW_UNREAD, budget);
  const own = comparisons.filter((each) => each.source === source);
  const far = own.find(({ verdict, unit, measured, designed }) => verdict === 'noisy' && unit === 's' && measured > FAR * (designed ?? 0));
  return [
    ...gaps,
    ...(own.length + gaps.length > 0 ? [] : [`No measurement of ${source} is compared with the design.`]),
    ...(far
      ? [`The ${far.metric} of ${far.subject} in ${source} is over ${FAR} times the designed one, and too noisy for a verdict.`]
      : []),
    ...(unread > allowed
      ? [`${percent(unread)} of the lines of ${source} are not fully read, and a check allows ${percent(allowed)}.`]
      : []),
    ...(refused > allowed
      ? [`${percent(refused)} of the requests of ${source} were refused, and a check allows ${percent(allowed)}.`]
      : []),
    ...notes.flatMap(({ files = [] }) => files.map((file) => `${file} has no known format. Name the other files instead of their folder.`)),
    ...(slow > FEW_SLOW ? [`${percent(slow)} of the requests of ${source} are left out as slow, which passes only in a load test.`] : []),
    ...(unsteady > FEW_UNSTEADY
      ? [`${percent(unsteady)} of the requests of ${source} are in no load level, and a check allows ${percent(FEW_UNSTEADY)}.`]
      : []),
  ];
}
