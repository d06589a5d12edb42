import * as efs from 'aws-cdk-lib/aws-efs';
import type { FileSystem } from './file-system';

/** Makes all clients of a file system write as one POSIX user and group, such as those of an image. */
export function ownedBy(id: number, files: FileSystem): FileSystem {
  const owner = String(id);
  for (const access of files.node.findAll()) {
    if (!(access instanceof efs.CfnAccessPoint)) continue;
    access.posixUser = { uid: owner, gid: owner };
    access.addPropertyOverride('RootDirectory.CreationInfo.OwnerUid', owner);
    access.addPropertyOverride('RootDirectory.CreationInfo.OwnerGid', owner);
  }
  return files;
}
