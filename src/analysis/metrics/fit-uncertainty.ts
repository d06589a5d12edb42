// Carries the uncertainty of fitted values into metrics and verdicts.
import { formatQuantity, table, type Architecture, type Component, type Expectation } from '../../model/index.js';
import { callsIn } from '../../modelling/call-graph.js';
import type { ExpectationResult, Metrics, Results } from '../../modelling/metrics/results.js';
import { holds, isNearLimit, metricOf } from '../../modelling/scenarios/expectations.js';
import { MAX_ALTERNATIVES, type FitRanges } from './fit-ranges.js';

const PARTIAL = 'it holds only in a part of its range';
const TOO_MANY = `the properties \`fitted\` have more than ${MAX_ALTERNATIVES} alternatives, so the range of the fit is not known`;
/** The factor on the measured load, or on the measured utilisation, from which a prediction is far beyond the measurement. */
const FAR = 2;
/** Below this utilisation, waits are too short for the factor to matter. */
const BUSY = 0.5;

/** The results with the range of each metric, and with a note for each component far beyond its measured load. */
export function withFitRanges(results: Results, ranges: FitRanges | null): Results {
  if (!ranges) return results;
  const ranged = (metrics: Metrics, find: (other: Results) => Metrics | undefined): Metrics =>
    mapped(metrics, (metric, name) => {
      const fitRange = ranges.around(metric.value, (other) => find(other)?.[name]);
      return fitRange ? { ...metric, fitRange } : metric;
    });
  const far = farBeyond(ranges.design, results);
  return {
    ...results,
    flows: mapped(results.flows, (metrics, flow) => ranged(metrics, ({ flows }) => flows[flow])),
    components: mapped(results.components, (own, id) => ({
      ...own,
      metrics: ranged(own.metrics, ({ components }) => components[id]?.metrics),
      ...(far.some((each) => each.id === id) && { beyondMeasured: true as const }),
    })),
    whole: ranged(results.whole, ({ whole }) => whole),
    notes: [
      ...results.notes,
      ...far.map(
        ({ id, fitted }) =>
          `${id} runs at ${loadText(loadOf(id, results))}, far beyond the ${loadText(fitted ?? {})} at which it was fitted. The metrics lack every limit that the measurement did not reach.`,
      ),
    ],
  };
}

/** An expectation holds only when it holds in the whole range. One that fails stays a failure. */
export function withFitRange(
  result: ExpectationResult,
  expectation: Expectation,
  results: Results,
  ranges: FitRanges | null,
): ExpectationResult {
  if (!ranges) return result;
  const { period: _, ...always } = expectation;
  const { subject, subjectKind, comparison, limit } = expectation;
  const fitRange = ranges.around(result.value, (other) => metricOf(always, other));
  const flow = subjectKind === 'flow' ? ranges.design.flows.find(({ name }) => name === subject) : undefined;
  const far = farBeyond(ranges.design, results)
    .map(({ id }) => id)
    .filter((id) => (flow ? callsIn(flow).some(({ to }) => to === id) : subject === id || fitRange !== null));
  const ranged = { ...result, ...(fitRange && { fitRange }), ...(far.length > 0 && { beyondMeasured: far }) };
  const isPartial = ranges.hasTooMany || fitRange?.some((end) => !holds(end ?? Infinity, comparison, limit)) === true;
  // The error of the solver adds to the range, and a simulation has none.
  if (!isPartial && result.passed && fitRange?.some((end) => isNearLimit(expectation, end ?? Infinity, results)))
    return { ...ranged, provisional: true };
  if (!isPartial || !(result.passed === true || result.uncertain === true)) return ranged;
  const { provisional: __, uncertain: ___, ...open } = ranged;
  return { ...open, passed: null, dependsOnFit: true, reason: ranges.hasTooMany ? TOO_MANY : PARTIAL };
}

interface Load {
  readonly load?: number | undefined;
  readonly utilisation?: number | undefined;
}

function farBeyond({ components }: Architecture, results: Results): Component[] {
  return components.filter(({ id, fitted }) => {
    if (!fitted) return false;
    const { load = 0, utilisation = 0 } = loadOf(id, results);
    return load > FAR * (fitted.load ?? Infinity) || utilisation > Math.max(BUSY, FAR * (fitted.utilisation ?? Infinity));
  });
}

function loadOf(id: string, { components }: Results): Load {
  const { throughput, utilisation } = components[id]?.metrics ?? {};
  return { load: throughput?.value ?? undefined, utilisation: utilisation?.value ?? undefined };
}

function loadText({ load, utilisation }: Load): string {
  return [
    ...(load === undefined ? [] : [formatQuantity(load, 'rate', 3)]),
    ...(utilisation === undefined ? [] : [`${formatQuantity(utilisation, 'percent', 2)} utilisation`]),
  ].join(' and ');
}

function mapped<T>(source: Readonly<Record<string, T>>, change: (value: T, key: string) => T): Record<string, T> {
  const copy = table<T>();
  for (const [key, value] of Object.entries(source)) copy[key] = change(value, key);
  return copy;
}
