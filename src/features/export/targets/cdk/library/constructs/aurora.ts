import { Duration, RemovalPolicy, Validations } from 'aws-cdk-lib';
import * as rds from 'aws-cdk-lib/aws-rds';
import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { MONITORING_INTERVAL_SECONDS } from '../constants';
import { PUNCTUATION, retainSecret, secretsAs, type DatabaseProps } from './database';
import { DatabaseLogs } from './database-logs';

export interface AuroraProps extends Omit<DatabaseProps, 'engine' | 'multiAz' | 'allocatedStorage' | 'firstShard'> {
  readonly engine: rds.IClusterEngine;
  /** The range of ACUs of Serverless v2. It replaces the instance type. */
  readonly capacity?: { readonly min: number; readonly max: number };
}

/** A relational database on Aurora: a cluster with a writer and its readers for each shard. */
export class Aurora extends Construct {
  /** The endpoints of the clusters, which follow their failovers. */
  readonly hosts: string[] = [];
  readonly readerHosts: string[] = [];
  /** The instances that start as writers. */
  readonly identifiers: string[] = [];
  readonly readerIdentifiers: string[] = [];
  readonly arns: string[] = [];
  readonly resourceIds: string[] = [];
  /** User name and password of each shard. */
  readonly secrets: secretsmanager.ISecret[] = [];

  constructor(scope: Construct, id: string, props: AuroraProps) {
    super(scope, id);
    const parameterGroup = new rds.ParameterGroup(this, 'ClusterParameters', {
      engine: props.engine,
      description: 'Settings of ' + id,
      parameters: props.parameters,
    });
    const instance = (name: string, instanceIdentifier: string): rds.IClusterInstance => {
      const options = {
        instanceIdentifier,
        publiclyAccessible: false,
        autoMinorVersionUpgrade: true,
        enablePerformanceInsights: props.insightsDays !== undefined,
        ...(props.insightsDays !== undefined && {
          performanceInsightEncryptionKey: props.key,
          performanceInsightRetention: props.insightsDays as rds.PerformanceInsightRetention,
        }),
      };
      return props.capacity
        ? rds.ClusterInstance.serverlessV2(name, { ...options, scaleWithWriter: true })
        : rds.ClusterInstance.provisioned(name, { ...options, instanceType: props.instanceType });
    };

    for (let shard = 1; shard <= props.shards; shard++) {
      const name = 'Cluster' + shard;
      const logs = new DatabaseLogs(this, name, { ...props, service: 'rds/cluster' });
      const readers = Array.from(
        { length: props.small ? 0 : props.replicas },
        (_, index) => logs.identifier + '-reader' + String(index + 1),
      );
      const cluster = new rds.DatabaseCluster(this, name, {
        clusterIdentifier: logs.identifier,
        engine: props.engine,
        writer: instance('Writer', logs.identifier),
        readers: readers.map((identifier, index) => instance('Reader' + String(index + 1), identifier)),
        serverlessV2MinCapacity: props.capacity?.min,
        serverlessV2MaxCapacity: props.capacity?.max,
        vpc: props.vpc,
        subnetGroup: props.subnetGroup,
        securityGroups: [props.securityGroup],
        port: props.port,
        parameterGroup,
        defaultDatabaseName: props.databaseName,
        // RDS would rotate a managed password every week, but containers read the password only when they start.
        credentials: rds.Credentials.fromGeneratedSecret(props.username, {
          encryptionKey: props.key,
          replicaRegions: props.secretReplicas,
          ...(props.plainPassword && { excludeCharacters: PUNCTUATION }),
        }),
        iamAuthentication: props.iamAuthentication,
        storageEncrypted: true,
        storageEncryptionKey: props.key,
        backup: { retention: Duration.days(props.backupDays) },
        cloudwatchLogsExports: props.logs,
        monitoringInterval: Duration.seconds(MONITORING_INTERVAL_SECONDS),
        monitoringRole: props.monitoringRole,
        deletionProtection: props.deletionProtection,
        removalPolicy: RemovalPolicy.SNAPSHOT,
      });
      cluster.node.addDependency(logs);
      retainSecret(cluster);
      this.hosts.push(cluster.clusterEndpoint.hostname);
      this.readerHosts.push(cluster.clusterReadEndpoint.hostname);
      this.identifiers.push(logs.identifier);
      this.readerIdentifiers.push(...readers);
      this.arns.push(cluster.clusterArn);
      this.resourceIds.push(cluster.clusterResourceIdentifier);
      if (cluster.secret) this.secrets.push(cluster.secret);
    }
    Validations.of(this).acknowledge(
      { id: 'AwsSolutions-RDS11', reason: 'The security group admits only the callers, so the default port is safe.' },
      { id: 'AwsSolutions-RDS14', reason: 'Backups restore any point in time, so Backtrack is not needed.' },
      { id: 'AwsSolutions-SMG4', reason: 'Callers must receive a new password first, so rotation is manual.' },
    );
  }

  secretsAs(prefix: string): Record<string, secretsmanager.ISecret> {
    return secretsAs(this.secrets, prefix);
  }
}
