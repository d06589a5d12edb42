import type { FanOutPlan, QueuePlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { ref } from '../hcl.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { defaultAlarmsOf } from './library.js';
import { at, fieldOf, mapOf, statementsOf } from './printed.js';

export function callQueue(calls: Calls, region: RegionPlan, plan: QueuePlan): void {
  const { key } = plan.origin;
  const queue = new Call(calls, 'queue', region, plan.origin);
  const [dead, end] = [calls.scope.partLabel(key, 'dead_letters'), plan.fifo ? '.fifo' : ''];
  const outputs = { name: 'name', url: 'url', arn: 'arn', message_retention_seconds: 'facts.message_retention_seconds' };
  queue.name('queue', at(queue.take(`aws_sqs_queue.${key}`, 'this', outputs), 'name'), key + end);
  queue.name(
    'dead_letters',
    at(queue.take(`aws_sqs_queue.${dead}`, 'dead_letters[0]', { '*': 'dead_letters' }), 'name'),
    `${key}-dead${end}`,
  );
  queue.take(`aws_sqs_queue_policy.${dead}`, 'dead_letters[0]');
  const statements = statementsOf(queue.take(`aws_sqs_queue_policy.${key}`, 'this'));
  const alarms = defaultAlarmsOf('queue');
  if (!plan.deadLetters) alarms.delete('dead_letters');
  queue.pass({
    ordered: plan.fifo,
    retention_seconds: plan.retentionSeconds,
    visibility_seconds: plan.visibilitySeconds,
    attempts: plan.maxReceives,
    own_dead_letters: plan.deadLetters,
    dead_letter_arn: plan.deadLetterQueue === null ? undefined : ref(`aws_sqs_queue.${plan.deadLetterQueue}.arn`),
    topic_arns: statements.flatMap((each) => fieldOf(each, 'Condition', 'ArnEquals', 'aws:SourceArn') ?? []),
    alarms: takeAlarms(queue, 'AWS/SQS', alarms),
  });
}

export function callTopic(calls: Calls, region: RegionPlan, { origin, fifo, queues }: FanOutPlan): void {
  const topic = new Call(calls, 'topic', region, origin);
  topic.take(`aws_sns_topic.${origin.key}`, 'this', { arn: 'arn' });
  topic.pass({
    ordered: fifo,
    queues: mapOf(
      queues.map((queue) => [
        queue,
        at(topic.take(`aws_sns_topic_subscription.${origin.key}_to_${queue}`, `this["${queue}"]`), 'endpoint'),
      ]),
    ),
  });
}
