import type { FileSystemPlan, VolumePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, record } from './printed.js';

export function callFileSystem(calls: Calls, region: RegionPlan, plan: FileSystemPlan): void {
  const { key } = plan.origin;
  const files = new Call(calls, 'file_system', region, plan.origin);
  takeGroup(files, 2049);
  files.take(`aws_efs_file_system.${key}`, 'this', { id: 'id', arn: 'arn' });
  files.take(`aws_efs_mount_target.${key}`, 'this', { '': 'mount_target_ids' });
  // The access point of the module has the default owner.
  if (plan.fileOwner === undefined) files.take(`aws_efs_access_point.${key}`, 'this', { '*': 'access_point' });
  files.take(`aws_efs_file_system_policy.${key}`, 'this');
  files.take(`aws_efs_backup_policy.${key}`, 'this[0]');
  files.pass({
    zones: files.zones(plan.zones),
    throughput_mibps: plan.throughput,
    cold_days: plan.cold?.days,
    archive_days: plan.cold?.archive,
    backup: plan.backup,
    replica: plan.follows && true,
  });
}

export function callVolume(calls: Calls, region: RegionPlan, plan: VolumePlan): void {
  const { key } = plan.origin;
  const volume = new Call(calls, 'volume', region, plan.origin);
  const printed = volume.take(`aws_ebs_volume.${key}`, 'this', { arn: 'arn' });
  volume.takeRole('snapshots', '[0]');
  volume.take(`aws_iam_role_policy_attachment.${key}_snapshots`, 'snapshots[0]');
  volume.take(`aws_dlm_lifecycle_policy.${key}`, 'this[0]');
  volume.pass({
    zone: at(printed, 'availability_zone'),
    type: plan.type,
    storage_gib: plan.size,
    iops: plan.iops,
    throughput_mibps: plan.throughput,
    snapshots: plan.snapshots && record({ ...plan.snapshots }),
  });
}
