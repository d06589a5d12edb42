import { memoiseByObject } from '../../base/index.js';
import {
  copyTable,
  isKind,
  table,
  variantOf,
  mapTable,
  type Architecture,
  type Component,
  type KindDeclaration,
  type MetricDeclaration,
  type Period,
  type Scenario,
} from '../../model/index.js';
import { leftOutField } from '../../catalogue/contracts/scenarios/left-out.js';
import {
  atDailyPeak,
  lastingPeak,
  shapesOf,
  type CallMeasure,
  type Experiment,
  type Measurements,
  type Network,
  type Omission,
} from '../../queueing/network/index.js';
import { pricingOf } from '../../catalogue/pricing/provider.js';
import { hasMachineType } from '../../catalogue/kinds/ignored-values.js';
import type { Charge } from '../../catalogue/contracts/metrics/results.js';
import { locationPart } from '../../catalogue/contracts/primitives/by-location.js';
import { measuredBackground } from '../capacity/background.js';
import { saturationsOf } from '../capacity/saturation.js';
import { offeredLoad } from './offered-load.js';
import { compile, type Compiled } from '../compile.js';
import { locationsOf } from '../../catalogue/contracts/primitives/network-distance.js';
import { detectionOf } from '../../catalogue/kinds/observability/alarms.js';
import { ComputationCache } from '../../catalogue/contracts/incremental/computation-cache.js';
import { compareStrategies } from '../../catalogue/kinds/recovery/strategies.js';
import { faultsOf, BASELINE } from '../scenarios/experiment.js';
import { withStories } from '../story/stories.js';
import { timelineOf } from '../scenarios/timeline.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { componentMetrics, measuredOf, transfersIn, type ComponentMetrics, type Run } from './component.js';
import type { Estimates } from '../../catalogue/contracts/metrics/estimate.js';
import { recordEstimates, metricsOf, callEstimates } from './by-name.js';
import { missingNotes } from '../../catalogue/contracts/metrics/missing-notes.js';
import { withDowntime } from '../../queueing/solver/index.js';
import { solveOnce } from '../solved-network.js';
import { RECOVERY_TIME, withRecoveries } from './recoveries.js';
import { withShortcutErrors } from './shortcut-errors.js';
import { withoutOmitted } from './shortcut-gaps.js';
import { simulatedMetrics, type MetricsAt } from './simulated.js';
import { kindNamed } from '../../catalogue/contracts/metrics/units.js';
import { SCALER } from '../../catalogue/contracts/primitives/server.js';
import { backgroundNotes } from './background-utilisation.js';
import { withMonthlyMetrics } from './monthly-load.js';
import { ownTimes, poolQueues } from './own-time.js';
import type { ComponentFigures, Fault, Metrics, Results } from '../../catalogue/contracts/metrics/results.js';
import { withMemberFaults } from '../../catalogue/contracts/scenarios/system-faults.js';
import { systemFigures } from '../systems/metrics.js';
import { withOriginMarks } from '../origins/marks.js';
import { variantsAt } from '../origins/variants.js';
import { fitRangesOf } from '../origins/fit-ranges.js';
import { withFitRanges } from '../origins/fit-uncertainty.js';
import { withUnsimulatedFaults } from '../scenarios/unsimulated.js';
import { batchLoadsOf } from '../capacity/batches.js';
import { architectureEstimates, totalCost, type Bill } from './total-cost.js';
import { withDiagnosis } from '../protections/observed.js';
import { anomaliesOf } from '../records/anomalies.js';
import { withContention } from '../records/contention.js';
import { withAnomalies } from '../records/metrics.js';
import { meanSockets, socketPeriodsOf } from '../callers/socket-periods.js';
import type { Sockets } from '../callers/open-sockets.js';
import { measuredCallRates } from '../call-rates.js';
import { endpointFigures } from '../endpoints/metrics.js';
import { verdictsOfRun } from '../verdict/of-run.js';
import { backlogsOf } from '../capacity/sinks.js';

/** The settings of a run, which the results repeat. */
export interface RunContext {
  readonly scenario: Scenario | null;
  readonly experiment: Experiment;
  readonly seed: number | null;
  readonly notes: readonly string[];
  /** The results of a smaller scaled system, which show the error of this one. */
  readonly coarser?: Results | undefined;
  /** The parts of the design that the network of a shortcut lacks. */
  readonly omitted?: readonly Omission[];
}

/** Computes the metrics from the measurements of an engine, and judges the expectations. */
export function resultsOf(compiled: Compiled, raw: Measurements, context: RunContext): Results {
  const { architecture, network } = compiled;
  const { scenario, experiment } = context;
  const { run } = raw;
  // A scenario describes its own minutes, and any other run the long term.
  const measurements = run && !scenario ? withDowntime(raw, network, run.atDailyPeak ? atDailyPeak(network, experiment) : experiment) : raw;
  const loads = run ? loadsOfRun(network, experiment) : [experiment.load];
  const variants = loads.map((load) => variantsAt(compiled.design, load, solvedMetrics));
  const fit = fitRangesOf(compiled.design, variants);
  const metricsAt: MetricsAt = (found, load, period) =>
    metricsIn(
      compiled,
      found,
      { ...context, experiment: load },
      { load: scenario ? experiment.load : [], from: period?.from ?? 0, until: period?.until ?? run?.simulatedSeconds ?? null },
    );
  const own = run ? simulatedMetrics(network, measurements, experiment, metricsAt) : metricsAt(measurements, experiment);
  // Any other load of the solver is one point of a shape.
  const metrics = run || experiment === BASELINE ? withMonthlyMetrics(own, network, measurements, experiment, metricsAt) : own;
  const measured = scenario ? withUnsimulatedFaults(metrics, compiled, scenario, measurements.faultRuns) : metrics;
  const told = scenario
    ? withStories(withRecoveries(measured, compiled, measurements, scenario, experiment), compiled, measurements, scenario, experiment)
    : measured;
  const omitted = [...(context.omitted ?? []), ...(run?.shortcut?.omitted ?? [])];
  const results = withoutOmitted(withShortcutErrors(told, network, measurements, context.coarser), network, omitted);
  const arrivals = (id: string): number => measurements.owners[compiled.roles.get(id)?.get('owner') ?? -1]?.arrivalRate.value ?? 0;
  const solvedAt = (load: Experiment): Results['expectations'] =>
    resultsOf(compiled, solveOnce(network, load), { ...context, experiment: load }).expectations;
  const complete = {
    ...results,
    expectations: verdictsOfRun({
      compiled,
      measurements,
      scenario,
      experiment,
      results,
      metricsAt,
      peakLoad: loads[0] ?? [],
      steady: scenario ? null : (variants[0] ?? null),
      fit,
      arrivals,
      solvedAt,
    }),
    notes: [...new Set([...results.notes, ...missingNotes(results)])],
  };
  return withOriginMarks(withFitRanges(complete, fit, arrivals), architecture);
}

/** The highest load of a run, and its written load when that is another one. */
function loadsOfRun(network: Network, { load }: Experiment): Experiment['load'][] {
  const peaks = shapesOf(network).map((shape) => (shape.type === 'spike' ? Math.max(1, shape.to) : lastingPeak(shape)));
  return peaks.every((peak) => peak === 1) ? [load] : [peaks.map((peak, source) => peak * (load[source] ?? 1)), load];
}

function solvedMetrics(design: Architecture, experiment: Experiment): Results {
  return steadyMetrics(compile(design), experiment);
}

/** The solved metrics under a load, without verdicts. */
export function steadyMetrics(compiled: Compiled, experiment: Experiment): Results {
  return metricsIn(compiled, solveOnce(compiled.network, experiment), { scenario: null, experiment, seed: null, notes: [] });
}

/** The part of a run that some measurements cover, and the factors of its scenario on the users. */
type Extent = Period & Pick<Experiment, 'load'>;

const STEADY: Extent = { from: 0, until: null, load: [] };

/** Computes every declared metric of every component. An unknown metric is null and has a reason. */
function metricsIn(compiled: Compiled, measurements: Measurements, context: RunContext, extent = STEADY): Results {
  const { architecture } = compiled;
  compiled.startTracking();
  const { rates, offered } = offeredLoad(compiled, measurements, context.experiment);
  const background = measuredBackground(compiled, measurements, offered);
  const batches = context.scenario ? [] : batchLoadsOf(compiled, offered);
  const socketPeriods = socketPeriodsOf({ ...context.experiment, load: extent.load }, compiled);
  const sockets = meanSockets(socketPeriods, extent);
  const { saturations, resources } = saturationsOf(compiled, measurements, offered, background, batches, sockets);
  const run: Run = {
    compiled,
    measurements,
    demands: offered.stations,
    published: offered.logs,
    held: offered.pools.map(({ rate, work }) => ({ rate, work })),
    backlogs: backlogsOf(compiled, measurements, rates, context.experiment),
    transfers: transfersIn(compiled.network, offered),
    callRates: measuredCallRates(compiled, measurements, offered),
    saturations,
    background,
    timeline: timelineOf(compiled, measurements.timeline, context.experiment.disruptions, offered, background, socketPeriods),
    sockets: Object.assign(table<Sockets>(), Object.fromEntries(sockets)),
    scenario: context.scenario && withMemberFaults(context.scenario, architecture),
    experiment: context.experiment,
    costs: new Map(),
  };
  const measured = new Map<Component, Metrics>();
  const bills: Bill[] = [];
  const charges: Charge[] = [];
  const doubted = (metrics: Metrics, subject: string): Metrics =>
    measurements.engine === 'solver' ? withContention(metrics, subject, compiled.design) : metrics;
  const metricsFor = cachedMetrics(run);
  for (const component of costsLast(architecture)) {
    const { metrics, cost, charges: own, hourlyCost, utilisation } = metricsFor(component);
    charges.push(...own);
    if (cost) {
      run.costs.set(component.id, cost);
      const isLeftOut = cost.value === null && hourlyCost === 0 && !pricingOf(component).hasPriceList && hasMachineType(component);
      bills.push({ component: component.id, cost, hourlyCost, utilisation, isLeftOut });
    }
    measured.set(component, doubted(withAnomalies(metrics, component, run), component.id));
  }
  const components = table<ComponentFigures>();
  const pooled = poolQueues(run);
  const ownTimeOf = ownTimes(run, pooled);
  const endpointsOf = endpointFigures(compiled, measurements);
  // The results list the components in the order of the design.
  for (const component of architecture.components) {
    const own = resources.get(component.id);
    const endpoints = endpointsOf(component.id);
    const ownTime = ownTimeOf(component.id);
    const poolQueue = pooled.get(component.id) ?? 0;
    const scaledReplicas = run.measurements.scalers?.[run.compiled.roles.get(component.id)?.get(SCALER) ?? -1]?.instances.value ?? null;
    components[component.id] = {
      kind: component.kind,
      metrics: measured.get(component) ?? {},
      ...(endpoints && { endpoints: mapTable(endpoints, (metrics) => doubted(metrics, component.id)) }),
      ...(own && { resources: own }),
      ...(ownTime !== undefined && { ownTime }),
      ...(poolQueue > 0 && poolQueue < Infinity && { poolQueue }),
      ...(scaledReplicas !== null && { scaledReplicas }),
    };
  }
  const flows = table<Metrics>();
  architecture.flows.forEach((flow, index) => {
    flows[flow.name] = doubted(flowMetrics(measurements.flows[index], architecture), flow.name);
  });
  const locations = byLocation(run);
  const whole = metricsOf(
    kindNamed(architecture, 'architecture')?.metrics ?? [],
    recordEstimates(architectureEstimates(bills)),
    architecture,
  );
  const strategies = compareStrategies(architecture, run.costs, (plan) => measuredOf(plan, run));
  return {
    architecture: architecture.name,
    ...variantOf(architecture),
    engine: measurements.engine,
    scenario: context.scenario?.name ?? null,
    seed: context.seed,
    flows,
    ...(Object.keys(locations).length > 0 ? { locations } : {}),
    components,
    ...systemFigures(architecture, measurements, (members) => totalCost(bills.filter(({ component }) => members.has(component)))),
    whole,
    bill: charges,
    ...(strategies.length > 0 ? { strategies } : {}),
    expectations: [],
    ...leftOutField(architecture, context.scenario?.name ?? null),
    faults: faultsWithDetection(context.scenario, run),
    ...(measurements.anomalies && { anomalies: anomaliesOf(run).map((each) => withDiagnosis(each, compiled.design, run.scenario)) }),
    timeline: run.timeline,
    run: measurements.run && {
      events: measurements.run.events,
      simulatedSeconds: measurements.run.simulatedSeconds,
      warmupSeconds: measurements.run.warmup,
      wallSeconds: measurements.run.wallSeconds,
      replications: measurements.run.replications,
      ...(measurements.run.abortedAt === undefined ? {} : { abortedAt: measurements.run.abortedAt }),
      ...(measurements.run.atDailyPeak && { atDailyPeak: true }),
      ...(measurements.run.shortcut && { shortcut: measurements.run.shortcut }),
    },
    notes: [
      ...(architecture.components.length > 0 ? [] : [EMPTY]),
      ...compiled.notes(),
      ...context.notes,
      ...measurements.notes,
      ...backgroundNotes(background, offered),
    ],
    ...(measurements.retryOverloads && { retryOverloads: measurements.retryOverloads }),
    ...(measurements.error === undefined ? {} : { error: measurements.error }),
  };
}

const EMPTY = 'The design has no components: there is nothing to measure.';

/** Metrics by flow and user location, for flows whose users have several. */
function byLocation(run: Run): Readonly<Record<string, Readonly<Record<string, Metrics>>>> {
  const { architecture } = run.compiled;
  const declared = flowDeclarations(architecture).filter(({ name }) => name !== 'apdex');
  const flows = table<Readonly<Record<string, Metrics>>>();
  for (const { name, origin } of architecture.flows) {
    const component = componentAt(architecture, origin);
    if (!component || !isKind(component, 'users')) continue;
    const measured = measuredOf(component, run);
    const places = table<Metrics>();
    for (const { location } of locationsOf(component)) {
      const calls = measured.calls(locationPart(name, location));
      if (calls) places[location] = metricsOf(declared, callEstimates(calls), architecture);
    }
    if (Object.keys(places).length > 0) flows[name] = places;
  }
  return flows;
}

/** The faults of the scenario. When the design has alerts, with the first alert that reported each fault. */
function faultsWithDetection(scenario: Scenario | null, run: Run): readonly Fault[] {
  const faults = faultsOf(scenario);
  const [first] = run.compiled.architecture.components.filter((component) => isKind(component, 'alert'));
  if (!first || !scenario || run.timeline === null) return faults;
  const measured = measuredOf(first, run);
  return faults.map((fault, index) => {
    const event = scenario.events[index];
    return event ? { ...fault, detected: detectionOf(event, measured) } : fault;
  });
}

const metricCacheOf = memoiseByObject<object, ComputationCache<ComponentMetrics>>(() => new ComputationCache());

/** Returns the metrics of each component. They are reused from the previous design when none of their inputs has changed. */
function cachedMetrics(run: Run): (component: Component) => ComponentMetrics {
  const { compiled, measurements } = run;
  const { incremental } = compiled;
  if (run.experiment !== BASELINE || measurements.error !== undefined || !incremental?.isOf(compiled))
    return (component) => componentMetrics(component, run);
  const cache = metricCacheOf(incremental.generation);
  const places = new Map(compiled.architecture.components.map((component, place) => [component, place]));
  const lists = Object.entries(measurements).map(([name, list]: [string, unknown]) => [
    name,
    Array.isArray(list) ? incremental.track(name, list) : list,
  ]);
  const trackedRun: Run = {
    ...run,
    measurements: Object.fromEntries(lists) as Measurements,
    demands: incremental.track('demands', run.demands),
    published: incremental.track('published', run.published),
    held: incremental.track('held', run.held),
    saturations: incremental.track('saturations', run.saturations),
    background: incremental.track('background', run.background),
    sockets: incremental.track('sockets', run.sockets),
    transfers: incremental.track('transfers', run.transfers),
    callRates: incremental.track('call rates', run.callRates),
  };
  return (component) =>
    needsCosts(component) || isKind(component, 'backup') || isKind(component, 'analytics_cluster') || isKind(component, 'stream_processor')
      ? componentMetrics(component, run)
      : cache.of(places.get(component) ?? -1, () => componentMetrics(component, trackedRun));
}

function needsCosts(component: Component): boolean {
  return isKind(component, 'disaster_recovery') || isKind(component, 'job');
}

/** The components in their order, except that recovery plans and jobs come last: their metrics need the cost of the others. */
function costsLast({ components }: Architecture): readonly Component[] {
  return [...components.filter((each) => !needsCosts(each)), ...components.filter(needsCosts)];
}

/** Metrics of flows by their measures. The solver returns the same measure for a flow that an edit does not affect. */
const flowMetricsCache = new WeakMap<CallMeasure, { readonly declared: object; readonly metrics: Metrics }>();

const withoutRecovery = memoiseByObject(({ metrics }: KindDeclaration) => metrics.filter(({ name }) => name !== RECOVERY_TIME));

/** The metrics that a flow has in every run. */
function flowDeclarations(architecture: Architecture): readonly MetricDeclaration[] {
  const flow = kindNamed(architecture, 'flow');
  return flow ? withoutRecovery(flow) : [];
}

function flowMetrics(calls: CallMeasure | undefined, architecture: Architecture): Metrics {
  const declared = flowDeclarations(architecture);
  const known = calls && flowMetricsCache.get(calls);
  if (known?.declared === declared) return known.metrics;
  const metrics = withOfferedRate(metricsOf(declared, flowEstimates(calls), architecture), calls);
  if (calls) flowMetricsCache.set(calls, { declared, metrics });
  return metrics;
}

/** Availability below which the arrivals of a flow do not follow from its throughput. */
const NEXT_TO_NONE = 0.01;

function withOfferedRate(metrics: Metrics, calls: CallMeasure | undefined): Metrics {
  const offered = calls?.arrivalRate.value;
  if (!offered || !metrics.throughput || (calls.availability.value ?? 0) >= NEXT_TO_NONE) return metrics;
  return Object.assign(copyTable(metrics), { throughput: { ...metrics.throughput, offered } });
}

function flowEstimates(calls: CallMeasure | undefined): Estimates {
  if (!calls) return recordEstimates({});
  const called = callEstimates(calls);
  return (name) => (name === 'apdex' ? calls.apdex : called(name));
}
