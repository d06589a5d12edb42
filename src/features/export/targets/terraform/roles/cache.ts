import { smallNode } from '../../../../../catalogue/aws-plan/small-environment.js';
import type { CachePlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { hasDataTiering } from '../../../../../catalogue/providers/aws/instance-classes.js';
import { subnetIds } from '../references/network.js';
import { cacheHost } from '../references/values.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf } from '../syntax/blocks.js';
import { comment, ref, template } from '../syntax/hcl.js';
import { fromStep } from '../variables/cluster-migration.js';
import { sized, unlessSmall } from '../variables/small.js';
import { alarmsInput } from './alarm-inputs.js';

const NAME_LENGTH = 40;
const GLOBAL_GROUP = 'aws_elasticache_global_replication_group';

/** The caches of a region, with the subnet group that they share. Released stores keep that group. */
export function callCaches(root: Root, region: RegionPlan): void {
  if (region.caches.length === 0 && !root.folder.keepsSubnetGroup(region, 'cache')) return;
  const label = root.label(region);
  root.resource({ file: 'data.tf', region, origin: region.origin }, 'aws_elasticache_subnet_group', label, [
    ['name', region.key === root.plan.home ? ref('local.name') : root.named(label)],
    ['description', template('Caches of ', ref('local.name'))],
    ['subnet_ids', subnetIds(root, region, 'isolated')],
    ['tags', root.regionTags(region, root.named(label))],
  ]);
  for (const plan of region.caches) callCache(root, region, plan);
}

function callCache(root: Root, region: RegionPlan, plan: CachePlan): void {
  const { origin, follows, copy, clustered } = plan;
  const { key } = origin;
  const cache = new Call(root, 'cache', region, origin);
  const isValkey = plan.engine === 'valkey';
  const isGlobal = follows !== undefined || copy !== undefined;
  const description = origin.title ?? origin.component;
  // A replaced module may lack the input `holds_data`.
  const needsGuard = plan.holdsData && plan.snapshots === 0 && !isGlobal && !root.folder.replaces('cache');
  if (isValkey) {
    const alone = plan.snapshots > 0 || needsGuard ? 'persistent' : 'volatile';
    cache.variant = `aws_elasticache_replication_group.${isGlobal ? 'member' : alone}[0]`;
    if (plan.holdsData && !isGlobal) cache.guard(cache.variant);
  }
  cache.name('cache', key, NAME_LENGTH);
  cache.pass({
    subnet_group: root.ref(`aws_elasticache_subnet_group.${root.label(region)}`, 'name'),
    description: isValkey && description !== key ? description : undefined,
    engine: plan.engine,
    engine_version: plan.version,
    family: plan.family,
    instance: follows ? plan.nodeType : sized(smallNode(plan), fromStep(plan, 'shards', plan.nodeType, plan.migratedFrom ?? plan.nodeType)),
    global_role: follows ? 'secondary' : copy && 'primary',
    follows: follows && root.ref(`${GLOBAL_GROUP}.${follows.key}`, 'global_replication_group_id'),
    clustered: isValkey && clustered,
    cluster_mode: clustered && plan.migratedFrom !== undefined ? fromStep(plan, 'enabled', 'enabled', 'compatible') : undefined,
    shards: !isValkey || clustered ? fromStep(plan, 'shards', plan.shards, 1) : undefined,
    read_replicas: sized(0, plan.replicas),
    across_zones: isValkey ? unlessSmall(plan.multiAz) : plan.multiAz,
    data_tiering: isValkey && hasDataTiering(plan.nodeType) && !follows ? copy !== undefined || unlessSmall(true) : undefined,
    backup_days: plan.snapshots,
    holds_data: needsGuard,
    ...plan.inputs,
    parameters: mapOf(plan.parameters.map(({ name, value }) => [name, value])),
    watched_nodes: region.alarms.find(({ watches }) => watches === key)?.parts ?? undefined,
    alarms: isValkey ? alarmsInput(cache, 'AWS/ElastiCache') : undefined,
  });
  if (copy)
    root.resource({ file: 'data.tf', region, origin }, GLOBAL_GROUP, key, [
      ['global_replication_group_id_suffix', root.named(key, NAME_LENGTH)],
      ['primary_replication_group_id', root.module(key, 'group_id')],
      comment('ElastiCache resizes the members only through their datastore.'),
      ['cache_node_type', plan.nodeType],
    ]);
  root.output(`${key}_address`, `Address of ${origin.component} inside the network.`, cacheHost(root, plan));
}
