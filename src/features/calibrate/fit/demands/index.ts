// Estimates the times of an application with endpoints together, from the laws of queueing. The solver only refines the result. A search of
// one value at a time needs thousands of solves there, and gives the whole demand of a database to one query.
import type { Budget } from '../../../../base/budget.js';
import { callRowsOf } from '../../../../catalogue/contracts/call-table.js';
import { isServerCount, isTime, type Candidate } from '../candidates.js';
import { ENDPOINT_SCV } from '../endpoints.js';
import { lossAt, minimise } from '../least-squares.js';
import { moved, Objective, positionOf, type LevelModel, type Point } from '../objective.js';
import { isOverload } from '../residuals.js';
import { continuous, least, meanOf, priceOf, withCount } from '../score.js';
import { misfitOf, type Selection } from '../search.js';
import { newWait, showsWaits, WAIT_PRICE } from '../waits.js';
import { beliefsAbout, tiesOf, timeGroups } from './beliefs.js';
import { Laws } from './laws.js';
import type { Visit } from './visits.js';

/** The most rounds with the solver, and the change of the logarithm of a time that needs no further one. */
const ROUNDS = 4;
const SETTLED = 0.01;
/** The factor between the solver and the laws from which they lack a mechanism of the design, such as a full pool. */
const LAWLESS = 1.5;
/** The share of a latency from which its percentiles show the variance of a time. */
const DOMINANT = 0.3;
/** The first ratio of a new wait to its time. */
const FIRST_WAIT = 0.25;
const COUNTS = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 64];
/** The events of the simulations that correct rough means. */
const EVENTS = 1_000_000;

/** Null when the laws do not describe the design. `guesses` are fitted even when they are right. */
export function fromDemands(
  models: readonly LevelModel[],
  all: readonly Candidate[],
  guesses: readonly Candidate[],
  budget: Budget,
): Selection | null {
  if (!isApplication(models, all)) return null;
  const waits = showsWaits(models) ? all.filter(({ canWait }) => canWait).map((time) => newWait(time, time.start)) : [];
  const candidates = [...all.filter((each) => isTime(each) || each.family === 'lognormal' || isServerCount(each)), ...waits];
  const estimate = new Estimate(
    models.map((model) => new Laws(model, candidates)),
    candidates,
  );
  // The first choice only brings the solver near the measurements.
  const first = estimate.chosen(guesses);
  if (!estimate.anchorAt(first)) return null;
  const rough = models.filter((model) => model.hasRoughMeanAt(first));
  for (const model of rough) model.correctAt(first, EVENTS / rough.length, budget);
  if (!estimate.anchorAt(first)) return null;
  let point = estimate.chosen(guesses);
  for (let round = 1; estimate.anchorAt(point); round++) {
    const next = estimate.refined(point);
    const isSettled = [...point].every(([each, x]) => !isTime(each) || Math.abs(positionOf(next, each) - x) < SETTLED);
    if (isSettled || round === ROUNDS) return estimate.selectionAt(point);
    point = next;
  }
  return null;
}

/** True for a server with endpoints and measured routes. The laws have no hit ratios, pools or concurrent calls. */
function isApplication(models: readonly LevelModel[], candidates: readonly Candidate[]): boolean {
  const observations = models.flatMap((model) => model.observations);
  const endpoints = candidates.filter(({ isEndpoint }) => isEndpoint);
  const hasHitRatio = observations.some(({ metric }) => metric === 'hit_ratio');
  const isOutside = ({ name, origin, isInteger }: Candidate): boolean =>
    !['time', 'wait', 'scv', 'cores', 'concurrency'].includes(name) && (origin === 'guess' || (hasHitRatio && !isInteger));
  return (
    Map.groupBy(endpoints, ({ component }) => component).size < endpoints.length &&
    observations.some(({ of, metric }) => of.type === 'flow' && metric === 'mean') &&
    !candidates.some(isOutside) &&
    models.every(
      ({ level, design }) =>
        !isOverload(level) &&
        design.flows.every((flow) => callRowsOf(flow).every(({ blocks }) => blocks.every(({ step }) => step !== 'parallel'))),
    )
  );
}

class Estimate {
  /** The times of each component that some observation depends on, and its waits. */
  private readonly groups: readonly (readonly Candidate[])[];
  private readonly visits: readonly Visit[];

  constructor(
    private readonly laws: readonly Laws[],
    private readonly candidates: readonly Candidate[],
  ) {
    this.visits = laws.flatMap((law) => law.visits);
    this.groups = timeGroups(candidates.filter((each) => laws.some((law) => law.shows(each))));
  }

  /** False when the laws are far from the solver at the point. */
  anchorAt(point: Point): boolean {
    return this.laws.every((law) => law.anchorAt(point) < LAWLESS);
  }

  /** Fits the guesses. Then it adds the times of one component, its waits or its concurrency, while one of them gains more than its price. */
  chosen(guesses: readonly Candidate[]): Point {
    const guessed = this.groups.flat().filter((each) => guesses.includes(each));
    let point: Point = guessed.length > 0 ? this.withTimes(new Map(), guessed) : new Map();
    for (;;) {
      const before = point;
      const objective = new Objective(this.laws, before);
      const lossOf = (each: Point): number => objective.lossOf(objective.residuals(each));
      const scored = this.trials(before, lossOf(before)).map((trial) => ({
        ...trial,
        gain: (lossOf(before) - lossOf(trial.point)) / this.misfitAt(trial.point) - trial.price,
      }));
      const [best] = least(scored, ({ gain }) => -gain);
      if (!best || !(best.gain > 0)) return point;
      point = best.point;
    }
  }

  refined(point: Point): Point {
    return minimise(this.objectiveAt(point), point, continuous(point));
  }

  selectionAt(found: Point): Selection {
    // The short times come first, so that each of their alternatives moves time within one route.
    const point = new Map([...found].sort(([, a], [, b]) => a - b));
    const varied = [...this.groups.flat(), ...this.candidates.filter(({ isInteger }) => isInteger)];
    const tied = timeGroups([...point.keys()]).flatMap((group) => tiesOf(group, this.visits));
    return { point, objective: this.objectiveAt(point, this.misfitAt(point)), rivals: [], varied, tied };
  }

  /** Beliefs hold the other values, so only the endpoints count as free. */
  private misfitAt(point: Point): number {
    return misfitOf(this.laws, point, [...point.keys()].filter(({ name, isEndpoint }) => name === 'time' && isEndpoint).length);
  }

  private objectiveAt(point: Point, inflation = 1): Objective {
    return new Objective(this.laws, point, inflation, beliefsAbout(point, this.visits));
  }

  /** The points with one more choice. None can gain more than the whole `loss`. */
  private trials(point: Point, loss: number): { point: Point; price: number }[] {
    const times = this.groups.flatMap((group) => {
      const open = group.filter((each) => !point.has(each) && (each.designed > 0 || meanOf(point, each)));
      const [first] = open;
      if (!first) return [];
      const price = first.designed > 0 ? priceOf(point, first) + open.length : WAIT_PRICE;
      return price < loss ? { point: this.withTimes(point, open), price } : [];
    });
    const counts = this.candidates
      .filter((each) => each.isInteger && !point.has(each) && priceOf(point, each) < loss)
      .flatMap((each) => {
        const objective = this.objectiveAt(point);
        const lossOf = (other: Point): number => lossAt(objective, other);
        const starts = COUNTS.flatMap((count) => (count === each.start ? [] : least(withCount(point, each, count), lossOf)));
        return starts.map((start) => ({ point: this.refined(start), price: priceOf(start, each) }));
      });
    return [...times, ...counts];
  }

  /** The best point with more times. Those of an earlier fit join them, because they may have taken their part. */
  private withTimes(start: Point, times: readonly Candidate[]): Point {
    const freed = [...times, ...this.groups.flat().filter(({ origin }) => origin === 'fitted')].reduce((point, each) => {
      const time = each.designed > 0 ? undefined : meanOf(point, each);
      return moved(point, each, time ? positionOf(point, time) + Math.log(FIRST_WAIT) : positionOf(point, each));
    }, start);
    return this.refined(this.withVariances(this.refined(this.withVariances(freed))));
  }

  private withVariances(start: Point): Point {
    return this.candidates.reduce((point, each) => {
      const time = each.name === 'scv' && !point.has(each) ? meanOf(point, each) : undefined;
      return time && this.laws.some((law) => law.shareOf(time, point) > DOMINANT) ? moved(point, each, Math.log(ENDPOINT_SCV)) : point;
    }, start);
  }
}
