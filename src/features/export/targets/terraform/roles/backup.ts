import type { BackupPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call, type Calls } from './call.js';
import { at, mapOf } from './printed.js';
import { resourcesByType } from '../managed/backup.js';

export function callBackup(calls: Calls, region: RegionPlan, plan: BackupPlan): void {
  const { key } = plan.origin;
  const backup = new Call(calls, 'backup', region, plan.origin);
  backup.name('vault', at(backup.take(`aws_backup_vault.${key}`, 'this'), 'name'), key);
  for (const type of ['plan', 'selection']) backup.take(`aws_backup_${type}.${key}`, 'this');
  for (const type of ['vault_lock_configuration', 'restore_testing_plan']) backup.take(`aws_backup_${type}.${key}`, 'this[0]');
  const copies = calls.scope.partLabel(key, 'copies');
  const [vault] = ['backup_vault', 'backup_vault_lock_configuration', 'kms_key'].map((type) =>
    backup.take(`aws_${type}.${copies}`, 'copies[0]'),
  );
  backup.name('copies', at(vault, 'name'), `${key}_copies`);
  backup.takeRole('backup');
  backup.take(`aws_iam_role_policy_attachment.${key}_backup`, 'backup');
  const resources = resourcesByType(region, plan.of);
  for (const [type] of resources) backup.take(`aws_backup_restore_testing_selection.${key}_${type.toLowerCase()}`, `this["${type}"]`);
  backup.pass({
    schedule: plan.schedule,
    start_minutes: plan.startMinutes,
    keep_days: plan.keepDays,
    locked: plan.lock,
    lock_days: plan.lockDays === plan.keepDays ? null : plan.lockDays,
    copy_region: plan.copyTo,
    restore_test: plan.restoreTest,
    resources: mapOf(resources),
  });
}
