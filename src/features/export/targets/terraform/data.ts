import type { CachePlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { smallNode } from '../../../../catalogue/aws-plan/small-environment.js';
import { fromStep } from './cluster-migration.js';
import { printDatabase, printMonitoringRole } from './database.js';
import { comment, list, nested, ref, template, type Body } from './syntax/hcl.js';
import { cacheAddress, hasToken } from './links.js';
import { subnetIds } from './network.js';
import { printSecret } from './secret.js';
import { keyArn } from './security.js';
import { PREVENT_DESTROY, preventDestroyIgnoring, type Scope } from './scope.js';
import { unlessSmall, sized } from './small.js';
import { describedAs } from '../../../../catalogue/aws-resources/plan-parts.js';
import { hasDataTiering } from '../../../../catalogue/providers/aws/instance-classes.js';

const FILE = 'data.tf';

const CACHE_NAME_LENGTH = 40;
const GLOBAL_GROUP = 'aws_elasticache_global_replication_group';

/** A subnet group that all stores of its type share in a region. */
export type SubnetGroup = 'cache' | 'database';

/** `kept` has the groups that released stores still use. */
export function printData(scope: Scope, region: RegionPlan, kept: readonly SubnetGroup[]): void {
  const main = scope.label(region);
  scope.about(region.origin);
  if (region.caches.length > 0 || kept.includes('cache')) {
    scope.resource(FILE, 'aws_elasticache_subnet_group', main, subnetGroup(scope, region, 'Caches'), region);
    for (const cache of region.caches) printCache(scope, region, cache);
  }
  scope.about(region.origin);
  if (region.databases.length > 0 || kept.includes('database')) {
    scope.resource(FILE, 'aws_db_subnet_group', main, subnetGroup(scope, region, 'Databases'), region);
    printMonitoringRole(scope, region);
    for (const database of region.databases) printDatabase(scope, region, database);
  }
}

function subnetGroup(scope: Scope, region: RegionPlan, who: string): Body {
  const main = scope.label(region);
  return [
    ['name', scope.namedMain(region)],
    ['description', template(`${who} of `, ref('local.name'))],
    ['subnet_ids', subnetIds(scope, region, 'isolated')],
    null,
    ['tags', scope.regionTags(region, scope.named(main))],
  ];
}

function printCache(scope: Scope, region: RegionPlan, cache: CachePlan): void {
  const { origin, follows, copy } = cache;
  const { key } = origin;
  scope.heading(FILE, origin, 'Cache');
  scope.resource(
    FILE,
    'aws_elasticache_parameter_group',
    key,
    [
      // The name has the family, because Terraform cannot replace a parameter group in use by one of the same name. A migration to cluster
      // mode needs another group too.
      ['name', template(scope.named(key), `-${cache.family.replaceAll('.', '-')}${cache.migratedFrom === undefined ? '' : '-cluster'}`)],
      ['family', cache.family],
      ['description', `Settings of ${describedAs(origin)}`],
      null,
      ['tags', scope.tags(origin)],
      ...cache.parameters.map(({ name, value }) =>
        nested('parameter', [
          ['name', name],
          ['value', value],
        ]),
      ),
      nested('lifecycle', [['create_before_destroy', true]]),
    ],
    region,
  );
  if (hasToken(cache)) printSecret(scope, region, origin, { token: true, each: null });
  // A secondary cluster inherits these arguments, and the provider rejects them.
  const unlessInherited = (body: Body): Body => (follows ? [] : body);
  const common: Body = [
    ...unlessInherited([
      ['engine', cache.engine],
      ['engine_version', cache.version],
      ['node_type', sized(smallNode(cache), fromStep(cache, 'shards', cache.nodeType, cache.migratedFrom ?? cache.nodeType))],
    ]),
    ['port', cache.port],
    ...unlessInherited([['parameter_group_name', ref(`aws_elasticache_parameter_group.${key}.name`)]]),
    ['subnet_group_name', ref(`aws_elasticache_subnet_group.${scope.label(region)}.name`)],
    ['security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
    ...unlessInherited([['transit_encryption_enabled', true]]),
    ['apply_immediately', ref('var.apply_immediately')],
  ];
  const about = origin.title ?? origin.component;
  if (cache.engine === 'memcached') {
    scope.resource(
      FILE,
      'aws_elasticache_cluster',
      key,
      [
        ['cluster_id', scope.named(key, CACHE_NAME_LENGTH)],
        ...common,
        ['num_cache_nodes', cache.shards],
        ['az_mode', cache.multiAz ? 'cross-az' : 'single-az'],
        null,
        ['tags', scope.tags(origin)],
      ],
      region,
    );
  } else {
    scope.resource(
      FILE,
      'aws_elasticache_replication_group',
      key,
      [
        ['replication_group_id', scope.named(key, CACHE_NAME_LENGTH)],
        ['description', about],
        ...common,
        ['global_replication_group_id', follows && ref(`${GLOBAL_GROUP}.${follows.key}.global_replication_group_id`)],
        ...unlessInherited([
          ['transit_encryption_mode', 'required'],
          ['at_rest_encryption_enabled', true],
        ]),
        ['kms_key_id', keyArn(scope, region, 'data')],
        ...nodes(cache),
        ['data_tiering_enabled', hasDataTiering(cache.nodeType) && !follows ? copy !== undefined || unlessSmall(true) : undefined],
        // A cluster with shards has automatic failover, with or without replicas.
        ['automatic_failover_enabled', cache.clustered || unlessSmall(cache.replicas > 0)],
        ['multi_az_enabled', unlessSmall(cache.multiAz)],
        ['auth_token_wo', ref(`ephemeral.aws_secretsmanager_secret_version.${key}.secret_string`)],
        ['auth_token_wo_version', ref(`aws_secretsmanager_secret_version.${key}.secret_string_wo_version`)],
        ['snapshot_retention_limit', cache.snapshots],
        comment('After an automatic upgrade, Terraform would replace the cache to restore this version.'),
        ['auto_minor_version_upgrade', false],
        null,
        ['tags', scope.tags(origin)],
        follows || copy
          ? preventDestroyIgnoring('node_type', 'parameter_group_name', 'global_replication_group_id')
          : cache.holdsData && PREVENT_DESTROY,
      ],
      region,
    );
  }
  if (copy)
    scope.resource(
      FILE,
      GLOBAL_GROUP,
      key,
      [
        ['global_replication_group_id_suffix', scope.named(key, CACHE_NAME_LENGTH)],
        ['primary_replication_group_id', ref(`aws_elasticache_replication_group.${key}.id`)],
        comment('ElastiCache resizes the members only through their datastore.'),
        ['cache_node_type', cache.nodeType],
      ],
      region,
    );
  scope.output(`${key}_address`, `Address of ${origin.component} inside the network.`, cacheAddress(cache));
}

/** Node counts: of the whole cluster without shards, of each shard otherwise. */
function nodes(cache: CachePlan): Body {
  if (!cache.clustered) return [['num_cache_clusters', cache.replicas > 0 ? sized(1, 1 + cache.replicas) : 1]];
  return [
    ['cluster_mode', cache.migratedFrom === undefined ? undefined : fromStep(cache, 'enabled', 'enabled', 'compatible')],
    ['num_node_groups', fromStep(cache, 'shards', cache.shards, 1)],
    ['replicas_per_node_group', cache.replicas > 0 ? sized(0, cache.replicas) : 0],
  ];
}
