import type { QueuePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { alarmsInput, usedAlarms } from './alarm-inputs.js';

export function callQueue(root: Root, region: RegionPlan, plan: QueuePlan): void {
  const { key, component } = plan.origin;
  const queue = new Call(root, 'queue', region, plan.origin);
  const topics = region.managed.filter((each) => each.is === 'topic' && each.queues.includes(key));
  nameQueue(queue, 'queue', key, plan.fifo);
  if (plan.deadLetters) passDeadLetters(queue, plan.fifo);
  queue.guard('aws_sqs_queue.this');
  queue.pass({
    ordered: plan.fifo,
    retention_seconds: plan.retentionSeconds,
    visibility_seconds: plan.visibilitySeconds,
    attempts: plan.maxReceives,
    own_dead_letters: plan.deadLetters,
    dead_letter_arn: plan.deadLetterQueue === null ? undefined : root.module(plan.deadLetterQueue, 'arn'),
    topic_arns: topics.map(({ origin }) => root.module(origin.key, 'arn')),
    alarms: alarmsInput(queue, 'AWS/SQS', usedAlarms(queue, { dead_letters: plan.deadLetters })),
  });
  root.output(`${key}_queue_url`, `URL of the queue of ${component}.`, root.module(key, 'url'));
}

/** Names and guards the dead-letter queue of a queue or a stream. */
export function passDeadLetters(of: Call, isFifo: boolean): void {
  nameQueue(of, 'dead_letters', `${of.id}-dead`, isFifo);
  of.guard('aws_sqs_queue.dead_letters[0]');
}

function nameQueue(of: Call, purpose: string, suffix: string, isFifo: boolean): void {
  const end = isFifo ? '.fifo' : '';
  of.name(purpose, suffix, 80 - end.length, { end });
}
