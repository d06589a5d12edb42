// The properties that describe a planned resource. They are read from the plan, so they have the values that the printers write.
import { countName, type Component } from '../../../model/index.js';
import type { BucketPlan, TopicPlan } from '../../aws-resources/managed-services.js';
import type { BalancerPlan, CachePlan, DatabasePlan, FirewallPlan, ServicePlan } from '../../aws-resources/plan.js';
import { statedCoresOf, machineSizeOf } from '../../contracts/deployment/machine.js';
import { isSet } from '../../contracts/stated-values.js';
import { viewOf } from '../../contracts/view.js';
import { plainType } from '../../providers/aws/instance-types.js';
import type { Resource } from './resources.js';
import { ALIAS_TTL } from '../../kinds/edge/dns/aws.js';
import { deployedProcess } from './process.js';
import { resolvedAcksOf, sqlTopologyOf } from '../../contracts/deployment/store-topology.js';
import { keptReplicaValues } from '../../contracts/scale-to-zero.js';
import { spotShareOf } from '../../contracts/deployment/spot.js';
import { ONE_TASK } from '../../plan-parts/runs.js';
import type { Values } from '../../plan/deployed-design.js';
import type { ComponentView } from '../../contracts/behaviour.js';
import { FAILOVER } from '../../export-support/stores.js';

const [MIB, GIB, HOUR, DAY] = [2 ** 20, 2 ** 30, 3600, 86_400];

export function valuesOf(resource: Resource, component: Component): Values {
  switch (resource.is) {
    case 'service':
      return {
        ...serviceValues(resource, component),
        ...keptReplicaValues(component),
        ...(spotShareOf(component) !== (resource.spot ?? 0) && { spot: resource.spot }),
        ...deployedProcess(resource.region, resource),
        ...(resource.scheduled &&
          resource.region.managed.some((each) => each.is === 'schedule' && each.run && each.target === resource.origin.key) &&
          ONE_TASK),
      };
    case 'balancer':
      return balancerValues(resource, component);
    case 'cache':
      return cacheValues(resource, component);
    case 'database':
      return databaseValues(resource, component);
    case 'domain': {
      const health = resource.records[0]?.health;
      const written = viewOf<'dns'>(component).health_check;
      return {
        ttl: ALIAS_TTL,
        ...(health && written && { health_check: { ...written, interval: health.interval, failures: health.failures } }),
      };
    }
    case 'function':
      return { memory: resource.memory * MIB, timeout: resource.timeoutSeconds, provisioned: resource.provisioned, concurrency: 1 };
    case 'gateway':
      return gatewayValues(resource, component);
    case 'cdn':
      return { ttl: resource.ttl, mode: 'pull' };
    case 'schedule':
      return {
        every: resource.everySeconds ?? undefined,
        overlap: 'allow',
        ...(resource.run === null && { count: 1 }),
      };
    case 'queue':
      return { retention: resource.retentionSeconds, visibility_timeout: resource.visibilitySeconds, max_receives: resource.maxReceives };
    case 'stream':
      return { partitions: resource.shards, retention: resource.retentionHours * HOUR };
    case 'kafka': {
      const own = resource.topics.find(({ origin }) => origin.component === component.id);
      return {
        replicas: resource.brokers,
        storage: resource.storage * GIB,
        ...machine(resource.instance, component),
        ...(own && topicValues(own)),
      };
    }
    case 'broker':
      return { replicas: resource.nodes, storage: resource.storage * GIB, ...machine(resource.instance, component) };
    case 'kafka topic':
      return topicValues(resource);
    case 'documents':
    case 'graph':
      return {
        ...(resource.is === 'graph' ? { engine: 'neptune' } : { engine: 'documentdb', shards: 1 }),
        replication_factor: resource.instances,
        ...machine(resource.instanceClass, component),
        ...failover(FAILOVER.cluster, component),
      };
    case 'keyspace':
      return { engine: 'keyspaces' };
    case 'search':
      return { nodes: resource.nodes, storage: resource.storage * GIB, ...machine(resource.instance, component) };
    case 'volume':
      return {
        ...(resource.count > 1 && { replicas: resource.count }),
        ...(resource.iops !== null && { iops: resource.iops }),
        ...(resource.throughput !== null && { bandwidth: resource.throughput * MIB }),
      };
    case 'files':
      return { bandwidth: resource.throughput === null ? undefined : resource.throughput * MIB };
    case 'table':
      return { read_capacity: resource.capacity?.read, write_capacity: resource.capacity?.write };
    case 'metrics':
      return { retention: resource.retentionDays * DAY };
    case 'users':
      return { token_lifetime: resource.tokenMinutes * 60 };
    case 'bucket':
      return bucketValues(resource, component);
    case 'topic':
    case 'spark':
    case 'backup':
    case 'boards':
      return {};
  }
}

function machine(type: string, component: Component): Values {
  return plainType(type) === plainType(machineSizeOf(component).type ?? '') ? {} : { instance: type };
}

/** A written failover that is faster than that of the service lasts as long as that one. */
function failover(seconds: number, component: Component): Values {
  const { detect, promote } = viewOf<'sql_database'>(component).failover;
  return isSet(component, 'failover') && detect + promote < seconds ? { failover: { detect, promote: seconds - detect } } : {};
}

/** An expired object is billed as an old version, and for as long as it is locked. It can expire before it reaches its `tier`. */
function bucketValues({ expirationDays, noncurrentDays, lockDays, transitions }: BucketPlan, component: Component): Values {
  if (expirationDays === null) return {};
  const staysHot = transitions.length === 0 && viewOf<'object_storage'>(component).tier !== 'hot';
  return { retention: Math.max(expirationDays + noncurrentDays, lockDays ?? 0) * DAY, ...(staysHot && { tier: 'hot' }) };
}

function topicValues({ partitions, replication, inSync }: TopicPlan): Values {
  return { partitions, replication_factor: replication, min_in_sync: inSync };
}

function serviceValues({ machine: own, cpu, memory }: ServicePlan, component: Component): Values {
  if (own) return {};
  const { cores, slots, type } = machineSizeOf(component);
  const cpus = Math.max(1, cpu / 1024);
  if (type === null && (cores ?? 1) <= cpus) return {};
  const stated = statedCoresOf(component);
  // Without its `instance`, a task would have the default memory.
  const task = { instance: undefined, ...(type !== null && { memory: memory * MIB }) };
  if (stated !== undefined) return { ...task, cores: Math.min(stated, cpus) };
  return { ...task, concurrency: Math.min(slots, cpus), ...(isSet(component, 'cpus') && (cores ?? 1) > cpus && { cpus }) };
}

const ALGORITHMS = { round_robin: 'round_robin', least_outstanding_requests: 'least_connections', weighted_random: 'random' } as const;

function balancerValues({ type, targets: [target], firewall }: BalancerPlan, component: Component): Values {
  if (!target) return {};
  const { interval, timeout, healthy, unhealthy, path } = target.health;
  return {
    engine: type === 'application' ? 'alb' : 'nlb',
    type: 'software',
    ...(target.algorithm && { algorithm: ALGORITHMS[target.algorithm], sticky: target.stickiness !== null }),
    weights: undefined,
    drain: target.drain,
    health_check: { interval, timeout, failures: unhealthy, successes: healthy, path: path ?? '/' },
    ...limitValues(firewall, component),
  };
}

function limitValues(firewall: FirewallPlan | null, component: Component): Values {
  const written = viewOf<'load_balancer'>(component).rate_limit;
  if (written === undefined || !firewall?.rate) return { rate_limit: undefined };
  const { limit, window, per } = firewall.rate;
  return { rate_limit: per === 'client' && typeof written !== 'number' ? { ...written, amount: limit / window } : limit / window };
}

function gatewayValues({ throttle, timeoutMs }: Resource & { is: 'gateway' }, component: Component): Values {
  const isLimited = viewOf<'api_gateway'>(component).rate_limit !== undefined;
  return {
    api_type: 'http',
    timeout: timeoutMs / 1000,
    rate_limit: undefined,
    ...(isLimited && { rate_limit: throttle.rate, burst: throttle.burst }),
  };
}

const EVICTIONS: ReadonlyMap<string, string> = new Map([
  ['allkeys-lru', 'lru'],
  ['allkeys-lfu', 'lfu'],
  ['allkeys-random', 'random'],
]);

function cacheValues({ shards, replicas, nodeType, parameters }: CachePlan, component: Component): Values {
  const eviction = EVICTIONS.get(parameters.find(({ name }) => name === 'maxmemory-policy')?.value ?? '');
  return { shards, [countName(component)]: replicas + 1, ...machine(nodeType, component), ...(eviction !== undefined && { eviction }) };
}

/** A commit of RDS waits for the standby, and for no read replica. */
function deployedAcks(hasStandby: boolean, view: ComponentView<'sql_database'>): number | 'all' {
  const { replicas } = sqlTopologyOf(view);
  const designed = resolvedAcksOf(view);
  if (replicas === 0) return designed;
  if (!hasStandby) return 1;
  return replicas === 1 && designed !== 2 ? 'all' : 2;
}

function databaseValues({ storage, shards, replicas, multiAz, instanceClass, follows }: DatabasePlan, component: Component): Values {
  const isCluster = storage === 0;
  const view = viewOf<'sql_database'>(component);
  const acks = follows ? 1 : deployedAcks(multiAz, view);
  return {
    shards: shards.length,
    replication_factor: Math.min(view.replication_factor, 1 + replicas + (multiAz ? 1 : 0)),
    pooler: false,
    acid: true,
    write_to: 'primary',
    promote: 'manual',
    ...(!isCluster && acks !== resolvedAcksOf(view) && { acks }),
    ...(!isCluster && { storage: storage * GIB }),
    ...machine(instanceClass, component),
    ...failover(isCluster ? FAILOVER.cluster : FAILOVER.instance, component),
  };
}
