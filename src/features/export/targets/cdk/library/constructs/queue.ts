import { Duration, RemovalPolicy, Validations } from 'aws-cdk-lib';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import type { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';

export interface QueueProps {
  readonly key: kms.IKey;
  readonly fifo: boolean;
  readonly retention: Duration;
  readonly visibility: Duration;
  /** Receives of a message before it goes to the dead-letter queue. */
  readonly maxReceives: number;
  /** Dead-letter queue. Without it, one is created. */
  readonly deadLetterQueue?: QueueRole;
  /** Keeps the created dead-letter queue and its messages beside `deadLetterQueue`. */
  readonly keepDeadLetters?: boolean;
}

/** The interface of the role `queue`. Its variable for callers is `QUEUE_URL`. */
export interface QueueRole extends ManagedRole {
  readonly queue: sqs.IQueue;
  readonly deadLetters: sqs.IQueue;
  /** ARN of the queue. */
  readonly sourceArn: string;
}

/** An encrypted SQS queue with a dead-letter queue. */
export class Queue extends Managed implements QueueRole {
  readonly queue: sqs.Queue;
  readonly deadLetters: sqs.IQueue;

  constructor(scope: Construct, id: string, props: QueueProps) {
    super(scope, id);
    const common: sqs.QueueProps = {
      ...(props.fifo && {
        fifo: true,
        contentBasedDeduplication: true,
        // High throughput: otherwise a FIFO queue takes 300 calls a second.
        deduplicationScope: sqs.DeduplicationScope.MESSAGE_GROUP,
        fifoThroughputLimit: sqs.FifoThroughputLimit.PER_MESSAGE_GROUP_ID,
      }),
      encryption: sqs.QueueEncryption.KMS,
      encryptionMasterKey: props.key,
      dataKeyReuse: Duration.minutes(5),
      enforceSSL: true,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    };
    this.deadLetters =
      props.deadLetterQueue && !props.keepDeadLetters
        ? props.deadLetterQueue.queue
        : new sqs.Queue(this, 'DeadLetters', { ...common, retentionPeriod: Duration.days(14) });
    this.queue = new sqs.Queue(this, 'Queue', {
      ...common,
      retentionPeriod: props.retention,
      visibilityTimeout: props.visibility,
      receiveMessageWaitTime: Duration.seconds(20),
      deadLetterQueue: { queue: props.deadLetterQueue?.queue ?? this.deadLetters, maxReceiveCount: props.maxReceives },
    });
    if (props.keepDeadLetters) {
      Validations.of(this.deadLetters).acknowledge({ id: 'AwsSolutions-SQS3', reason: 'It holds the earlier dead letters of a queue.' });
    }
    this.key = props.key;
    this.links.QUEUE_URL = this.queue.queueUrl;
    this.arns.push(this.queue.queueArn);
  }

  get sourceArn(): string {
    return this.queue.queueArn;
  }
}
