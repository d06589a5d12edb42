import { Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as sns from 'aws-cdk-lib/aws-sns';
import type { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';
import type { QueueRole } from './queue';

export interface TopicProps {
  readonly key: kms.IKey;
  readonly fifo: boolean;
  readonly queues: QueueRole[];
  /** The queues among them that get the notification of SNS around each message. */
  readonly enveloped?: QueueRole[];
}

/** The interface of the role `topic`. Its variable for callers is `TOPIC_ARN`. */
export interface TopicRole extends ManagedRole {
  readonly topicArn: string;
}

/** An encrypted SNS topic that copies each message to the queue of each consumer. */
export class Topic extends Managed implements TopicRole {
  readonly topicArn: string;

  constructor(scope: Construct, id: string, props: TopicProps) {
    super(scope, id);
    const topic = new sns.Topic(this, 'Topic', {
      masterKey: props.key,
      enforceSSL: true,
      ...(props.fifo && { fifo: true, contentBasedDeduplication: true, fifoThroughputScope: sns.FifoThroughputScope.MESSAGE_GROUP }),
    });
    const allow = (actions: string[], resource: string, source: string): iam.PolicyStatement =>
      new iam.PolicyStatement({
        principals: [new iam.ServicePrincipal('sns.amazonaws.com')],
        actions,
        resources: [resource],
        conditions: { ArnLike: { 'aws:SourceArn': source } },
      });
    // The key is in an earlier stack, so it cannot name the topic, as `SqsSubscription` would make it do.
    const { region, account } = Stack.of(this);
    props.key.addToResourcePolicy(allow(['kms:Decrypt', 'kms:GenerateDataKey*'], '*', 'arn:aws:sns:' + region + ':' + account + ':*'));
    for (const { queue, node } of props.queues) {
      queue.addToResourcePolicy(allow(['sqs:SendMessage'], queue.queueArn, topic.topicArn));
      const subscription = new sns.Subscription(this, 'To' + node.id, {
        topic,
        protocol: sns.SubscriptionProtocol.SQS,
        endpoint: queue.queueArn,
        rawMessageDelivery: !props.enveloped?.some((each) => each.queue === queue),
      });
      subscription.node.addDependency(queue.node.findChild('Policy'));
    }
    this.key = props.key;
    this.topicArn = topic.topicArn;
    this.links.TOPIC_ARN = topic.topicArn;
    this.arns.push(topic.topicArn);
  }
}
