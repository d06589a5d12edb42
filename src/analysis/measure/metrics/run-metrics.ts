// Assembles the results of one run from the measurements of an engine (the solver or the simulator): the metrics of all flows, components
// and systems, the bill, the faults, the timeline and the notes. Each field is computed at its first read, because a search or a keystroke
// needs only a few. The judge adds the verdicts later.
import { lazy, objectOnDemand, plainObject, tableOnDemand } from '../../../base/index.js';
import { callFigures } from '../call-rates.js';
import { isKind, variantOf, mapTable, type Component, type Scenario } from '../../../model/index.js';
import { leftOutField } from '../scenarios/left-out.js';
import type { NetworkMeasurements } from '../../../queueing/network/index.js';
import { pricingOf } from '../../../catalogue/pricing/provider.js';
import { hasMachineType } from '../../../catalogue/kinds/ignored-values.js';
import type { DesignCompilation } from '../../compile/compile.js';
import { detectionOf } from '../../../catalogue/kinds/observability/alarms.js';
import { compareStrategies } from '../../../catalogue/kinds/recovery/strategies.js';
import { faultsOf } from '../scenarios/experiment.js';
import { componentMeasurementsOf, type ComponentMetrics, type MetricContext } from './component.js';
import { recordEstimates, declaredMetricsTable } from './metric-table.js';
import { standardKindNamed } from '../../../catalogue/contracts/metrics/units.js';
import { SCALER_ROLE } from '../../../catalogue/contracts/primitives/server.js';
import { backgroundNotes } from './background-utilisation.js';
import { ownTimes, poolQueues } from './own-time.js';
import type { ComponentFigures, Fault, MetricValues, RunResults, QueueAccount } from '../../../catalogue/contracts/metrics/results.js';
import { systemFigures } from './systems.js';
import { architectureEstimates, totalCost, type ComponentCost } from './total-cost.js';
import { withAnomalyDiagnosis } from '../anomalies/observed-causes.js';
import { anomaliesOf } from '../anomalies/anomalies.js';
import { withContentionDoubts } from '../anomalies/contention.js';
import { withAnomalyMetrics } from '../anomalies/metrics.js';
import { endpointFigures } from './endpoints.js';
import { metricContextOf, type MeasuredWindow, type RunContext } from './metric-context.js';
import { flowMetrics, metricsByLocation } from './flows.js';
import { componentsInCostOrder, componentCostLookup, metricsByComponent } from './component-cache.js';
import { currentDependencies, recordReadsInto } from '../../../catalogue/contracts/incremental/computation.js';
import { LOG_ROLE } from '../../../catalogue/contracts/primitives/log-roles.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import { discardsDeadLetters } from '../../../catalogue/kinds/messaging/message_queue/redelivery.js';
import { withCompletionPercentiles } from './completion-percentiles.js';
import { guessedOverloadNotes } from '../results/guessed-overloads.js';

/** The window of a steady state: all of the time, at the written load. */
const STEADY_WINDOW: MeasuredWindow = { from: 0, until: null, load: [] };

const EMPTY_DESIGN_NOTE = 'The design has no components: there is nothing to measure.';

/** Returns every declared metric of every subject, on demand and without verdicts. An unknown metric is null and has a reason. */
export function metricsIn(
  compiled: DesignCompilation,
  measurements: NetworkMeasurements,
  context: RunContext,
  extent = STEADY_WINDOW,
): RunResults {
  const { architecture } = compiled;
  const { scenario } = context;
  const run = metricContextOf(compiled, measurements, context, extent);
  const metricsFor = metricsByComponent(run);
  const bills = (ids?: ReadonlySet<string>): ComponentCost[] =>
    componentsInCostOrder(architecture).flatMap((each) => (ids?.has(each.id) === false ? [] : (billOf(each, metricsFor(each)) ?? [])));
  const results: RunResults = objectOnDemand<RunResults>({
    architecture: () => architecture.name,
    environment: () => variantOf(architecture).environment,
    set: () => variantOf(architecture).set,
    engine: () => measurements.engine,
    scenario: () => scenario?.name ?? null,
    seed: () => context.seed,
    flows: () => flowFigures(run),
    locations: trackingReads(compiled, () => metricsByLocation(run)),
    components: () => componentFigures(run, metricsFor),
    systems: () => systemFigures(architecture, measurements, (members) => trackingReads(compiled, () => totalCost(bills(members)))()),
    whole: trackingReads(compiled, () =>
      declaredMetricsTable(
        standardKindNamed(architecture, 'architecture')?.metrics ?? [],
        recordEstimates(architectureEstimates(bills())),
        architecture,
      ),
    ),
    bill: trackingReads(compiled, () => componentsInCostOrder(architecture).flatMap((each) => metricsFor(each).charges)),
    strategies: trackingReads(compiled, () => {
      const strategies = compareStrategies(architecture, componentCostLookup(architecture, metricsFor), (plan) =>
        componentMeasurementsOf(plan, run),
      );
      return strategies.length > 0 ? strategies : undefined;
    }),
    expectations: () => [],
    leftOut: () => leftOutField(architecture, scenario?.name ?? null).leftOut,
    faults: trackingReads(compiled, () => faultsWithDetection(scenario, run)),
    anomalies: trackingReads(
      compiled,
      () => measurements.anomalies && anomaliesOf(run).map((each) => withAnomalyDiagnosis(each, compiled.design, run.scenario)),
    ),
    timeline: trackingReads(compiled, () => run.timeline),
    run: () => runFacts(measurements),
    notes: trackingReads(compiled, () => {
      // The notes list the properties of the design that nothing has read. So all other fields are computed first.
      plainObject(run);
      for (const key of Object.keys(results)) if (key !== 'notes') Reflect.get(results, key);
      for (const own of Object.values(results.components)) plainObject(own);
      return [
        ...(architecture.components.length > 0 ? [] : [EMPTY_DESIGN_NOTE]),
        ...compiled.notes(),
        ...context.notes,
        ...measurements.notes,
        ...guessedOverloadNotes(architecture, measurements),
        ...backgroundNotes(run.background, run.offered),
      ];
    }),
    $cautions: () => measurements.$cautions?.concat(guessedOverloadNotes(architecture, measurements)),
    retryOverloads: () => measurements.retryOverloads,
    error: () => measurements.error,
  });
  return results;
}

/** Wraps a computation so that the properties that it reads are recorded for its own design, whichever design is tracked when it runs. */
function trackingReads<T>(compiled: DesignCompilation, computation: () => T): () => T {
  return () => {
    const outer = currentDependencies();
    compiled.startTracking();
    try {
      return computation();
    } finally {
      recordReadsInto(outer);
    }
  };
}

/** Marks the solved metrics that contention for records makes doubtful. Simulated metrics stay as they are. */
function withSolverDoubts(metrics: MetricValues, subject: string, { measurements, compiled }: MetricContext): MetricValues {
  return measurements.engine === 'solver' ? withContentionDoubts(metrics, subject, compiled.design) : metrics;
}

function flowFigures(run: MetricContext): RunResults['flows'] {
  const { architecture } = run.compiled;
  const calls = new Map(architecture.flows.map(({ name }, index) => [name, run.measurements.flows[index]]));
  return tableOnDemand(calls, (own, name) =>
    withCompletionPercentiles(withSolverDoubts(flowMetrics(own, architecture), name, run), name, run),
  );
}

function componentFigures(run: MetricContext, metricsFor: (component: Component) => ComponentMetrics): RunResults['components'] {
  const { compiled, measurements } = run;
  const pooled = poolQueues(run);
  const ownTimeOf = lazy(() => ownTimes(run, pooled));
  const endpointsOf = endpointFigures(compiled, measurements);
  return tableOnDemand(new Map(compiled.architecture.components.map((each) => [each.id, each])), (component, id) =>
    objectOnDemand<ComponentFigures>({
      kind: () => component.kind,
      metrics: trackingReads(compiled, () => withSolverDoubts(withAnomalyMetrics(metricsFor(component).metrics, component, run), id, run)),
      endpoints: trackingReads(compiled, () => {
        const endpoints = endpointsOf(id);
        return endpoints && mapTable(endpoints, (metrics) => withSolverDoubts(metrics, id, run));
      }),
      calls: () => callFigures(id, compiled, measurements),
      resources: trackingReads(compiled, () => run.resources.get(id)),
      account: trackingReads(compiled, () => queueAccountOf(component, run)),
      ownTime: () => ownTimeOf()(id),
      poolQueue: () => {
        const waiting = pooled.get(id) ?? 0;
        return waiting > 0 && waiting < Infinity ? waiting : undefined;
      },
      scaledReplicas: () => measurements.scalers?.[compiled.roles.get(id)?.get(SCALER_ROLE) ?? -1]?.instances.value ?? undefined,
    }),
  );
}

function billOf(component: Component, { cost, hourlyCost, utilisation }: ComponentMetrics): ComponentCost | null {
  if (!cost) return null;
  const isLeftOut = cost.value === null && hourlyCost === 0 && !pricingOf(component).hasPriceList && hasMachineType(component);
  return { component: component.id, cost, hourlyCost, utilisation, isLeftOut };
}

function runFacts({ run }: NetworkMeasurements): RunResults['run'] {
  return (
    run && {
      events: run.events,
      simulatedSeconds: run.simulatedSeconds,
      warmupSeconds: run.warmup,
      wallSeconds: run.wallSeconds,
      replications: run.replications,
      ...(run.abortedAt === undefined ? {} : { abortedAt: run.abortedAt }),
      ...(run.atDailyPeak && { atDailyPeak: true }),
      ...(run.shortcut && { shortcut: run.shortcut }),
    }
  );
}

/** The faults of the scenario. When the design has alerts, with the first alert that reported each fault. */
function faultsWithDetection(scenario: Scenario | null, run: MetricContext): readonly Fault[] {
  const faults = faultsOf(scenario);
  const [first] = run.compiled.architecture.components.filter((component) => isKind(component, 'alert'));
  if (!first || !scenario || run.timeline === null) return faults;
  const measured = componentMeasurementsOf(first, run);
  return faults.map((fault, index) => {
    const event = scenario.events[index];
    return event ? { ...fault, detected: detectionOf(event, measured) } : fault;
  });
}

/** Returns the messages of a simulated queue by consumer group. Dead letters that no queue stores count as dropped. */
function queueAccountOf(component: Component, { compiled, measurements }: MetricContext): QueueAccount | undefined {
  const index = compiled.roles.get(component.id)?.get(LOG_ROLE) ?? -1;
  const log = measurements.logs?.[index];
  if (log?.unsent === undefined || !isKind(component, 'message_queue')) return undefined;
  const discards = discardsDeadLetters(viewOf<'message_queue'>(component));
  const groups = (compiled.network.logs?.[index]?.groups ?? []).flatMap(({ name }, group) => {
    const own = log.groups[group]?.account;
    return own ? { consumer: name, ...own, ...(discards && { deadLetters: 0, dropped: own.dropped + own.deadLetters }) } : [];
  });
  return groups.length === log.groups.length ? { unsent: log.unsent, groups } : undefined;
}
