// The causes of a utilisation, a consumer lag and a hit ratio.
import type { Figures } from '../../catalogue/contracts/metrics/results.js';
import { groupRole, LOG } from '../../catalogue/contracts/primitives/log-roles.js';
import type { Resource, VerdictCause } from '../../catalogue/contracts/scenarios/cause.js';
import { demandOf, type Step } from '../../queueing/network/index.js';
import { calleesOf } from './errors.js';
import { faultAt, hitRatioIn, largest, stepsWhere, type Observation } from './observation.js';
import { bottleneckOf, HOT, isOverloaded, slowestIn, stationResource } from './resources.js';
import { routeTo } from './route.js';

/** Number of flows that are named, and the least share of the work of each. */
const FLOWS = 3;
const NOTABLE = 0.1;

/** The flows that load the busiest station of a component. */
export function utilisationCause(component: string, metric: string, figures: Figures, seen: Observation): VerdictCause | undefined {
  const { architecture, network, builder } = seen.compiled;
  const isReplica = (index: number): boolean => network.stations[index]?.role === 'replicas';
  const stations = builder
    .stations(component)
    .filter((index) => (metric === 'replica_utilisation' ? isReplica(index) : metric !== 'primary_utilisation' || !isReplica(index)));
  const station = largest(stations, (index) => seen.measurements.stations[index]?.utilisation.value ?? 0) ?? -1;
  const resource = stationResource(seen, station);
  if (!resource) return undefined;
  const total = seen.offered.stations[station]?.work ?? 0;
  const flows = network.flows
    .flatMap(({ name }, flow) => {
      const { rate = 0, work = 0 } = demandOf(network, seen.rates, hitRatioIn(seen), new Set([flow])).get(station) ?? {};
      return work > 0 ? { flow: name, share: work / total, rate, time: work / rate } : [];
    })
    .sort((a, b) => b.share - a.share)
    .filter(({ share }, index) => index === 0 || (index < FLOWS && share >= NOTABLE))
    .map((each) => {
      const own = architecture.flows.filter(({ name }) => name === each.flow);
      const route = routeTo(({ to }) => to === component, own, [], { architecture, figures });
      return { ...each, ...(route && { route }) };
    });
  const fault = faultAt(seen, [component]);
  return flows.length > 0 ? { type: 'utilisation', resource, flows, ...(fault !== undefined && { fault }) } : undefined;
}

type Publish = Extract<Step, { readonly do: 'publish' }>;

/** The capacity of the consumer group of a queue that is furthest behind. */
export function lagCause(queue: string, seen: Observation): VerdictCause | undefined {
  const { compiled, measurements, offered } = seen;
  const index = compiled.builder.lookup(queue, LOG) ?? -1;
  const [log, demand] = [compiled.network.logs?.[index], offered.logs[index]];
  if (!log || !demand || !(demand.rate > 0)) return undefined;
  const lagOf = (group: number): number => measurements.logs?.[index]?.groups[group]?.lag.value ?? Infinity;
  const place = largest(log.groups.keys(), lagOf) ?? -1;
  const [group, work = 0] = [log.groups[place], demand.work[place]];
  if (!group || !(work > 0)) return undefined;
  const component =
    compiled.builder.callees(queue).find(({ id }) => compiled.builder.lookup(queue, groupRole(id)) === place)?.id ?? group.name;
  const bodies = stepsWhere(seen, (step): step is Publish => step.do === 'publish' && step.log === index).flatMap(({ step, weight }) =>
    step.deliveries.flatMap((each) => (each.group === place ? { step: each.body, weight } : [])),
  );
  const scaler = compiled.network.scalers?.findIndex(({ station }) => station === group.station) ?? -1;
  const replicas = measurements.scalers?.[scaler]?.instances.value ?? null;
  const consumers = replicas !== null && group.perReplica !== undefined ? Math.round(replicas * group.perReplica) : group.consumers;
  const size = log.competing === true ? consumers : Math.min(consumers, log.partitions);
  const heldFor = slowestIn(bodies, seen);
  const resource: Resource = {
    component,
    pool: null,
    size,
    utilisation: Math.min(1, work / size),
    rate: demand.rate,
    time: work / demand.rate,
    ...(heldFor !== undefined && heldFor !== component && { heldFor }),
  };
  const cause = { type: 'lag', resource } as const;
  const fault = faultAt(seen, [queue, component, ...bodies.flatMap(({ step }) => calleesOf(step, seen))]);
  if (fault !== undefined && !isOverloaded(resource)) return { ...cause, fault };
  const busy = bottleneckOf(bodies, seen);
  if (busy && !isOverloaded(resource) && (busy.component !== component || busy.pool !== null))
    return { ...cause, busy: { ...busy, rate: Math.max(busy.rate, busy.size / busy.time) } };
  const { skew = 1, partitions } = log;
  if (log.competing !== true && skew >= HOT && !isOverloaded(resource))
    return { ...cause, limit: { by: 'skew', skew: Math.min(skew, partitions) } };
  return size < consumers ? { ...cause, limit: { by: 'partitions', partitions, consumers } } : cause;
}

/** The limit that removes most entries of a cache. */
export function missCause(component: string, { compiled, measurements }: Observation): VerdictCause | undefined {
  const index = compiled.network.stores.findIndex(({ owner }) => owner === component);
  const [store, measure] = [compiled.network.stores[index], measurements.stores[index]];
  if (!store || !measure) return undefined;
  const { entries, keys, ttl } = store;
  const [evictions, expirations] = [measure.evictions.value ?? 0, measure.expirations.value ?? 0];
  if (ttl !== null && expirations > evictions) return { type: 'misses', component, by: 'ttl', ttl: ttl * (store.represents ?? 1), keys };
  return evictions > 0 ? { type: 'misses', component, by: 'size', entries, keys } : undefined;
}
