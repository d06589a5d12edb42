import { isKind, property, table, type Architecture, type Component, type Scenario } from '../../model/index.js';
import type { Estimate, Experiment, Measurements, Network, Transfer, Visits } from '../../network/index.js';
import type { Measured, Outage } from '../../modelling/behaviour.js';
import { chargesOf, totalOf } from '../../modelling/bill.js';
import type { Traffic } from '../../clouds/aws/resources/bill-builder.js';
import { isService } from '../../clouds/aws/resources/container-service.js';
import type { Charge } from '../../modelling/metrics/results.js';
import { billOf } from '../../clouds/aws/planner/bill.js';
import type { Compiled } from '../compile.js';
import { crossZoneShare, regionOf } from '../../modelling/primitives/network-distance.js';
import { ownerRole } from '../../modelling/primitives/network-builder.js';
import { behaviourOf } from '../../kinds/registry.js';
import { withStoredSpans } from '../../kinds/observability/stored-spans.js';
import { viewOf } from '../../modelling/view.js';
import { known, total, unknown, weighted, type Estimates } from '../../modelling/metrics/estimate.js';
import { withFallback, recordEstimates, metricsOf, callEstimates } from './by-name.js';
import { declarationOf } from '../../modelling/metrics/units.js';
import type { Metrics, Results } from '../../modelling/metrics/results.js';
import { engineOfComponent } from '../../kinds/engine-registry.js';

/** The measurements of a run, with the values that the metrics of all components need. */
export interface Run {
  readonly compiled: Compiled;
  readonly measurements: Measurements;
  /** The offered load of the stations, which ignores losses on the way. */
  readonly demands: Visits['stations'];
  /** The messages that the logs get, and the load of their consumers. */
  readonly published: Visits['logs'];
  /** The traffic from and to each component, by its id. */
  readonly transfers: Readonly<Record<string, readonly Transfer[]>>;
  readonly timeline: Results['timeline'];
  readonly scenario: Scenario | null;
  readonly experiment: Experiment;
  /** Cost of the components that have been measured so far. */
  readonly costs: Map<string, Estimate>;
}

/** The traffic from and to each component, in the order of `visits`. */
export function transfersIn({ owners }: Network, { transfers }: Visits): Run['transfers'] {
  const lists = table<Transfer[]>();
  for (const transfer of transfers) {
    const from = owners[transfer.from];
    const to = owners[transfer.to];
    if (from !== undefined) (lists[from] ??= []).push(transfer);
    if (to !== undefined && to !== from) (lists[to] ??= []).push(transfer);
  }
  return lists;
}

/** The metrics and the cost of a component. */
export interface ComponentMetrics {
  readonly metrics: Metrics;
  readonly charges: readonly Charge[];
  /** Null when the cost is unknown. */
  readonly cost: Estimate | null;
  /** The part of the cost that is paid for machines by the hour, in US dollars per month. The total cost when the design states it. */
  readonly hourlyCost: number;
  readonly utilisation: Estimate | null;
}

export function componentMetrics(component: Component, run: Run): ComponentMetrics {
  const { architecture } = run.compiled;
  const figures = componentEstimates(component, run);
  const written = viewOf<'component'>(component).cost;
  const bill =
    written === undefined && isKind(component, 'placed') ? billOf(architecture, component, figures, trafficOf(component, run)) : null;
  const cost = written !== undefined ? known(written, 'as written') : bill !== null ? totalOf(bill) : (figures('cost') ?? null);
  const charges = bill !== null ? chargesOf(component.id, bill) : [];
  const estimates: Estimates = cost ? (name) => (name === 'cost' ? cost : figures(name)) : figures;
  return {
    metrics: metricsOf(declarationOf(architecture, component)?.metrics ?? [], estimates, architecture),
    charges,
    cost,
    hourlyCost: written ?? charges.reduce((sum, each) => sum + (each.hired ? each.amount : 0), 0),
    utilisation: figures('utilisation') ?? null,
  };
}

/** The part of a run that the behaviour of a component can read. */
export function measuredOf(
  component: Component,
  { compiled, measurements, demands, published, transfers, timeline, scenario, experiment, costs }: Run,
): Measured {
  const { owners } = compiled.network;
  const roles = compiled.roles.get(component.id);
  return {
    measurements,
    demands,
    published,
    get received() {
      return (transfers[component.id] ?? []).flatMap(({ from, to, calls, bytes }) =>
        owners[to] === component.id ? [{ from: owners[from] ?? '', calls, bytes }] : [],
      );
    },
    callsOf: (id) => measurements.owners[compiled.roles.get(id)?.get(ownerRole()) ?? -1],
    outages: (station) => outagesOf(station, experiment),
    scenario,
    costs,
    timeSeries: (name) => {
      const values = timeline?.series[name];
      return timeline && values ? { step: timeline.step, values } : null;
    },
    architecture: compiled.architecture,
    index: (role) => roles?.get(role) ?? null,
    indexOf: (id, role) => compiled.roles.get(id)?.get(role) ?? null,
    calls: (part) => {
      const index = roles?.get(ownerRole(part));
      return index === undefined ? undefined : measurements.owners[index];
    },
    indices: (prefix) => [...(roles ?? [])].flatMap(([role, index]) => (role.startsWith(prefix) ? [index] : [])),
  };
}

function outagesOf(station: number, { disruptions }: Experiment): readonly Outage[] {
  return disruptions.flatMap(({ at, duration, effects }) =>
    effects.flatMap((effect) =>
      effect.effect === 'down' && effect.station === station
        ? [{ from: at, to: duration === null ? Infinity : at + duration, replicas: effect.replicas }]
        : [],
    ),
  );
}

function componentEstimates(component: Component, run: Run): Estimates {
  const measured = measuredOf(component, run);
  const own = behaviourOf(component)?.measure?.(viewOf(component), measured) ?? {};
  if (!isKind(component, 'placed')) return recordEstimates(own);
  const calls = callEstimates(measured.calls());
  const stations = stationEstimates(component.id, run.compiled, run.measurements);
  const all = withFallback(own, (name) => (name === 'utilisation' || name === 'queue_length' ? stations[name] : calls(name)));
  return isKind(component, 'data_store') ? withStoredSpans(component, measured, all) : all;
}

/**
 * True for regional services, whose traffic within the region is free: managed services, and stores and queues without machines (Amazon
 * EC2, on-demand pricing, "Data transfer within the same AWS Region").
 */
function isInEveryZone(component: Component): boolean {
  const engine = property(component, 'engine');
  return (
    (property(component, 'managed') === true && property(component, 'zone') === undefined) ||
    engine === 'dynamodb' ||
    engineOfComponent(component)?.isRegionalApi === true
  );
}

/** Billable traffic of a component in bytes: what its callers send, what it sends to its callees, and what it sends to users. */
function trafficOf(component: Component, { compiled, transfers }: Run): Traffic {
  const { architecture, network, builder } = compiled;
  const here = regionOf(architecture, component);
  const traffic = { received: 0, internet: 0, zones: 0, regions: 0, nat: 0 };
  for (const { from, to, bytes } of transfers[component.id] ?? []) {
    if (network.owners[to] === component.id) traffic.received += bytes;
    if (!here) continue;
    const caller = builder.component(network.owners[from] ?? '');
    const callee = builder.component(network.owners[to] ?? '');
    if (!caller || !callee || bytes === 0) continue;
    if (callee.id === component.id && isOutside(caller, architecture)) traffic.internet += bytes;
    if (passesNat(component, caller, callee, architecture)) traffic.nat += bytes;
    if (caller.id !== component.id) continue;
    const there = regionOf(architecture, callee);
    if (!there) continue;
    if (there.id !== here.id) traffic.regions += bytes;
    // The price of an Application Load Balancer includes its traffic to other zones, and a WAF is part of the component that it protects.
    // Between a cache and a machine in another zone, AWS charges only the side of the machine (Amazon ElastiCache, pricing).
    else if (
      !isKind(caller, 'load_balancer') &&
      !isKind(caller, 'waf') &&
      !isInEveryZone(isKind(caller, 'message_queue') ? caller : callee)
    )
      traffic.zones +=
        (isKind(callee, 'cache') ? 0.5 : 1) * bytes * crossZoneShare(builder.servingZones(caller.id), builder.servingZones(callee.id));
  }
  return traffic;
}

/**
 * True when `component` pays NAT gateways for a call. Servers and functions run in private subnets, and reach the public endpoints of AWS through
 * them. S3 and DynamoDB have free gateway endpoints in the same region, and Lambda polls queues from outside the network.
 */
function passesNat(component: Component, caller: Component, callee: Component, architecture: Architecture): boolean {
  const isCaller = caller.id === component.id;
  if (!isService(component) && !(isCaller && isKind(component, 'function'))) return false;
  const engine = property(isCaller ? callee : caller, 'engine');
  const endpoint = engineOfComponent(isCaller ? callee : caller)?.aws.endpoint;
  if (endpoint === 'public') return true;
  if (!isCaller) return false;
  if (engine !== 'dynamodb' && !isKind(callee, 'object_storage'))
    return isKind(callee, 'identity_provider') || isKind(callee, 'api_gateway');
  const there = regionOf(architecture, callee);
  return there !== null && there.id !== regionOf(architecture, caller)?.id;
}

/** True for users, and for a WAF without a region, which passes on the traffic of users. */
function isOutside(caller: Component, architecture: Architecture): boolean {
  return isKind(caller, 'source') || (isKind(caller, 'waf') && regionOf(architecture, caller) === null);
}

/** Metrics of all components with servers. */
function stationEstimates(
  owner: string,
  compiled: Compiled,
  measurements: Measurements,
): Readonly<Record<'utilisation' | 'queue_length', Estimate>> {
  const stations = compiled.builder.stations(owner).flatMap((index) => {
    const measure = measurements.stations[index];
    const { replicas, servers } = compiled.builder.stationAt(index);
    return measure ? [{ measure, servers: replicas * servers }] : [];
  });
  if (stations.length === 0) return { utilisation: unknown('it has no servers'), queue_length: unknown('it has no servers') };
  return {
    utilisation: weighted(
      'mean over its servers',
      stations.map(({ measure, servers }) => ({ estimate: measure.utilisation, weight: servers })),
    ),
    queue_length: total(
      'sum over its queues',
      stations.map(({ measure }) => measure.queueLength),
    ),
  };
}
