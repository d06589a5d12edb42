import { RemovalPolicy, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as elasticache from 'aws-cdk-lib/aws-elasticache';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { PASSWORD_LENGTH } from '../constants';

export interface CacheProps {
  readonly description: string;
  readonly subnetGroup: elasticache.CfnSubnetGroup;
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
  readonly version: string;
  readonly family: string;
  readonly nodeType: string;
  readonly port: number;
  readonly shards: number;
  /** Cluster mode. It is fixed when the cache is created. */
  readonly clustered: boolean;
  readonly replicas: number;
  readonly multiAz: boolean;
  /** Creates no replicas. */
  readonly small?: boolean;
  readonly parameters: Record<string, string>;
  /** Snapshot retention in days. With 0, no snapshots are taken. */
  readonly snapshotDays: number;
  /** Takes a final snapshot of a group without daily ones, such as that of a job queue. */
  readonly holdsData?: boolean;
}

/** The props that a secondary group takes from its primary. */
export type Inherited = 'version' | 'family' | 'nodeType' | 'shards' | 'clustered' | 'parameters';

/** The interface of the role `cache`. */
export interface CacheRole extends Construct {
  /** Host name, without the port. */
  readonly address: string;
  /** ID of the replication group, for alarms. */
  readonly groupId: string;
  readonly token: secretsmanager.ISecret;
}

/** The settings of every replication group, also of a secondary one in another region. */
export function groupSettings(props: Omit<CacheProps, Inherited>, token: secretsmanager.ISecret): elasticache.CfnReplicationGroupProps {
  return {
    replicationGroupDescription: props.description,
    port: props.port,
    cacheSubnetGroupName: props.subnetGroup.ref,
    securityGroupIds: [props.securityGroup.securityGroupId],
    kmsKeyId: props.key.keyArn,
    multiAzEnabled: props.multiAz && !props.small,
    authToken: token.secretValue.unsafeUnwrap(),
    snapshotRetentionLimit: props.snapshotDays,
    // The design sets the version.
    autoMinorVersionUpgrade: false,
  };
}

/** An encrypted Valkey replication group. Clients authenticate with a token. */
export class Cache extends Construct implements CacheRole {
  readonly address: string;
  /** ID of the replication group. The IDs of its nodes begin with it. */
  readonly groupId: string;
  readonly token: secretsmanager.Secret;

  constructor(scope: Construct, id: string, props: CacheProps) {
    super(scope, id);
    const replicas = props.small ? 0 : props.replicas;
    this.token = new secretsmanager.Secret(this, 'Token', {
      description: 'Token of ' + id,
      encryptionKey: props.key,
      generateSecretString: { excludePunctuation: true, passwordLength: PASSWORD_LENGTH },
    });
    const parameters = new elasticache.CfnParameterGroup(this, 'Parameters', {
      cacheParameterGroupFamily: props.family,
      description: 'Settings of ' + id,
      properties: props.parameters,
    });
    const group = new elasticache.CfnReplicationGroup(this, 'Group', {
      ...groupSettings(props, this.token),
      engine: 'valkey',
      engineVersion: props.version,
      cacheNodeType: props.nodeType,
      cacheParameterGroupName: parameters.ref,
      transitEncryptionEnabled: true,
      transitEncryptionMode: 'required',
      atRestEncryptionEnabled: true,
      ...(props.clustered ? { numNodeGroups: props.shards, replicasPerNodeGroup: replicas } : { numCacheClusters: 1 + replicas }),
      ...(props.nodeType.includes('.r6gd.') && { dataTieringEnabled: true }),
      automaticFailoverEnabled: replicas > 0 || props.clustered,
    });
    // Without this policy, another number of shards replaces the group.
    if (props.clustered) group.cfnOptions.updatePolicy = { useOnlineResharding: true };
    if (props.snapshotDays > 0 || props.holdsData) group.applyRemovalPolicy(RemovalPolicy.SNAPSHOT);
    this.groupId = group.ref;
    this.address = props.clustered ? group.attrConfigurationEndPointAddress : group.attrPrimaryEndPointAddress;
    Validations.of(this).acknowledge(
      { id: 'AwsSolutions-AEC5', reason: 'The security group admits only the callers, so the default port is safe.' },
      { id: 'AwsSolutions-SMG4', reason: 'Clients must receive a new token first, so rotation is manual.' },
    );
    if (!props.multiAz || props.small) {
      Validations.of(this).acknowledge({
        id: 'AwsSolutions-AEC4',
        reason: 'Its nodes are in a single zone, as in the design or in a small environment.',
      });
    }
  }
}
