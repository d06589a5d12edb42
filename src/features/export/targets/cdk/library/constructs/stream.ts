import { Duration, RemovalPolicy, Validations } from 'aws-cdk-lib';
import * as kinesis from 'aws-cdk-lib/aws-kinesis';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface StreamProps {
  readonly key: kms.IKey;
  readonly shards: number;
  readonly retention: Duration;
  /** Creates a queue for the positions of records that functions could not process. */
  readonly deadLetters?: boolean;
}

/** An encrypted Kinesis data stream. */
export class Stream extends Managed {
  readonly sourceArn: string;
  readonly streamName: string;
  readonly deadLetters?: sqs.Queue;

  constructor(scope: Construct, id: string, props: StreamProps) {
    super(scope, id);
    const stream = new kinesis.Stream(this, 'Stream', {
      streamMode: kinesis.StreamMode.PROVISIONED,
      shardCount: props.shards,
      retentionPeriod: props.retention,
      encryption: kinesis.StreamEncryption.KMS,
      encryptionKey: props.key,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    Validations.of(stream).acknowledge({
      id: 'AwsSolutions-KDS3',
      reason: 'A customer managed key controls who can read the stream.',
    });
    if (props.deadLetters) {
      this.deadLetters = new sqs.Queue(this, 'DeadLetters', {
        encryptionMasterKey: props.key,
        dataKeyReuse: Duration.minutes(5),
        enforceSSL: true,
        retentionPeriod: Duration.days(14),
        removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      });
      Validations.of(this.deadLetters).acknowledge({ id: 'AwsSolutions-SQS3', reason: 'It is the dead-letter queue of a stream.' });
    }
    this.streamName = stream.streamName;
    this.sourceArn = stream.streamArn;
    this.key = props.key;
    this.links.STREAM = stream.streamName;
    this.arns.push(stream.streamArn);
  }
}
