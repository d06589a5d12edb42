import type { DatabasePlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { versionLine } from '../../../../catalogue/aws-plan/engine-version.js';
import { smallClass } from '../../../../catalogue/aws-plan/small-environment.js';
import { instancesAddress, shardsAddress } from './database-addresses.js';
import { logGroupDependency, monitoringArguments } from './database-logs.js';
import { finalSnapshot, ignoreChanges } from './final-snapshot.js';
import { list, nested, ref, type Body, type Expression } from './syntax/hcl.js';
import type { Scope } from './scope.js';
import { passwordArguments } from './secret.js';
import { keyArn } from './security.js';
import { primaryName, replicaName } from './shards.js';
import { sized } from './small.js';

const FILE = 'data.tf';

/** An Aurora cluster for each shard, with its instances. */
export function printAurora(scope: Scope, region: RegionPlan, database: DatabasePlan, shards: Expression | null): void {
  const { origin } = database;
  const { key } = origin;
  const name = primaryName(scope, database, ref('each.key'));
  const eachShard: Body = shards ? [['for_each', shards], null] : [];
  const subnets = ref(`aws_db_subnet_group.${scope.label(region)}.name`);
  scope.resource(
    FILE,
    'aws_rds_cluster',
    key,
    [
      ...eachShard,
      ['cluster_identifier', name],
      ['engine', database.engine],
      ['engine_version', versionLine(database)],
      ['allow_major_version_upgrade', true],
      ['storage_encrypted', true],
      ['kms_key_id', keyArn(scope, region, 'data')],
      null,
      ['database_name', database.databaseName ?? undefined],
      ['master_username', database.username],
      ...passwordArguments('master_password', key, shards !== null),
      null,
      ['db_subnet_group_name', subnets],
      ['port', database.port],
      ['vpc_security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
      ['iam_database_authentication_enabled', database.iamAuthentication],
      null,
      ['backup_retention_period', database.backupDays],
      ['skip_final_snapshot', false],
      ['final_snapshot_identifier', finalSnapshot(name)],
      ['db_cluster_parameter_group_name', ref(`aws_rds_cluster_parameter_group.${key}.name`)],
      ['apply_immediately', ref('var.apply_immediately')],
      ['deletion_protection', ref('var.deletion_protection')],
      ['copy_tags_to_snapshot', true],
      ['enabled_cloudwatch_logs_exports', list(database.logs)],
      null,
      ['tags', scope.tags(origin)],
      database.acu !== undefined &&
        nested('serverlessv2_scaling_configuration', [
          ['min_capacity', database.acu.min],
          ['max_capacity', database.acu.max],
        ]),
      ['depends_on', logGroupDependency(origin)],
      ignoreChanges('final_snapshot_identifier'),
    ],
    region,
  );
  const instance = (identifier: Expression): Body => [
    ['identifier', identifier],
    ['cluster_identifier', ref(`${shardsAddress(database)}${shards ? '[each.value]' : ''}.id`)],
    ['engine', database.engine],
    ['instance_class', sized(smallClass(database), database.instanceClass)],
    ['db_subnet_group_name', subnets],
    ['publicly_accessible', false],
    null,
    ['auto_minor_version_upgrade', true],
    ['apply_immediately', ref('var.apply_immediately')],
    ...monitoringArguments(scope, region, database),
    null,
    ['tags', scope.tags(origin)],
  ];
  scope.resource(FILE, 'aws_rds_cluster_instance', `${key}_primary`, [...eachShard, ...instance(name)], region);
  if (database.replicas === 0) return;
  const readers: Body = [
    ['for_each', ref(`local.${key}_replicas`)],
    null,
    ...instance(replicaName(scope, database, ref('each.key'))),
    // The first instance of a cluster becomes its writer.
    ['depends_on', list([ref(instancesAddress(database, 'primary'))])],
  ];
  scope.resource(FILE, 'aws_rds_cluster_instance', `${key}_replica`, readers, region);
}
