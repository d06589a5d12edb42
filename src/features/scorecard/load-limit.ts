/** The search for the load at which an objective fails or a component is saturated. */
import { hasLastingPeak, solveAtLoad } from '../../analysis/solve.js';
import type { Architecture, Flow } from '../../model/index.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';
import { metricOf } from '../../catalogue/contracts/scenarios/expectations.js';
import { backlogOf } from './backlog.js';
import { flowsWithoutLimit, losingComponents } from './failed-requests.js';
import { involvedIn, LATENCY } from './involved.js';

/** Range of the tested loads, as multiples of the load in the design. */
const LEAST = 1 / 1024;
export const MOST = 1024;
/** Precision of the load limit: 1 %. */
const PRECISION = 1.01;
/** Precision of a bracket: three bisections of a doubling. Two limits in one bracket differ by less than 10 %. */
const BRACKET = 1.091;
/** Brackets that are tested from a guess downwards. Latency objectives and consumers fail a little before a saturation. */
const GUESSES = 3;

/** Relative difference within which a utilisation counts as proportional to the load. */
const PROPORTIONAL = 1e-3;

/** The load limit of a design. */
export interface Breaking {
  /** Multiple of the load in the design. Null when nothing fails within the tested range. */
  readonly load: number | null;
  /** The objective that fails first. Null when a component is saturated first. */
  readonly objective: string | null;
  /** The component with the highest utilisation at that load, of those that the objective depends on. */
  readonly bottleneck: Bottleneck | null;
}

export interface Bottleneck {
  readonly component: string;
  readonly utilisation: number;
  /** The queue whose messages the component cannot keep up with, although some of its servers are idle. */
  readonly behind?: string;
  /** True when the component fails requests before all of its servers are busy. */
  readonly losesRequests?: true;
}

/** A load that a design carries, and a higher one that it does not. Both are the same when it carries every tested load. */
export type Bracket = readonly [low: number, high: number];

/** Searches the load limit of a design. A design that carries a load is assumed to carry each lower one, so no solution is needed for those. */
export class LoadSearch {
  private readonly solved = new Map<number, Results>();
  /** The texts of the objectives that hold at the load in the design. */
  private readonly kept: ReadonlySet<string>;
  private readonly flows: readonly Flow[];
  /** The results at the load that the search starts from: the peak of the load in the design. */
  private readonly plain: Results;
  private readonly isHealthy: boolean;
  /** The highest load that is known to be carried, and the lowest that is known to fail. */
  private carried = 0;
  private failing = Infinity;

  /** `stated` has the results of the design, with the objectives that may limit its load. */
  constructor(
    private readonly architecture: Architecture,
    stated: Results,
    private readonly solve: typeof solveAtLoad = solveAtLoad,
  ) {
    const plain = hasLastingPeak(architecture) ? this.solvedAt(1) : stated;
    this.plain = plain;
    const wanted = new Set(stated.expectations.map(({ text }) => text));
    const met = objectivesOf(plain).filter((each) => wanted.has(each.text) && isMet(each));
    this.kept = new Set(met.map(({ text }) => text));
    this.flows = flowsWithoutLimit(architecture, met);
    this.isHealthy = this.broken(plain) === undefined;
    if (this.isHealthy) this.carried = 1;
    else this.failing = 1;
  }

  /** The limit within 1 %. `expected` is a guess of it: when it is right, two solutions are enough. */
  limit(expected: number | null = null): Breaking {
    const [low, high] = this.bisect(this.carries, PRECISION, expected);
    if (high === low) return { load: null, objective: null, bottleneck: null };
    const at = this.solvedAt(high);
    const objective = this.broken(at) ?? null;
    const expectation = this.architecture.expectations.find(({ text }) => text === objective);
    if (!expectation) return { load: low, objective, bottleneck: this.overloaded(at) };
    const involved = involvedIn(this.architecture, expectation);
    const slowed = LATENCY.test(expectation.metric) ? this.mostSlowed(at, involved) : null;
    return { load: low, objective, bottleneck: (slowed && busiest(at, slowed)) ?? busiest(at, involved) };
  }

  /** The components whose own time has grown most since the stated load, weighted by their calls. Null when none has grown. */
  private mostSlowed(at: Results, involved: ReadonlySet<string> | null): ReadonlySet<string> | null {
    const growths = Object.entries(at.components).flatMap(([id, { ownTime, metrics }]) => {
      if (ownTime === undefined || involved?.has(id) === false) return [];
      const growth = ownTime === null ? Infinity : (ownTime - (this.plain.components[id]?.ownTime ?? 0)) * (metrics.throughput?.value ?? 0);
      return [{ id, growth }];
    });
    const most = Math.max(0, ...growths.map(({ growth }) => growth));
    return most > 0 ? new Set(growths.flatMap(({ id, growth }) => (growth === most ? id : []))) : null;
  }

  /** The limit within 9 %. It takes one solution when the utilisation grows in proportion to the load. */
  bracket(): Bracket {
    this.solveNear(this.saturation, BRACKET, null);
    return this.bisect(this.carries, BRACKET);
  }

  /** The limit after an edit of another design. The search starts where the change of the utilisation would move the old limit. */
  limitAfter(former: LoadSearch): Breaking {
    const old = former.limit().load;
    if (old !== null) this.solveNear((old * this.saturation) / former.saturation, PRECISION, old);
    return this.limit(old);
  }

  /** True when the limit is in the bracket of another design. */
  isIn([low, high]: Bracket): boolean {
    return this.carries(low) && (high === low || !this.carries(high));
  }

  /** The load at which a utilisation reaches 100 % or the limit of its objective, if it grows in proportion. */
  private get saturation(): number {
    const limits = this.architecture.expectations.flatMap((each) =>
      this.kept.has(each.text) && each.metric.endsWith('utilisation') && each.comparison.startsWith('<')
        ? each.limit / (metricOf(each, this.plain)?.value ?? 0)
        : [],
    );
    return Math.min(1 / (busiest(this.plain)?.utilisation ?? 0), ...limits);
  }

  /** Solves the loads at which a bisection would end if a guess were right. */
  private solveNear(first: number, precision: number, expected: number | null): void {
    // The utilisation of an overloaded design tells nothing about its limit.
    for (let [guess, tried] = [first, 0]; this.isHealthy && guess > 1 && tried < GUESSES; tried++) {
      const limit = guess;
      const [low, high] = this.bisect((load) => load < limit, precision, expected);
      if (this.carries(low)) {
        this.carries(high);
        return;
      }
      guess = low;
    }
  }

  private readonly carries = (load: number): boolean => {
    if (load > this.carried && load < this.failing) {
      if (!this.isSaturatedSoon(load) && this.broken(this.solvedAt(load)) === undefined) this.carried = load;
      else this.failing = load;
    }
    return load <= this.carried;
  };

  /**
   * True when a utilisation has grown in proportion up to the carried load, and so reaches 100 % at this load, at most a bracket higher. That
   * saves the solution of an overloaded design, which takes the most rounds.
   */
  private isSaturatedSoon(load: number): boolean {
    const { carried } = this;
    const last = this.solved.get(carried);
    const most = last && load <= carried * BRACKET ? busiest(last) : null;
    if (!most || most.utilisation * load < carried) return false;
    const stated = busiest(this.plain, new Set([most.component]))?.utilisation ?? 0;
    return Math.abs(most.utilisation / (stated * carried) - 1) < PROPORTIONAL;
  }

  private bisect(carries: (load: number) => boolean, precision: number, expected: number | null = null): Bracket {
    const { isHealthy } = this;
    // For an overloaded design, the search looks for the part of its load that it can carry.
    let [low, high] = [isHealthy ? 1 : LEAST, 1];
    if (expected !== null && expected > low && expected < (isHealthy ? MOST : high)) {
      const beyond = expected * precision;
      if (!carries(expected)) high = expected;
      else if (!carries(beyond)) [low, high] = [expected, beyond];
      else [low, high] = [beyond, isHealthy ? beyond : high];
    }
    while (isHealthy && high === low && high < MOST) {
      high = Math.min(MOST, high * 2);
      if (carries(high)) low = high;
    }
    while (high / low > precision) {
      const middle = Math.sqrt(low * high);
      if (carries(middle)) low = middle;
      else high = middle;
    }
    return [low, high];
  }

  private solvedAt(load: number): Results {
    let results = this.solved.get(load);
    if (!results) this.solved.set(load, (results = this.solve(this.architecture, load)));
    return results;
  }

  /** The objective that fails. Null when only a component is overloaded, and undefined when the design carries the load. */
  private broken(results: Results): string | null | undefined {
    const lost = objectivesOf(results).find((each) => this.kept.has(each.text) && !isMet(each));
    if (lost) return lost.text;
    return this.overloaded(results) ? null : undefined;
  }

  private overloaded(results: Results): Bottleneck | null {
    const full = saturated(this.architecture, results);
    if (full) return full;
    const losing = losingComponents(this.architecture, this.flows, results, () => this.solvedAt(LEAST));
    const [first] = losing;
    return first === undefined
      ? null
      : { ...(busiest(results, new Set(losing)) ?? { component: first, utilisation: 0 }), losesRequests: true };
  }
}

/** Expectations that can limit the load. Costs grow with the load and are no limit of the system. */
function objectivesOf(results: Results): readonly ExpectationResult[] {
  return results.expectations.filter(({ unit }) => unit !== 'USD' && unit !== 'USD/mo');
}

/** Returns true when the solved value meets the limit, however close it is. */
export function isMet({ passed, uncertain }: ExpectationResult): boolean {
  return passed === true || uncertain === true;
}

/** The component that cannot serve its load. Null when all can. */
function saturated(architecture: Architecture, results: Results): Bottleneck | null {
  const most = busiest(results);
  if (most && most.utilisation >= 1) return most;
  const backlog = backlogOf(architecture, results);
  if (!backlog) return null;
  const consumer = busiest(results, new Set(backlog.consumers));
  return consumer ? { ...consumer, behind: backlog.queue } : busiest(results, new Set([backlog.queue]));
}

/** The component with the highest utilisation. */
export function busiest(results: Results, among: ReadonlySet<string> | null = null): Bottleneck | null {
  let most: Bottleneck | null = null;
  for (const [component, { metrics }] of Object.entries(results.components)) {
    const utilisation = among?.has(component) === false ? null : (metrics.utilisation?.value ?? null);
    if (utilisation === null || (most && utilisation <= most.utilisation)) continue;
    most = { component, utilisation };
  }
  return most;
}
