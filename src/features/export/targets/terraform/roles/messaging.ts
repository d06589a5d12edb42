import type { FanOutPlan, QueuePlan, StreamPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ref } from '../syntax/hcl.js';
import { takeAlarms, usedAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { at, fieldOf, mapOf, statementsOf } from './printed.js';

export function callQueue(calls: Calls, region: RegionPlan, plan: QueuePlan): void {
  const { key } = plan.origin;
  const queue = new Call(calls, 'queue', region, plan.origin);
  const end = plan.fifo ? '.fifo' : '';
  const outputs = { name: 'name', url: 'url', arn: 'arn', message_retention_seconds: 'facts.message_retention_seconds' };
  queue.name('queue', at(queue.take(`aws_sqs_queue.${key}`, 'this', outputs), 'name'), key + end);
  takeDeadLetters(queue, end);
  const statements = statementsOf(queue.take(`aws_sqs_queue_policy.${key}`, 'this'));
  queue.pass({
    ordered: plan.fifo,
    retention_seconds: plan.retentionSeconds,
    visibility_seconds: plan.visibilitySeconds,
    attempts: plan.maxReceives,
    own_dead_letters: plan.deadLetters,
    dead_letter_arn: plan.deadLetterQueue === null ? undefined : ref(`aws_sqs_queue.${plan.deadLetterQueue}.arn`),
    topic_arns: statements.flatMap((each) => fieldOf(each, 'Condition', 'ArnEquals', 'aws:SourceArn') ?? []),
    alarms: takeAlarms(queue, 'AWS/SQS', usedAlarms(queue, { dead_letters: plan.deadLetters })),
  });
}

export function callStream(calls: Calls, region: RegionPlan, plan: StreamPlan): void {
  const { key } = plan.origin;
  const stream = new Call(calls, 'stream', region, plan.origin);
  const printed = stream.take(`aws_kinesis_stream.${key}`, 'this', { name: 'name', arn: 'arn', shard_count: 'facts.shard_count' });
  stream.name('stream', at(printed, 'name'), key);
  takeDeadLetters(stream, '');
  const computed = { 'local.half_retention_ms': (plan.retentionHours * 3_600_000) / 2 };
  stream.pass({
    shards: plan.shards,
    retention_hours: plan.retentionHours,
    own_dead_letters: plan.deadLetters,
    alarms: takeAlarms(stream, 'AWS/Kinesis', usedAlarms(stream, { dead_letters: plan.deadLetters }, computed)),
  });
}

function takeDeadLetters(of: Call, end: string): void {
  const label = of.calls.scope.partLabel(of.id, 'dead_letters');
  const printed = of.take(`aws_sqs_queue.${label}`, 'dead_letters[0]', { '*': 'dead_letters' });
  of.name('dead_letters', at(printed, 'name'), `${of.id}-dead${end}`);
  of.take(`aws_sqs_queue_policy.${label}`, 'dead_letters[0]');
}

export function callTopic(calls: Calls, region: RegionPlan, { origin, fifo, queues, enveloped }: FanOutPlan): void {
  const topic = new Call(calls, 'topic', region, origin);
  topic.take(`aws_sns_topic.${origin.key}`, 'this', { arn: 'arn' });
  topic.pass({
    ordered: fifo,
    enveloped,
    queues: mapOf(
      queues.map((queue) => [
        queue,
        at(topic.take(`aws_sns_topic_subscription.${origin.key}_to_${queue}`, `this["${queue}"]`), 'endpoint'),
      ]),
    ),
  });
}
