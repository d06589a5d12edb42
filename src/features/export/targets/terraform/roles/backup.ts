import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { BackupPlan, ManagedPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { isSharded } from '../../../programs/application/aws-values.js';
import { shardsOf } from '../references/databases.js';
import { VAULT_LENGTH } from '../references/managed.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf } from '../syntax/blocks.js';
import { access, call, forEach, list, ref, type Expression } from '../syntax/hcl.js';

/** The resource types of AWS Backup. */
const TYPES: Partial<Record<ManagedPlan['is'], string>> = {
  table: 'DynamoDB',
  bucket: 'S3',
  files: 'EFS',
  volume: 'EBS',
  documents: 'DocumentDB',
  graph: 'Neptune',
};

/** `arn` is a list for a database with several shards. */
interface BackedUp {
  readonly type: string;
  readonly arn: Expression;
  readonly isList: boolean;
}

export function callBackup(root: Root, region: RegionPlan, plan: BackupPlan): void {
  const { key } = plan.origin;
  const backup = new Call(root, 'backup', region, plan.origin);
  const stores = plan.of.flatMap((store) => findStore(root, region, store) ?? []);
  backup.name('vault', key, VAULT_LENGTH);
  if (plan.copyTo !== null) {
    backup.name('copies', root.partLabel(key, 'copies'), VAULT_LENGTH, { usual: `${key}_copies` });
    backup.guard('aws_kms_key.copies[0]');
  }
  backup.nameRole('backup');
  backup.pass({
    schedule: plan.schedule,
    start_minutes: plan.startMinutes,
    keep_days: plan.keepDays,
    locked: plan.lock,
    lock_days: plan.lockDays === plan.keepDays ? null : plan.lockDays,
    copy_region: plan.copyTo,
    restore_test: plan.restoreTest,
    resources: mapOf([...Map.groupBy(stores, ({ type }) => type)].map(([type, ofType]) => [type, listArns(ofType)])),
  });
}

function findStore(root: Root, region: RegionPlan, key: string): BackedUp | undefined {
  const database = region.databases.find(({ origin }) => origin.key === key);
  if (database) {
    const shards = shardsOf(root, database);
    const arn = isSharded(database) ? forEach(['shard'], shards, ref('shard.arn')) : access(shards, 'arn');
    return { type: isAurora(database) ? 'Aurora' : 'RDS', arn, isList: isSharded(database) };
  }
  const managed = region.managed.find(({ origin }) => origin.key === key);
  const type = managed && TYPES[managed.is];
  return type === undefined ? undefined : { type, arn: root.module(key, 'arn'), isList: false };
}

function listArns(stores: readonly BackedUp[]): Expression {
  const single = stores.filter(({ isList }) => !isList).map(({ arn }) => arn);
  const lists = stores.filter(({ isList }) => isList).map(({ arn }) => arn);
  return lists.length === 0 ? list(single) : call('concat', ...(single.length > 0 ? [single] : []), ...lists);
}
