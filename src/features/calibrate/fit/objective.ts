// The loss of a set of values: the weighted distances between the design and the measurements.
import type { Architecture } from '../../../model/index.js';
import { timePropertyOf, withFittedNumbers, type FittedNumber } from '../../../catalogue/contracts/fitted-values.js';
import { threadsOf } from '../../../catalogue/contracts/primitives/machine-cores.js';
import { compileDesign } from '../../../analysis/compile/index.js';
import type { Level, Observation, ObservedMetric } from '../levels.js';
import { isTime, type Candidate } from './candidates.js';
import { corrected, correctionsOf, isRough, type Correction } from './correction.js';
import { atLevel, solvedFor, subjectOf, type Case, type Prediction, type Solved } from './predict.js';
import { deviationOf, distanceOf, isLatency, steadyObservations } from './residuals.js';
import type { Budget } from '../../../base/budget.js';
import { charged } from '../../../base/charged.js';

/** The logarithms of the values that differ from the design. */
export type Point = ReadonlyMap<Candidate, number>;

export function moved(point: Point, candidate: Candidate, x: number): Point {
  return new Map(point).set(candidate, Math.min(Math.log(candidate.max), Math.max(Math.log(candidate.min), x)));
}

export function without(point: Point, ...candidates: readonly Candidate[]): Point {
  return new Map([...point].filter(([each]) => !candidates.includes(each)));
}

export const positionOf = (point: Point, candidate: Candidate): number => point.get(candidate) ?? Math.log(candidate.start);

export function valuesAt(point: Point): FittedNumber[] {
  return [...point].map(([candidate, x]) => ({ ...candidate, value: Math.exp(x) }));
}

/** The correlation of the latencies of one subject in one level, and of two subjects. They come from the same requests. */
const CORRELATION = 0.5;
const CROSS_CORRELATION = 0.15;
/** In a large design, a subject shares its requests with only a part of the others. */
const MAX_SHARED = 3;
/** The distance in standard deviations from which the loss grows linearly, so that one outlier does not decide the fit. */
const OUTLIER = 2;
/** The distance of a latency at the capacity, and its growth with the logarithm of the overload. It leads a search out of the overload. */
const ENDLESS = 6;
const OVERLOAD_SLOPE = 3;

/** The predictions for a level at any point. */
export type Predictor = Pick<LevelModel, 'level' | 'observations' | 'hasTimeSlices' | 'predictions' | 'distances'>;

/** The distances of a point from beliefs about its values, in standard deviations. */
export type Beliefs = (point: Point) => number[];

interface Known extends Pick<Solved['measurements'], 'stations'> {
  readonly predictions: readonly Prediction[];
  readonly overload: number;
}

/** A level with the results of its solved points. All objectives of a fit share them. */
export class LevelModel {
  readonly level: Level;
  readonly observations: readonly Observation[];
  /** True when workers share their processors. */
  readonly hasTimeSlices: boolean;
  /** The number of solved points. */
  solves = 0;
  readonly design: Architecture;
  readonly separate: readonly string[];
  private readonly known = new Map<string, Known>();
  private corrections: readonly (Correction | null)[] = [];

  constructor({ architecture, level, served = level, separate = [] }: Case) {
    this.separate = separate;
    this.level = level;
    this.design = atLevel(architecture, served);
    this.hasTimeSlices = compileDesign(this.design).network.stations.some(({ timeSlice }) => timeSlice !== undefined);
    // An observation without a metric in the design has no prediction at any point.
    const { predictions } = solvedFor(this.design, steadyObservations(served));
    this.observations = predictions.flatMap(({ observation, value }) => (value === null ? [] : [observation]));
  }

  solved(point: Point, separate = this.separate): Solved {
    this.solves++;
    return solvedFor(withFittedNumbers(this.design, valuesAt(point)), this.observations, separate);
  }

  predictions(point: Point): Prediction[] {
    return this.at(point).predictions.map((each, index) => corrected(each, this.corrections[index]));
  }

  distances(point: Point): number[] {
    const { predictions, overload } = this.at(point);
    return predictions.map((each, index) => {
      const distance = distanceOf(corrected(each, this.corrections[index]));
      return Number.isFinite(distance) ? distance : ENDLESS + OVERLOAD_SLOPE * Math.log(overload);
    });
  }

  /** The busy share of the servers of each component, and with the key `ID held` that of its workers and threads. It exceeds 1 in an overload. */
  utilisations(point: Point): [key: string, utilisation: number][] {
    const { overload } = this.at(point);
    const { components } = this.solved(point).results();
    return withFittedNumbers(this.design, valuesAt(point)).components.flatMap((component): [string, number][] => {
      const { utilisation, in_flight: inFlight } = components[component.id]?.metrics ?? {};
      const held = (threadsOf(component) ?? Infinity) * Math.max(1, Number(component.properties.replicas ?? 1));
      return [
        [component.id, utilisation?.value === 1 ? overload : (utilisation?.value ?? 0)],
        [`${component.id} held`, inFlight?.unbounded ? overload : Math.min(1, (inFlight?.value ?? 0) / held)],
      ];
    });
  }

  stationsAt(point: Point): Known['stations'] {
    return this.at(point).stations;
  }

  hasRoughMeanAt(point: Point): boolean {
    return this.at(point).predictions.some((each) => each.observation.metric === 'mean' && isRough(each));
  }

  get isCorrected(): boolean {
    return this.corrections.length > 0;
  }

  isRoughAt(point: Point): boolean {
    return this.at(point).predictions.some(isRough);
  }

  /** Replaces the corrections by those at a point. */
  correctAt(point: Point, most: number, budget: Budget): void {
    this.corrections = [];
    if (!this.isRoughAt(point)) return;
    if (budget.left < most) budget.leftOut.push('correction');
    this.corrections = charged(budget, most, (events) =>
      correctionsOf(withFittedNumbers(this.design, valuesAt(point)), this.at(point).predictions, events, this.separate),
    );
  }

  private at(point: Point): Known {
    // A time at its designed value changes nothing.
    const changed = [...point].filter(
      ([{ name, reshapes, designed }, x]) => reshapes || timePropertyOf(name) === null || x !== Math.log(designed),
    );
    const parts = changed.map(([{ slot, family }, x]) => `${slot}${family ?? ''}${x}`);
    const key = parts.sort().join();
    let found = this.known.get(key);
    if (!found) {
      const { predictions, measurements } = this.solved(point);
      // An overloaded component answers the share of its requests that it has capacity for.
      const answered = measurements.flows.reduce((least, { availability }) => Math.min(least, availability.value ?? 1), 1);
      this.known.set(key, (found = { predictions, stations: measurements.stations, overload: 1 / Math.max(1e-9, answered) }));
    }
    return found;
  }
}

export class Objective<Model extends Predictor = Predictor> {
  /** The share of an independent observation that each one is worth. */
  readonly weights: readonly number[];
  private readonly deviations: readonly number[];

  /** The accuracy of the solver is that at `point`. `inflation` multiplies all variances. */
  constructor(
    readonly models: readonly Model[],
    private readonly point: Point,
    private readonly inflation = 1,
    private readonly beliefs: Beliefs = () => [],
  ) {
    const weights = models.flatMap(({ observations, hasTimeSlices }) => {
      const subjects = observations.flatMap(({ of, metric }) => (isLatency(metric) ? subjectOf(of) : []));
      const shared = (own: string): number =>
        subjects.reduce((sum, each) => sum + (each === own ? CORRELATION : CROSS_CORRELATION), -CORRELATION);
      // The percentiles of shared processors have little weight, so they repeat little of the mean.
      const isShared = (metric: ObservedMetric): boolean => isLatency(metric) && !(hasTimeSlices && metric === 'mean');
      return observations.map(({ of, metric }) => (isShared(metric) ? 1 / (1 + Math.min(MAX_SHARED, shared(subjectOf(of)))) : 1));
    });
    this.weights = [...weights, ...beliefs(point).map(() => 1)];
    this.deviations = models.flatMap((model) =>
      model.predictions(point).map((each) => deviationOf(each, model.hasTimeSlices) * Math.sqrt(inflation)),
    );
  }

  /** The distances in standard deviations. */
  residuals(point: Point): number[] {
    const distances = ([] as number[]).concat(...this.models.map((model) => model.distances(point)), this.beliefs(point));
    return distances.map((distance, index) => distance / (this.deviations[index] ?? 1));
  }

  /** Chi-squared for small residuals: the pseudo-Huber loss. */
  lossOf(residuals: readonly number[]): number {
    return residuals.reduce((sum, z, index) => sum + (this.weights[index] ?? 0) * 2 * OUTLIER ** 2 * (Math.hypot(1, z / OUTLIER) - 1), 0);
  }

  /** The weights with which least squares have the gradient of the loss. */
  weightsAt(residuals: readonly number[]): number[] {
    return residuals.map((z, index) => (this.weights[index] ?? 0) / Math.hypot(1, z / OUTLIER));
  }

  /** The derivatives of the residuals by the logarithm of a value. `here` has the residuals of the point with that value. */
  slopes(point: Point, candidate: Candidate, here = this.residuals(moved(point, candidate, positionOf(point, candidate)))): number[] {
    const [x, next] = [positionOf(point, candidate), stepped(point, candidate)];
    return this.residuals(next).map((z, index) => (z - (here[index] ?? 0)) / (positionOf(next, candidate) - x));
  }

  /** Solves points level by level. The solver is faster when only a property differs from its last design. */
  prepare(points: readonly Point[]): void {
    for (const model of this.models) if (model instanceof LevelModel) for (const point of points) model.distances(point);
  }

  /** The objective of the lowest and the highest level with each set of observed subjects. */
  extremes(): Objective<Model> {
    const groups = Map.groupBy(this.models, ({ observations }) => [...new Set(observations.map(({ of }) => subjectOf(of)))].sort().join());
    const kept = new Set([...groups.values()].flatMap((group) => [group[0], group.at(-1)]));
    return new Objective(
      this.models.filter((model) => kept.has(model)),
      this.point,
      this.inflation,
      this.beliefs,
    );
  }
}

/** The neighbour of a point for a derivative. A smaller time cannot reach an overload. The variance has a weak effect, so its step is larger. */
export function stepped(point: Point, candidate: Candidate): Point {
  const x = positionOf(point, candidate);
  const size = candidate.name === 'scv' ? 0.05 : isTime(candidate) ? -0.004 : 0.02;
  return moved(point, candidate, x + size > Math.log(candidate.max) || x + size < Math.log(candidate.min) ? x - size : x + size);
}
