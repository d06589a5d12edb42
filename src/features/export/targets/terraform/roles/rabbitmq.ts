import type { BrokerPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { alarmsInput } from './alarm-inputs.js';

export function callRabbitMq(root: Root, region: RegionPlan, plan: BrokerPlan): void {
  const { key, component } = plan.origin;
  const broker = new Call(root, 'rabbitmq', region, plan.origin);
  broker.name('broker', key, 50);
  broker.guard('aws_mq_broker.this');
  broker.pass({
    engine_version: plan.version,
    instance: plan.instance,
    clustered: plan.nodes > 1,
    zones: broker.zones(plan.zones),
    username: plan.username,
    alarms: alarmsInput(broker, 'AWS/AmazonMQ'),
  });
  root.output(`${key}_broker_url`, `AMQP endpoint of ${component}.`, root.module(key, 'url'));
}
