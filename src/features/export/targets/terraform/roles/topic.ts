import type { FanOutPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf } from '../syntax/blocks.js';

export function callTopic(root: Root, region: RegionPlan, { origin, fifo, queues, enveloped }: FanOutPlan): void {
  new Call(root, 'topic', region, origin).pass({
    ordered: fifo,
    enveloped,
    queues: mapOf(queues.map((queue) => [queue, root.module(queue, 'arn')])),
  });
  root.output(`${origin.key}_arn`, `Topic for the publishers of ${origin.component}.`, root.module(origin.key, 'arn'));
}
