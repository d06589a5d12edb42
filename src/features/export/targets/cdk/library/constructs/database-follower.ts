import { RemovalPolicy, Validations } from 'aws-cdk-lib';
import * as rds from 'aws-cdk-lib/aws-rds';
import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { copiedSecrets, instanceLogs, instanceSettings, resourceId, secretsAs, type Database, type InstanceProps } from './database';

export interface DatabaseFollowerProps extends InstanceProps {
  /** The source database. Its secrets are replicated to this region. */
  readonly source: Database;
}

/** Cross-region read replicas: one for each shard of a database in another region. They accept writes after a promotion. */
export class DatabaseFollower extends Construct {
  readonly hosts: string[] = [];
  readonly readerHosts = this.hosts;
  readonly identifiers: string[] = [];
  readonly arns: string[] = [];
  readonly resourceIds: string[] = [];
  readonly secrets: secretsmanager.ISecret[] = [];

  constructor(scope: Construct, id: string, props: DatabaseFollowerProps) {
    super(scope, id);
    const common = instanceSettings(this, props);
    props.source.primaries.forEach((primary, index) => {
      const name = 'Follower' + String(index + 1);
      const followerLogs = instanceLogs(this, name, props);
      const follower = new rds.DatabaseInstanceReadReplica(this, name, {
        ...common,
        instanceIdentifier: followerLogs.identifier,
        sourceDatabaseInstance: primary,
        multiAz: props.multiAz && !props.small,
        removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      });
      const instance = follower.node.defaultChild as rds.CfnDBInstance;
      // A replica of an encrypted instance is encrypted. It only sets the KMS key of its own region.
      instance.kmsKeyId = props.key.keyArn;
      // The construct rejects backups for replicas of PostgreSQL. RDS supports them since version 14.
      instance.backupRetentionPeriod = props.backupDays;
      follower.node.addDependency(followerLogs);
      this.hosts.push(follower.dbInstanceEndpointAddress);
      this.identifiers.push(followerLogs.identifier);
      this.arns.push(follower.instanceArn);
      this.resourceIds.push(resourceId(follower));
      Validations.of(follower).acknowledge(
        { id: 'AwsSolutions-RDS2', reason: 'A replica of an encrypted instance is encrypted.' },
        { id: 'AwsSolutions-RDS3', reason: 'The recovery strategy of the design sets the size of this standby.' },
      );
    });
    this.secrets.push(...copiedSecrets(this, props.source));
    Validations.of(this).acknowledge({
      id: 'AwsSolutions-RDS11',
      reason: 'The security group admits only the callers, so the default port is safe.',
    });
  }

  secretsAs(prefix: string): Record<string, secretsmanager.ISecret> {
    return secretsAs(this.secrets, prefix);
  }
}
