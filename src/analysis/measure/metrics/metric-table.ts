// Builds the table of metrics of a flow, component or system. Each kind (type of component) declares the names of its metrics. A lookup
// function returns the estimate for a name: a value with its interval, accuracy and method. This file has the lookups for the metrics of
// calls, such as `p99` and `errors`, and fills the table from any lookup.
import { memoiseByObject } from '../../../base/index.js';
import { copyTable, table, type Architecture, type MetricDeclaration } from '../../../model/index.js';
import type { CallMeasure, MeasuredEstimate } from '../../../queueing/network/index.js';
import { unknownEstimate, errorRatio, type EstimateLookup } from '../../../catalogue/contracts/metrics/estimate.js';
import { NOT_MEASURED } from '../results/missing-notes.js';
import { metricValue, kindNamed, UNIT_OF } from '../../../catalogue/contracts/metrics/units.js';
import type { MetricValue, MetricValues } from '../../../catalogue/contracts/metrics/results.js';

const NOT_CALLED = unknownEstimate('no flow calls it');

/** The metrics that every called component has, by name. */
const CALL_METRICS: ReadonlyMap<string, (calls: CallMeasure) => MeasuredEstimate> = new Map<
  string,
  (calls: CallMeasure) => MeasuredEstimate
>([
  ['throughput', ({ throughput }) => throughput],
  ['in_flight', ({ inFlight }) => inFlight],
  ['mean', ({ latency }) => latency.mean],
  ['p50', ({ latency }) => latency.p50],
  ['p90', ({ latency }) => latency.p90],
  ['p95', ({ latency }) => latency.p95],
  ['p99', ({ latency }) => latency.p99],
  ['p999', ({ latency }) => latency.p999],
  ['errors', errorRatio],
  ['rejected', ({ errors }) => errors.rejected],
  ['timed_out', ({ errors }) => errors.timeout],
  ['unavailable', ({ errors }) => errors.unavailable],
  ['refused', ({ errors }) => errors.refused],
  ['availability', ({ availability }) => availability],
]);

export function isCallMetric(name: string): boolean {
  return CALL_METRICS.has(name);
}

/** Returns the lookup for the metrics of calls. `calls` is undefined for a component without callers. */
export function callEstimates(calls: CallMeasure | undefined): EstimateLookup {
  return (name) => {
    const read = CALL_METRICS.get(name);
    return read && (calls ? read(calls) : NOT_CALLED);
  };
}

/** Returns a lookup that reads a plain object. */
export function recordEstimates(estimates: Readonly<Record<string, MeasuredEstimate>>): EstimateLookup {
  return (name) => (Object.hasOwn(estimates, name) ? estimates[name] : undefined);
}

/** Returns a lookup that reads `first`, also when its value is unknown, and asks `second` for all other names. */
export function estimatesWithFallback(first: Readonly<Record<string, MeasuredEstimate>>, second: EstimateLookup): EstimateLookup {
  return (name) => (Object.hasOwn(first, name) ? first[name] : second(name));
}

/** Returns a value for every declared metric, in the order of the declarations. A metric without an estimate is unknown, with a reason. */
export function declaredMetricsTable(
  declared: readonly MetricDeclaration[],
  estimates: EstimateLookup,
  architecture: Architecture,
  inapplicable: Iterable<string> = [],
): MetricValues {
  const metrics = emptyMetrics(declared);
  for (const { name, dimension, declaredBy, hidesStandard } of declared) {
    const estimate = hidesStandard ? undefined : estimates(name);
    metrics[name] = metricValue(estimate ?? unknownEstimate(unmeasured(declaredBy, architecture)), UNIT_OF[dimension]);
  }
  for (const name of inapplicable) if (metrics[name]) metrics[name] = { ...metrics[name], inapplicable: true };
  return metrics;
}

function unmeasured(kind: string, architecture: Architecture): string {
  return kindNamed(architecture, kind)?.builtin === true ? NOT_MEASURED : `no engine measures the metrics that ${kind} declares`;
}

/** A table that has all declared metrics as keys. */
const templateOf = memoiseByObject((declared: readonly MetricDeclaration[]) => {
  const template = table<MetricValue>();
  for (const { name } of declared) template[name] = PLACEHOLDER;
  return copyTable(template);
});
const PLACEHOLDER = metricValue(unknownEstimate(NOT_MEASURED), '1');

/**
 * A table to be filled. All tables of a kind are copies of one. The JavaScript engine creates and reads copies many times faster than
 * tables that grow key by key.
 */
function emptyMetrics(declared: readonly MetricDeclaration[]): Record<string, MetricValue> {
  return copyTable(templateOf(declared));
}
