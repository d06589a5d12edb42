import type { BrokerPlan, KafkaPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import { deadLetterTopics } from '../../../../../catalogue/aws-resources/dead-letter-topic.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { list } from '../syntax/hcl.js';
import { takeAlarms, usedAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, mapOf, record } from './printed.js';
import { takeSecret } from './sql-database.js';

export function callKafka(calls: Calls, region: RegionPlan, plan: KafkaPlan): void {
  const { key } = plan.origin;
  const kafka = new Call(calls, 'kafka', region, plan.origin);
  takeGroup(kafka, 9098);
  kafka.take(`aws_cloudwatch_log_group.${key}_brokers`, 'brokers');
  kafka.take(`aws_msk_configuration.${key}`, 'this');
  const cluster = kafka.take(`aws_msk_cluster.${key}`, 'this', {
    cluster_name: 'name',
    arn: 'arn',
    bootstrap_brokers_sasl_iam: 'brokers',
    number_of_broker_nodes: 'facts.number_of_broker_nodes',
  });
  kafka.name('cluster', at(cluster, 'cluster_name'), key);
  const topics = [
    ...plan.topics.map((topic) => ({ ...topic, label: topic.origin.key })),
    ...deadLetterTopics(plan).map((topic) => ({ ...topic, label: `${key}__dead_letters` })),
  ];
  for (const { label, name } of topics) kafka.take(`aws_msk_topic.${label}`, `this["${name}"]`, { '*': `topics["${name}"]` });
  kafka.pass({
    engine_version: plan.version,
    instance: plan.instance,
    brokers: plan.brokers,
    storage_gib: plan.storage,
    zones: kafka.zones(plan.zones),
    properties: list(
      plan.settings.map(([name, value]) => `${name} = ${value}`),
      true,
    ),
    topics: mapOf(
      topics.map(({ name, partitions, replication, settings }) => [
        name,
        record({ partitions, replicas: replication, settings: mapOf(settings) }),
      ]),
    ),
    alarms: takeAlarms(kafka, 'AWS/Kafka', usedAlarms(kafka, { dead_letters: plan.deadLetters })),
  });
}

export function callRabbitMq(calls: Calls, region: RegionPlan, plan: BrokerPlan): void {
  const { key } = plan.origin;
  const broker = new Call(calls, 'rabbitmq', region, plan.origin);
  takeGroup(broker, 5671);
  broker.take(`data.aws_secretsmanager_random_password.${key}`, '');
  takeSecret(broker, 'user');
  const printed = broker.take(`aws_mq_broker.${key}`, 'this', {
    arn: 'arn',
    'instances[0].endpoints[0]': 'url',
    publicly_accessible: 'facts.publicly_accessible',
  });
  broker.name('broker', at(printed, 'broker_name'), key);
  broker.pass({
    engine_version: plan.version,
    instance: plan.instance,
    clustered: plan.nodes > 1,
    zones: broker.zones(plan.zones),
    username: plan.username,
    alarms: takeAlarms(broker, 'AWS/AmazonMQ'),
  });
}
