import { cdnReadersOf } from '../../../../../catalogue/aws-plan/security-group-members.js';
import type { BucketPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { addBucketEvents } from '../resources/bucket-events.js';
import { addBucketReplication } from '../resources/replication.js';
import { Call } from '../root/call.js';
import { PREFIX_LENGTH } from '../root/names.js';
import type { Root } from '../root/root.js';
import { record } from '../syntax/blocks.js';

export function callBucket(root: Root, region: RegionPlan, plan: BucketPlan): void {
  const { origin } = plan;
  const { key } = origin;
  const bucket = new Call(root, 'bucket', region, origin);
  const readers = cdnReadersOf(root.plan, region).get(key) ?? [];
  bucket.name('bucket', key, PREFIX_LENGTH, { end: '-' });
  bucket.pass({
    log_bucket: root.regional(region, 'access_logs', 'bucket'),
    expiration_days: plan.expirationDays,
    old_version_days: plan.noncurrentDays,
    lock_days: plan.lockDays,
    public_read: plan.publicRead,
    cors_methods: plan.corsMethods,
    cdn_arns: readers.map((cdn) => root.module(cdn, 'arn')),
    transitions: plan.transitions.map(({ days, to }) => record({ days, storage_class: to })),
  });
  addBucketEvents(root, region, plan);
  for (const copy of plan.replicatesTo) addBucketReplication(root, region, origin, copy);
  root.output(`${key}_bucket`, `Bucket of ${origin.component}.`, root.module(key, 'name'));
}
