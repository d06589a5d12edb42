// The measured metrics.
import { callEstimates, estimatesWithFallback, RECOVERY_TIME } from '../../../analysis/measure/index.js';
import { tableOnDemand } from '../../../base/index.js';
import { weightedEstimate, type EstimateLookup } from '../../../catalogue/contracts/metrics/estimate.js';
import type { Figures, MetricValues, MetricValue } from '../../../catalogue/contracts/metrics/results.js';
import { standardKindNamed, kindDeclarationOf, metricValue, UNIT_OF } from '../../../catalogue/contracts/metrics/units.js';
import { isKind, table, type Component, type KindDeclaration } from '../../../model/index.js';
import type { CallMeasure, MeasuredEstimate } from '../../../queueing/network/index.js';
import { withBacklogNoise } from './backlog-noise.js';
import { measureOf, type Patience } from './calls.js';
import { deliveryEstimates } from './deliveries.js';
import { gaugeEstimates, REPORT_INTERVAL } from './gauges.js';
import { componentMetrics, FLOW_METRICS } from './measurable.js';
import type { Records } from './recording.js';
import type { Span, Stage } from './stage.js';

/** A part of a run. Without `calm`, its metrics have no intervals. */
interface Part {
  readonly span: Span;
  readonly calm: Span | null;
  readonly recoveries?: ReadonlyMap<string, MeasuredEstimate>;
}

/** Each subject is computed at its first read. */
export function figuresOf(stage: Stage, records: Records, part: Part): Figures {
  const { architecture } = stage;
  const measures = tableOnDemand(records.flows, (requests, name) => measureOf(requests, part.span, part.calm, patienceOf([name], stage)));
  const flows = tableOnDemand(records.flows, (_, name) => {
    const calls = measures[name];
    const recovery = part.recoveries?.get(name);
    const own = { ...(calls && { apdex: calls.apdex, in_flight: calls.inFlight }), ...(recovery && { [RECOVERY_TIME]: recovery }) };
    return metricsOf(standardKindNamed(architecture, 'flow'), FLOW_METRICS, estimatesWithFallback(own, ofCalls(calls)));
  });
  const flowsOf = (id: string): string[] =>
    architecture.flows.flatMap(({ name, origin }) => (origin === id && records.flows.has(name) ? name : []));
  const ofSource = (names: readonly string[]): EstimateLookup => {
    const requests = names.flatMap((name) => records.flows.get(name) ?? []);
    const calls = measureOf(requests, part.span, part.calm, patienceOf(names, stage));
    const scores = names
      .flatMap((name) => measures[name] ?? [])
      .map((each) => ({ estimate: each.apdex, weight: each.arrivalRate.value ?? 0 }));
    return estimatesWithFallback(
      { offered: calls.arrivalRate, goodput: calls.throughput, apdex: weightedEstimate('mean over their flows', scores) },
      ofCalls(calls),
    );
  };
  const measured = architecture.components.filter(({ id }) => records.components.has(id) || flowsOf(id).length > 0);
  const components = tableOnDemand(new Map(measured.map((each) => [each.id, each])), (component, id) => ({
    kind: component.kind,
    metrics: metricsOf(
      kindDeclarationOf(architecture, component),
      componentMetrics(component, stage),
      isKind(component, 'source') ? ofSource(flowsOf(id)) : ofServer(component, stage, records, part),
    ),
  }));
  return { flows, components, whole: table() };
}

export function patienceOf(flows: readonly string[], { architecture, model }: Stage): Patience {
  const rows = architecture.flows.flatMap(({ name }, row) => (flows.includes(name) ? row : []));
  const largest = (values: readonly number[]): number => Math.max(0, ...rows.map((row) => values[row] ?? 0));
  return {
    threshold: largest(model.thresholds),
    longestWork: largest(model.longestWork),
    isClosed: rows.every((row) => model.closed[row]),
  };
}

function ofCalls(calls: CallMeasure | undefined): EstimateLookup {
  return (name) => calls && callEstimates(calls)(name);
}

function ofServer(component: Component, stage: Stage, records: Records, { span, calm }: Part): EstimateLookup {
  const record = records.components.get(component.id);
  const reported = { from: span.from, until: Math.min(span.until, (calm ? stage.plan.duration : span.until) - REPORT_INTERVAL) };
  if (!record || reported.until <= reported.from) return () => undefined;
  const calls = record.requests.length > 0 ? measureOf(record.requests, reported, calm) : undefined;
  const own = { ...gaugeEstimates(component.id, record, stage, reported, calm), ...deliveryEstimates(record, span, calm) };
  return estimatesWithFallback(withBacklogNoise(own, component.id, span, stage), ofCalls(calls));
}

function metricsOf(kind: KindDeclaration | null, measurable: readonly string[], estimates: EstimateLookup): MetricValues {
  const metrics = table<MetricValue>();
  for (const { name, dimension } of kind?.metrics ?? []) {
    const found = measurable.includes(name) && estimates(name);
    if (found)
      metrics[name] = metricValue(Number.isFinite(found.value) ? { ...found, method: 'measured in one run' } : found, UNIT_OF[dimension]);
  }
  return metrics;
}
