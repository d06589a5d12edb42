// Chooses the values to change: stepwise selection, in which each value must lower the loss by more than its price.
import type { Candidate, Origin } from './candidates.js';
import { linearLoss, lossAt, minimise, shiftOf, WEAK, type Prior } from './least-squares.js';
import { moved, Objective, positionOf, without, type LevelModel, type Point } from './objective.js';

const DEVIATIONS: Readonly<Record<Origin, number>> = { guess: 1.2, default: 0.55, written: 0.35 };

/** The belief in a value of the design: with 95 %, a guess is right within a factor of ten, a default of three, a written value of two. */
export const BELIEF: Prior = ({ origin, name }) => DEVIATIONS[origin] * (name === 'scv' ? 2 : name === 'popularity' ? 0.5 : 1);

const PRICES: Readonly<Record<Origin, number>> = { guess: 2, default: 4, written: 6 };
/** A written number of servers is mostly a setting that its author knows. */
const WRITTEN_COUNT = 12;
/** The variance of a time that changes anyway. */
const OWN_VARIANCE = 2;
const MAX_VALUES = 40;
/** The candidates that get a full fit in each round, after a linear estimate for all. */
const TRIALS = 3;

export const continuous = (point: Point): Candidate[] => [...point.keys()].filter(({ isInteger }) => !isInteger);

const meanOf = (point: Point, { component, operation }: Candidate): Candidate | undefined =>
  [...point.keys()].find((each) => each.name === 'time' && each.component === component && each.operation === operation);

/** The price grows slowly with the change, as with a prior that has heavy tails. */
function priceOf(point: Point, candidate: Candidate): number {
  const { name, origin, isInteger } = candidate;
  if (name === 'scv' && meanOf(point, candidate)) return OWN_VARIANCE + (candidate.reshapes ? 0.5 : 0);
  const base = isInteger && origin === 'written' ? WRITTEN_COUNT : PRICES[name === 'scv' ? 'written' : origin];
  return base + 2 * Math.log1p((shiftOf(point, candidate) / BELIEF(candidate)) ** 2);
}

export function scoreOf(objective: Objective, point: Point): number {
  return [...point.keys()].reduce((sum, each) => sum + priceOf(point, each), lossAt(objective, point));
}

function least<T>(all: readonly T[], score: (each: T) => number, count = 1): T[] {
  const scored = all.map((each) => ({ each, score: score(each) }));
  return scored
    .sort((a, b) => a.score - b.score)
    .slice(0, count)
    .map(({ each }) => each);
}

/** The points with another number of servers: with the same times, and with the times that keep the utilisation. */
function withCount(point: Point, candidate: Candidate, count: number): Point[] {
  const plain = moved(point, candidate, Math.log(count));
  const shift = positionOf(plain, candidate) - positionOf(point, candidate);
  const times = [...point.keys()].filter(({ name, component }) => name === 'time' && component === candidate.component);
  return times.length === 0 ? [plain] : [plain, times.reduce((all, each) => moved(all, each, positionOf(all, each) + shift), plain)];
}

/** The best point with a number of servers. */
export function fitCount(
  objective: Objective,
  point: Point,
  candidate: Candidate,
  count: number,
  free = continuous(point),
  prior = WEAK,
): Point {
  const [start = point] = least(withCount(point, candidate, count), (each) => lossAt(objective, each, prior));
  return minimise(objective, start, free, prior);
}

export const countAt = (point: Point, candidate: Candidate): number => Math.round(Math.exp(positionOf(point, candidate)));

/** The utilisations that a component gets in trial points. A value may have no effect until its component is busy. */
const BUSY = [0.6, 0.85];

export interface Selection {
  readonly point: Point;
  /** The objective whose variances include the misfit at the point. */
  readonly objective: Objective;
  /** Points with other values in place of one of the chosen ones. */
  readonly rivals: readonly Point[];
}

export class Search {
  private objective: Objective;

  /** `isSpent` ends the search for further values. */
  constructor(
    private readonly models: readonly LevelModel[],
    private readonly candidates: readonly Candidate[],
    private point: Point,
    private readonly isSpent: () => boolean,
  ) {
    this.objective = new Objective(models, point);
  }

  run(): Selection {
    this.adopt(this.refined(this.withObservedValues()));
    while (this.point.size < MAX_VALUES && !this.isSpent()) {
      const [best] = least(this.additions(this.point), (each) => this.score(each));
      if (!best || this.score(best) >= this.score(this.point)) break;
      const added = [...best.keys()].filter((each) => !this.point.has(each));
      this.adopt(this.refined(best, added));
    }
    this.objective = new Objective(this.models, this.point, this.misfit());
    this.prune();
    const rivals = this.exchange();
    this.point = minimise(this.objective, this.point, continuous(this.point));
    return { point: this.point, objective: new Objective(this.models, this.point, this.misfit()), rivals };
  }

  private score(point: Point): number {
    return scoreOf(this.objective, point);
  }

  /** The accuracy of the solver depends on the values, so the weights follow the point. */
  private adopt(point: Point): void {
    this.objective = new Objective(this.models, point);
    this.point = minimise(this.objective, point, continuous(point));
  }

  /** Frees the guessed times of all observed components together. One at a time, a large design would need too many rounds. */
  private withObservedValues(): Point {
    const observed = new Set(
      this.models.flatMap(({ observations }) => observations.flatMap(({ of }) => (of.type === 'component' ? of.name : []))),
    );
    const times = this.candidates.filter(({ name, origin, component }) => name === 'time' && origin === 'guess' && observed.has(component));
    return times.reduce((all, each) => moved(all, each, positionOf(all, each)), this.point);
  }

  /** Fits all values of a point again, except the `settled` numbers of servers. */
  private refined(start: Point, settled: readonly Candidate[] = []): Point {
    const counts = [...start.keys()].filter((each) => each.isInteger && !settled.includes(each));
    return counts.reduce((point, each) => this.bestCount(point, each, 1.2), minimise(this.objective, start, continuous(start)));
  }

  /** A pattern search over a number of servers, with a fit of the other values for each. */
  private bestCount(start: Point, candidate: Candidate, firstFactor: number): Point {
    let [best, factor] = [start, firstFactor];
    const tried = new Set([countAt(start, candidate)]);
    while (!this.isSpent()) {
      const [from, count] = [best, countAt(best, candidate)];
      const [more, fewer] = [Math.max(count + 1, Math.round(count * factor)), Math.min(count - 1, Math.round(count / factor))];
      for (const next of [more, fewer]) {
        if (best !== from || tried.has(next) || next < candidate.min || next > candidate.max) continue;
        tried.add(next);
        const point = fitCount(this.objective, best, candidate, next);
        if (this.score(point) < this.score(best)) best = point;
      }
      if (best !== from) continue;
      if (more - fewer <= 2 || factor < 1.03) break;
      factor = Math.sqrt(factor);
    }
    return best;
  }

  /** The fitted points with one more value than `base`, for the candidates that promise most. */
  private additions(base: Point, excluded?: Candidate, count = TRIALS): Point[] {
    const free = continuous(base);
    const columns = free.map((each) => this.objective.slopes(base, each));
    const slots = new Set([...base.keys()].map(({ slot }) => slot));
    const busy = this.utilisations(base);
    const promises = this.candidates
      .filter((each) => each !== excluded && !slots.has(each.slot))
      .flatMap((candidate) => {
        const probes = probesOf(base, candidate, busy.get(candidate.component) ?? 0).map((point, index) => {
          const own = candidate.isInteger || index > 0 ? [] : [this.objective.slopes(point, candidate)];
          const deviations = [...free.map(() => 1), ...own.map(() => 2 * BELIEF(candidate))];
          const loss = linearLoss(this.objective, this.objective.residuals(point), [...columns, ...own], deviations);
          return { candidate, point, promise: loss + priceOf(point, candidate) };
        });
        return least(probes, ({ promise }) => promise);
      });
    // No candidate can gain more than the whole loss.
    const loss = lossAt(this.objective, base);
    const affordable = promises.filter(
      ({ candidate, point }) => priceOf(moved(point, candidate, Math.log(candidate.start)), candidate) < loss,
    );
    return least(affordable, ({ promise }) => promise, count).map(({ candidate, point }) => {
      const fitted = minimise(this.objective, point, continuous(point));
      return candidate.isInteger ? this.bestCount(fitted, candidate, 2) : fitted;
    });
  }

  /** The highest utilisation of each component in any level. */
  private utilisations(point: Point): Map<string, number> {
    const all = this.models.flatMap((model) => model.utilisations(point));
    return new Map(all.sort(([, a], [, b]) => a - b));
  }

  /** The factor by which the residuals exceed their variance, in the observations that depend on the chosen values. At least 1. */
  private misfit(): number {
    const objective = new Objective(this.models, this.point);
    const columns = continuous(this.point).map((each) => objective.slopes(this.point, each));
    const residuals = objective.residuals(this.point);
    const weights = objective.weights.map((weight, row) => (columns.some((column) => Math.abs(column[row] ?? 0) > 0.1) ? weight : 0));
    const squares = residuals.reduce((sum, z, row) => sum + (weights[row] ?? 0) * z * z, 0);
    const freedom = weights.reduce((sum, weight) => sum + weight, 0) - this.point.size;
    return Math.max(1, squares / Math.max(1, freedom));
  }

  /** Removes the values that the others make unnecessary. */
  private prune(): void {
    for (const candidate of [...this.point.keys()].reverse()) {
      const starts = candidate.isInteger ? withCount(this.point, candidate, candidate.start) : [this.point];
      const [rest = this.point] = least(
        starts.map((each) => without(each, candidate)),
        (each) => this.score(each),
      );
      const free = continuous(rest);
      const columns = free.map((each) => this.objective.slopes(this.point, each));
      const promise = linearLoss(this.objective, this.objective.residuals(rest), columns, free.map(WEAK));
      if (promise > 3 * (lossAt(this.objective, this.point) + priceOf(this.point, candidate))) continue;
      const point = this.refined(rest);
      if (this.score(point) <= this.score(this.point)) this.point = point;
    }
  }

  /** Replaces each value by the best others, and keeps a better result. Returns the results that were not better. */
  private exchange(): Point[] {
    const rivals: Point[] = [];
    for (const candidate of [...this.point.keys()]) {
      if (this.isSpent() || !this.point.has(candidate)) continue;
      const before = this.point;
      const points = [before, ...this.replacements(candidate)];
      [this.point = before] = least(points, (each) => this.score(each));
      rivals.push(...points.filter((each) => each !== this.point));
      if (this.point !== before) this.prune();
    }
    return rivals;
  }

  private replacements(candidate: Candidate): Point[] {
    const rest = without(this.point, candidate);
    const other = this.candidates.find((each) => each !== candidate && each.slot === candidate.slot);
    if (other) return [this.refined(moved(rest, other, positionOf(this.point, candidate)))];
    // The variance of a time moves with its mean to another component.
    const variance = [...rest.keys()].filter((each) => each.name === 'scv' && meanOf(this.point, each) === candidate);
    return this.additions(without(rest, ...variance), candidate, 2).map((point) => {
      const spreads = this.candidates.filter((each) => each.name === 'scv' && !this.point.has(meanOf(point, each) ?? candidate));
      const spread = spreads.find(
        ({ family, slot }) => family === variance[0]?.family && ![...point.keys()].some((each) => each.slot === slot),
      );
      return spread && variance[0] ? this.refined(moved(point, spread, positionOf(this.point, variance[0]))) : point;
    });
  }
}

/** The starting points for a further value. The first has the value of the design. */
function probesOf(base: Point, candidate: Candidate, utilisation: number): Point[] {
  const { start, name, family } = candidate;
  const factors = utilisation > 0 ? BUSY.map((wanted) => wanted / utilisation) : [];
  if (candidate.isInteger) {
    const counts = [2 * start, start / 2, ...factors.map((factor) => start / factor)].map((count) => Math.max(1, Math.round(count)));
    return [...new Set(counts)].flatMap((count) => (count === start ? [] : withCount(base, candidate, count)));
  }
  const variances = family === 'lognormal' ? [0.1] : [8];
  const others =
    name === 'time'
      ? factors.slice(0, 1).map((factor) => start * factor)
      : name === 'scv'
        ? variances
        : name === 'popularity'
          ? [0.6, 1.1]
          : [];
  return [start, ...others].map((value) => moved(base, candidate, Math.log(value)));
}
