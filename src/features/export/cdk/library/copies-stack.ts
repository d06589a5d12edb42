import { RemovalPolicy, Stack, type StackProps } from 'aws-cdk-lib';
import * as backup from 'aws-cdk-lib/aws-backup';
import * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';

export interface CopiesStackProps extends StackProps {
  /** Names of the backup vaults. */
  readonly vaults: string[];
}

/** Backup vaults in another region, for copies of backups. */
export class CopiesStack extends Stack {
  constructor(scope: Construct, id: string, props: CopiesStackProps) {
    super(scope, id, props);
    const encryptionKey = new kms.Key(this, 'Key', {
      description: 'Copies of backups',
      enableKeyRotation: true,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    for (const backupVaultName of props.vaults) {
      new backup.BackupVault(this, backupVaultName, {
        backupVaultName,
        encryptionKey,
        removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      });
    }
  }
}
