import { CustomResource, Duration, Stack } from 'aws-cdk-lib';
import type * as cloudfront from 'aws-cdk-lib/aws-cloudfront';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';

/**
 * Adds the statement to the bucket policy or removes it, and keeps all other statements. It retries, because a new role takes some seconds to become
 * effective.
 */
const HANDLER = `const { S3 } = require('@aws-sdk/client-s3');

async function readPolicy(s3, Bucket) {
  try {
    return JSON.parse((await s3.getBucketPolicy({ Bucket })).Policy);
  } catch (error) {
    if (error.name !== 'NoSuchBucketPolicy') throw error;
    return { Version: '2012-10-17', Statement: [] };
  }
}

async function changePolicy({ Bucket, Region, Statement }, isRemoved) {
  const s3 = new S3({ region: Region });
  const policy = await readPolicy(s3, Bucket);
  const others = [policy.Statement].flat().filter(({ Sid }) => Sid !== Statement.Sid);
  policy.Statement = isRemoved ? others : [...others, Statement];
  if (policy.Statement.length > 0) await s3.putBucketPolicy({ Bucket, Policy: JSON.stringify(policy) });
}

async function findFailure({ RequestType, ResourceProperties }) {
  for (let attempt = 1; ; attempt++) {
    try {
      await changePolicy(ResourceProperties, RequestType === 'Delete');
      return undefined;
    } catch (error) {
      if (RequestType === 'Delete' && error.name === 'NoSuchBucket') return undefined;
      if (attempt === 6) return String(error);
      await new Promise((resolve) => setTimeout(resolve, 5000));
    }
  }
}

exports.handler = async (event) => {
  const { StackId, RequestId, LogicalResourceId, ResourceProperties: { Bucket, Statement } } = event;
  const Reason = await findFailure(event);
  const PhysicalResourceId = event.RequestType === 'Delete' ? event.PhysicalResourceId : Bucket + '/' + Statement.Sid;
  const answer = { Status: Reason ? 'FAILED' : 'SUCCESS', Reason, PhysicalResourceId, StackId, RequestId, LogicalResourceId };
  await fetch(event.ResponseURL, { method: 'PUT', body: Buffer.from(JSON.stringify(answer)) });
};
`;

export interface BucketReaderProps {
  readonly distribution: cloudfront.IDistribution;
  readonly bucketName: string;
  /** Default: the region of the stack. */
  readonly region?: string;
  /** Changes with the policy in the stack of the bucket. Its deployment removes the statement, which must then be added again. */
  readonly policyDigest?: string | undefined;
}

/**
 * Lets one distribution read a bucket. The policy of the bucket is in an earlier stack, which cannot know the ID of the distribution. So a custom
 * resource adds a statement to that policy, and removes it again.
 */
export class BucketReader extends Construct {
  constructor(scope: Construct, id: string, { distribution, bucketName, region, policyDigest }: BucketReaderProps) {
    super(scope, id);
    // Two readers that change one policy at the same time would lose a statement.
    this.node.addDependency(...scope.node.children.filter((each) => each !== this && each instanceof BucketReader));
    const bucketArn = 'arn:aws:s3:::' + bucketName;
    const access = new iam.PolicyStatement({ actions: ['s3:GetBucketPolicy', 's3:PutBucketPolicy'], resources: [bucketArn] });
    const handler = new lambda.Function(this, 'CustomResourceProvider', {
      runtime: lambda.Runtime.NODEJS_26_X,
      handler: 'index.handler',
      code: lambda.Code.fromInline(HANDLER),
      timeout: Duration.minutes(2),
      role: new iam.Role(this, 'CustomResourceProviderRole', {
        assumedBy: new iam.ServicePrincipal('lambda.amazonaws.com'),
        inlinePolicies: { BucketPolicy: new iam.PolicyDocument({ statements: [access] }) },
      }),
    });
    new CustomResource(this, 'Statement', {
      resourceType: 'Custom::BucketReader',
      serviceToken: handler.functionArn,
      properties: {
        Bucket: bucketName,
        Region: region ?? Stack.of(this).region,
        PolicyDigest: policyDigest,
        Statement: {
          Sid: 'Cdn' + distribution.distributionId,
          Effect: 'Allow',
          Principal: { Service: 'cloudfront.amazonaws.com' },
          Action: 's3:GetObject',
          Resource: bucketArn + '/*',
          Condition: { StringEquals: { 'aws:SourceArn': distribution.distributionArn } },
        },
      },
    });
  }
}
