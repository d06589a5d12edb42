import { groupBy } from '../../../../../base/index.js';
import { LOCK_GRACE_DAYS } from '../../../../../catalogue/aws-resources/backup.js';
import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import { shardsAddress } from '../database-addresses.js';
import type { BackupPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, forEach, list, nested, ref, template, type Body, type Expression } from '../syntax/hcl.js';
import { assumedBy, policy } from '../policy.js';
import { ADMINISTRATION, keyArn } from '../security.js';
import type { Scope } from '../scope.js';

const FILE = 'recovery.tf';

/** The AWS managed policies for backups and restores. */
const POLICIES = {
  backup: 'service-role/AWSBackupServiceRolePolicyForBackup',
  restore: 'service-role/AWSBackupServiceRolePolicyForRestores',
  s3_backup: 'AWSBackupServiceRolePolicyForS3Backup',
  s3_restore: 'AWSBackupServiceRolePolicyForS3Restore',
} as const;

/** Length limit of the names of backup plans. Names of restore tests allow no dashes. */
const NAME_LENGTH = 50;

export function vaultName(scope: Scope, key: string): Expression {
  return scope.named(key, NAME_LENGTH);
}

export function printBackup(scope: Scope, region: RegionPlan, plan: BackupPlan): void {
  const { origin, copyTo } = plan;
  const { key } = origin;
  scope.heading(FILE, origin, 'Backup');
  scope.resource(
    FILE,
    'aws_backup_vault',
    key,
    [['name', vaultName(scope, key)], ['kms_key_arn', keyArn(scope, region, 'data')], null, ['tags', scope.tags(origin)]],
    region,
  );
  if (plan.lock) {
    scope.resource(
      FILE,
      'aws_backup_vault_lock_configuration',
      key,
      [
        ['backup_vault_name', ref(`aws_backup_vault.${key}.name`)],
        ['changeable_for_days', LOCK_GRACE_DAYS],
        ['min_retention_days', plan.lockDays],
      ],
      region,
    );
  }
  if (copyTo !== null) printCopies(scope, plan, copyTo);
  printRole(scope, region, plan);
  scope.resource(
    FILE,
    'aws_backup_plan',
    key,
    [
      ['name', scope.named(key, NAME_LENGTH)],
      null,
      ['tags', scope.tags(origin)],
      nested('rule', [
        ['rule_name', 'copies'],
        ['target_vault_name', ref(`aws_backup_vault.${key}.name`)],
        ['schedule', plan.schedule],
        ['start_window', plan.startMinutes],
        ['completion_window', plan.startMinutes + 1440],
        nested('lifecycle', retention(plan)),
        copyTo !== null &&
          nested('copy_action', [
            ['destination_vault_arn', ref(`aws_backup_vault.${scope.partLabel(key, 'copies')}.arn`)],
            nested('lifecycle', retention(plan)),
          ]),
      ]),
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_backup_selection',
    key,
    [
      ['name', scope.named(key, NAME_LENGTH)],
      ['plan_id', ref(`aws_backup_plan.${key}.id`)],
      ['iam_role_arn', ref(`aws_iam_role.${key}_backup.arn`)],
      ['resources', resources(region, plan.of)],
    ],
    region,
  );
  if (plan.restoreTest !== null) printRestoreTest(scope, region, plan, plan.restoreTest);
}

function retention({ keepDays }: BackupPlan): Body {
  return [
    ['delete_after', keepDays],
    ['opt_in_to_archive_for_supported_resources', false],
  ];
}

/** A vault in another region, with its own KMS key. The argument `region` makes a second provider unnecessary. */
function printCopies(scope: Scope, { origin, lock, lockDays }: BackupPlan, code: string): void {
  const label = scope.partLabel(origin.key, 'copies');
  scope.resource(FILE, 'aws_kms_key', label, [
    ['region', code],
    ['description', template('Copies in another region of ', ref('local.name'))],
    ['enable_key_rotation', true],
    ['deletion_window_in_days', 30],
    ['policy', ref('local.copies_policy')],
    null,
    ['tags', scope.tags(origin, scope.named(label))],
  ]);
  if (!scope.isPrinted('copies_policy')) {
    scope.locals(FILE, [['copies_policy', policy([ADMINISTRATION])]]);
  }
  scope.resource(FILE, 'aws_backup_vault', label, [
    ['region', code],
    ['name', scope.named(label, NAME_LENGTH)],
    ['kms_key_arn', ref(`aws_kms_key.${label}.arn`)],
    null,
    ['tags', scope.tags(origin)],
  ]);
  if (lock)
    scope.resource(FILE, 'aws_backup_vault_lock_configuration', label, [
      ['region', code],
      ['backup_vault_name', ref(`aws_backup_vault.${label}.name`)],
      ['changeable_for_days', LOCK_GRACE_DAYS],
      ['min_retention_days', lockDays],
    ]);
}

function printRole(scope: Scope, region: RegionPlan, { origin, of }: BackupPlan): void {
  const label = `${origin.key}_backup`;
  const buckets = region.managed.some((each) => each.is === 'bucket' && of.includes(each.origin.key));
  scope.resource(FILE, 'aws_iam_role', label, [
    ['name', scope.named(label, 64)],
    ['assume_role_policy', assumedBy('backup.amazonaws.com')],
    null,
    ['tags', scope.tags(origin)],
  ]);
  const policies = buckets
    ? [POLICIES.backup, POLICIES.restore, POLICIES.s3_backup, POLICIES.s3_restore]
    : [POLICIES.backup, POLICIES.restore];
  scope.resource(FILE, 'aws_iam_role_policy_attachment', label, [
    ['for_each', call('toset', list(policies, true))],
    null,
    ['role', ref(`aws_iam_role.${label}.name`)],
    ['policy_arn', template('arn:aws:iam::aws:policy/', ref('each.value'))],
  ]);
}

/** The ARNs of the backed-up components. */
function resources(region: RegionPlan, keys: readonly string[]): Expression {
  const single = keys.flatMap((key) => {
    const found = resource(region, key);
    return found && !('all' in found) ? [found.arn] : [];
  });
  const sharded = keys.flatMap((key) => {
    const found = resource(region, key);
    return found && 'all' in found ? [found.all] : [];
  });
  return sharded.length === 0 ? list(single) : call('concat', ...(single.length > 0 ? [list(single)] : []), ...sharded);
}

/** The same by their resource type in AWS Backup. */
export function resourcesByType(region: RegionPlan, keys: readonly string[]): [string, Expression][] {
  const byType = groupBy(keys, (key) => resource(region, key)?.type);
  return [...byType].flatMap(([type, own]): [string, Expression][] => (type === undefined ? [] : [[type, resources(region, own)]]));
}

type BackedUpResource = { readonly type: string } & ({ readonly arn: Expression } | { readonly all: Expression });

function resource(region: RegionPlan, key: string): BackedUpResource | null {
  const database = region.databases.find(({ origin }) => origin.key === key);
  if (database) {
    const type = isAurora(database) ? 'Aurora' : 'RDS';
    return database.shards.length > 1
      ? { type, all: forEach(['shard'], ref(shardsAddress(database)), ref('shard.arn')) }
      : { type, arn: ref(`${shardsAddress(database)}.arn`) };
  }
  const plan = region.managed.find(({ origin }) => origin.key === key);
  switch (plan?.is) {
    case 'table':
      return { type: 'DynamoDB', arn: ref(`aws_dynamodb_table.${key}.arn`) };
    case 'bucket':
      return { type: 'S3', arn: ref(`aws_s3_bucket.${key}.arn`) };
    case 'files':
      return { type: 'EFS', arn: ref(`aws_efs_file_system.${key}.arn`) };
    case 'volume':
      return { type: 'EBS', arn: ref(`aws_ebs_volume.${key}.arn`) };
    case 'documents':
      return { type: 'DocumentDB', arn: ref(`aws_docdb_cluster.${key}.arn`) };
    case 'graph':
      return { type: 'Neptune', arn: ref(`aws_neptune_cluster.${key}.arn`) };
    default:
      return null;
  }
}

function printRestoreTest(scope: Scope, region: RegionPlan, { origin, of }: BackupPlan, schedule: string): void {
  const { key } = origin;
  scope.resource(
    FILE,
    'aws_backup_restore_testing_plan',
    key,
    [
      ['name', call('replace', scope.named(key, NAME_LENGTH), '-', '_')],
      ['schedule_expression', schedule],
      null,
      ['tags', scope.tags(origin)],
      nested('recovery_point_selection', [
        ['algorithm', 'LATEST_WITHIN_WINDOW'],
        ['include_vaults', list([ref(`aws_backup_vault.${key}.arn`)])],
        ['recovery_point_types', list(['SNAPSHOT'])],
      ]),
    ],
    region,
  );
  for (const [type, arns] of resourcesByType(region, of)) {
    scope.resource(
      FILE,
      'aws_backup_restore_testing_selection',
      `${key}_${type.toLowerCase()}`,
      [
        ['name', type.toLowerCase()],
        ['restore_testing_plan_name', ref(`aws_backup_restore_testing_plan.${key}.name`)],
        ['protected_resource_type', type],
        ['protected_resource_arns', arns],
        ['iam_role_arn', ref(`aws_iam_role.${key}_backup.arn`)],
      ],
      region,
    );
  }
}
