import type { BucketPlan, FileSystemPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Followed, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { choice, list, nested, ref, template, type Expression } from '../syntax/hcl.js';
import { assumedBy, policy, statement } from '../policy.js';
import { keyArn } from '../security.js';
import type { Scope } from '../scope.js';
import { takesOver } from '../take-over.js';

const FILE = 'storage.tf';

/**
 * Minutes in which S3 replicates 99.99 % of new objects, its only option
 * (docs.aws.amazon.com/AmazonS3/latest/userguide/replication-time-control.html).
 */
const MINUTES = 15;

/** Replicates new objects of a bucket to one in another region, with the role for it. The role can also replicate the existing ones. */
export function printReplication(scope: Scope, region: RegionPlan, { origin }: BucketPlan, to: Followed): void {
  const { key } = origin;
  const target = scope.plan.regions.find((each) => each.key === to.region);
  if (!target) return;
  const label = `${key}_replication`;
  const source = `aws_s3_bucket.${key}.arn`;
  const destination = `aws_s3_bucket.${to.key}.arn`;
  const below = (bucket: string) => template(ref(bucket), '/*');
  scope.resource(FILE, 'aws_iam_role', label, [
    ['name', scope.named(label, 64)],
    ['assume_role_policy', assumedBy(['batchoperations.s3.amazonaws.com', 's3.amazonaws.com'])],
    null,
    ['tags', scope.tags(origin)],
  ]);
  scope.resource(FILE, 'aws_iam_role_policy', label, [
    ['name', 'replication'],
    ['role', ref(`aws_iam_role.${label}.id`)],
    [
      'policy',
      policy([
        statement(['s3:GetReplicationConfiguration', 's3:ListBucket', 's3:PutInventoryConfiguration'], [ref(source)]),
        statement(
          [
            's3:GetObjectLegalHold',
            's3:GetObjectRetention',
            's3:GetObjectVersionAcl',
            's3:GetObjectVersionForReplication',
            's3:GetObjectVersionTagging',
            's3:InitiateReplication',
          ],
          [below(source)],
        ),
        statement(['s3:ReplicateDelete', 's3:ReplicateObject', 's3:ReplicateTags'], [below(destination)]),
        statement(['kms:Decrypt'], [keyArn(scope, region, 'data')]),
        // With Bucket Keys, S3 also decrypts with the key of the copy (docs.aws.amazon.com/AmazonS3/latest/userguide/replication-config-for-kms-objects.html).
        statement(['kms:Decrypt', 'kms:Encrypt', 'kms:GenerateDataKey'], [keyArn(scope, target, 'data')]),
      ]),
    ],
  ]);
  scope.resource(
    FILE,
    'aws_s3_bucket_replication_configuration',
    key,
    [
      ['bucket', ref(`aws_s3_bucket.${key}.id`)],
      ['role', ref(`aws_iam_role.${label}.arn`)],
      nested('rule', [
        ['id', 'recovery'],
        ['status', 'Enabled'],
        ['priority', 0],
        nested('filter', []),
        nested('delete_marker_replication', [['status', 'Enabled']]),
        nested('source_selection_criteria', [nested('sse_kms_encrypted_objects', [['status', 'Enabled']])]),
        nested('destination', [
          ['bucket', ref(destination)],
          ['storage_class', 'STANDARD'],
          nested('encryption_configuration', [['replica_kms_key_id', keyArn(scope, target, 'data')]]),
          nested('metrics', [['status', 'Enabled'], nested('event_threshold', [['minutes', MINUTES]])]),
          nested('replication_time', [['status', 'Enabled'], nested('time', [['minutes', MINUTES]])]),
        ]),
      ]),
      // Replication needs versioning on both buckets.
      ['depends_on', list([ref(`aws_s3_bucket_versioning.${key}`), ref(`aws_s3_bucket_versioning.${to.key}`)])],
    ],
    region,
  );
  scope.output(
    `${key}_batch_replication`,
    `Command for S3 Batch Replication, which copies the objects of ${origin.component} that are older than its replication.`,
    batchCommand(region.code, ref(source), ref(`aws_iam_role.${label}.arn`)),
  );
}

/** Neither Terraform nor CloudFormation has a resource for the job (docs.aws.amazon.com/AmazonS3/latest/userguide/s3-batch-replication-existing-config.html). */
function batchCommand(code: string, bucket: Expression, role: Expression): Expression {
  return template(
    `aws s3control create-job --region ${code} --account-id `,
    ref('data.aws_caller_identity.current.account_id'),
    ' --role-arn ',
    role,
    ` --priority 1 --no-confirmation-required --report Enabled=false --operation '{"S3ReplicateObject":{}}' --manifest-generator '{"S3JobManifestGenerator":{"SourceBucket":"`,
    bucket,
    `","EnableManifestOutput":false,"Filter":{"EligibleForReplication":true,"ObjectReplicationStatuses":["NONE","FAILED"]}}}'`,
  );
}

/** Fills a file system from its source, until its own region takes over. */
export function printFileReplication(scope: Scope, region: RegionPlan, { origin: { key }, follows }: FileSystemPlan): void {
  const home = scope.plan.regions.find((each) => each.key === follows?.region);
  if (!follows || !home) return;
  scope.resource(
    FILE,
    'aws_efs_replication_configuration',
    key,
    [
      ['count', choice(takesOver(region), 0, 1)],
      null,
      ['source_file_system_id', ref(`aws_efs_file_system.${follows.key}.id`)],
      nested('destination', [
        ['region', region.code],
        ['file_system_id', ref(`aws_efs_file_system.${key}.id`)],
      ]),
    ],
    home,
  );
}
