import type { DocumentsPlan, GraphPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin, Parameter, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { logGroupDependency, printDatabaseLogs } from '../database-logs.js';
import { finalSnapshot, ignoreChanges } from '../final-snapshot.js';
import { call, choice, list, nested, ref, template, type Body } from '../syntax/hcl.js';
import { subnetIds } from '../network.js';
import { passwordArguments, printSecret } from '../secret.js';
import { keyArn } from '../security.js';
import type { Scope } from '../scope.js';
import { takesOver } from '../take-over.js';
import { describedAs } from '../../../../../catalogue/aws-resources/plan-parts.js';

const FILE = 'data.tf';

/** Length limit of cluster names. AWS allows 63 characters, and the suffixes of snapshots and instances need some of them. */
const NAME_LENGTH = 50;

const DOCUMENT_LOGS = ['audit', 'profiler'];
const GRAPH_LOGS = ['audit'];

/** The subnet group of a cluster. */
function printSubnets(scope: Scope, region: RegionPlan, type: string, origin: Origin): void {
  scope.resource(
    FILE,
    type,
    origin.key,
    [
      ['name', scope.named(origin.key)],
      ['description', `Subnets of ${origin.component}`],
      ['subnet_ids', subnetIds(scope, region, 'isolated')],
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
}

/** The body of a parameter group. */
function parameterGroup(scope: Scope, { origin, family }: DocumentsPlan | GraphPlan, parameters: readonly Parameter[]): Body {
  return [
    ['name_prefix', template(scope.named(origin.key), '-')],
    ['family', family],
    ['description', `Settings of ${describedAs(origin)}`],
    null,
    ['tags', scope.tags(origin)],
    ...parameters.map(({ name, value, apply }) =>
      nested('parameter', [
        ['name', name],
        ['value', value],
        ['apply_method', apply],
      ]),
    ),
    nested('lifecycle', [['create_before_destroy', true]]),
  ];
}

/** The instances of a cluster, by number. In Neptune, instances have arguments that DocumentDB takes from the cluster. */
function instances(scope: Scope, plan: DocumentsPlan | GraphPlan): Body {
  const { key } = plan.origin;
  const isNeptune = plan.is === 'graph';
  return [
    ['for_each', call('toset', list(Array.from({ length: plan.instances }, (_, index) => String(index + 1))))],
    null,
    ['identifier', template(scope.named(key, NAME_LENGTH), '-', ref('each.key'))],
    ['cluster_identifier', ref(`${isNeptune ? 'aws_neptune_cluster' : 'aws_docdb_cluster'}.${key}.id`)],
    ['engine', isNeptune ? 'neptune' : undefined],
    ['instance_class', plan.instanceClass],
    ['neptune_subnet_group_name', isNeptune ? ref(`aws_neptune_subnet_group.${key}.name`) : undefined],
    ['publicly_accessible', isNeptune ? false : undefined],
    ['auto_minor_version_upgrade', true],
    ['apply_immediately', ref('var.apply_immediately')],
    null,
    ['tags', scope.tags(plan.origin)],
  ];
}

/** The arguments that all clusters share, in reading order. */
function common(scope: Scope, plan: DocumentsPlan | GraphPlan): Body {
  return [
    ['storage_encrypted', true],
    ['backup_retention_period', plan.backupDays],
    ['apply_immediately', ref('var.apply_immediately')],
    ['deletion_protection', ref('var.deletion_protection')],
    ['skip_final_snapshot', false],
    ['final_snapshot_identifier', finalSnapshot(scope.named(plan.origin.key, NAME_LENGTH))],
  ];
}

/** The membership of a replica cluster in a global cluster, until its own region takes over. A cluster without it takes writes. */
function membership(region: RegionPlan, { is, follows }: DocumentsPlan | GraphPlan): Body {
  if (!follows) return [];
  const globalCluster = ref(`${is === 'graph' ? 'aws_neptune_global_cluster' : 'aws_docdb_global_cluster'}.${follows.key}.id`);
  return [['global_cluster_identifier', choice(takesOver(region), null, globalCluster)]];
}

/** A primary cluster ignores its global cluster. The global cluster refers to the primary, so a reference back would be a cycle. */
function ignoredChanges({ replicatesTo }: DocumentsPlan | GraphPlan): ReturnType<typeof ignoreChanges> {
  return ignoreChanges('final_snapshot_identifier', ...(replicatesTo.length > 0 ? ['global_cluster_identifier'] : []));
}

/** The global cluster of a primary and its replicas in other regions. Its encryption comes from the primary and cannot be set. */
function printGlobalCluster(scope: Scope, region: RegionPlan, { is, origin: { key }, replicatesTo }: DocumentsPlan | GraphPlan): void {
  if (replicatesTo.length === 0) return;
  const service = is === 'graph' ? 'aws_neptune' : 'aws_docdb';
  scope.resource(
    FILE,
    `${service}_global_cluster`,
    key,
    [
      ['global_cluster_identifier', scope.named(key, NAME_LENGTH)],
      ['source_db_cluster_identifier', ref(`${service}_cluster.${key}.arn`)],
      ['deletion_protection', ref('var.deletion_protection')],
      null,
      ['depends_on', list([ref(`${service}_cluster_instance.${key}`)])],
    ],
    region,
  );
}

export function printDocuments(scope: Scope, region: RegionPlan, plan: DocumentsPlan): void {
  const { origin } = plan;
  const { key } = origin;
  scope.heading(FILE, origin, 'Document database');
  if (!plan.follows) {
    const copiesTo = scope.plan.regions.filter((each) => plan.replicatesTo.includes(each.key));
    printSecret(scope, region, origin, { token: false, username: 'app', each: null, copiesTo });
  }
  printDatabaseLogs(scope, region, origin, { service: 'docdb', writers: { one: scope.named(key, NAME_LENGTH) }, logs: DOCUMENT_LOGS });
  printSubnets(scope, region, 'aws_docdb_subnet_group', origin);
  scope.resource(FILE, 'aws_docdb_cluster_parameter_group', key, parameterGroup(scope, plan, plan.parameters), region);
  scope.resource(
    FILE,
    'aws_docdb_cluster',
    key,
    [
      ['cluster_identifier', scope.named(key, NAME_LENGTH)],
      ['engine', 'docdb'],
      ['engine_version', plan.version],
      ['port', plan.port],
      // A replica has the users of its source.
      ...(plan.follows
        ? membership(region, plan)
        : ([['master_username', 'app'], ...passwordArguments('master_password', key, false)] as const)),
      ['db_subnet_group_name', ref(`aws_docdb_subnet_group.${key}.name`)],
      ['db_cluster_parameter_group_name', ref(`aws_docdb_cluster_parameter_group.${key}.name`)],
      ['vpc_security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
      ['kms_key_id', keyArn(scope, region, 'data')],
      ...common(scope, plan),
      ['enabled_cloudwatch_logs_exports', list(DOCUMENT_LOGS)],
      null,
      ['tags', scope.tags(origin)],
      ['depends_on', logGroupDependency(origin)],
      ignoredChanges(plan),
    ],
    region,
  );
  scope.resource(FILE, 'aws_docdb_cluster_instance', key, instances(scope, plan), region);
  printGlobalCluster(scope, region, plan);
  scope.output(`${key}_address`, `Address of ${origin.component} inside the network.`, ref(`aws_docdb_cluster.${key}.endpoint`));
}

export function printGraph(scope: Scope, region: RegionPlan, plan: GraphPlan): void {
  const { origin } = plan;
  const { key } = origin;
  scope.heading(FILE, origin, 'Graph database');
  printDatabaseLogs(scope, region, origin, { service: 'neptune', writers: { one: scope.named(key, NAME_LENGTH) }, logs: GRAPH_LOGS });
  printSubnets(scope, region, 'aws_neptune_subnet_group', origin);
  scope.resource(
    FILE,
    'aws_neptune_cluster_parameter_group',
    key,
    parameterGroup(scope, plan, [{ name: 'neptune_enable_audit_log', value: '1', apply: 'pending-reboot' }]),
    region,
  );
  scope.resource(
    FILE,
    'aws_neptune_cluster',
    key,
    [
      ['cluster_identifier', scope.named(key, NAME_LENGTH)],
      ['engine', 'neptune'],
      ['engine_version', plan.version],
      ['port', plan.port],
      ...membership(region, plan),
      ['neptune_subnet_group_name', ref(`aws_neptune_subnet_group.${key}.name`)],
      ['neptune_cluster_parameter_group_name', ref(`aws_neptune_cluster_parameter_group.${key}.name`)],
      ['vpc_security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
      ['iam_database_authentication_enabled', true],
      ['kms_key_arn', keyArn(scope, region, 'data')],
      ...common(scope, plan),
      ['copy_tags_to_snapshot', true],
      ['enable_cloudwatch_logs_exports', list(GRAPH_LOGS)],
      null,
      ['tags', scope.tags(origin)],
      ['depends_on', logGroupDependency(origin)],
      ignoredChanges(plan),
    ],
    region,
  );
  scope.resource(FILE, 'aws_neptune_cluster_instance', key, instances(scope, plan), region);
  printGlobalCluster(scope, region, plan);
  scope.output(`${key}_address`, `Address of ${origin.component} inside the network.`, ref(`aws_neptune_cluster.${key}.endpoint`));
}
