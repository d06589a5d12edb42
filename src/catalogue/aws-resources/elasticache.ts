import type { ComponentView } from '../contracts/behaviour.js';
import { noteZone, type PlanContext, type PlannedResource } from './cloud-kind.js';
import { isKind } from '../../model/index.js';
import { exportedType } from './exported-type.js';
import { hasDataTiering } from '../providers/aws/instance-classes.js';
import { noteKept } from './kept-settings.js';
import type { CachePlan } from './plan.js';
import { memoryLimitOf } from '../contracts/deployment/in-memory.js';
import { isSet } from '../contracts/stated-values.js';
import { machineCountOf } from '../contracts/deployment/scaling.js';

type Cache = Pick<ComponentView<'cache'>, 'component' | 'capacity' | 'shards' | 'replication_factor' | 'persistence'>;

/** The node type of ElastiCache: the one in `instance`, or the smallest that holds a shard. */
export function nodeTypeOf(view: Cache, shards: number, allowsTiering: boolean, context: PlanContext): string {
  const allows = (type: string): boolean => allowsTiering || !hasDataTiering(type);
  // A deployed cache can keep another number of shards than the design has.
  const sharded = { ...view.component, properties: { ...view.component.properties, shards } };
  return exportedType(sharded, { what: 'a node type of ElastiCache', service: 'ElastiCache', allows }, context);
}

const VALKEY_PORT = 6379;

/** Retention of the snapshots of a cache with persistence, in days. */
const SNAPSHOT_DAYS = 7;

/** Redis is exported as Valkey, its open-source successor with the same protocol. ElastiCache has current versions of Valkey only. */
export function valkeyPlan(view: Cache, policyOn: (nodeType: string) => string, context: PlanContext): CachePlan {
  const { component } = view;
  const { zones } = context.placeOf(component);
  noteZone(component, 'ElastiCache', context);
  context.note(component, 'Redis is exported as Valkey 8, which has the same protocol. ElastiCache supports Redis only up to version 7.1.');
  const nodes = nodesOf(view, context);
  const { clustered, replicas, nodeType } = nodes;
  if (view.replication_factor > 6)
    context.note(component, `ElastiCache supports at most 6 nodes per shard: 6 instead of ${view.replication_factor}.`);
  if (view.persistence)
    context.note(
      component,
      `ElastiCache has no append-only file. Persistence is a daily snapshot with a retention of ${SNAPSHOT_DAYS} days.`,
    );
  const queues = context.queuesOn(component);
  return {
    origin: context.originOf(component),
    engine: 'valkey',
    version: '8.0',
    family: 'valkey8',
    port: VALKEY_PORT,
    inputs: { port: VALKEY_PORT },
    ...nodes,
    multiAz: replicas > 0 && zones.length > 1,
    parameters: [
      { name: 'maxmemory-policy', value: policyOn(nodeType), apply: 'immediate' },
      ...(clustered ? [{ name: 'cluster-enabled', value: 'yes', apply: 'immediate' } as const] : []),
    ],
    snapshots: view.persistence ? SNAPSHOT_DAYS : 0,
    holdsData: !isKind(component, 'cache') || view.persistence || queues.length > 0,
    queues,
  };
}

/** The nodes of a queue or a store: one shard that evicts nothing. */
export function durablePlan({ component }: ComponentView<'placed'>, hasSnapshots: boolean, context: PlanContext): PlannedResource {
  const copies = machineCountOf(component);
  if (copies < 2)
    context.note(component, 'ElastiCache replaces a failed node by an empty one. With `replication_factor: 2`, its data survives.');
  const capacity = isSet(component, 'storage') ? memoryLimitOf(component) : 0;
  return {
    as: 'cache',
    plan: valkeyPlan(
      { component, replication_factor: copies, capacity, shards: 1, persistence: hasSnapshots },
      () => 'noeviction',
      context,
    ),
  };
}

/** The nodes of a Valkey cache. Data tiering stays as it was created, and cluster mode needs a migration (docs.aws.amazon.com/AmazonElastiCache/latest/dg/modify-cluster-mode.html). */
function nodesOf(view: Cache, context: PlanContext): Pick<CachePlan, 'shards' | 'clustered' | 'replicas' | 'nodeType' | 'migratedFrom'> {
  const { component } = view;
  const previous = context.previous(component, 'valkey');
  const isMigrating = previous.migratable === true && view.shards > 1 && view.replication_factor >= 2;
  const migratedFrom = previous.migratedFrom ?? (isMigrating ? previous.instance : undefined);
  const clustered = migratedFrom !== undefined || (previous.clustered ?? view.shards > 1);
  const shards = clustered ? view.shards : 1;
  if (shards !== view.shards)
    noteKept(
      component,
      `1 shard instead of ${view.shards}, because only a Terraform export with \`replication_factor: 2\` or more can be migrated to cluster mode`,
      context,
    );
  if (clustered && shards === 1) noteKept(component, 'cluster mode with 1 shard, because ElastiCache cannot disable that mode', context);
  const wanted = Math.min(5, Math.max(0, Math.round(view.replication_factor) - 1));
  const replicas = previous.replicas ?? wanted;
  if (replicas !== wanted)
    noteKept(component, `\`replication_factor: ${replicas + 1}\`, because another number would replace a sharded cache`, context);
  const chosen = nodeTypeOf(view, shards, true, context);
  const nodeType =
    previous.instance !== undefined && hasDataTiering(previous.instance) !== hasDataTiering(chosen) ? previous.instance : chosen;
  if (nodeType !== chosen)
    noteKept(component, `the node type \`${nodeType}\`, because a change of data tiering would replace the cache`, context);
  return { shards, clustered, replicas, nodeType, ...(migratedFrom !== undefined && { migratedFrom }) };
}

export function describeCache(built: PlannedResource): string | null {
  if (built?.as !== 'cache') return null;
  const { shards, replicas, nodeType } = built.plan;
  if (built.plan.engine === 'memcached') return `ElastiCache for Memcached: ${shards} × ${nodeType}`;
  return `ElastiCache for Valkey: ${shards} ${shards === 1 ? 'shard' : 'shards'} of ${1 + replicas} × ${nodeType}`;
}

/** True if a cache has an auth token. Memcached has none. */
export function hasToken({ engine }: CachePlan): boolean {
  return engine === 'valkey';
}
