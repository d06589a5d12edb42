import type { CachePlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { sized } from '../small.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, mapOf, plain } from './printed.js';
import { takeSecret } from './sql-database.js';

export function callCache(calls: Calls, region: RegionPlan, plan: CachePlan): void {
  const { key } = plan.origin;
  const cache = new Call(calls, 'cache', region, plan.origin);
  takeGroup(cache, plan.port);
  takeSecret(cache, 'token[0]');
  cache.take(`aws_elasticache_parameter_group.${key}`, 'this');
  const needsGuard = plan.holdsData && plan.snapshots === 0 && !plan.follows && !plan.copy && !calls.isReplaced('cache');
  const alone = plan.snapshots > 0 || needsGuard ? 'persistent[0]' : 'volatile[0]';
  const variant = plan.follows || plan.copy ? 'member[0]' : alone;
  const outputs = {
    id: 'group_id',
    primary_endpoint_address: 'host',
    configuration_endpoint_address: 'cluster_host',
    multi_az_enabled: 'facts.multi_az_enabled',
  };
  const group = cache.take(`aws_elasticache_replication_group.${key}`, variant, outputs);
  cache.variant = group && `aws_elasticache_replication_group.${variant}`;
  const printed = group ?? cache.take(`aws_elasticache_cluster.${key}`, 'this[0]', { cluster_address: 'host' });
  cache.name('cache', at(printed, group ? 'replication_group_id' : 'cluster_id'), key);
  cache.pass({
    subnet_group: at(printed, 'subnet_group_name'),
    description: plain(at(group, 'description')) === key ? undefined : at(group, 'description'),
    engine: plan.engine,
    engine_version: plan.version,
    family: plan.family,
    instance: at(printed, 'node_type') ?? plan.nodeType,
    global_role: plan.follows ? 'secondary' : plan.copy && 'primary',
    follows: at(group, 'global_replication_group_id'),
    clustered: group && plan.clustered,
    cluster_mode: at(group, 'cluster_mode'),
    shards: at(printed, group ? 'num_node_groups' : 'num_cache_nodes'),
    read_replicas: sized(0, plan.replicas),
    across_zones: at(group, 'multi_az_enabled') ?? plan.multiAz,
    data_tiering: at(group, 'data_tiering_enabled'),
    backup_days: plan.snapshots,
    holds_data: needsGuard,
    port: plan.port,
    parameters: mapOf(plan.parameters.map(({ name, value }) => [name, value])),
    watched_nodes: region.alarms.find(({ watches }) => watches === key)?.parts ?? undefined,
    alarms: group && takeAlarms(cache, 'AWS/ElastiCache'),
  });
}
