import { Duration, RemovalPolicy, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { RetentionDays } from 'aws-cdk-lib/aws-logs';
import * as rds from 'aws-cdk-lib/aws-rds';
import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { MONITORING_INTERVAL_SECONDS } from '../constants';
import { copiedSecret } from './copied-secret';
import { DatabaseLogs } from './database-logs';

export const PUNCTUATION = ' !"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~';

/** Settings of the instances of a database, in its own region and in others. */
export interface InstanceProps {
  readonly vpc: ec2.IVpc;
  readonly subnetGroup: rds.ISubnetGroup;
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
  readonly monitoringRole: iam.IRole;
  readonly engine: rds.IInstanceEngine;
  readonly instanceType: ec2.InstanceType;
  readonly port: number;
  readonly multiAz: boolean;
  /** Creates no standbys and no read replicas. */
  readonly small?: boolean;
  readonly maxAllocatedStorage?: number;
  readonly backupDays: number;
  readonly parameters: Record<string, string>;
  readonly logs: string[];
  readonly logsKey: kms.IKey;
  readonly logRetention: RetentionDays;
  readonly iamAuthentication: boolean;
  /** Retention of Performance Insights, in days. Without it, Performance Insights is off. */
  readonly insightsDays?: number;
  readonly deletionProtection: boolean;
}

export interface DatabaseProps extends InstanceProps {
  readonly licenseModel?: rds.LicenseModel;
  readonly databaseName?: string;
  readonly username: string;
  /** Generates a password for a URL. A change of this setting replaces the password. */
  readonly plainPassword?: boolean;
  /** Regions that the secrets are replicated to, each with its KMS key. */
  readonly secretReplicas?: secretsmanager.ReplicaRegion[];
  readonly shards: number;
  /** Construct ID of the first shard. Another ID would replace its instances. */
  readonly firstShard: string;
  readonly replicas: number;
  readonly allocatedStorage: number;
}

/** Common settings of primaries, read replicas and cross-region replicas. */
export function instanceSettings(scope: Construct, props: InstanceProps) {
  return {
    vpc: props.vpc,
    subnetGroup: props.subnetGroup,
    securityGroups: [props.securityGroup],
    instanceType: props.instanceType,
    port: props.port,
    parameterGroup: new rds.ParameterGroup(scope, 'Parameters', {
      engine: props.engine,
      description: 'Settings of ' + scope.node.id,
      parameters: props.parameters,
    }),
    storageType: rds.StorageType.GP3,
    maxAllocatedStorage: props.maxAllocatedStorage,
    iamAuthentication: props.iamAuthentication,
    publiclyAccessible: false,
    autoMinorVersionUpgrade: true,
    copyTagsToSnapshot: true,
    deletionProtection: props.deletionProtection,
    cloudwatchLogsExports: props.logs,
    monitoringInterval: Duration.seconds(MONITORING_INTERVAL_SECONDS),
    monitoringRole: props.monitoringRole,
    enablePerformanceInsights: props.insightsDays !== undefined,
    ...(props.insightsDays !== undefined && {
      performanceInsightEncryptionKey: props.key,
      performanceInsightRetention: props.insightsDays as rds.PerformanceInsightRetention,
    }),
  };
}

/** The identifier and the log groups of an instance. */
export function instanceLogs(scope: Construct, id: string, props: InstanceProps): DatabaseLogs {
  return new DatabaseLogs(scope, id, { ...props, service: 'rds/instance' });
}

/** The resource ID of an instance, which IAM policies for logins refer to. */
export function resourceId(instance: rds.IDatabaseInstance): string {
  return (instance.node.defaultChild as rds.CfnDBInstance).attrDbiResourceId;
}

/** CloudFormation deletes a secret without a recovery window. The final snapshot of a database still needs its password. */
export function retainSecret(database: rds.DatabaseInstance | rds.DatabaseCluster): void {
  for (const child of database.node.children) {
    if (child instanceof rds.DatabaseSecret) child.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
  }
}

/** Secrets by the name of their environment variable: one for each shard. */
export function secretsAs(secrets: secretsmanager.ISecret[], prefix: string): Record<string, secretsmanager.ISecret> {
  const name = (index: number): string => (secrets.length === 1 ? '' : '_' + String(index + 1));
  return Object.fromEntries(secrets.map((secret, index) => [prefix + name(index) + '_CREDENTIALS', secret]));
}

/** The replicas of a database's secrets in the region of a scope. */
export function copiedSecrets(scope: Construct, database: Pick<Database, 'secrets'>): secretsmanager.ISecret[] {
  return database.secrets.map((secret, index) => copiedSecret(scope, 'Secret' + String(index + 1), secret));
}

/** The interface of the role `sql_database`. Lists are in the order of the shards. */
export interface DatabaseRole extends Construct {
  readonly primaries: rds.DatabaseInstance[];
  readonly hosts: string[];
  readonly identifiers: string[];
  readonly arns: string[];
  /** Resource IDs of all instances, for logins with IAM tokens. */
  readonly resourceIds: string[];
  /** The read replicas, or the primaries without any. */
  readonly readerHosts: string[];
  readonly readerIdentifiers: string[];
  /** JSON with `username` and `password`. */
  readonly secrets: secretsmanager.ISecret[];
  /** The secrets as `PREFIX_CREDENTIALS`, or as `PREFIX_1_CREDENTIALS` and so on for several shards. */
  secretsAs(prefix: string): Record<string, secretsmanager.ISecret>;
}

/** A relational database: a primary and its read replicas for each shard. */
export class Database extends Construct implements DatabaseRole {
  readonly primaries: rds.DatabaseInstance[] = [];
  readonly hosts: string[] = [];
  readonly identifiers: string[] = [];
  readonly arns: string[] = [];
  /** Resource IDs of all instances, including read replicas. */
  readonly resourceIds: string[] = [];
  readonly readerHosts: string[] = [];
  readonly readerIdentifiers: string[] = [];
  /** User name and password of each shard. */
  readonly secrets: secretsmanager.ISecret[] = [];

  constructor(scope: Construct, id: string, props: DatabaseProps) {
    super(scope, id);
    const common = instanceSettings(this, props);
    const multiAz = props.multiAz && !props.small;
    const replicas = props.small ? 0 : props.replicas;

    for (let shard = 1; shard <= props.shards; shard++) {
      const name = shard === 1 ? props.firstShard : 'Shard' + shard;
      const primaryLogs = instanceLogs(this, name, props);
      const primary = new rds.DatabaseInstance(this, name, {
        ...common,
        instanceIdentifier: primaryLogs.identifier,
        engine: props.engine,
        allowMajorVersionUpgrade: true,
        licenseModel: props.licenseModel,
        databaseName: props.databaseName,
        // RDS would rotate a managed password every week, but containers read the password only when they start.
        credentials: rds.Credentials.fromGeneratedSecret(props.username, {
          encryptionKey: props.key,
          replicaRegions: props.secretReplicas,
          ...(props.plainPassword && { excludeCharacters: PUNCTUATION }),
        }),
        multiAz,
        allocatedStorage: props.allocatedStorage,
        storageEncrypted: true,
        storageEncryptionKey: props.key,
        backupRetention: Duration.days(props.backupDays),
        removalPolicy: RemovalPolicy.SNAPSHOT,
      });
      primary.node.addDependency(primaryLogs);
      retainSecret(primary);
      this.primaries.push(primary);
      this.hosts.push(primary.dbInstanceEndpointAddress);
      this.identifiers.push(primaryLogs.identifier);
      this.arns.push(primary.instanceArn);
      this.resourceIds.push(resourceId(primary));
      if (primary.secret) this.secrets.push(primary.secret);
      for (let number = 1; number <= replicas; number++) {
        const replicaLogs = instanceLogs(this, name + 'Replica' + number, props);
        const replica = new rds.DatabaseInstanceReadReplica(this, name + 'Replica' + number, {
          ...common,
          instanceIdentifier: replicaLogs.identifier,
          sourceDatabaseInstance: primary,
          // Its data is also in the primary, so the design can remove it.
          deletionProtection: false,
          removalPolicy: RemovalPolicy.DESTROY,
        });
        replica.node.addDependency(replicaLogs);
        this.readerHosts.push(replica.dbInstanceEndpointAddress);
        this.readerIdentifiers.push(replicaLogs.identifier);
        this.resourceIds.push(resourceId(replica));
        Validations.of(replica).acknowledge(
          { id: 'AwsSolutions-RDS2', reason: 'A read replica of an encrypted primary is encrypted.' },
          { id: 'AwsSolutions-RDS3', reason: 'A read replica needs no standby: clients can read from another instance.' },
          { id: 'AwsSolutions-RDS10', reason: 'The data of a read replica is in its primary, which is protected.' },
        );
      }
    }
    Validations.of(this).acknowledge(
      { id: 'AwsSolutions-RDS11', reason: 'The security group admits only the callers, so the default port is safe.' },
      { id: 'AwsSolutions-SMG4', reason: 'Callers must receive a new password first, so rotation is manual.' },
    );
    // Without read replicas, clients read from the primary.
    if (replicas === 0) this.readerHosts.push(...this.hosts);
    if (!multiAz) {
      Validations.of(this).acknowledge({
        id: 'AwsSolutions-RDS3',
        reason: 'It has no standby, as in the design or in a small environment.',
      });
    }
  }

  secretsAs(prefix: string): Record<string, secretsmanager.ISecret> {
    return secretsAs(this.secrets, prefix);
  }
}
