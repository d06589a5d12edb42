import type { FileSystemPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { addFileReplication } from '../resources/replication.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { nested } from '../syntax/hcl.js';

export function callFileSystem(root: Root, region: RegionPlan, plan: FileSystemPlan): void {
  const { origin, follows, fileOwner } = plan;
  const files = new Call(root, 'file_system', region, origin);
  if (!follows) files.guard('aws_efs_file_system.this');
  files.pass({
    zones: files.zones(plan.zones),
    throughput_mibps: plan.throughput,
    cold_days: plan.cold?.days,
    archive_days: plan.cold?.archive,
    backup: plan.backup,
    replica: follows !== undefined,
  });
  if (follows) addFileReplication(root, region, origin, follows);
  if (fileOwner !== undefined) addAccessPoint(root, region, origin, fileOwner);
  root.output(`${origin.key}_file_system`, `File system of ${origin.component}.`, root.module(origin.key, 'id'));
}

/** The access point of the module has the default owner. */
function addAccessPoint(root: Root, region: RegionPlan, origin: Origin, owner: number): void {
  root.remark('storage.tf', 'All clients write as the same POSIX user, below one directory.');
  root.resource({ file: 'storage.tf', region, origin }, 'aws_efs_access_point', origin.key, [
    ['file_system_id', root.module(origin.key, 'id')],
    ['tags', root.tags(origin, root.named(origin.key))],
    nested('posix_user', [
      ['uid', owner],
      ['gid', owner],
    ]),
    nested('root_directory', [
      ['path', '/data'],
      nested('creation_info', [
        ['owner_uid', owner],
        ['owner_gid', owner],
        ['permissions', '0755'],
      ]),
    ]),
  ]);
}
