// The endpoints of a server are fitted together. The mean and the variance of one endpoint often pay only as a pair, which a search of one
// value at a time misses.
import type { Candidate } from './candidates.js';
import { dot, lossAt, minimise } from './least-squares.js';
import { moved, Objective, positionOf, type LevelModel, type Point } from './objective.js';
import { isPercentile } from './residuals.js';
import { continuous } from './score.js';

/** The gain of the loss that the added values need together. */
const PRICE = 4;
/** The requests of one endpoint do similar work, so its time varies less than an exponential one. */
export const ENDPOINT_SCV = 0.15;

/** The point with the mean and the variance of all measured endpoints of each changed server. It is the same point when that gains nothing. */
export function withEndpoints(start: Point, candidates: readonly Candidate[], models: readonly LevelModel[]): Point {
  const objective = new Objective(models, start);
  const hasPercentiles = models.some(({ observations }) => observations.some(({ metric }) => isPercentile(metric)));
  const servers = Map.groupBy(
    candidates.filter(({ isEndpoint }) => isEndpoint),
    ({ component }) => component,
  );
  return [...servers.values()].reduce((point, times) => {
    const loss = lossAt(objective, point);
    const isApart = times.length > 1 || models.some(({ hasTimeSlices }) => hasTimeSlices);
    if (loss < PRICE || !isApart || !times.some((each) => point.has(each))) return point;
    const measured = times.filter((time) => {
      const slopes = objective.slopes(point, time);
      return dot(slopes, slopes, objective.weights) > PRICE;
    });
    const variances = candidates.filter(
      ({ family, component, operation, slot }) =>
        hasPercentiles &&
        family === 'lognormal' &&
        measured.some((time) => time.component === component && time.operation === operation) &&
        ![...point.keys()].some((each) => each.slot === slot),
    );
    const freed = [...measured, ...variances].reduce(
      (all, each) => moved(all, each, each.reshapes ? Math.log(Math.min(each.start, ENDPOINT_SCV)) : positionOf(all, each)),
      point,
    );
    const found = freed.size > point.size ? minimise(objective, freed, continuous(freed)) : point;
    return lossAt(objective, found) < loss - PRICE ? found : point;
  }, start);
}
