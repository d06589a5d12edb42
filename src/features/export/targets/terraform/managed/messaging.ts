import type { FanOutPlan, KafkaPlan, QueuePlan, StreamPlan, TopicPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, list, nested, object, ref, template, type Body, type Expression } from '../syntax/hcl.js';
import { printLogGroup } from '../log-group.js';
import { subnetIds } from '../network.js';
import { encryptedOnly, policy, statement } from '../policy.js';
import { keyArn } from '../security.js';
import { PREVENT_DESTROY, type Scope } from '../scope.js';
import { deadLetterTopics } from '../../../../../catalogue/aws-resources/dead-letter-topic.js';
import { describedAs } from '../../../../../catalogue/aws-resources/plan-parts.js';

const FILE = 'messaging.tf';

/** Seconds for which SQS reuses a data key, so that not every message needs a call to KMS. */
const KEY_REUSE = 300;
const DEAD_LETTER_SECONDS = 1_209_600;
/** The limit of SQS. The default of the provider is a quarter of it. */
const MAX_MESSAGE_BYTES = 1_048_576;

interface SqsQueue {
  readonly label: string;
  readonly name: string;
  readonly fifo: boolean;
  readonly settings: Body;
}

/** An encrypted SQS queue with its policy. */
function printSqsQueue(scope: Scope, region: RegionPlan, origin: Origin, { label, name, fifo, settings }: SqsQueue): void {
  scope.resource(
    FILE,
    'aws_sqs_queue',
    label,
    [
      ['name', fifo ? template(scope.named(name, 75), '.fifo') : scope.named(name, 80)],
      ['fifo_queue', fifo ? true : undefined],
      ['content_based_deduplication', fifo ? true : undefined],
      // High throughput: otherwise a FIFO queue takes 300 calls a second.
      ['deduplication_scope', fifo ? 'messageGroup' : undefined],
      ['fifo_throughput_limit', fifo ? 'perMessageGroupId' : undefined],
      ['kms_master_key_id', keyArn(scope, region, 'data')],
      ['kms_data_key_reuse_period_seconds', KEY_REUSE],
      ['max_message_size', MAX_MESSAGE_BYTES],
      ...settings,
      null,
      ['tags', scope.tags(origin)],
      PREVENT_DESTROY,
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_sqs_queue_policy',
    label,
    [
      ['queue_url', ref(`aws_sqs_queue.${label}.url`)],
      ['policy', policy([encryptedOnly('sqs:*', ref(`aws_sqs_queue.${label}.arn`)), ...deliveriesTo(region, label)])],
    ],
    region,
  );
}

/** Lets the topic of a queue send to it. */
function deliveriesTo({ managed }: RegionPlan, queue: string): Expression[] {
  return managed
    .filter((each) => each.is === 'topic' && each.queues.includes(queue))
    .map(({ origin }) =>
      statement(['sqs:SendMessage'], ref(`aws_sqs_queue.${queue}.arn`), {
        sid: 'Topic',
        principal: object([['Service', 'sns.amazonaws.com']]),
        condition: object([['ArnEquals', object([['aws:SourceArn', ref(`aws_sns_topic.${origin.key}.arn`)]])]]),
      }),
    );
}

function printDeadLetters(scope: Scope, region: RegionPlan, origin: Origin, fifo: boolean): void {
  const settings: Body = [['message_retention_seconds', DEAD_LETTER_SECONDS]];
  printSqsQueue(scope, region, origin, { label: scope.partLabel(origin.key, 'dead_letters'), name: `${origin.key}-dead`, fifo, settings });
}

export function printQueue(scope: Scope, region: RegionPlan, queue: QueuePlan): void {
  const { origin, fifo } = queue;
  const { key } = origin;
  scope.heading(FILE, origin, 'Queue');
  if (queue.deadLetters) printDeadLetters(scope, region, origin, fifo);
  const redrive = object([
    ['deadLetterTargetArn', ref(`aws_sqs_queue.${queue.deadLetterQueue ?? scope.partLabel(key, 'dead_letters')}.arn`)],
    ['maxReceiveCount', queue.maxReceives],
  ]);
  const settings: Body = [
    ['message_retention_seconds', queue.retentionSeconds],
    ['visibility_timeout_seconds', queue.visibilitySeconds],
    ['receive_wait_time_seconds', 20],
    ['redrive_policy', call('jsonencode', redrive)],
  ];
  printSqsQueue(scope, region, origin, { label: key, name: key, fifo, settings });
  scope.output(`${key}_queue_url`, `URL of the queue of ${origin.component}.`, ref(`aws_sqs_queue.${key}.url`));
}

export function printFanOut(scope: Scope, region: RegionPlan, { origin, fifo, queues, enveloped }: FanOutPlan): void {
  const { key } = origin;
  const arn = ref(`aws_sns_topic.${key}.arn`);
  scope.heading(FILE, origin, 'Topic');
  const topic: Body = [
    ['name', fifo ? template(scope.named(key), '.fifo') : scope.named(key)],
    ['fifo_topic', fifo ? true : undefined],
    ['content_based_deduplication', fifo ? true : undefined],
    ['fifo_throughput_scope', fifo ? 'MessageGroup' : undefined],
    ['kms_master_key_id', keyArn(scope, region, 'data')],
    ['tags', scope.tags(origin)],
  ];
  scope.resource(FILE, 'aws_sns_topic', key, topic, region);
  for (const queue of queues) {
    const subscription: Body = [
      ['topic_arn', arn],
      ['protocol', 'sqs'],
      ['endpoint', ref(`aws_sqs_queue.${queue}.arn`)],
      ['raw_message_delivery', !enveloped?.includes(queue)],
      ['depends_on', list([ref(`aws_sqs_queue_policy.${queue}`)])],
    ];
    scope.resource(FILE, 'aws_sns_topic_subscription', `${key}_to_${queue}`, subscription, region);
  }
  scope.output(`${key}_arn`, `Topic for the publishers of ${origin.component}.`, arn);
}

export function printStream(scope: Scope, region: RegionPlan, stream: StreamPlan): void {
  const { origin } = stream;
  const { key } = origin;
  scope.heading(FILE, origin, 'Stream');
  scope.resource(
    FILE,
    'aws_kinesis_stream',
    key,
    [
      ['name', scope.named(key, 128)],
      ['shard_count', stream.shards],
      ['retention_period', stream.retentionHours],
      ['encryption_type', 'KMS'],
      ['kms_key_id', keyArn(scope, region, 'data')],
      null,
      ['tags', scope.tags(origin)],
      nested('stream_mode_details', [['stream_mode', 'PROVISIONED']]),
      PREVENT_DESTROY,
    ],
    region,
  );
  if (stream.deadLetters) printDeadLetters(scope, region, origin, false);
  scope.output(`${key}_stream`, `Name of the stream of ${origin.component}.`, ref(`aws_kinesis_stream.${key}.name`));
}

export function printKafka(scope: Scope, region: RegionPlan, kafka: KafkaPlan): void {
  const { origin } = kafka;
  const { key } = origin;
  scope.heading(FILE, origin, 'Kafka');
  printLogGroup(scope, region, FILE, origin, `${key}_brokers`, '-brokers');
  scope.resource(
    FILE,
    'aws_msk_configuration',
    key,
    [
      // No `kafka_versions`: changing that list would need a new name.
      ['name', scope.named(key)],
      ['description', `Settings of ${describedAs(origin)}`],
      [
        'server_properties',
        call(
          'join',
          '\n',
          list(
            kafka.settings.map(([name, value]) => `${name} = ${value}`),
            true,
          ),
        ),
      ],
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_msk_cluster',
    key,
    [
      ['cluster_name', scope.named(key, 64)],
      ['kafka_version', kafka.version],
      ['number_of_broker_nodes', kafka.brokers],
      ['enhanced_monitoring', 'PER_TOPIC_PER_BROKER'],
      null,
      ['tags', scope.tags(origin)],
      nested('configuration_info', [
        ['arn', ref(`aws_msk_configuration.${key}.arn`)],
        ['revision', ref(`aws_msk_configuration.${key}.latest_revision`)],
      ]),
      nested('broker_node_group_info', [
        ['instance_type', kafka.instance],
        ['client_subnets', subnetIds(scope, region, 'isolated', kafka.zones)],
        ['security_groups', list([ref(`aws_security_group.${key}.id`)])],
        nested('storage_info', [nested('ebs_storage_info', [['volume_size', kafka.storage]])]),
      ]),
      nested('client_authentication', [['unauthenticated', false], nested('sasl', [['iam', true]])]),
      nested('encryption_info', [
        ['encryption_at_rest_kms_key_arn', keyArn(scope, region, 'data')],
        nested('encryption_in_transit', [
          ['client_broker', 'TLS'],
          ['in_cluster', true],
        ]),
      ]),
      nested('open_monitoring', [
        nested('prometheus', [
          nested('jmx_exporter', [['enabled_in_broker', true]]),
          nested('node_exporter', [['enabled_in_broker', true]]),
        ]),
      ]),
      nested('logging_info', [
        nested('broker_logs', [
          nested('cloudwatch_logs', [
            ['enabled', true],
            ['log_group', ref(`aws_cloudwatch_log_group.${key}_brokers.name`)],
          ]),
        ]),
      ]),
      PREVENT_DESTROY,
    ],
    region,
  );
  for (const topic of kafka.topics) printTopic(scope, region, key, topic, topic.origin.key);
  scope.about(origin);
  for (const topic of deadLetterTopics(kafka)) printTopic(scope, region, key, topic, `${key}__dead_letters`);
  scope.output(
    `${key}_brokers`,
    `Bootstrap brokers of ${origin.component}, for clients with IAM authentication.`,
    ref(`aws_msk_cluster.${key}.bootstrap_brokers_sasl_iam`),
  );
}

function printTopic(
  scope: Scope,
  region: RegionPlan,
  cluster: string,
  { origin, name, partitions, replication, settings }: TopicPlan,
  label: string,
): void {
  if (origin.key !== cluster) scope.heading(FILE, origin, 'Topic');
  scope.resource(
    FILE,
    'aws_msk_topic',
    label,
    [
      ['cluster_arn', ref(`aws_msk_cluster.${cluster}.arn`)],
      ['name', name],
      ['partition_count', partitions],
      ['replication_factor', replication],
      ['configs', call('jsonencode', object(settings))],
      PREVENT_DESTROY,
    ],
    region,
  );
}
