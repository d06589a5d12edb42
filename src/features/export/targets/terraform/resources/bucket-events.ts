import { RECORD_PATHS, RECORD_TEMPLATE } from '../../../../../catalogue/aws-plan/bucket-records.js';
import type { BucketEventPlan, BucketPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { arnsOf } from '../references/managed.js';
import { keyArn } from '../references/network.js';
import { ROLE_LENGTH } from '../root/call.js';
import type { Place, Root } from '../root/root.js';
import { call, nested, object } from '../syntax/hcl.js';
import { assumedBy, policy, statement } from '../syntax/policy.js';

/** The rules that pass the changes of a bucket to their targets. */
export function addBucketEvents(root: Root, region: RegionPlan, { origin, events }: BucketPlan): void {
  if (!events) return;
  root.resource({ file: 'storage.tf', region, origin }, 'aws_s3_bucket_notification', origin.key, [
    ['bucket', root.module(origin.key, 'name')],
    ['eventbridge', true],
  ]);
  for (const event of events) addEvent(root, region, origin, event);
}

function addEvent(root: Root, region: RegionPlan, origin: Origin, event: BucketEventPlan): void {
  const { key, keys, messageGroup } = event;
  const place: Place = { file: 'storage.tf', region, origin };
  const target = region.managed.find((each) => each.origin.key === event.target);
  const [arn] = target ? arnsOf(root, region, target) : [];
  if (!target || !arn) throw new Error(`${key} has no target`);
  const name = ['name', root.named(key, ROLE_LENGTH)] as const;
  const tags = ['tags', root.tags(origin)] as const;
  const encryption = target.is === 'function' ? [] : [statement(['kms:Decrypt', 'kms:GenerateDataKey'], [keyArn(root, region)])];
  root.resource(place, 'aws_iam_role', key, [name, ['assume_role_policy', assumedBy('events.amazonaws.com')], tags]);
  root.resource(place, 'aws_iam_role_policy', key, [
    ['name', 'deliver'],
    ['role', root.ref(`aws_iam_role.${key}`, 'id')],
    ['policy', policy([statement([event.action], [arn]), ...encryption])],
  ]);
  const detail = object([
    ['bucket', object([['name', [root.module(origin.key, 'name')]]])],
    ...(keys.length === 0 ? [] : [['object', object([['key', keys.map((each) => object(Object.entries(each)))]])] as const]),
  ]);
  const pattern = object([
    ['source', ['aws.s3']],
    ['detail-type', ['Object Created']],
    ['detail', detail],
  ]);
  root.resource(place, 'aws_cloudwatch_event_rule', key, [name, ['event_pattern', call('jsonencode', pattern)], tags]);
  root.resource(place, 'aws_cloudwatch_event_target', key, [
    ['rule', root.ref(`aws_cloudwatch_event_rule.${key}`, 'name')],
    ['arn', arn],
    ['role_arn', root.ref(`aws_iam_role.${key}`, 'arn')],
    messageGroup !== null && nested('sqs_target', [['message_group_id', messageGroup]]),
    event.sendsRecords &&
      nested('input_transformer', [
        ['input_paths', object(Object.entries(RECORD_PATHS))],
        ['input_template', RECORD_TEMPLATE],
      ]),
    ['depends_on', [root.ref(`aws_iam_role_policy.${key}`)]],
  ]);
}
