import { RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as elasticache from 'aws-cdk-lib/aws-elasticache';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { PASSWORD_LENGTH } from '../constants';
import { Cache, type CacheProps, type CacheRole, groupSettings, type Inherited } from './cache';

export interface GlobalCacheProps extends CacheProps {
  /** The node type before the first resize. ElastiCache rejects a new one for a member, so the datastore then gets `nodeType`. */
  readonly joinedAs?: string;
}

/** The primary cluster of a global datastore. */
export class GlobalCache extends Cache {
  readonly datastoreId: string;

  constructor(scope: Construct, id: string, props: GlobalCacheProps) {
    super(scope, id, { ...props, nodeType: props.joinedAs ?? props.nodeType });
    const datastore = new elasticache.CfnGlobalReplicationGroup(this, 'Datastore', {
      globalReplicationGroupIdSuffix: this.groupId,
      ...(props.joinedAs !== undefined && { cacheNodeType: props.nodeType }),
      members: [{ replicationGroupId: this.groupId, replicationGroupRegion: Stack.of(this).region, role: 'PRIMARY' }],
    });
    this.datastoreId = datastore.attrGlobalReplicationGroupId;
  }
}

export interface CacheReplicaProps extends Omit<CacheProps, Inherited> {
  readonly source: GlobalCache;
}

/** A secondary cluster. It inherits its engine, its node type, its parameters and its encryption, and has its own token. */
export class CacheReplica extends Construct implements CacheRole {
  readonly address: string;
  readonly groupId: string;
  readonly token: secretsmanager.Secret;

  constructor(scope: Construct, id: string, props: CacheReplicaProps) {
    super(scope, id);
    const replicas = props.small ? 0 : props.replicas;
    this.token = new secretsmanager.Secret(this, 'Token', {
      description: 'Token of ' + id,
      encryptionKey: props.key,
      generateSecretString: { excludePunctuation: true, passwordLength: PASSWORD_LENGTH },
    });
    const group = new elasticache.CfnReplicationGroup(this, 'Group', {
      ...groupSettings(props, this.token),
      globalReplicationGroupId: props.source.datastoreId,
      numCacheClusters: 1 + replicas,
      automaticFailoverEnabled: replicas > 0,
    });
    if (props.snapshotDays > 0 || props.holdsData) group.applyRemovalPolicy(RemovalPolicy.SNAPSHOT);
    this.groupId = group.ref;
    this.address = group.attrPrimaryEndPointAddress;
    Validations.of(this).acknowledge(
      { id: 'AwsSolutions-AEC3', reason: 'It inherits the encryption of its primary.' },
      { id: 'AwsSolutions-AEC4', reason: 'It inherits the Multi-AZ setting of its primary.' },
      { id: 'AwsSolutions-AEC5', reason: 'The security group admits only the callers, so the default port is safe.' },
      { id: 'AwsSolutions-AEC6', reason: 'It has a token, and inherits the encryption in transit.' },
      { id: 'AwsSolutions-SMG4', reason: 'Clients must receive a new token first, so rotation is manual.' },
    );
  }
}
