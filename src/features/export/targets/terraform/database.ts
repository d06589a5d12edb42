import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, Followed, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { versionLine } from '../../../../catalogue/aws-plan/engine-version.js';
import { smallClass } from '../../../../catalogue/aws-plan/small-environment.js';
import { printAurora } from './aurora.js';
import { shardsAddress } from './database-addresses.js';
import { logGroupDependency, monitoringArguments, printDatabaseLogs } from './database-logs.js';
import { printUsers } from './database-users.js';
import { finalSnapshot, ignoreChanges } from './final-snapshot.js';
import {
  access,
  call,
  choice,
  comment,
  forEach,
  list,
  nested,
  ref,
  template,
  type Body,
  type Expression,
  type Given,
} from './syntax/hcl.js';
import { isSharded } from './links.js';
import { assumedBy } from './policy.js';
import { passwordArguments, printSecret } from './secret.js';
import { keyArn } from './security.js';
import type { Scope } from './scope.js';
import { unlessSmall, replicaNumbers, sized } from './small.js';
import { takesOver } from './take-over.js';
import { describedAs } from '../../../../catalogue/aws-resources/plan-parts.js';
import { baseName, primaryName, printShardMoves, replicaName } from './shards.js';
import { RDS_PRODUCTS } from '../../../../catalogue/providers/aws/rds-engines.js';

const FILE = 'data.tf';

export function printMonitoringRole(scope: Scope, region: RegionPlan): void {
  const label = scope.label(region, 'database_monitoring');
  scope.remark(FILE, 'Role for RDS Enhanced Monitoring.');
  scope.resource(FILE, 'aws_iam_role', label, [
    ['name', scope.named(label, 64)],
    ['assume_role_policy', assumedBy('monitoring.rds.amazonaws.com')],
    null,
    ['tags', scope.regionTags(region, scope.named(label, 64))],
  ]);
  scope.resource(FILE, 'aws_iam_role_policy_attachment', label, [
    ['role', ref(`aws_iam_role.${label}.name`)],
    ['policy_arn', 'arn:aws:iam::aws:policy/service-role/AmazonRDSEnhancedMonitoringRole'],
  ]);
}

export function printDatabase(scope: Scope, region: RegionPlan, database: DatabasePlan): void {
  const { origin } = database;
  const { key } = origin;
  const sharded = isSharded(database);
  const shards = ref(`local.${key}_shards`);
  scope.heading(FILE, origin, 'Database');
  const isSingle = !sharded && database.replicas === 0 && database.layout === 'single';
  if (!isSingle) {
    scope.locals(FILE, [
      ...(sharded ? ([[`${key}_shards`, call('toset', list(database.shards))]] as const) : []),
      ...(database.replicas === 0
        ? []
        : sharded
          ? ([
              comment('Read replicas, named by shard and number.'),
              [
                `${key}_replicas`,
                forEach(
                  ['pair'],
                  call('setproduct', shards, replicaNumbers(database.replicas)),
                  ref('pair[0]'),
                  template(ref('pair[0]'), '-', ref('pair[1]')),
                ),
              ],
            ] as Body)
          : ([[`${key}_replicas`, call('toset', replicaNumbers(database.replicas))]] as const)),
      [`${key}_instances`, instanceNames(scope, database, sharded ? shards : null)],
    ]);
  }
  scope.resource(
    FILE,
    isAurora(database) ? 'aws_rds_cluster_parameter_group' : 'aws_db_parameter_group',
    key,
    [
      ['name_prefix', template(scope.named(key), '-')],
      ['family', database.family],
      ['description', `Settings of ${describedAs(origin)}`],
      null,
      ['tags', scope.tags(origin)],
      ...database.parameters.map(({ name, value, apply }) =>
        nested('parameter', [
          ['name', name],
          ['value', value],
          ['apply_method', apply],
        ]),
      ),
      nested('lifecycle', [['create_before_destroy', true]]),
    ],
    region,
  );
  const readers = new Set([...database.replicatesTo, ...database.calledFrom]);
  const copiesTo = scope.plan.regions.filter(({ key: region }) => readers.has(region));
  if (!database.follows) {
    printSecret(scope, region, origin, {
      token: false,
      username: database.username,
      each: sharded ? shards : null,
      copiesTo,
    });
  }
  printDatabaseLogs(scope, region, origin, {
    service: isAurora(database) ? 'rds/cluster' : 'rds/instance',
    writers: isSingle
      ? { one: baseName(scope, database) }
      : { all: ref(`local.${key}_instances`), first: database.layout === 'single' ? baseName(scope, database) : null },
    logs: database.logs,
  });
  if (isAurora(database)) printAurora(scope, region, database, sharded ? shards : null);
  else if (database.follows) printCrossRegionReplica(scope, region, database, database.follows, sharded ? shards : null);
  else printPrimary(scope, region, database, sharded ? shards : null);
  if (database.replicas > 0 && !isAurora(database)) printReplicas(scope, region, database, sharded);
  if (database.resharded) printShardMoves(scope, database);
  const primary = ref(shardsAddress(database));
  // Only the endpoint of an instance includes its port.
  const address = (endpoint: Expression): Expression => (isAurora(database) ? template(endpoint, `:${database.port}`) : endpoint);
  scope.output(
    `${key}_addresses`,
    `${sharded ? `Addresses of the shards of ${origin.component}` : `Address of ${origin.component}`} inside the network.`,
    sharded
      ? forEach(['shard', 'instance'], primary, address(ref('instance.endpoint')), ref('shard'))
      : list([address(access(primary, 'endpoint'))]),
  );
  printUsers(scope, region, database, copiesTo);
}

/** The names of all instances of a database that have log groups. Those of Aurora belong to the cluster, which has the name of its primary. */
function instanceNames(scope: Scope, database: DatabasePlan, shards: Expression | null): Expression {
  const name = primaryName(scope, database, ref('shard'));
  const primaries = shards ? forEach(['shard'], shards, name) : list([name]);
  if (database.replicas === 0 || isAurora(database)) return primaries;
  const readers = forEach(['replica', 'shard'], ref(`local.${database.origin.key}_replicas`), replicaName(scope, database, ref('replica')));
  return call('concat', primaries, readers);
}

/** The arguments that primaries and replicas share, in reading order. */
function instance(
  scope: Scope,
  region: RegionPlan,
  database: DatabasePlan,
  protection: Given = ref('var.deletion_protection'),
): { machine: Body; connectivity: Body; maintenance: Body } {
  const { key } = database.origin;
  return {
    machine: [
      ['instance_class', sized(smallClass(database), database.instanceClass)],
      ['storage_type', 'gp3'],
      ['max_allocated_storage', database.maxStorage ?? undefined],
      ['storage_encrypted', true],
    ],
    connectivity: [
      ['port', database.port],
      ['vpc_security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
      ['publicly_accessible', false],
      ['iam_database_authentication_enabled', database.iamAuthentication ? true : undefined],
    ],
    maintenance: [
      ['parameter_group_name', ref(`aws_db_parameter_group.${key}.name`)],
      ['auto_minor_version_upgrade', true],
      ['apply_immediately', ref('var.apply_immediately')],
      ['deletion_protection', protection],
      ['copy_tags_to_snapshot', true],
      ['enabled_cloudwatch_logs_exports', list(database.logs)],
      ...monitoringArguments(scope, region, database),
    ],
  };
}

function printPrimary(scope: Scope, region: RegionPlan, database: DatabasePlan, shards: Expression | null): void {
  const { origin } = database;
  const { key } = origin;
  const name = primaryName(scope, database, ref('each.key'));

  const { machine, connectivity, maintenance } = instance(scope, region, database);
  scope.resource(
    FILE,
    'aws_db_instance',
    `${key}_primary`,
    [
      ...(shards ? ([['for_each', shards], null] as const) : []),
      ['identifier', name],
      ['engine', database.engine],
      // With the full version, Terraform would downgrade the database after RDS has upgraded the minor version.
      ['engine_version', versionLine(database)],
      ['allow_major_version_upgrade', true],
      ['license_model', RDS_PRODUCTS[database.engine].isLicensed ? 'license-included' : undefined],
      ...machine,
      ['allocated_storage', database.storage],
      ['kms_key_id', keyArn(scope, region, 'data')],
      ['multi_az', unlessSmall(database.multiAz)],
      null,
      ['db_name', database.databaseName ?? undefined],
      ['username', database.username],
      ...passwordArguments('password', key, shards !== null),
      null,
      ['db_subnet_group_name', ref(`aws_db_subnet_group.${scope.label(region)}.name`)],
      ...connectivity,
      null,
      ['backup_retention_period', database.backupDays],
      ['skip_final_snapshot', false],
      ['final_snapshot_identifier', finalSnapshot(name)],
      ...maintenance,
      null,
      ['tags', scope.tags(origin)],
      ['depends_on', logGroupDependency(origin)],
      ignoreChanges('final_snapshot_identifier'),
    ],
    region,
  );
}

/**
 * A cross-region replica: it replicates its source until its own region takes over, and is a primary without a source. RDS takes no final snapshot of
 * a replica.
 */
function printCrossRegionReplica(
  scope: Scope,
  region: RegionPlan,
  database: DatabasePlan,
  source: Followed,
  shards: Expression | null,
): void {
  const { origin } = database;
  const { key } = origin;
  const name = primaryName(scope, database, ref('each.key'));
  const { machine, connectivity, maintenance } = instance(scope, region, database);
  scope.resource(
    FILE,
    'aws_db_instance',
    `${key}_primary`,
    [
      ...(shards ? ([['for_each', shards], null] as const) : []),
      ['identifier', name],
      [
        'replicate_source_db',
        choice(takesOver(region), null, ref(`aws_db_instance.${source.key}_primary${shards ? '[each.key]' : ''}.arn`)),
      ],
      ...machine,
      ['kms_key_id', keyArn(scope, region, 'data')],
      ['multi_az', unlessSmall(database.multiAz)],
      null,
      ['db_subnet_group_name', ref(`aws_db_subnet_group.${scope.label(region)}.name`)],
      ...connectivity,
      null,
      ['backup_retention_period', database.backupDays],
      ['skip_final_snapshot', true],
      // A promoted replica has data of its own, and gets no final snapshot.
      ['delete_automated_backups', choice(takesOver(region), false, null)],
      ...maintenance,
      null,
      ['tags', scope.tags(origin)],
      ['depends_on', logGroupDependency(origin)],
    ],
    region,
  );
}

function printReplicas(scope: Scope, region: RegionPlan, database: DatabasePlan, sharded: boolean): void {
  const { origin } = database;
  const { key } = origin;
  // Replicas have no deletion protection: their data is in the primary, and the design can reduce their number.
  const { machine, connectivity, maintenance } = instance(scope, region, database, false);
  scope.resource(
    FILE,
    'aws_db_instance',
    `${key}_replica`,
    [
      ['for_each', ref(`local.${key}_replicas`)],
      null,
      ['identifier', replicaName(scope, database, ref('each.key'))],
      ['replicate_source_db', ref(`aws_db_instance.${key}_primary${sharded ? '[each.value]' : ''}.identifier`)],
      ...machine,
      null,
      ...connectivity,
      null,
      ['skip_final_snapshot', true],
      ...maintenance,
      null,
      ['tags', scope.tags(origin)],
      ['depends_on', logGroupDependency(origin)],
    ],
    region,
  );
}
