import { cacheNode } from '../../../clouds/aws/resources/offerings.js';
import {
  cloudKind,
  OPERATIONS_PROPERTIES,
  noteZone,
  isWritten,
  type PlannedResource,
  type PlanContext,
} from '../../../clouds/aws/resources/cloud-kind.js';
import type { View } from '../../../modelling/behaviour.js';
import type { CachePlan } from '../../../clouds/aws/resources/plan.js';
import { EVICTION_POLICIES } from './eviction.js';
import { hasDataTiering, isCacheNode } from '../../../clouds/aws/resources/instance-classes.js';
import { noteKept } from '../../../clouds/aws/resources/kept-settings.js';

type Cache = View<'cache'>;

const APPLICATION = 'is up to the application';

export const cacheOnAws = cloudKind<'cache'>({
  kind: 'cache',
  exported: [
    'in',
    'replicas',
    'zones',
    'zone',
    'engine',
    'eviction',
    'capacity',
    'content',
    'shards',
    'persistence',
    'instance',
    'encryption',
    'public',
    'owner',
    'tags',
  ],
  modelOnly: ['cost', 'time', 'concurrency', 'queue', 'keys', 'entry_size', 'popularity', ...OPERATIONS_PROPERTIES],
  external: {
    ttl: 'is set by the application for each value that it writes',
    write: APPLICATION,
    flush_every: APPLICATION,
    stampede: APPLICATION,
    consistency: APPLICATION,
  },
  unsupported: {
    takeover: 'is up to ElastiCache',
    scaling: 'is not exported: the number and size of the ElastiCache nodes are fixed',
  },
  unsupportedValues: {
    eviction: ({ engine, eviction }) => {
      if (engine === 'redis') return eviction === 'fifo' ? 'Valkey has no FIFO eviction. It is exported as LRU, the closest policy.' : null;
      return eviction === 'lru' || eviction === 'none' ? null : `Memcached supports only LRU eviction, not \`${eviction}\`.`;
    },
    persistence: ({ engine, persistence }) =>
      engine === 'memcached' && persistence ? 'Memcached has no persistence, so `persistence` is not exported.' : null,
    replicas: ({ engine, replicas }) =>
      engine === 'memcached' && replicas > 1 ? 'Memcached does not replicate: each shard has one node.' : null,
  },
  plan: planCache,
  describe: describeCache,
});

/** Retention of the snapshots of a cache with persistence, in days. */
const SNAPSHOT_DAYS = 7;

function planCache(view: Cache, context: PlanContext): PlannedResource {
  const { component } = view;
  if (view.public && isWritten(component, 'public'))
    context.note(component, 'A cache is not reachable from the internet. It is in the isolated subnets.');
  return { as: 'cache', plan: view.engine === 'redis' ? valkey(view, context) : memcached(view, context) };
}

/** Redis is exported as Valkey, its open-source successor with the same protocol. ElastiCache has current versions of Valkey only. */
function valkey(view: Cache, context: PlanContext): CachePlan {
  const { component } = view;
  const { zones } = context.placeOf(component);
  noteZone(component, 'ElastiCache', context);
  context.note(component, 'Redis is exported as Valkey 8, which has the same protocol. ElastiCache supports Redis only up to version 7.1.');
  const nodes = nodesOf(view, context);
  const { clustered, replicas, nodeType } = nodes;
  if (view.replicas > 6) context.note(component, `ElastiCache supports at most 6 nodes per shard: 6 instead of ${view.replicas}.`);
  if (view.persistence)
    context.note(
      component,
      `ElastiCache has no append-only file. Persistence is a daily snapshot with a retention of ${SNAPSHOT_DAYS} days.`,
    );
  return {
    origin: context.originOf(component),
    engine: 'valkey',
    version: '8.0',
    family: 'valkey8',
    port: 6379,
    ...nodes,
    multiAz: replicas > 0 && zones.length > 1,
    parameters: [
      { name: 'maxmemory-policy', value: evictionOf(view, nodeType, context), apply: 'immediate' },
      ...(clustered ? [{ name: 'cluster-enabled', value: 'yes', apply: 'immediate' } as const] : []),
    ],
    snapshots: view.persistence ? SNAPSHOT_DAYS : 0,
  };
}

/** The nodes of a Valkey cache. Data tiering stays as it was created, and cluster mode needs a migration (docs.aws.amazon.com/AmazonElastiCache/latest/dg/modify-cluster-mode.html). */
function nodesOf(view: Cache, context: PlanContext): Pick<CachePlan, 'shards' | 'clustered' | 'replicas' | 'nodeType' | 'migratedFrom'> {
  const { component } = view;
  const previous = context.previous(component, 'valkey');
  const isMigrating = previous.migratable === true && view.shards > 1 && view.replicas >= 2;
  const migratedFrom = previous.migratedFrom ?? (isMigrating ? previous.instance : undefined);
  const clustered = migratedFrom !== undefined || (previous.clustered ?? view.shards > 1);
  const shards = clustered ? view.shards : 1;
  if (shards !== view.shards)
    noteKept(
      component,
      `1 shard instead of ${view.shards}, because only a Terraform export with \`replicas: 2\` or more can be migrated to cluster mode`,
      context,
    );
  if (clustered && shards === 1) noteKept(component, 'cluster mode with 1 shard, because ElastiCache cannot disable that mode', context);
  const wanted = Math.min(5, Math.max(0, Math.round(view.replicas) - 1));
  const replicas = previous.replicas ?? wanted;
  if (replicas !== wanted)
    noteKept(component, `\`replicas: ${replicas + 1}\`, because another number would replace a sharded cache`, context);
  const chosen = nodeTypeOf(view, shards, context);
  const nodeType =
    previous.instance !== undefined && hasDataTiering(previous.instance) !== hasDataTiering(chosen) ? previous.instance : chosen;
  if (nodeType !== chosen)
    noteKept(component, `the node type \`${nodeType}\`, because a change of data tiering would replace the cache`, context);
  return { shards, clustered, replicas, nodeType, ...(migratedFrom !== undefined && { migratedFrom }) };
}

/** The eviction policy. Data tiering supports LRU, LFU and none (docs.aws.amazon.com/AmazonElastiCache/latest/dg/data-tiering.html). */
function evictionOf({ component, eviction }: Cache, nodeType: string, context: PlanContext): string {
  if (!hasDataTiering(nodeType) || (eviction !== 'random' && eviction !== 'ttl_only')) return EVICTION_POLICIES[eviction];
  const policy = eviction === 'random' ? 'allkeys-lru' : 'volatile-lru';
  context.note(component, `Data tiering does not support \`eviction: ${eviction}\`, so \`${policy}\` is used.`);
  return policy;
}

function memcached(view: Cache, context: PlanContext): CachePlan {
  const { component } = view;
  const { zones } = context.placeOf(component);
  noteZone(component, 'ElastiCache', context);
  if (view.encryption === 'at_rest' || view.encryption === 'both')
    context.note(component, 'Memcached keeps values only in memory, so ElastiCache encrypts them only in transit.');
  return {
    origin: context.originOf(component),
    engine: 'memcached',
    version: '1.6.22',
    family: 'memcached1.6',
    nodeType: nodeTypeOf(view, view.shards, context),
    port: 11211,
    clustered: false,
    shards: Math.min(60, view.shards),
    replicas: 0,
    multiAz: view.shards > 1 && zones.length > 1,
    parameters: [{ name: 'error_on_memory_exhausted', value: view.eviction === 'none' ? '1' : '0', apply: 'pending-reboot' }],
    snapshots: 0,
  };
}

function nodeTypeOf(view: Cache, shards: number, context: PlanContext): string {
  if (view.instance !== undefined) {
    const named = view.instance.replace(/^cache\./, '');
    if (isCacheNode(named) && (view.engine === 'redis' || !hasDataTiering(named))) return `cache.${named}`;
    context.note(view.component, '`instance` is not a node type of ElastiCache, so the export chooses one by `capacity`.');
  }
  const each = view.capacity / shards;
  const chosen = cacheNode(each);
  if (chosen !== null) return chosen;
  const largest = 'cache.r7g.16xlarge';
  context.note(view.component, `A shard exceeds the memory of the largest ElastiCache node, \`${largest}\`. Add shards.`);
  return largest;
}

function describeCache(built: PlannedResource): string | null {
  if (built?.as !== 'cache') return null;
  const { engine, shards, replicas, nodeType } = built.plan;
  if (engine === 'memcached') return `ElastiCache for Memcached: ${shards} × ${nodeType}`;
  return `ElastiCache for Valkey: ${shards} ${shards === 1 ? 'shard' : 'shards'} of ${1 + replicas} × ${nodeType}`;
}
