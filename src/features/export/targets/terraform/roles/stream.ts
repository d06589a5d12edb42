import type { StreamPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { alarmsInput, usedAlarms } from './alarm-inputs.js';
import { passDeadLetters } from './queue.js';

export function callStream(root: Root, region: RegionPlan, plan: StreamPlan): void {
  const { key, component } = plan.origin;
  const stream = new Call(root, 'stream', region, plan.origin);
  const computed = { 'local.half_retention_ms': (plan.retentionHours * 3_600_000) / 2 };
  stream.name('stream', key, 128);
  stream.guard('aws_kinesis_stream.this');
  if (plan.deadLetters) passDeadLetters(stream, false);
  stream.pass({
    shards: plan.shards,
    retention_hours: plan.retentionHours,
    own_dead_letters: plan.deadLetters,
    alarms: alarmsInput(stream, 'AWS/Kinesis', usedAlarms(stream, { dead_letters: plan.deadLetters }, computed)),
  });
  root.output(`${key}_stream`, `Name of the stream of ${component}.`, root.module(key, 'name'));
}
