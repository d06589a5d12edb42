import { RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as docdb from 'aws-cdk-lib/aws-docdb';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { RetentionDays } from 'aws-cdk-lib/aws-logs';
import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { copiedSecret } from './copied-secret';
import { DatabaseLogs } from './database-logs';
import { Managed } from './managed';

export interface DocumentsProps {
  readonly subnetIds: string[];
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
  readonly version: string;
  readonly family: string;
  readonly port: number;
  readonly instances: number;
  readonly instanceClass: string;
  readonly backupDays: number;
  readonly parameters: Record<string, string>;
  readonly deletionProtection: boolean;
  readonly logsKey: kms.IKey;
  readonly logRetention: RetentionDays;
  /** The primary cluster in another region. This cluster is read-only until it is promoted. The secret is replicated to this region. */
  readonly source?: Documents;
  /** Regions with a secondary cluster, each with the KMS key for its replica of the secret. */
  readonly secretReplicas?: secretsmanager.ReplicaRegion[];
}

/** An encrypted DocumentDB cluster with its password in a secret. The L2 construct is not used, because its `connections` let other constructs open the port. */
export class Documents extends Managed {
  readonly clusterId: string;
  /** Identifier of the global cluster, which connects it with its secondary clusters. */
  readonly globalId?: string;
  readonly credentials: secretsmanager.ISecret;

  constructor(scope: Construct, id: string, props: DocumentsProps) {
    super(scope, id);
    const subnets = new docdb.CfnDBSubnetGroup(this, 'Subnets', {
      dbSubnetGroupDescription: 'Subnets of ' + id,
      subnetIds: props.subnetIds,
    });
    const parameters = new docdb.CfnDBClusterParameterGroup(this, 'Parameters', {
      family: props.family,
      description: 'Settings of ' + id,
      parameters: props.parameters,
    });
    const credentials = props.source
      ? copiedSecret(this, 'Credentials', props.source.credentials)
      : this.masterUser(props.key, props.secretReplicas ?? []);
    this.credentials = credentials;
    const enableCloudwatchLogsExports = ['audit', 'profiler'];
    const clusterLogs = new DatabaseLogs(this, 'Cluster', {
      ...props,
      service: 'docdb',
      logs: enableCloudwatchLogsExports,
    });
    const cluster = new docdb.CfnDBCluster(this, 'Cluster', {
      dbClusterIdentifier: clusterLogs.identifier,
      engineVersion: props.version,
      port: props.port,
      // A secondary cluster has the users of its primary cluster.
      ...(props.source
        ? { globalClusterIdentifier: props.source.globalId }
        : {
            masterUsername: credentials.secretValueFromJson('username').unsafeUnwrap(),
            masterUserPassword: credentials.secretValueFromJson('password').unsafeUnwrap(),
          }),
      dbSubnetGroupName: subnets.ref,
      dbClusterParameterGroupName: parameters.ref,
      vpcSecurityGroupIds: [props.securityGroup.securityGroupId],
      storageEncrypted: true,
      kmsKeyId: props.key.keyArn,
      backupRetentionPeriod: props.backupDays,
      deletionProtection: props.deletionProtection,
      enableCloudwatchLogsExports,
    });
    cluster.applyRemovalPolicy(props.source ? RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE : RemovalPolicy.SNAPSHOT);
    cluster.node.addDependency(clusterLogs);
    const instances = Array.from(
      { length: props.instances },
      (_, index) =>
        new docdb.CfnDBInstance(this, 'Instance' + String(index + 1), {
          dbClusterIdentifier: cluster.ref,
          dbInstanceClass: props.instanceClass,
          autoMinorVersionUpgrade: true,
        }),
    );
    this.clusterId = cluster.ref;
    const { region, account } = Stack.of(this);
    const arn = 'arn:aws:rds:' + region + ':' + account + ':cluster:' + cluster.ref;
    this.resources.push(arn);
    if (props.secretReplicas) {
      // It inherits the encryption of its first cluster and rejects a setting of its own.
      const globalCluster = new docdb.CfnGlobalCluster(this, 'Global', {
        globalClusterIdentifier: clusterLogs.identifier,
        sourceDbClusterIdentifier: arn,
        deletionProtection: props.deletionProtection,
      });
      // AWS rejects the deletion of a global cluster that has members.
      globalCluster.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
      globalCluster.node.addDependency(...instances);
      this.globalId = globalCluster.ref;
    }
    this.links.HOST = cluster.attrEndpoint;
    this.links.PORT = String(props.port);
    this.links.READER_HOST = cluster.attrReadEndpoint;
    this.secrets.CREDENTIALS = credentials;
    Validations.of(cluster).acknowledge(
      { id: 'AwsSolutions-DOC2', reason: 'The security group admits only the callers, so the default port is safe.' },
      {
        id: 'AwsSolutions-DOC3',
        reason: 'The user name and password come from a secret. The rule cannot resolve references.',
      },
      ...['authenticate', 'createIndex', 'dropCollection'].map((event) => ({
        id: 'AwsSolutions-DOC5[LogExport::' + event + ']',
        reason: 'The audit log has this event, and is exported.',
      })),
    );
  }

  /** The master user of a cluster, and its password. */
  private masterUser(encryptionKey: kms.IKey, secretReplicas: secretsmanager.ReplicaRegion[]): secretsmanager.ISecret {
    const secret = new docdb.DatabaseSecret(this, 'Credentials', { username: 'app', encryptionKey });
    // CloudFormation deletes a secret without a recovery window. The final snapshot still needs its password.
    secret.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    for (const copy of secretReplicas) secret.addReplicaRegion(copy.region, copy.encryptionKey);
    Validations.of(secret).acknowledge({
      id: 'AwsSolutions-SMG4',
      reason: 'Callers must receive a new password first, so rotation is manual.',
    });
    return secret;
  }
}
