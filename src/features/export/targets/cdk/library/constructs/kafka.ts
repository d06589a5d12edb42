import { Fn, Names, RemovalPolicy, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as msk from 'aws-cdk-lib/aws-msk';
import * as cr from 'aws-cdk-lib/custom-resources';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface TopicProps {
  readonly partitions: number;
  /** Replicas of each partition. */
  readonly replication: number;
  readonly settings: Record<string, string>;
}

export interface KafkaProps {
  readonly version: string;
  readonly brokers: number;
  readonly instanceType: string;
  /** Storage of each broker, in GiB. */
  readonly storage: number;
  readonly vpc: ec2.IVpc;
  readonly availabilityZones: string[];
  readonly securityGroup: ec2.ISecurityGroup;
  readonly settings: Record<string, string>;
  /** Topics by name. */
  readonly topics: Record<string, TopicProps>;
  readonly key: kms.IKey;
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/** An encrypted MSK cluster. Clients authenticate with IAM. The CDK has no stable L2 construct for MSK. */
export class Kafka extends Managed {
  readonly clusterName: string;
  readonly sourceArn: string;
  private readonly topics = new Map<string, msk.CfnTopic>();

  constructor(scope: Construct, id: string, props: KafkaProps) {
    super(scope, id);
    const logGroup = new logs.LogGroup(this, 'Logs', {
      retention: props.logRetention,
      encryptionKey: props.logsKey,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    const clusterName = Names.uniqueResourceName(this, {
      maxLength: 64,
      separator: '-',
      allowedSpecialCharacters: '-',
    });
    const configuration = new msk.CfnConfiguration(this, 'Settings', {
      name: clusterName,
      description: 'Settings of ' + id,
      serverProperties: Object.entries(props.settings)
        .map(([name, value]) => name + ' = ' + value)
        .join('\n'),
    });
    this.clusterName = clusterName;
    const cluster = new msk.CfnCluster(this, 'Cluster', {
      clusterName,
      kafkaVersion: props.version,
      numberOfBrokerNodes: props.brokers,
      enhancedMonitoring: 'PER_TOPIC_PER_BROKER',
      configurationInfo: { arn: configuration.attrArn, revision: configuration.attrLatestRevisionRevision },
      brokerNodeGroupInfo: {
        instanceType: props.instanceType,
        clientSubnets: props.vpc.selectSubnets({
          subnetGroupName: 'isolated',
          availabilityZones: props.availabilityZones,
        }).subnetIds,
        securityGroups: [props.securityGroup.securityGroupId],
        storageInfo: { ebsStorageInfo: { volumeSize: props.storage } },
      },
      clientAuthentication: { unauthenticated: { enabled: false }, sasl: { iam: { enabled: true } } },
      encryptionInfo: {
        encryptionAtRest: { dataVolumeKmsKeyId: props.key.keyArn },
        encryptionInTransit: { clientBroker: 'TLS', inCluster: true },
      },
      openMonitoring: {
        prometheus: { jmxExporter: { enabledInBroker: true }, nodeExporter: { enabledInBroker: true } },
      },
      loggingInfo: { brokerLogs: { cloudWatchLogs: { enabled: true, logGroup: logGroup.logGroupName } } },
    });
    cluster.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    for (const [topicName, { partitions, replication, settings }] of Object.entries(props.topics)) {
      const topic = new msk.CfnTopic(this, 'Topic-' + topicName, {
        clusterArn: cluster.attrArn,
        topicName,
        partitionCount: partitions,
        replicationFactor: replication,
        configs: Fn.base64(JSON.stringify(settings)),
      });
      topic.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
      this.topics.set(topicName, topic);
    }
    this.sourceArn = cluster.attrArn;
    this.links.ADDRESS = this.brokersOf(cluster);
    this.links.CLUSTER_ARN = cluster.attrArn;
    this.arns.push(cluster.attrArn);
    this.grantNamed('kafka', 'topic/' + clusterName + '/*', 'Applications can create further topics.');
    this.grantNamed('kafka', 'group/' + clusterName + '/*', 'The application chooses the names of consumer groups.');
  }

  /** The addresses of brokers. CloudFormation has no attribute for them, so a custom resource asks MSK. */
  private brokersOf(cluster: msk.CfnCluster): string {
    const lookup = new cr.AwsCustomResource(this, 'Brokers', {
      onUpdate: {
        service: 'Kafka',
        action: 'getBootstrapBrokers',
        parameters: { ClusterArn: cluster.attrArn },
        physicalResourceId: cr.PhysicalResourceId.of('brokers'),
      },
      policy: cr.AwsCustomResourcePolicy.fromSdkCalls({ resources: [cluster.attrArn] }),
      installLatestAwsSdk: false,
    });
    Validations.of(lookup.grantPrincipal as iam.Role).acknowledge({
      id: 'AwsSolutions-IAM4[Policy::arn:<AWS::Partition>:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]',
      reason: 'The function of the CDK for custom resources writes its logs with this policy.',
    });
    return lookup.getResponseField('BootstrapBrokerStringSaslIam');
  }

  /** A topic as the destination of messages that a function could not process. */
  destination(name: string): { readonly topicName: string; readonly topicArn: string } {
    const topic = this.topics.get(name);
    if (!topic) throw new Error('The cluster has no topic ' + name);
    return { topicName: name, topicArn: topic.attrTopicArn };
  }
}
