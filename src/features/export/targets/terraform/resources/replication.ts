// The replication of buckets and file systems. It joins two calls in different regions.
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { Followed, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { keyArn } from '../references/network.js';
import { ROLE_LENGTH } from '../root/call.js';
import type { Place, Root } from '../root/root.js';
import { choice, nested, template, type Expression } from '../syntax/hcl.js';
import { assumedBy, policy, statement } from '../syntax/policy.js';
import { takesOver } from '../variables/take-over.js';

/**
 * Minutes in which S3 replicates 99.99 % of new objects, its only option
 * (docs.aws.amazon.com/AmazonS3/latest/userguide/replication-time-control.html).
 */
const MINUTES = 15;

const OBJECT_READS = [
  's3:GetObjectLegalHold',
  's3:GetObjectRetention',
  's3:GetObjectVersionAcl',
  's3:GetObjectVersionForReplication',
  's3:GetObjectVersionTagging',
  's3:InitiateReplication',
];

/** Replicates new objects of a bucket to one in another region, with the role for it. The role can also replicate the existing ones. */
export function addBucketReplication(root: Root, region: RegionPlan, origin: Origin, to: Followed): void {
  const { key } = origin;
  const target = root.plan.regions.find((each) => each.key === to.region);
  if (!target) return;
  const place: Place = { file: 'storage.tf', region, origin };
  const label = `${key}_replication`;
  const role = `aws_iam_role.${label}`;
  const [source, destination] = [root.module(key, 'arn'), root.module(to.key, 'arn')];
  root.resource(place, 'aws_iam_role', label, [
    ['name', root.named(label, ROLE_LENGTH)],
    ['assume_role_policy', assumedBy(['batchoperations.s3.amazonaws.com', 's3.amazonaws.com'])],
    null,
    ['tags', root.tags(origin)],
  ]);
  const statements = [
    statement(['s3:GetReplicationConfiguration', 's3:ListBucket', 's3:PutInventoryConfiguration'], [source]),
    statement(OBJECT_READS, [template(source, '/*')]),
    statement(['s3:ReplicateDelete', 's3:ReplicateObject', 's3:ReplicateTags'], [template(destination, '/*')]),
    statement(['kms:Decrypt'], [keyArn(root, region)]),
    // With Bucket Keys, S3 also decrypts with the key of the copy (docs.aws.amazon.com/AmazonS3/latest/userguide/replication-config-for-kms-objects.html).
    statement(['kms:Decrypt', 'kms:Encrypt', 'kms:GenerateDataKey'], [keyArn(root, target)]),
  ];
  root.resource(place, 'aws_iam_role_policy', label, [
    ['name', 'replication'],
    ['role', root.ref(role, 'id')],
    ['policy', policy(statements)],
  ]);
  root.resource(place, 'aws_s3_bucket_replication_configuration', key, [
    ['bucket', root.module(key, 'name')],
    ['role', root.ref(role, 'arn')],
    nested('rule', [
      ['id', 'recovery'],
      ['status', 'Enabled'],
      ['priority', 0],
      nested('filter', []),
      nested('delete_marker_replication', [['status', 'Enabled']]),
      nested('source_selection_criteria', [nested('sse_kms_encrypted_objects', [['status', 'Enabled']])]),
      nested('destination', [
        ['bucket', destination],
        ['storage_class', 'STANDARD'],
        nested('encryption_configuration', [['replica_kms_key_id', keyArn(root, target)]]),
        nested('metrics', [['status', 'Enabled'], nested('event_threshold', [['minutes', MINUTES]])]),
        nested('replication_time', [['status', 'Enabled'], nested('time', [['minutes', MINUTES]])]),
      ]),
    ]),
    // Replication needs versioning on both buckets.
    ['depends_on', [root.module(key), root.module(to.key)]],
  ]);
  root.output(
    `${key}_batch_replication`,
    `Command for S3 Batch Replication, which copies the objects of ${origin.component} that are older than its replication.`,
    batchCommand(root, region.code, source, root.ref(role, 'arn')),
  );
}

/** Neither Terraform nor CloudFormation has a resource for the job (docs.aws.amazon.com/AmazonS3/latest/userguide/s3-batch-replication-existing-config.html). */
function batchCommand(root: Root, code: string, bucket: Expression, role: Expression): Expression {
  return template(
    `aws s3control create-job --region ${code} --account-id `,
    root.account(),
    ' --role-arn ',
    role,
    ` --priority 1 --no-confirmation-required --report Enabled=false --operation '{"S3ReplicateObject":{}}' --manifest-generator '{"S3JobManifestGenerator":{"SourceBucket":"`,
    bucket,
    `","EnableManifestOutput":false,"Filter":{"EligibleForReplication":true,"ObjectReplicationStatuses":["NONE","FAILED"]}}}'`,
  );
}

/** Fills a file system from its source, until its own region takes over. */
export function addFileReplication(root: Root, region: RegionPlan, origin: Origin, source: Followed): void {
  const home = root.plan.regions.find((each) => each.key === source.region);
  if (!home) return;
  root.resource({ file: 'storage.tf', region: home, origin }, 'aws_efs_replication_configuration', origin.key, [
    ['count', choice(takesOver(region), 0, 1)],
    null,
    ['source_file_system_id', root.module(source.key, 'id')],
    nested('destination', [
      ['region', region.code],
      ['file_system_id', root.module(origin.key, 'id')],
    ]),
  ]);
}
