// Waiting that a design does not state. It shows when the latency rises less with the load than its length would cause, or in processor use.
import type { Candidate } from './candidates.js';
import { lossAt, minimise } from './least-squares.js';
import { countLoads, withLatencies } from './loads.js';
import { moved, Objective, positionOf, type LevelModel, type Point } from './objective.js';
import { continuous } from './score.js';

/** The gain of the loss from which a server gets a wait. */
export const WAIT_PRICE = 8;
/** The shares of the elapsed time that are tried as waiting. */
const SHARES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.78, 0.84, 0.88, 0.92, 0.95, 0.97, 0.99];

export function showsWaits(models: readonly LevelModel[]): boolean {
  const hasUse = models.some(({ observations }) => observations.some(({ metric }) => metric === 'utilisation'));
  return hasUse || countLoads(withLatencies(models)) > 1;
}

export function newWait(time: Candidate, start: number): Candidate {
  return { ...time, name: 'wait', slot: `${time.slot} wait`, origin: 'default', designed: 0, start, canWait: false };
}

/** The point with a `wait` for each server whose fitted times need one. It is the same point when none does. */
export function withWaits(start: Point, models: readonly LevelModel[]): Point {
  if (!showsWaits(models)) return start;
  const objective = new Objective(models, start);
  const times = [...start.keys()].filter(({ canWait }) => canWait);
  return [...Map.groupBy(times, ({ component }) => component).values()].reduce((point, own) => {
    const loss = lossAt(objective, point);
    const found = loss > WAIT_PRICE ? bestSplit(objective, point, own) : point;
    return lossAt(objective, found) < loss - WAIT_PRICE ? found : point;
  }, start);
}

/**
 * The endpoints of a server wait for about the same share of their time. Measurements seldom show the share of each, and a free choice could
 * take all work from the most frequent one.
 */
function bestSplit(objective: Objective, start: Point, times: readonly Candidate[]): Point {
  const pairs = times.map((time) => ({ time, wait: newWait(time, Math.exp(positionOf(start, time))) }));
  let best = start;
  for (const share of SHARES) {
    const split = pairs.reduce((point, { time, wait }) => {
      const elapsed = Math.exp(positionOf(point, time)) + Math.exp(point.get(wait) ?? -Infinity);
      return moved(moved(point, time, Math.log((1 - share) * elapsed)), wait, Math.log(share * elapsed));
    }, best);
    if (pairs.length === 1) return minimise(objective, split, continuous(split));
    const next = minimise(objective, split, times);
    if (lossAt(objective, next) < lossAt(objective, best)) best = next;
    else if (lossAt(objective, next) > lossAt(objective, best) + WAIT_PRICE / 2) break;
  }
  return best === start ? start : minimise(objective, best, adjustable(best));
}

/** The values that a descent may move without changing the shares of new waits. */
export function adjustable(point: Point): Candidate[] {
  return continuous(point).filter(({ name, designed }) => name !== 'wait' || designed > 0);
}
