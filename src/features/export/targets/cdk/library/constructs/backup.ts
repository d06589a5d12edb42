import { Names, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as backup from 'aws-cdk-lib/aws-backup';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface BackupProps {
  readonly key: kms.IKey;
  /** ARNs by the resource type of restore tests. */
  readonly resources: Record<string, string[]>;
  readonly schedule: string;
  readonly startMinutes: number;
  readonly retentionDays: number;
  /** Locks the vault. After 3 days, nobody can change or remove the lock. */
  readonly lock: boolean;
  /** The shortest retention that a locked vault accepts. Default: `retentionDays`. */
  readonly lockDays?: number;
  readonly copyTo?: { readonly region: string; readonly vault: string };
  readonly restoreTest?: string;
}

const POLICIES = ['service-role/AWSBackupServiceRolePolicyForBackup', 'service-role/AWSBackupServiceRolePolicyForRestores'];
const BUCKETS = ['AWSBackupServiceRolePolicyForS3Backup', 'AWSBackupServiceRolePolicyForS3Restore'];

/** A backup vault, and the plan that fills it. */
export class Backup extends Managed {
  readonly vaultName: string;

  constructor(scope: Construct, id: string, props: BackupProps) {
    super(scope, id);
    const { account } = Stack.of(this);
    const uniqueName = (separator: string): string =>
      Names.uniqueResourceName(this, { maxLength: 50, separator, allowedSpecialCharacters: separator });
    const vault = new backup.CfnBackupVault(this, 'Vault', {
      backupVaultName: uniqueName('-'),
      encryptionKeyArn: props.key.keyArn,
      ...(props.lock && { lockConfiguration: { changeableForDays: 3, minRetentionDays: props.lockDays ?? props.retentionDays } }),
    });
    this.vaultName = vault.backupVaultName;
    vault.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    const policies = 'S3' in props.resources ? [...POLICIES, ...BUCKETS] : POLICIES;
    const role = new iam.Role(this, 'Role', {
      assumedBy: new iam.ServicePrincipal('backup.amazonaws.com'),
      managedPolicies: policies.map((name) => iam.ManagedPolicy.fromAwsManagedPolicyName(name)),
    });
    Validations.of(role).acknowledge(
      ...policies.map((name) => ({
        id: 'AwsSolutions-IAM4[Policy::arn:<AWS::Partition>:iam::aws:policy/' + name + ']',
        reason: 'AWS maintains this managed policy for this purpose.',
      })),
    );
    const lifecycle = { deleteAfterDays: props.retentionDays };
    const plan = new backup.CfnBackupPlan(this, 'Plan', {
      backupPlan: {
        backupPlanName: uniqueName('-'),
        backupPlanRule: [
          {
            ruleName: 'copies',
            targetBackupVault: vault.ref,
            scheduleExpression: props.schedule,
            startWindowMinutes: props.startMinutes,
            completionWindowMinutes: props.startMinutes + 1440,
            lifecycle,
            ...(props.copyTo && {
              copyActions: [
                {
                  destinationBackupVaultArn:
                    'arn:aws:backup:' + props.copyTo.region + ':' + account + ':backup-vault:' + props.copyTo.vault,
                  lifecycle,
                },
              ],
            }),
          },
        ],
      },
    });
    new backup.CfnBackupSelection(this, 'Selection', {
      backupPlanId: plan.ref,
      backupSelection: {
        selectionName: 'resources',
        iamRoleArn: role.roleArn,
        resources: Object.values(props.resources).flat(),
      },
    });
    if (props.restoreTest === undefined) return;
    const test = new backup.CfnRestoreTestingPlan(this, 'RestoreTest', {
      restoreTestingPlanName: uniqueName('_'),
      scheduleExpression: props.restoreTest,
      recoveryPointSelection: {
        algorithm: 'LATEST_WITHIN_WINDOW',
        includeVaults: [vault.attrBackupVaultArn],
        recoveryPointTypes: ['SNAPSHOT'],
      },
    });
    for (const [type, arns] of Object.entries(props.resources)) {
      const selection = new backup.CfnRestoreTestingSelection(this, 'RestoreTest' + type, {
        restoreTestingSelectionName: type.toLowerCase(),
        restoreTestingPlanName: test.restoreTestingPlanName,
        protectedResourceType: type,
        protectedResourceArns: arns,
        iamRoleArn: role.roleArn,
      });
      selection.addResourceDependency(test);
    }
  }
}
