import { sumBy } from '../../../base/index.js';
import { BACKGROUND } from '../compare/drift.js';
import { heaviestRun, type Expected } from './incident.js';

/** Without a stricter objective, an outage fails at least this share of all requests: 86 s of a day. */
const SMALLEST = 0.001;
/** The chance of as many independent failures in one given span. A source has up to a million spans, which overlap. */
const CHANCE = 1e-7;

/** The span with the most failures beyond those that the design allows. Empty when they are few, or can be chance. */
export function outageIn(intervals: readonly Expected[], budget: number): readonly Expected[] {
  // A full queue rejects in bursts, so a span may have twice the designed failures.
  const allowedIn = ({ requests, highest }: Expected): number => requests * (2 * highest + Math.min(BACKGROUND, budget));
  const span = heaviestRun(intervals, (interval) => interval.failed - allowedIn(interval));
  const failed = sumBy(span, (each) => each.failed);
  const allowed = sumBy(span, allowedIn);
  // Chernoff's bound for a Poisson count.
  const isRare = failed - allowed - failed * Math.log(failed / allowed) < Math.log(CHANCE);
  const isLarge = failed > sumBy(intervals, ({ requests, highest }) => requests * (highest + Math.min(SMALLEST, budget)));
  return isRare && isLarge ? span : [];
}
