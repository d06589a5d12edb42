// Turns the engine's measurements of each flow (one type of request, with all its calls) into its metrics, such as throughput, percentiles,
// errors and Apdex. A flow whose users are in several locations also gets metrics for each location.
import { memoiseByObject } from '../../../base/index.js';
import {
  copyTable,
  isKind,
  table,
  YEARLY_AVAILABILITY,
  type Architecture,
  type KindDeclaration,
  type MetricDeclaration,
} from '../../../model/index.js';
import type { CallMeasure } from '../../../queueing/network/index.js';
import { locationPart } from '../../../catalogue/contracts/primitives/by-location.js';
import { locationsOf } from '../../../catalogue/contracts/primitives/network-distance.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { componentMeasurementsOf, type MetricContext } from './component.js';
import type { EstimateLookup } from '../../../catalogue/contracts/metrics/estimate.js';
import { recordEstimates, declaredMetricsTable, callEstimates } from './metric-table.js';
import { RECOVERY_TIME } from './recoveries.js';
import { standardKindNamed } from '../../../catalogue/contracts/metrics/units.js';
import type { MetricValues, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { isCompletionMetric } from '../../../catalogue/contracts/metrics/completion-metrics.js';

/** Caches the metrics of a flow by its measurements. The solver returns the same object for a flow that an edit does not affect. */
const flowMetricsCache = new WeakMap<CallMeasure, { readonly declared: object; readonly metrics: MetricValues }>();

const metricsOfEveryRun = memoiseByObject(({ metrics }: KindDeclaration) =>
  metrics.filter(({ name }) => name !== RECOVERY_TIME && name !== YEARLY_AVAILABILITY && !isCompletionMetric(name)),
);

/** The metrics that a flow has in every run. */
function flowDeclarations(architecture: Architecture): readonly MetricDeclaration[] {
  const flow = standardKindNamed(architecture, 'flow');
  return flow ? metricsOfEveryRun(flow) : [];
}

export function flowMetrics(calls: CallMeasure | undefined, architecture: Architecture): MetricValues {
  const declared = flowDeclarations(architecture);
  const known = calls && flowMetricsCache.get(calls);
  if (known?.declared === declared) return known.metrics;
  const metrics = withOfferedRate(declaredMetricsTable(declared, flowEstimates(calls), architecture), calls);
  if (calls) flowMetricsCache.set(calls, { declared, metrics });
  return metrics;
}

/** Availability below which the arrivals of a flow do not follow from its throughput. */
const MIN_INFORMATIVE_AVAILABILITY = 0.01;

/** Adds the arrival rate to the throughput of a flow that answers almost nothing. */
function withOfferedRate(metrics: MetricValues, calls: CallMeasure | undefined): MetricValues {
  const offered = calls?.arrivalRate.value;
  if (!offered || !metrics.throughput || (calls.availability.value ?? 0) >= MIN_INFORMATIVE_AVAILABILITY) return metrics;
  return Object.assign(copyTable(metrics), { throughput: { ...metrics.throughput, offered } });
}

function flowEstimates(calls: CallMeasure | undefined): EstimateLookup {
  if (!calls) return recordEstimates({});
  const called = callEstimates(calls);
  return (name) => (name === 'apdex' ? calls.apdex : called(name));
}

/** Metrics by flow and user location, for flows whose users have several. */
export function metricsByLocation(run: MetricContext): RunResults['locations'] {
  const { architecture } = run.compiled;
  const declared = flowDeclarations(architecture).filter(({ name }) => name !== 'apdex');
  const flows = table<Readonly<Record<string, MetricValues>>>();
  for (const { name, origin } of architecture.flows) {
    const component = componentAt(architecture, origin);
    if (!component || !isKind(component, 'users')) continue;
    const measured = componentMeasurementsOf(component, run);
    const places = table<MetricValues>();
    for (const { location } of locationsOf(component, architecture)) {
      const calls = measured.calls(locationPart(name, location));
      if (calls) places[location] = declaredMetricsTable(declared, callEstimates(calls), architecture);
    }
    if (Object.keys(places).length > 0) flows[name] = places;
  }
  return Object.keys(flows).length > 0 ? flows : undefined;
}
