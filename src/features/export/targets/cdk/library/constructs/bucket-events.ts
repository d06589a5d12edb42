import * as events from 'aws-cdk-lib/aws-events';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';

export interface BucketEventsProps {
  readonly bucket: ManagedRole;
  /** Start of the names of the objects. Default: all objects. */
  readonly prefix?: string;
  /** In place of a prefix: patterns of EventBridge, one of which a name must match. */
  readonly keys?: Record<string, string>[];
  /** A function, a queue, a topic or a stream. */
  readonly target: ManagedRole;
  /** IAM action on the target. */
  readonly action: string;
  /** Message group ID, for a FIFO queue. */
  readonly messageGroup?: string;
  /** Rewrites each event, such as into the `Records` of S3. Default: the target gets the event of EventBridge. */
  readonly input?: events.CfnRule.InputTransformerProperty;
}

/** An EventBridge rule that passes the changes of a bucket to one target. Its role leaves the policies in other stacks as they are. */
export class BucketEvents extends Construct {
  constructor(scope: Construct, id: string, { bucket, prefix, keys, target, action, messageGroup, input }: BucketEventsProps) {
    super(scope, id);
    const role = new iam.Role(this, 'Role', { assumedBy: new iam.ServicePrincipal('events.amazonaws.com') });
    Managed.grant(role, [{ on: target, actions: [action] }]);
    const sqsParameters = messageGroup === undefined ? undefined : { messageGroupId: messageGroup };
    const key = prefix === undefined ? keys : [{ prefix }];
    const rule = new events.CfnRule(this, 'Rule', {
      eventPattern: {
        source: ['aws.s3'],
        'detail-type': ['Object Created'],
        detail: { bucket: { name: [bucket.link('BUCKET')] }, ...(key && { object: { key } }) },
      },
      targets: [{ id: 'target', arn: target.arnAt(0, ''), roleArn: role.roleArn, sqsParameters, inputTransformer: input }],
    });
    rule.node.addDependency(role);
  }
}
