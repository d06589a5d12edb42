import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { binary, nested, ref, template, type Body, type Given } from './syntax/hcl.js';
import { PREFIX_LENGTH, type FileName, type Scope } from './scope.js';

interface LogBucket {
  readonly label: string;
  /** The end of its name. */
  readonly suffix: string;
  readonly tags: Given;
  /** The code of its region, if that is not the region of the provider. */
  readonly region?: string;
  readonly ownership: 'BucketOwnerEnforced' | 'BucketOwnerPreferred';
  /** The reason for its encryption with SSE-S3 instead of our KMS key. */
  readonly reason: string;
}

/** A private bucket for access logs, which expire. The caller adds the bucket policy and further parts with the returned function. */
export function printLogBucket(scope: Scope, region: RegionPlan, file: FileName, bucket: LogBucket): (type: string, body: Body) => void {
  const { label } = bucket;
  scope.resource(
    file,
    'aws_s3_bucket',
    label,
    [
      ['region', bucket.region],
      ['bucket_prefix', template(scope.named(bucket.suffix, PREFIX_LENGTH), '-')],
      // The bucket is never empty: load balancers write a test object when they are created.
      ['force_destroy', binary(ref('var.deletion_protection'), '==', false)],
      null,
      ['tags', bucket.tags],
    ],
    region,
  );
  const part = (type: string, body: Body): void => {
    scope.resource(file, type, label, [['region', bucket.region], ['bucket', ref(`aws_s3_bucket.${label}.id`)], ...body], region);
  };
  part('aws_s3_bucket_public_access_block', [
    ['block_public_acls', true],
    ['block_public_policy', true],
    ['ignore_public_acls', true],
    ['restrict_public_buckets', true],
  ]);
  part('aws_s3_bucket_ownership_controls', [nested('rule', [['object_ownership', bucket.ownership]])]);
  part('aws_s3_bucket_versioning', [nested('versioning_configuration', [['status', 'Enabled']])]);
  scope.remark(file, bucket.reason);
  part('aws_s3_bucket_server_side_encryption_configuration', [
    nested('rule', [nested('apply_server_side_encryption_by_default', [['sse_algorithm', 'AES256']])]),
  ]);
  part('aws_s3_bucket_lifecycle_configuration', [
    nested('rule', [
      ['id', 'expire'],
      ['status', 'Enabled'],
      nested('filter', []),
      nested('expiration', [['days', ref('var.log_retention_days')]]),
      nested('noncurrent_version_expiration', [['noncurrent_days', 30]]),
      nested('abort_incomplete_multipart_upload', [['days_after_initiation', 7]]),
    ]),
  ]);
  return part;
}
