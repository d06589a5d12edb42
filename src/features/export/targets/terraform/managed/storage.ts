import { BASELINE, CORS } from '../../../../../catalogue/aws-plan/security-defaults.js';
import type { BucketPlan, FileSystemPlan, VolumePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { cdnReadersOf } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { access, forEach, list, nested, object, ref, template, type Body, type Expression } from '../syntax/hcl.js';
import { realZone, subnetsOf, zonesOf } from '../network.js';
import { assumedBy, encryptedOnly, policy, statement } from '../policy.js';
import { printFileReplication, printReplication } from './replication.js';
import { encryptedTransportOnly, keyArn } from '../security.js';
import { PREFIX_LENGTH, PREVENT_DESTROY, preventDestroyIgnoring, type Scope } from '../scope.js';
import { printBucketEvent } from './bucket-events.js';

const FILE = 'storage.tf';

export function printBucket(scope: Scope, region: RegionPlan, bucket: BucketPlan): void {
  const { origin, lockDays, publicRead = false } = bucket;
  const { key } = origin;
  const address = `aws_s3_bucket.${key}`;
  scope.heading(FILE, origin, 'Bucket');
  scope.resource(
    FILE,
    'aws_s3_bucket',
    key,
    [['bucket_prefix', template(scope.named(key, PREFIX_LENGTH), '-')], null, ['tags', scope.tags(origin)]],
    region,
  );
  const part = (type: string, body: Body): void => {
    scope.resource(FILE, type, key, [['bucket', ref(`${address}.id`)], ...body], region);
  };
  part('aws_s3_bucket_public_access_block', [
    ['block_public_acls', !publicRead],
    ['block_public_policy', !publicRead],
    ['ignore_public_acls', true],
    ['restrict_public_buckets', !publicRead],
  ]);
  part('aws_s3_bucket_ownership_controls', [
    nested('rule', [['object_ownership', publicRead ? 'BucketOwnerPreferred' : 'BucketOwnerEnforced']]),
  ]);
  part('aws_s3_bucket_versioning', [nested('versioning_configuration', [['status', 'Enabled']])]);
  part('aws_s3_bucket_server_side_encryption_configuration', [
    nested('rule', [
      ['bucket_key_enabled', !publicRead],
      nested('apply_server_side_encryption_by_default', [
        ['sse_algorithm', publicRead ? 'AES256' : 'aws:kms'],
        ['kms_master_key_id', publicRead ? undefined : keyArn(scope, region, 'data')],
      ]),
    ]),
  ]);
  part('aws_s3_bucket_logging', [
    ['target_bucket', ref(`aws_s3_bucket.${scope.label(region, 'logs')}.id`)],
    ['target_prefix', `${kebab(key)}/`],
  ]);
  const everyone = publicRead
    ? [statement(['s3:GetObject'], [template(ref(`${address}.arn`), '/*')], { sid: 'PublicRead', principal: '*' })]
    : [];
  part('aws_s3_bucket_policy', [
    ['policy', policy([encryptedTransportOnly(address), ...readBy(scope, region, key, address), ...everyone])],
    null,
    ['depends_on', list([ref(`aws_s3_bucket_public_access_block.${key}`)])],
  ]);
  part('aws_s3_bucket_lifecycle_configuration', [
    nested('rule', [
      ['id', 'age'],
      ['status', 'Enabled'],
      nested('filter', []),
      ...bucket.transitions.map(({ days, to }) =>
        nested('transition', [
          ['days', days],
          ['storage_class', to],
        ]),
      ),
      bucket.expirationDays !== null && nested('expiration', [['days', bucket.expirationDays]]),
      nested('noncurrent_version_expiration', [['noncurrent_days', bucket.noncurrentDays]]),
      nested('abort_incomplete_multipart_upload', [['days_after_initiation', 7]]),
    ]),
    null,
    ['depends_on', list([ref(`aws_s3_bucket_versioning.${key}`)])],
  ]);
  if (lockDays !== null) {
    part('aws_s3_bucket_object_lock_configuration', [
      nested('rule', [
        nested('default_retention', [
          ['mode', 'COMPLIANCE'],
          ['days', lockDays],
        ]),
      ]),
      null,
      // It also enables the lock of an existing bucket. `object_lock_enabled` of the bucket would replace it.
      ['depends_on', list([ref(`aws_s3_bucket_versioning.${key}`)])],
    ]);
  }
  if (bucket.corsMethods)
    part('aws_s3_bucket_cors_configuration', [
      nested('cors_rule', [
        ['allowed_origins', ['*']],
        ['allowed_methods', bucket.corsMethods],
        ['allowed_headers', ['*']],
        ['expose_headers', ['ETag']],
        ['max_age_seconds', CORS.maxAge],
      ]),
    ]);
  if (bucket.events) part('aws_s3_bucket_notification', [['eventbridge', true]]);
  for (const event of bucket.events ?? []) printBucketEvent(scope, region, bucket, event);
  for (const to of bucket.replicatesTo) printReplication(scope, region, bucket, to);
  scope.output(`${key}_bucket`, `Bucket of ${origin.component}.`, ref(`${address}.id`));
}

/** Lets CloudFront distributions read a bucket that is one of their origins. */
function readBy(scope: Scope, region: RegionPlan, key: string, address: string): Expression[] {
  const distributions = cdnReadersOf(scope.plan, region).get(key) ?? [];
  if (distributions.length === 0) return [];
  return [
    statement(['s3:GetObject'], [template(ref(`${address}.arn`), '/*')], {
      sid: 'Cdn',
      principal: object([['Service', 'cloudfront.amazonaws.com']]),
      condition: object([
        ['StringEquals', object([['aws:SourceArn', list(distributions.map((each) => ref(`aws_cloudfront_distribution.${each}.arn`)))]])],
      ]),
    }),
  ];
}

export function printFiles(scope: Scope, region: RegionPlan, files: FileSystemPlan): void {
  const { origin, cold, throughput, follows } = files;
  const { key } = origin;
  const system = `aws_efs_file_system.${key}`;
  scope.heading(FILE, origin, 'File system');
  scope.resource(
    FILE,
    'aws_efs_file_system',
    key,
    [
      ['encrypted', true],
      ['kms_key_id', keyArn(scope, region, 'data')],
      ['throughput_mode', throughput === null ? 'elastic' : 'provisioned'],
      ['provisioned_throughput_in_mibps', throughput ?? undefined],
      null,
      ['tags', scope.tags(origin, scope.named(key))],
      cold !== null && nested('lifecycle_policy', [['transition_to_ia', `AFTER_${cold.days}_DAYS`]]),
      typeof cold?.archive === 'number' && nested('lifecycle_policy', [['transition_to_archive', `AFTER_${cold.archive}_DAYS`]]),
      follows !== undefined && nested('protection', [['replication_overwrite', 'DISABLED']]),
      follows ? preventDestroyIgnoring('protection') : PREVENT_DESTROY,
    ],
    region,
  );
  printFileReplication(scope, region, files);
  const everywhere = files.zones.length === region.network.zones.length;
  scope.resource(
    FILE,
    'aws_efs_mount_target',
    key,
    [
      ['for_each', everywhere ? zonesOf(scope, region) : forEach(['zone'], list(files.zones), ref('zone'), ref('zone'))],
      null,
      ['file_system_id', ref(`${system}.id`)],
      ['subnet_id', access(access(subnetsOf(scope, region, 'isolated'), ref('each.key')), 'id')],
      ['security_groups', list([ref(`aws_security_group.${key}.id`)])],
    ],
    region,
  );
  const owner = files.fileOwner ?? BASELINE.fileOwner;
  scope.remark(FILE, 'All clients write as the same POSIX user, below one directory.');
  scope.resource(
    FILE,
    'aws_efs_access_point',
    key,
    [
      ['file_system_id', ref(`${system}.id`)],
      null,
      ['tags', scope.tags(origin, scope.named(key))],
      nested('posix_user', [
        ['uid', owner],
        ['gid', owner],
      ]),
      nested('root_directory', [
        ['path', '/data'],
        nested('creation_info', [
          ['owner_uid', owner],
          ['owner_gid', owner],
          ['permissions', '0755'],
        ]),
      ]),
    ],
    region,
  );
  scope.remark(FILE, 'With a policy, only roles with permission can mount the file system.');
  scope.resource(
    FILE,
    'aws_efs_file_system_policy',
    key,
    [
      ['file_system_id', ref(`${system}.id`)],
      ['policy', policy([encryptedOnly('*', ref(`${system}.arn`))])],
    ],
    region,
  );
  if (files.backup) {
    scope.resource(
      FILE,
      'aws_efs_backup_policy',
      key,
      [['file_system_id', ref(`${system}.id`)], nested('backup_policy', [['status', 'ENABLED']])],
      region,
    );
  }
  scope.output(`${key}_file_system`, `File system of ${origin.component}.`, ref(`${system}.id`));
}

export function printVolume(scope: Scope, region: RegionPlan, volume: VolumePlan): void {
  const { origin, snapshots } = volume;
  const { key } = origin;
  scope.heading(FILE, origin, 'Volume');
  scope.resource(
    FILE,
    'aws_ebs_volume',
    key,
    [
      ['availability_zone', realZone(scope, region, volume.zone)],
      ['type', volume.type],
      ['size', volume.size],
      ['iops', volume.iops ?? undefined],
      ['throughput', volume.throughput ?? undefined],
      ['encrypted', true],
      ['kms_key_id', keyArn(scope, region, 'data')],
      ['final_snapshot', true],
      null,
      ['tags', scope.tags(origin, scope.named(key))],
      PREVENT_DESTROY,
    ],
    region,
  );
  if (!snapshots) return;
  const role = `${key}_snapshots`;
  scope.resource(FILE, 'aws_iam_role', role, [
    ['name', scope.named(role, 64)],
    ['assume_role_policy', assumedBy('dlm.amazonaws.com')],
    null,
    ['tags', scope.tags(origin)],
  ]);
  scope.resource(FILE, 'aws_iam_role_policy_attachment', role, [
    ['role', ref(`aws_iam_role.${role}.name`)],
    ['policy_arn', 'arn:aws:iam::aws:policy/service-role/AWSDataLifecycleManagerServiceRole'],
  ]);
  scope.resource(
    FILE,
    'aws_dlm_lifecycle_policy',
    key,
    [
      ['description', `Snapshots of ${kebab(key)}`],
      ['execution_role_arn', ref(`aws_iam_role.${role}.arn`)],
      ['state', 'ENABLED'],
      null,
      ['tags', scope.tags(origin)],
      nested('policy_details', [
        ['resource_types', list(['VOLUME'])],
        ['target_tags', object([['Name', scope.named(key)]])],
        nested('schedule', [
          ['name', 'snapshots'],
          ['copy_tags', true],
          nested('create_rule', [
            ['interval', snapshots.hours],
            ['interval_unit', 'HOURS'],
            ['times', list(['03:00'])],
          ]),
          nested('retain_rule', [['count', snapshots.keep]]),
        ]),
      ]),
    ],
    region,
  );
}
