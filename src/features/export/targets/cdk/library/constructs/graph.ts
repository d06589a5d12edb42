import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { RetentionDays } from 'aws-cdk-lib/aws-logs';
import * as neptune from 'aws-cdk-lib/aws-neptune';
import type { Construct } from 'constructs';
import { accountInFindings } from './account';
import { DatabaseLogs } from './database-logs';
import { Managed } from './managed';

export interface GraphProps {
  readonly subnetIds: string[];
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
  readonly version: string;
  readonly family: string;
  readonly port: number;
  readonly instances: number;
  readonly instanceClass: string;
  readonly backupDays: number;
  readonly deletionProtection: boolean;
  readonly logsKey: kms.IKey;
  readonly logRetention: RetentionDays;
  /** The primary cluster in another region. This cluster is read-only until it is promoted. */
  readonly source?: Graph;
  /** True if other regions have secondary clusters. */
  readonly hasSecondaries?: boolean;
}

/** An encrypted Neptune cluster. Clients authenticate with IAM. The CDK has no L2 construct for Neptune. */
export class Graph extends Managed {
  readonly clusterId: string;
  /** Identifier of the global cluster, which connects it with its secondary clusters. */
  readonly globalId?: string;

  constructor(scope: Construct, id: string, props: GraphProps) {
    super(scope, id);
    const subnets = new neptune.CfnDBSubnetGroup(this, 'Subnets', {
      dbSubnetGroupDescription: 'Subnets of ' + id,
      subnetIds: props.subnetIds,
    });
    const parameters = new neptune.CfnDBClusterParameterGroup(this, 'Parameters', {
      family: props.family,
      description: 'Settings of ' + id,
      parameters: { neptune_enable_audit_log: 1 },
    });
    const enableCloudwatchLogsExports = ['audit'];
    const clusterLogs = new DatabaseLogs(this, 'Cluster', {
      ...props,
      service: 'neptune',
      logs: enableCloudwatchLogsExports,
    });
    const cluster = new neptune.CfnDBCluster(this, 'Cluster', {
      dbClusterIdentifier: clusterLogs.identifier,
      engineVersion: props.version,
      dbPort: props.port,
      globalClusterIdentifier: props.source?.globalId,
      dbSubnetGroupName: subnets.ref,
      dbClusterParameterGroupName: parameters.ref,
      vpcSecurityGroupIds: [props.securityGroup.securityGroupId],
      iamAuthEnabled: true,
      storageEncrypted: true,
      kmsKeyId: props.key.keyArn,
      backupRetentionPeriod: props.backupDays,
      deletionProtection: props.deletionProtection,
      copyTagsToSnapshot: true,
      enableCloudwatchLogsExports,
    });
    cluster.applyRemovalPolicy(props.source ? RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE : RemovalPolicy.SNAPSHOT);
    cluster.node.addDependency(clusterLogs);
    const instances = Array.from(
      { length: props.instances },
      (_, index) =>
        new neptune.CfnDBInstance(this, 'Instance' + String(index + 1), {
          dbClusterIdentifier: cluster.ref,
          dbInstanceClass: props.instanceClass,
          dbSubnetGroupName: subnets.ref,
          publiclyAccessible: false,
          autoMinorVersionUpgrade: true,
        }),
    );
    this.clusterId = cluster.ref;
    const { region, account } = Stack.of(this);
    const arn = 'arn:aws:rds:' + region + ':' + account + ':cluster:' + cluster.ref;
    this.resources.push(arn);
    if (props.hasSecondaries) {
      // It inherits the encryption of its first cluster and rejects a setting of its own.
      const globalCluster = new neptune.CfnGlobalCluster(this, 'Global', {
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
    const resource = this.exported('Resource', cluster.attrClusterResourceId);
    const start = 'arn:aws:neptune-db:' + region + ':';
    this.arns.push(start + account + ':' + resource.token + '/*');
    this.wildcards[start + accountInFindings(this) + ':' + resource.name + '/*'] = 'Permissions of Neptune apply to a whole cluster.';
  }
}
