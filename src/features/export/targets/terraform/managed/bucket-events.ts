import type { BucketEventPlan, BucketPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { RECORD_PATHS, RECORD_TEMPLATE } from '../../../../../catalogue/aws-plan/bucket-records.js';
import { call, nested, object, ref, type Body } from '../syntax/hcl.js';
import { arnsOf } from '../managed-links.js';
import { assumedBy, policy, statement } from '../policy.js';
import type { Scope } from '../scope.js';
import { keyArn } from '../security.js';

const FILE = 'storage.tf';

/** The rule that passes the changes of a bucket to one target, with its role. */
export function printBucketEvent(scope: Scope, region: RegionPlan, { origin }: BucketPlan, event: BucketEventPlan): void {
  const { key, keys, messageGroup } = event;
  const target = region.managed.find((each) => each.origin.key === event.target);
  const [arn] = target ? arnsOf(region, target) : [];
  if (!target || !arn) throw new Error(`${key} has no target`);
  const name = scope.named(key, 64);
  const tags = ['tags', scope.tags(origin)] as const;
  const encryption = target.is === 'function' ? [] : [statement(['kms:Decrypt', 'kms:GenerateDataKey'], [keyArn(scope, region, 'data')])];
  scope.resource(FILE, 'aws_iam_role', key, [['name', name], ['assume_role_policy', assumedBy('events.amazonaws.com')], tags]);
  scope.resource(FILE, 'aws_iam_role_policy', key, [
    ['name', 'deliver'],
    ['role', ref(`aws_iam_role.${key}.id`)],
    ['policy', policy([statement([event.action], [arn]), ...encryption])],
  ]);
  const detail = object([
    ['bucket', object([['name', [ref(`aws_s3_bucket.${origin.key}.id`)]]])],
    ...(keys.length === 0 ? [] : [['object', object([['key', keys.map((each) => object(Object.entries(each)))]])] as const]),
  ]);
  const pattern = object([
    ['source', ['aws.s3']],
    ['detail-type', ['Object Created']],
    ['detail', detail],
  ]);
  scope.resource(FILE, 'aws_cloudwatch_event_rule', key, [['name', name], ['event_pattern', call('jsonencode', pattern)], tags], region);
  const delivery: Body = [
    ['rule', ref(`aws_cloudwatch_event_rule.${key}.name`)],
    ['arn', arn],
    ['role_arn', ref(`aws_iam_role.${key}.arn`)],
    messageGroup !== null && nested('sqs_target', [['message_group_id', messageGroup]]),
    event.sendsRecords &&
      nested('input_transformer', [
        ['input_paths', object(Object.entries(RECORD_PATHS))],
        ['input_template', RECORD_TEMPLATE],
      ]),
    ['depends_on', [ref(`aws_iam_role_policy.${key}`)]],
  ];
  scope.resource(FILE, 'aws_cloudwatch_event_target', key, delivery, region);
}
