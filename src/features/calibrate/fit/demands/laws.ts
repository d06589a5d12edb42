// The metrics of a level from closed formulas, which take microseconds. The utilisation is the sum of rate × time (the service demand law).
// Shared processors stretch each time by one factor, 1 / (1 − ρ) for one processor, and a queue adds one wait to all times. A solve gives
// the error of these formulas at one point.
import { sumBy } from '../../../../base/index.js';
import { Z99 } from '../../../../catalogue/contracts/primitives/service-time.js';
import { compileDesign } from '../../../../analysis/compile/index.js';
import { erlangC } from '../../../../queueing/solver/stations/erlang.js';
import type { Level, Observation, ObservedMetric } from '../../levels.js';
import { isServerCount, isTime, type Candidate } from '../candidates.js';
import type { LevelModel, Point, Predictor } from '../objective.js';
import { subjectOf, type Prediction } from '../predict.js';
import { distanceOf, isLatency, isPercentile } from '../residuals.js';
import { countsWithin, visitsIn, type Variable, type Visit } from './visits.js';

/** The quantiles of the standard normal distribution. */
const QUANTILES: Partial<Record<ObservedMetric, number>> = { p50: 0, p90: 1.282, p95: 1.645, p99: Z99 };
/** Beyond this utilisation, a wait grows with a power of the load. That leads a search out of an overload. */
const FULL = 0.98;
const OVERLOAD_POWER = 3;
/** From this utilisation, the number of closed users decides their latency. */
const SATURATED = 0.9;
/** A lower probability of waiting shows in no latency. */
const RARE = 1e-3;
/** The possible error of a mean and of a percentile before the first solve. */
const MARGINS = { mean: 0.1, percentile: 0.25 };

/** The processors of a component. */
interface Queue {
  readonly id: string;
  readonly station: number;
  readonly visits: readonly Visit[];
  readonly isShared: boolean;
  /** The number of separate queues, and the servers of each with the designed concurrency. */
  readonly lines: number;
  readonly servers: number;
  readonly count: Candidate | undefined;
  /** The factors by which the solver differs. */
  work: number;
  waiting: number;
}

interface Load {
  readonly utilisation: number;
  readonly probability: number;
  /** A request waits for `fixed` seconds and for `stretch` times its own work. */
  readonly fixed: number;
  readonly stretch: number;
  readonly meanWait: number;
}

/** A flow or a component with a measured latency. */
interface Subject {
  readonly parts: readonly { readonly visit: Visit; readonly count: number; readonly queue: number }[];
  /** The latency that depends on no fitted time, such as that of the network. */
  offset: number;
}

function valueOf({ candidate, designed }: Variable, point: Point): number {
  const x = candidate && point.get(candidate);
  return x === undefined ? designed : Math.exp(x);
}

export class Laws implements Predictor {
  readonly level: Level;
  readonly observations: readonly Observation[];
  readonly hasTimeSlices = false;
  readonly visits: readonly Visit[];
  private readonly queues: readonly Queue[];
  /** The subject of each observation. */
  private readonly subjects: readonly (Subject | undefined)[];
  private anchors: readonly (Prediction & { readonly factor: number })[];

  constructor(
    private readonly model: LevelModel,
    candidates: readonly Candidate[],
  ) {
    const idle: Point = new Map(candidates.filter((each) => isTime(each) && each.designed > 0).map((each) => [each, Math.log(each.min)]));
    const solved = model.solved(idle);
    const { stations } = compileDesign(model.design).network;
    this.level = model.level;
    this.observations = model.observations;
    this.visits = visitsIn(model, solved, candidates);
    this.queues = [...Map.groupBy(this.visits, ({ row }) => row.call.to)].flatMap(([id, visits]) => {
      const station = stations.findIndex(({ owner }, index) => owner === id && solved.measurements.stations[index]?.arrivalRate.value);
      const { replicas = 1, servers = Infinity, queueing, timeSlice } = stations[station] ?? {};
      const lines = queueing === 'per_replica' || model.separate.includes(id) ? replicas : 1;
      const count = candidates.find((each) => each.component === id && isServerCount(each));
      const sizes = { lines, servers: (servers * replicas) / lines, count };
      return servers < Infinity ? { id, station, visits, isShared: timeSlice !== undefined, ...sizes, work: 1, waiting: 1 } : [];
    });
    const subjects = new Map(this.observations.flatMap(({ of, metric }) => (metric === 'mean' ? [[subjectOf(of), this.subject(of)]] : [])));
    this.subjects = this.observations.map(({ of, metric }) =>
      isLatency(metric) ? (subjects.get(subjectOf(of)) ?? this.subject(of)) : undefined,
    );
    this.anchors = solved.predictions.map((each) => ({
      ...each,
      factor: 1,
      margin: isLatency(each.observation.metric) ? MARGINS.mean : 0,
    }));
    for (const [index, value] of this.values(idle).entries()) {
      const subject = this.subjects[index];
      if (subject && this.observations[index]?.metric === 'mean')
        subject.offset = Math.max(0, (this.anchors[index]?.value ?? 0) - (value ?? 0));
    }
  }

  predictions(point: Point): Prediction[] {
    const values = this.values(point);
    return this.anchors.map(({ observation, accuracy, margin, factor, value }, index) => ({
      observation,
      accuracy,
      margin: isPercentile(observation.metric) ? MARGINS.percentile : margin,
      value: factor * (values[index] ?? value ?? 0),
    }));
  }

  distances(point: Point): number[] {
    return this.predictions(point).map(distanceOf);
  }

  /** True for a time or a wait within a measured latency or utilisation. */
  shows(candidate: Candidate): boolean {
    const has = ({ time, wait }: Visit): boolean => time.candidate === candidate || wait.candidate === candidate;
    const isBusy = ({ of, metric }: Observation): boolean => metric === 'utilisation' && 'name' in of && of.name === candidate.component;
    return (
      this.subjects.some((subject) => subject?.parts.some(({ visit }) => has(visit))) ||
      (candidate.name === 'time' && this.observations.some(isBusy) && this.visits.some(has))
    );
  }

  /** The largest share that a time has of a latency with percentiles. */
  shareOf(time: Candidate, point: Point): number {
    const shares = this.subjects.map((subject, index) => {
      if (!subject || this.observations[index]?.metric === 'mean') return 0;
      const own = sumBy(subject.parts, ({ visit, count }) => (visit.time.candidate === time ? count * valueOf(visit.time, point) : 0));
      return own / momentsOf(subject, [], point).mean || 0;
    });
    return Math.max(0, ...shares);
  }

  /** Makes the formulas agree with the solver at a point. Returns the largest factor on a mean latency that this needs. */
  anchorAt(point: Point): number {
    for (const queue of this.queues) {
      const { utilisation, wait } = this.model.stationsAt(point)[queue.station] ?? {};
      if (this.level.users !== undefined && (utilisation?.value ?? 0) > SATURATED) return Infinity;
      if (!utilisation?.value || utilisation.value >= 1) continue;
      queue.work *= utilisation.value / (loadOf(queue, point).utilisation || utilisation.value);
      const { probability, meanWait } = loadOf(queue, point);
      if (wait?.value && probability > RARE) queue.waiting *= wait.value / meanWait;
    }
    const values = this.values(point);
    this.anchors = this.model.predictions(point).map((each, index) => {
      const own = values[index];
      return { ...each, factor: own ? (each.value ?? Infinity) / own : 1 };
    });
    return Math.max(1, ...this.anchors.flatMap(({ observation, factor }) => (observation.metric === 'mean' ? [factor, 1 / factor] : [])));
  }

  private subject(of: Observation['of']): Subject {
    const counts = countsWithin(of, this.visits);
    const parts = this.visits.map((visit, index) => ({
      visit,
      count: counts[index] ?? 0,
      queue: this.queues.findIndex(({ id }) => id === visit.row.call.to),
    }));
    return { parts: parts.filter(({ count }) => count > 0), offset: 0 };
  }

  /** Undefined for a metric without a formula. A percentile is that of a lognormal distribution with the same mean and variance. */
  private values(point: Point): (number | undefined)[] {
    const loads = this.queues.map((queue) => loadOf(queue, point));
    let moments = { mean: 0, sigma: 0 };
    return this.observations.map(({ of, metric }, index) => {
      const subject = this.subjects[index];
      if (metric === 'utilisation') return loads[this.queues.findIndex(({ id }) => 'name' in of && id === of.name)]?.utilisation;
      if (!subject) return undefined;
      if (subject !== this.subjects[index - 1]) moments = momentsOf(subject, loads, point);
      const { mean, sigma } = moments;
      const z = QUANTILES[metric];
      return z === undefined ? mean : mean * Math.exp(z * sigma - sigma ** 2 / 2);
    });
  }
}

/** Erlang's formula, with the factor of Pollaczek and Khinchine for a queue in the order of arrival. */
function loadOf({ visits, isShared, lines, servers: designed, count, work, waiting }: Queue, point: Point): Load {
  const servers = Math.max(
    1,
    Math.round(count ? (designed * valueOf({ candidate: count, designed: count.designed }, point)) / count.designed : designed),
  );
  const sums = { rate: 0, demand: 0, squares: 0 };
  for (const visit of visits) {
    const time = valueOf(visit.time, point);
    sums.rate += visit.rate;
    sums.demand += visit.rate * time;
    sums.squares += visit.rate * time ** 2 * (1 + valueOf(visit.scv, point));
  }
  const utilisation = (work * sums.demand) / lines / servers;
  const busy = Math.min(FULL, utilisation);
  const probability = erlangC(servers, busy * servers);
  const ahead = (waiting * probability * Math.max(1, utilisation / FULL) ** OVERLOAD_POWER) / servers / (1 - busy);
  const stretch = isShared ? ahead : 0;
  const fixed = isShared ? 0 : (ahead * sums.squares) / (2 * sums.demand) || 0;
  return { utilisation, probability, stretch, fixed, meanWait: fixed + (stretch * sums.demand) / sums.rate };
}

/** A wait is geometric with shared processors. In a queue, it is exponential for the requests that wait. */
function momentsOf({ parts, offset }: Subject, loads: readonly Load[], point: Point): { mean: number; sigma: number } {
  let mean = offset;
  let variance = 0;
  for (const { visit, count, queue } of parts) {
    const { stretch = 0, fixed = 0, probability = 1 } = loads[queue] ?? {};
    const time = valueOf(visit.time, point);
    const wait = valueOf(visit.wait, point);
    const queueing = ((stretch * time) ** 2 + (2 - probability) * fixed ** 2) / Math.max(RARE, probability);
    mean += count * (time * (1 + stretch) + fixed + wait);
    variance += count * (((time * (1 + stretch)) ** 2 + wait ** 2) * valueOf(visit.scv, point) + queueing);
  }
  return { mean, sigma: Math.sqrt(Math.log1p(variance / mean ** 2 || 0)) };
}
