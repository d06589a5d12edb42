import { Duration, RemovalPolicy, Stack, type StackProps } from 'aws-cdk-lib';
import * as backup from 'aws-cdk-lib/aws-backup';
import * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';

export interface CopiesStackProps extends StackProps {
  /** Names of the backup vaults. */
  readonly vaults: string[];
  /** For each vault, the days in which no copy can be deleted; 0 for no lock. After 3 days, a lock is permanent. */
  readonly lockDays?: number[];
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
    for (const [index, backupVaultName] of props.vaults.entries()) {
      const days = props.lockDays?.[index] ?? 0;
      new backup.BackupVault(this, backupVaultName, {
        backupVaultName,
        encryptionKey,
        ...(days > 0 && { lockConfiguration: { changeableFor: Duration.days(3), minRetention: Duration.days(days) } }),
        removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      });
    }
  }
}
