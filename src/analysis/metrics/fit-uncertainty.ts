// Carries the uncertainty of fitted values into metrics and verdicts. The solver solves each alternative of the fit, and the changes of a
// metric add in squares. A simulated value gets the same changes.
import {
  formatQuantity,
  memoiseByObject,
  shortList,
  table,
  type Architecture,
  type Component,
  type Expectation,
} from '../../model/index.js';
import { callsIn } from '../../modelling/call-graph.js';
import { alternativesIn, withValues } from '../../modelling/fitted-values.js';
import type { ExpectationResult, FitRange, Metrics, MetricValue, Results } from '../../modelling/metrics/results.js';
import { fitRangeText } from '../../modelling/metrics/value-text.js';
import { holds, metricOf } from '../../modelling/scenarios/expectations.js';
import type { Experiment } from '../../network/index.js';

type Solve = (design: Architecture, experiment: Experiment) => Results;
type Read = (results: Results) => MetricValue | undefined;

/** Each alternative takes one solve. */
const MAX_ALTERNATIVES = 200;
const TOO_MANY = `the properties \`fitted\` have more than ${MAX_ALTERNATIVES} alternatives, so the uncertainty of the fit is not known`;
/** The factor on the measured load, or on the measured utilisation, from which a prediction is far beyond the measurement. */
const FAR = 2;
/** Below this utilisation, waits are too short for the factor to matter. */
const BUSY = 0.5;
/** The smallest width of a range, as a ratio of its value. */
const NEGLIGIBLE = 0.002;
/** The fits of a design by load. A verdict evaluates many runs under one load. */
const known = memoiseByObject<Architecture, Map<string, FitUncertainty>>(() => new Map());
const MAX_KNOWN = 8;

/** Null for a design without fitted values. */
export function fitUncertainty(design: Architecture, { load }: Experiment, solve: Solve): FitUncertainty | null {
  if (!design.components.some(({ fitted }) => fitted)) return null;
  const byLoad = known(design);
  const found = byLoad.get(load.join()) ?? new FitUncertainty(design, { load, disruptions: [] }, solve);
  if (byLoad.size < MAX_KNOWN) byLoad.set(load.join(), found);
  return found;
}

export class FitUncertainty {
  private readonly centre: Results;
  /** Null when there are too many. */
  private readonly alternatives: readonly Results[] | null;

  constructor(
    private readonly design: Architecture,
    experiment: Experiment,
    solve: Solve,
  ) {
    const all = alternativesIn(design);
    this.alternatives = all.length > MAX_ALTERNATIVES ? null : all.map((values) => solve(withValues(design, values), experiment));
    this.centre = solve(design, experiment);
  }

  withRanges(results: Results): Results {
    const ranged = (metrics: Metrics, find: (other: Results) => Metrics | undefined): Metrics =>
      mapped(metrics, (metric, name) => {
        const fitRange = this.rangeOf(metric.value, (other) => find(other)?.[name]);
        return fitRange ? { ...metric, fitRange } : metric;
      });
    return {
      ...results,
      flows: mapped(results.flows, (metrics, flow) => ranged(metrics, ({ flows }) => flows[flow])),
      components: mapped(results.components, (own, id) => ({
        ...own,
        metrics: ranged(own.metrics, ({ components }) => components[id]?.metrics),
      })),
      whole: ranged(results.whole, ({ whole }) => whole),
    };
  }

  /** An expectation holds only when it holds in the whole range. One that fails stays a failure. */
  judge(result: ExpectationResult, expectation: Expectation, results: Results): ExpectationResult {
    const { period: _, ...always } = expectation;
    const fitRange = this.rangeOf(result.value, (other) => metricOf(always, other));
    const far = this.farBeyond(results).filter(({ id }) => this.isBehind(id, expectation, fitRange !== null));
    const isPartial = fitRange?.some((end) => !holds(end ?? Infinity, expectation.comparison, expectation.limit)) ?? !this.alternatives;
    const isOpen = result.passed === true && isPartial;
    const range = fitRange && fitRangeText(fitRange, result.unit);
    const reasons = [
      ...(range === null
        ? this.alternatives
          ? []
          : [TOO_MANY]
        : [isOpen ? `it holds only in a part of the range of the fit, ${range}` : `the fit allows ${range}`]),
      ...(far.length > 0
        ? [
            `the load of ${shortList(
              far.map(({ id }) => id),
              3,
            )} is far beyond the measured one`,
          ]
        : []),
    ];
    if (reasons.length === 0) return result;
    const { provisional, ...rest } = result;
    return {
      ...rest,
      // No simulation narrows the range.
      ...(isOpen ? { passed: null, dependsOnFit: true } : provisional && { provisional }),
      ...(fitRange && { fitRange }),
      ...(far.length > 0 && { beyondMeasured: far.map(({ id }) => id) }),
      reason: [...(result.reason === null ? [] : [result.reason]), ...reasons].join('; '),
    };
  }

  notes(results: Results): string[] {
    const state = (load: number | undefined, utilisation: number | undefined): string =>
      [
        ...(load === undefined ? [] : [formatQuantity(load, 'rate', 3)]),
        ...(utilisation === undefined ? [] : [`${formatQuantity(utilisation, 'percent', 2)} utilisation`]),
      ].join(' and ');
    return this.farBeyond(results).map(({ id, fitted }) => {
      const { load, utilisation } = loadOf(id, results);
      return `${id} runs at ${state(load, utilisation)}, far beyond the ${state(fitted?.load, fitted?.utilisation)} at which it was fitted. A limit that the measurement did not reach is not in these metrics.`;
    });
  }

  private farBeyond(results: Results): Component[] {
    return this.design.components.filter(({ id, fitted }) => {
      if (!fitted) return false;
      const { load = 0, utilisation = 0 } = loadOf(id, results);
      return load > FAR * (fitted.load ?? Infinity) || utilisation > Math.max(BUSY, FAR * (fitted.utilisation ?? Infinity));
    });
  }

  private isBehind(id: string, { subject, subjectKind }: Expectation, hasRange: boolean): boolean {
    const flow = subjectKind === 'flow' ? this.design.flows.find(({ name }) => name === subject) : undefined;
    return flow ? callsIn(flow).some(({ to }) => to === id) : subject === id || hasRange;
  }

  /** The range around a value. A ratio changes by points, and any other metric by factors. */
  private rangeOf(value: number | null, read: Read): FitRange | null {
    const centre = read(this.centre);
    if (value === null || typeof centre?.value !== 'number' || !this.alternatives) return null;
    const from = centre.value;
    const byFactor = centre.unit !== 'ratio' && from > 0;
    const changes = this.alternatives.map((other) => {
      const found = read(other);
      const to = found?.value ?? ((found?.unbounded ?? found?.overloaded) ? Infinity : from);
      return byFactor ? Math.log(Math.max(0, to) / from) : to - from;
    });
    const end = (side: number): number => {
      const change = side * Math.hypot(...changes.filter((each) => each * side > 0));
      return byFactor ? value * Math.exp(change) : value + change;
    };
    // Only a utilisation exceeds 1.
    const most =
      centre.unit === 'ratio' && this.alternatives.every((other) => (read(other)?.value ?? 0) <= 1) ? Math.max(1, value) : Infinity;
    const [low, high] = [Math.max(Math.min(0, value), end(-1)), Math.min(most, end(1))];
    const scale = centre.unit === 'ratio' ? Math.min(value, Math.abs(1 - value)) : Math.abs(value);
    return high - low > NEGLIGIBLE * scale + 1e-9 ? [low, Number.isFinite(high) ? high : null] : null;
  }
}

function loadOf(id: string, { components }: Results): { readonly load: number | undefined; readonly utilisation: number | undefined } {
  const { throughput, utilisation } = components[id]?.metrics ?? {};
  return { load: throughput?.value ?? undefined, utilisation: utilisation?.value ?? undefined };
}

function mapped<T>(source: Readonly<Record<string, T>>, change: (value: T, key: string) => T): Record<string, T> {
  const copy = table<T>();
  for (const [key, value] of Object.entries(source)) copy[key] = change(value, key);
  return copy;
}
