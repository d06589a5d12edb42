import { deadLetterTopics } from '../../../../../catalogue/aws-resources/dead-letter-topic.js';
import type { KafkaPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf, record } from '../syntax/blocks.js';
import { list } from '../syntax/hcl.js';
import { alarmsInput, usedAlarms } from './alarm-inputs.js';

export function callKafka(root: Root, region: RegionPlan, plan: KafkaPlan): void {
  const { key, component } = plan.origin;
  const kafka = new Call(root, 'kafka', region, plan.origin);
  const topics = [...plan.topics, ...deadLetterTopics(plan)];
  const properties = plan.settings.map(([name, value]) => `${name} = ${value}`);
  kafka.name('cluster', key, 64);
  kafka.guard('aws_msk_cluster.this');
  for (const { origin, name } of topics) {
    kafka.guard(`aws_msk_topic.this["${name}"]`);
    root.list(origin, kafka.address);
  }
  kafka.pass({
    engine_version: plan.version,
    instance: plan.instance,
    brokers: plan.brokers,
    storage_gib: plan.storage,
    zones: kafka.zones(plan.zones),
    properties: list(properties, true),
    topics: mapOf(
      topics.map(({ name, partitions, replication, settings }) => [
        name,
        record({ partitions, replicas: replication, settings: mapOf(settings) }),
      ]),
    ),
    alarms: alarmsInput(kafka, 'AWS/Kafka', usedAlarms(kafka, { dead_letters: plan.deadLetters })),
  });
  root.output(`${key}_brokers`, `Bootstrap brokers of ${component}, for clients with IAM authentication.`, root.module(key, 'brokers'));
}
