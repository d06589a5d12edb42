import * as events from 'aws-cdk-lib/aws-events';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';

export interface BucketEventsProps {
  readonly bucket: ManagedRole;
  /** Start of the names of the objects. Default: all objects. */
  readonly prefix?: string;
  /** A function, a queue, a topic or a stream. */
  readonly target: ManagedRole;
  /** IAM action on the target. */
  readonly action: string;
  /** Message group ID, for a FIFO queue. */
  readonly messageGroup?: string;
}

/** An EventBridge rule that passes the changes of a bucket to one target. Its role leaves the policies in other stacks as they are. */
export class BucketEvents extends Construct {
  constructor(scope: Construct, id: string, { bucket, prefix, target, action, messageGroup }: BucketEventsProps) {
    super(scope, id);
    const role = new iam.Role(this, 'Role', { assumedBy: new iam.ServicePrincipal('events.amazonaws.com') });
    Managed.grant(role, [{ on: target, actions: [action] }]);
    const sqsParameters = messageGroup === undefined ? undefined : { messageGroupId: messageGroup };
    const rule = new events.CfnRule(this, 'Rule', {
      eventPattern: {
        source: ['aws.s3'],
        'detail-type': ['Object Created'],
        detail: { bucket: { name: [bucket.link('BUCKET')] }, ...(prefix !== undefined && { object: { key: [{ prefix }] } }) },
      },
      targets: [{ id: 'target', arn: target.arnAt(0, ''), roleArn: role.roleArn, sqsParameters }],
    });
    rule.node.addDependency(role);
  }
}
