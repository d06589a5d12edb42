// Computes the metrics and the monthly cost of one component from the measurements of an engine (the solver or the simulator).
//
// A kind is a type of component, such as `cache`. Its behaviour (its implementation in the catalogue) supplies its own metrics first.
// General ones fill the rest: latency and errors from its calls, and utilisation and queue length from its stations (its queues with
// servers). The cost is the written one, or else the provider's bill for the measured usage. Each metric is an estimate, a value with its
// accuracy and method. Reads of inputs are recorded, so that caches and explanations know what a metric depends on.
import { lazy } from '../../../base/index.js';
import { inapplicableTo, isKind, table, isStopped, type Component, type Period, type Scenario } from '../../../model/index.js';
import type {
  MeasuredEstimate,
  NetworkExperiment,
  NetworkMeasurements,
  Network,
  StationMeasure,
  OwnerTraffic,
  VisitRates,
} from '../../../queueing/network/index.js';
import type { ComponentMeasurements } from '../../../catalogue/contracts/behaviour.js';
import {
  chargesOf,
  billTotalOf,
  writtenCostLine,
  type ComponentBill,
  type BilledUsage,
  type CallTraffic,
} from '../../../catalogue/contracts/bill.js';
import type { Charge } from '../../../catalogue/contracts/metrics/results.js';
import { pricingOf } from '../../../catalogue/pricing/provider.js';
import type { DesignCompilation } from '../../compile/compile.js';
import type { ComponentSockets } from '../../compile/callers/open-sockets.js';
import { billedSockets, withOpenSockets } from '../../compile/callers/socket-limits.js';
import { crossZoneShare } from '../../../catalogue/contracts/primitives/network-distance.js';
import { ownerRole } from '../../../catalogue/contracts/primitives/network-builder.js';
import { behaviourOf } from '../../../catalogue/kinds/registry.js';
import { withStoredTelemetry } from '../../../catalogue/kinds/observability/database-metrics.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import {
  deriveEstimate,
  exactEstimate,
  totalEstimate,
  unknownEstimate,
  weightedEstimate,
  type EstimateLookup,
} from '../../../catalogue/contracts/metrics/estimate.js';
import type { BackgroundLoads } from '../capacity/background.js';
import { withBackgroundUtilisation } from './background-utilisation.js';
import { callEstimates, isCallMetric, declaredMetricsTable, recordEstimates } from './metric-table.js';
import { stationsByRole, type StationWithResult } from './station-roles.js';
import { standardKindNamed, kindDeclarationOf } from '../../../catalogue/contracts/metrics/units.js';
import type { MetricValues, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { outagesByFlow } from './recoveries.js';
import { effectTypesOn } from '../scenarios/effects-on.js';
import { machineFaultPeriods, stoppedSteps } from '../scenarios/machines-down.js';
import { RULED_OUT_ANOMALIES } from '../anomalies/ruled-out.js';
import { takenShareIn } from '../../../catalogue/kinds/batch-runs.js';
import type { CallRates } from '../../../catalogue/contracts/call-table.js';
import { pushTrafficAt } from '../../compile/pushes/route.js';
import type { Resource } from '../../../catalogue/contracts/metrics/resource.js';
import { work } from '../../../base/work.js';
import {
  computeTracked,
  recordComputation,
  recordFact,
  recordNetworkRead,
  type TrackedResult,
  type TrackedDependencies,
} from '../../../catalogue/contracts/incremental/computation.js';
import { stationOutages } from '../../../catalogue/contracts/primitives/station-outages.js';
import { withRefusedInstances } from './refused-instances.js';

/** The measurements of a run, with the values that the metrics of all components need. */
export interface MetricContext {
  readonly compiled: DesignCompilation;
  readonly measurements: NetworkMeasurements;
  /** The rates at all parts of the network if nothing were overloaded. */
  readonly offered: VisitRates;
  /** The demanded load of the stations, which no overload on the way lowers. */
  readonly demands: VisitRates['stations'];
  /** The messages that the logs (queues and topics) get, and the load of their consumers. */
  readonly published: VisitRates['logs'];
  /** The demanded load of the pools, such as threads and connections. */
  readonly held: ComponentMeasurements['held'];
  /** Answers questions about consumer groups that have a backlog. */
  readonly backlogs: ComponentMeasurements['backlogs'];
  /** The traffic from and to each component, by its id. */
  readonly transfers: Readonly<Record<string, readonly OwnerTraffic[]>>;
  readonly callRates: CallRates;
  /** The demand on the fullest resource divided by its capacity, by component. */
  readonly saturations: Readonly<Record<string, MeasuredEstimate>>;
  readonly resources: ReadonlyMap<string, readonly Resource[]>;
  /** The long-lived connections, by component. */
  readonly sockets: Readonly<Record<string, ComponentSockets>>;
  /** The work that no flow causes, such as telemetry, by component. */
  readonly background: BackgroundLoads;
  readonly timeline: RunResults['timeline'];
  readonly scenario: Scenario | null;
  readonly experiment: NetworkExperiment;
  /** The time window that the measurements cover. */
  readonly period: Period;
  /** The cost of other components. Only recovery plans and jobs get it. */
  readonly costs: ComponentMeasurements['costs'];
}

/** Groups the traffic between components by the id of each end, in its given order. */
export function transfersIn({ owners }: Network, { transfers }: VisitRates): MetricContext['transfers'] {
  const lists = table<OwnerTraffic[]>();
  for (const transfer of transfers) {
    const from = owners[transfer.from];
    const to = owners[transfer.to];
    if (from !== undefined) (lists[from] ??= []).push(transfer);
    if (to !== undefined && to !== from) (lists[to] ??= []).push(transfer);
  }
  return lists;
}

/** The values of the anomaly metrics for a component that cannot have these anomalies. */
const ruledOut = recordEstimates(RULED_OUT_ANOMALIES);

/** The metrics and the cost of a component. */
export interface ComponentMetrics {
  readonly metrics: MetricValues;
  readonly charges: readonly Charge[];
  /** Null when the cost is unknown. */
  readonly cost: MeasuredEstimate | null;
  /** The part of the cost that is paid for machines by the hour, in US dollars per month. The total cost when the design states it. */
  readonly hourlyCost: number;
  /** The mean over all its machines. */
  readonly utilisation: MeasuredEstimate | null;
}

export function componentMetrics(component: Component, run: MetricContext): ComponentMetrics {
  const { architecture } = run.compiled;
  work.components++;
  const { estimates, price, readByKind } = componentFormulas(component, run);
  // These inputs also decide which metrics the kind returns.
  recordComputation(readByKind);
  const ofKind = kindDeclarationOf(architecture, component)?.metrics ?? [];
  // A region has no metrics, but its written cost is a part of the total.
  const isBilledRegion = isKind(component, 'region') && (writtenCostOf(component) ?? 0) > 0;
  const declared = isBilledRegion
    ? ofKind.concat(standardKindNamed(architecture, 'placed')?.metrics.find(({ name }) => name === 'cost') ?? [])
    : ofKind;
  return { metrics: declaredMetricsTable(declared, estimates, architecture, inapplicableTo(component).metrics.keys()), ...price() };
}

type Price = Omit<ComponentMetrics, 'metrics'>;

interface ComponentFormulas {
  /** Reads only the inputs of the metric that it is asked for. */
  readonly estimates: EstimateLookup;
  readonly price: () => Price;
  /** The inputs that the behaviour of the kind has read. */
  readonly readByKind: TrackedDependencies;
}

/** Returns the metrics and the price of a component as functions, so that a caller can compute a single metric. */
export function componentFormulas(component: Component, run: MetricContext): ComponentFormulas {
  const measured = componentMeasurementsOf(component, run);
  const ofKind = computeTracked(() => kindEstimates(component, measured, run));
  const { figures, billed } = componentEstimates(component, ofKind, measured, run);
  const price = lazy(() => componentPrice(component, figures, billed(), run));
  const estimates: EstimateLookup = (name) => {
    if (name === 'saturation') return run.saturations[component.id] ?? withoutResources(figures('utilisation') ?? figures(name));
    return name === 'cost' ? (price().cost ?? undefined) : (figures(name) ?? ruledOut(name));
  };
  return { estimates, price, readByKind: ofKind.dependencies };
}

function writtenCostOf(component: Component): number | undefined {
  const { cost } = viewOf<'component'>(component);
  const network = isKind(component, 'region') ? viewOf<'region'>(component).network_cost : undefined;
  return network === undefined ? cost : network + (cost ?? 0);
}

function componentPrice(component: Component, figures: EstimateLookup, billed: EstimateLookup, run: MetricContext): Price {
  const written = isStopped(component) ? 0 : writtenCostOf(component);
  const bill = written === undefined ? billOf(component, billed, run) : billBesideCost(component, written, billed, run);
  const cost =
    bill !== null
      ? billTotalOf(bill)
      : written !== undefined
        ? exactEstimate(written, isStopped(component) ? 'it starts only in a recovery' : 'as written')
        : (figures('cost') ?? null);
  const charges = bill !== null ? chargesOf(component.id, bill) : [];
  const isWritten = written !== undefined && !isStopped(component);
  return {
    charges,
    cost: cost && isWritten ? { ...cost, $writtenCost: bill === null ? 'whole' : 'part' } : cost,
    hourlyCost: isKind(component, 'external_service')
      ? 0
      : (written ?? charges.reduce((sum, each) => sum + (each.hired ? each.amount : 0), 0)),
    utilisation: billed('utilisation') ?? null,
  };
}

/** The saturation of a component without a measured resource is unknown, mostly for the same reason as its utilisation. */
function withoutResources(utilisation: MeasuredEstimate | undefined): MeasuredEstimate {
  return utilisation?.value === null ? utilisation : unknownEstimate('none of its resources was measured');
}

/** The part of a run that the behaviour of a component can read. */
export function componentMeasurementsOf(component: Component, run: MetricContext): ComponentMeasurements {
  const { compiled, measurements, demands, published, held, transfers, callRates, background, scenario, experiment, costs } = run;
  const { owners } = compiled.network;
  // `roles` gives the index of each part of this component in the queueing network, by the name of the part.
  const roles = compiled.roles.get(component.id);
  return {
    measurements,
    demands,
    published,
    held,
    get backlogs() {
      recordNetworkRead();
      return run.backlogs;
    },
    get logs() {
      recordNetworkRead();
      return compiled.network.logs ?? [];
    },
    callRates,
    get received() {
      return (transfers[component.id] ?? []).flatMap(({ from, to, calls, bytes }) =>
        owners[to] === component.id ? [{ from: owners[from] ?? '', calls, bytes }] : [],
      );
    },
    callsOf: (id) => measurements.owners[compiled.roles.get(id)?.get(ownerRole()) ?? -1],
    backgroundOf: (id) => background[id],
    get flowShare() {
      recordNetworkRead();
      return takenShareIn(compiled.architecture, compiled.network.stations, demands);
    },
    outages: (station) => {
      const subject = compiled.network.stations[station]?.owner;
      if (subject !== undefined) recordFact({ type: 'outages', subject });
      return stationOutages(station, experiment.disruptions);
    },
    stoppedSteps: (id) => {
      if (!scenario || !measurements.timeline) return [];
      recordFact({ type: 'outages', subject: id });
      return stoppedSteps(id, compiled, experiment.disruptions, measurements.timeline);
    },
    machineFaults: (id) => {
      if (!scenario || !measurements.run) return { zones: [], faults: [] };
      recordFact({ type: 'outages', subject: id });
      return machineFaultPeriods(id, compiled, experiment.disruptions);
    },
    period: run.period,
    isDisrupted: (id, effects) => effectTypesOn(id, experiment.disruptions, compiled).some((each) => effects.includes(each)),
    scenario,
    costs,
    timeSeries: (name) => {
      const { timeline } = run;
      const values = timeline?.series[name];
      if (values) recordFact({ type: 'timeline', subject: name.slice(name.indexOf('.') + 1, name.lastIndexOf('.')) });
      return timeline && values ? { step: timeline.step, values } : null;
    },
    flowOutages: () => (scenario ? outagesByFlow(compiled, measurements, scenario, experiment) : {}),
    architecture: compiled.architecture,
    index: (role) => roles?.get(role) ?? null,
    indexOf: (id, role) => compiled.roles.get(id)?.get(role) ?? null,
    calls: (part) => {
      const index = roles?.get(ownerRole(part));
      return index === undefined ? undefined : measurements.owners[index];
    },
    limiterAt: (index) => compiled.network.limiters[index],
    indices: (prefix) => [...(roles ?? [])].flatMap(([role, index]) => (role.startsWith(prefix) ? [index] : [])),
  };
}

type KindEstimates = Readonly<Record<string, MeasuredEstimate>>;

function kindEstimates(component: Component, measured: ComponentMeasurements, run: MetricContext): KindEstimates {
  const own = withRefusedInstances(behaviourOf(component)?.measure?.(viewOf(component), measured) ?? {}, measured, () => {
    recordNetworkRead();
    return run.compiled.network;
  });
  const unpriced = withOpenSockets(own, run.sockets[component.id]);
  const priced = pricingOf(component).pricedMetrics({
    architecture: measured.architecture,
    callRates: run.callRates,
    component,
    metrics: recordEstimates(unpriced),
    requests: (part) => measured.calls(part),
  });
  return priced ? { ...unpriced, ...priced } : unpriced;
}

/**
 * Returns two lookups of metrics. `figures` has the utilisation of the busiest role, such as the primary. `billed` has the mean of all
 * machines.
 */
function componentEstimates(
  component: Component,
  ofKind: TrackedResult<KindEstimates>,
  measured: ComponentMeasurements,
  run: MetricContext,
): { readonly figures: EstimateLookup; readonly billed: () => EstimateLookup } {
  const ownOr =
    (general: EstimateLookup): EstimateLookup =>
    (name) => {
      if (!Object.hasOwn(ofKind.value, name)) return general(name);
      recordComputation(ofKind.dependencies);
      return ofKind.value[name];
    };
  const called = lazy(() => callEstimates(measured.calls()));
  const calls: EstimateLookup = (name) => (isCallMetric(name) ? called()(name) : undefined);
  if (isKind(component, 'external_service') || !isKind(component, 'placed')) {
    const all = ownOr(isKind(component, 'external_service') ? calls : () => undefined);
    return { figures: all, billed: () => all };
  }
  const stations = lazy(() => stationEstimates(component.id, run));
  const withUtilisation = (utilisation: 'utilisation' | 'meanUtilisation'): EstimateLookup => {
    const all = ownOr((name) =>
      name === 'utilisation' ? stations()[utilisation] : name === 'queue_length' ? stations().queueLength : calls(name),
    );
    const loaded = withBackgroundUtilisation(all, () => run.background[component.id]);
    return isKind(component, 'data_store') ? withStoredTelemetry(component, measured, loaded) : loaded;
  };
  const figures = withUtilisation('utilisation');
  return { figures, billed: () => (stations().meanUtilisation === stations().utilisation ? figures : withUtilisation('meanUtilisation')) };
}

/** The monthly bill of a component and of its traffic. Null for a kind without one. */
function billOf(component: Component, metrics: EstimateLookup, run: MetricContext): ComponentBill | null {
  if (!isKind(component, 'placed') && !isKind(component, 'schedule'))
    return behaviourOf(component)?.bill?.(viewOf(component), componentMeasurementsOf(component, run)) ?? null;
  return pricingOf(component).bill(usageOf(component, metrics, run));
}

/** Returns the written cost plus the traffic that is billed beside it. Null when the written cost is the whole bill. */
function billBesideCost(component: Component, written: number, metrics: EstimateLookup, run: MetricContext): ComponentBill | null {
  if (!isKind(component, 'placed') || isStopped(component)) return null;
  const traffic = pricingOf(component).trafficBesideCost?.(usageOf(component, metrics, run)) ?? [];
  return traffic.length > 0 ? [writtenCostLine(component, written), ...traffic] : null;
}

function usageOf(component: Component, metrics: EstimateLookup, run: MetricContext): BilledUsage {
  const { compiled, transfers } = run;
  const { architecture, network, builder } = compiled;
  // Pushes are messages that a server sends to its connected clients.
  const pushed = pushTrafficAt(component.id, architecture, run.callRates.demanded);
  const traffic = [...pushed.calls];
  let received = pushed.bytes;
  for (const { from, to, bytes, responseBytes } of transfers[component.id] ?? []) {
    if (network.owners[to] === component.id) received += bytes;
    const caller = builder.component(network.owners[from] ?? '');
    const callee = builder.component(network.owners[to] ?? '');
    if (caller && callee && bytes > 0) traffic.push({ caller, callee, bytes, responseBytes });
  }
  const calls = traffic.map(({ caller, callee, bytes, responseBytes }): CallTraffic => ({
    caller,
    callee,
    bytes,
    responseBytes,
    crossZoneShare: () => crossZoneShare(caller, callee, (id) => builder.servingZones(id)),
  }));
  const held = run.sockets[component.id];
  const sockets = held && billedSockets(component.id, held, run.callRates.demanded, architecture);
  return {
    architecture,
    component,
    metrics,
    requests: (part) => componentMeasurementsOf(component, run).calls(part),
    received,
    pushed,
    calls,
    callRates: run.callRates,
    ...(sockets && { sockets }),
  };
}

interface StationEstimates {
  /** The utilisation of the busiest role. Idle standbys do not lower it. */
  readonly utilisation: MeasuredEstimate;
  /** The mean over all servers, which the bill pays for. */
  readonly meanUtilisation: MeasuredEstimate;
  readonly queueLength: MeasuredEstimate;
}

/** Returns the utilisation and the queue length of a component, over all its stations. */
function stationEstimates(owner: string, { compiled, measurements }: MetricContext): StationEstimates {
  // A role is the function of a station in its component, such as primary or replica.
  const roles = stationsByRole(compiled, owner, measurements.stations);
  const stations = roles.flat();
  if (stations.length === 0) return { utilisation: NO_SERVERS, meanUtilisation: NO_SERVERS, queueLength: NO_SERVERS };
  const meanOf = (some: readonly StationWithResult<StationMeasure>[]): MeasuredEstimate =>
    weightedEstimate(
      'mean over its servers',
      some.map(({ result, servers }) => ({ estimate: result.utilisation, weight: servers })),
    );
  const staffed = roles.filter((role) => role.some(({ servers }) => servers > 0));
  const meanUtilisation = meanOf(stations);
  const atPools = compiled.builder.pools(owner).flatMap((pool) => measurements.pools?.[pool]?.waiting ?? []);
  return {
    utilisation:
      staffed.length > 1 && meanUtilisation.value !== null
        ? { ...deriveEstimate('its busiest role', staffed.map(meanOf), Math.max), allRoles: meanUtilisation.value }
        : meanUtilisation,
    meanUtilisation,
    queueLength: totalEstimate('sum over its queues', [
      ...stations.map(({ result }) => result.queueLength),
      ...atPools.filter(({ value }) => value !== 0),
    ]),
  };
}

const NO_SERVERS = unknownEstimate('it has no servers');
