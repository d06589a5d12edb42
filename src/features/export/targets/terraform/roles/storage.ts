import type { BucketPlan, KeyspacePlan, TablePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { Block } from '../syntax/hcl.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, blocksAt, fieldOf, mapOf, plain, record, statementsOf } from './printed.js';

const BUCKET_PARTS = [
  'public_access_block',
  'ownership_controls',
  'versioning',
  'server_side_encryption_configuration',
  'lifecycle_configuration',
  'logging',
  'policy',
];

export function takeBucket(of: Call, label: string, outputs: Readonly<Record<string, string>>, inner = 'this'): Block | undefined {
  for (const part of BUCKET_PARTS) of.take(`aws_s3_bucket_${part}.${label}`, inner);
  return of.take(`aws_s3_bucket.${label}`, inner, outputs);
}

export function callBucket(calls: Calls, region: RegionPlan, plan: BucketPlan): void {
  const { key } = plan.origin;
  const bucket = new Call(calls, 'bucket', region, plan.origin);
  const printed = takeBucket(bucket, key, { id: 'name', bucket: 'name', arn: 'arn', bucket_regional_domain_name: 'domain_name' });
  bucket.take(`aws_s3_bucket_object_lock_configuration.${key}`, 'this[0]');
  bucket.take(`aws_s3_bucket_cors_configuration.${key}`, 'this[0]');
  bucket.name('bucket', at(printed, 'bucket_prefix'), `${key}-`);
  bucket.pass({
    log_bucket: at(calls.blocks.get(`aws_s3_bucket_logging.${key}`), 'target_bucket'),
    expiration_days: plan.expirationDays,
    old_version_days: plan.noncurrentDays,
    lock_days: plan.lockDays,
    public_read: plan.publicRead,
    cors_methods: plan.corsMethods,
    cdn_arns: fieldOf(statementsOf(calls.blocks.get(`aws_s3_bucket_policy.${key}`))[1], 'Condition', 'StringEquals', 'aws:SourceArn'),
    transitions: plan.transitions.map(({ days, to }) => record({ days, storage_class: to })),
  });
}

/** A replica is part of the table that it replicates. */
export function callTable(calls: Calls, region: RegionPlan, plan: TablePlan): void {
  const { origin, follows, partitionKey, sortKey, capacity } = plan;
  if (follows) return;
  const table = new Call(calls, 'table', region, origin);
  const recovery = 'point_in_time_recovery[0].enabled';
  const printed = table.take(`aws_dynamodb_table.${origin.key}`, 'this', { name: 'name', arn: 'arn', [recovery]: `facts.${recovery}` });
  table.pass({
    partition_key: record({ ...partitionKey }),
    sort_key: sortKey && record({ ...sortKey }),
    capacity: capacity && record({ ...capacity }),
    ttl: plan.ttl && record({ attribute: plan.ttl.attribute, enabled: plan.ttl.isEnabled }),
    replicas: mapOf(blocksAt(printed, 'replica').map((each) => [plain(at(each, 'region_name')), at(each, 'kms_key_arn')])),
  });
}

export function callKeyspace(calls: Calls, region: RegionPlan, plan: KeyspacePlan): void {
  // A copy has only its endpoint, which stays in the root.
  if (plan.follows) return;
  const { key } = plan.origin;
  const keyspace = new Call(calls, 'keyspace', region, plan.origin);
  const name = at(keyspace.take(`aws_keyspaces_keyspace.${key}`, 'this', { name: 'name' }), 'name');
  // The module replaces the dashes itself.
  keyspace.name('keyspace', name?.is === 'call' ? name.arguments[0] : name, key);
  takeGroup(keyspace, 9142);
  keyspace.take(`aws_vpc_endpoint.${key}`, 'this[0]');
  keyspace.pass({ vpc_endpoint: plan.endpoint, replica_region: plan.copy?.code });
}
