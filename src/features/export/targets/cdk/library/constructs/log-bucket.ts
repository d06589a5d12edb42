import { Duration, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as logs from 'aws-cdk-lib/aws-logs';
import * as s3 from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';

/**
 * A bucket for access logs of load balancers, buckets or CloudFront. They can write only to buckets with SSE-S3 encryption. CloudFront also needs ACLs,
 * and so the ownership BUCKET_OWNER_PREFERRED.
 */
export class LogBucket extends s3.Bucket {
  constructor(scope: Construct, id: string, retention: logs.RetentionDays, objectOwnership = s3.ObjectOwnership.BUCKET_OWNER_ENFORCED) {
    super(scope, id, {
      encryption: s3.BucketEncryption.S3_MANAGED,
      blockPublicAccess: s3.BlockPublicAccess.BLOCK_ALL,
      objectOwnership,
      enforceSSL: true,
      versioned: true,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      lifecycleRules: [
        {
          expiration: Duration.days(retention),
          noncurrentVersionExpiration: Duration.days(30),
          abortIncompleteMultipartUploadAfter: Duration.days(7),
        },
      ],
    });
    Validations.of(this).acknowledge({ id: 'AwsSolutions-S1', reason: 'This bucket stores the access logs.' });
  }

  /** The service for log delivery works for all accounts, and the statements of the CDK name none. */
  override addToResourcePolicy(statement: iam.PolicyStatement): iam.AddToResourcePolicyResult {
    const isDelivery = (each: iam.IPrincipal): boolean =>
      each instanceof iam.ServicePrincipal && each.service === 'delivery.logs.amazonaws.com';
    if (statement.principals.some(isDelivery)) statement.addSourceAccountCondition(Stack.of(this).account);
    return super.addToResourcePolicy(statement);
  }
}
