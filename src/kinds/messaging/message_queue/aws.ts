import { isKind } from '../../../model/index.js';
import type { View } from '../../../modelling/behaviour.js';
import { brokerNode, DEFAULT_BROKER } from '../../../clouds/aws/resources/offerings.js';
import {
  cloudKind,
  OPERATIONS_PROPERTIES,
  severalZones,
  isWritten,
  type PlannedResource,
  type PlanContext,
} from '../../../clouds/aws/resources/cloud-kind.js';
import { kebab } from '../../../clouds/aws/resources/names.js';
import { STREAM_RETRIES, type KafkaPlan, type TopicPlan } from '../../../clouds/aws/resources/managed-services.js';
import { viewOf } from '../../../modelling/view.js';
import { brokersFor } from './brokers.js';
import { neverLess, noteKept } from '../../../clouds/aws/resources/kept-settings.js';
import { DEAD_LETTER_TOPIC } from '../../../clouds/aws/resources/dead-letter-topic.js';
import { accessOf } from '../../../clouds/aws/resources/permissions.js';

type Queue = View<'message_queue'>;

export const messageQueueOnAws = cloudKind<'message_queue'>({
  kind: 'message_queue',
  exported: [
    'engine',
    'in',
    'replicas',
    'zones',
    'zone',
    'partitions',
    'replication',
    'min_in_sync',
    'retention',
    'compression',
    'key',
    'ordered',
    'delivery',
    'dead_letter',
    'storage',
    'instance',
    'encryption',
    'public',
    'owner',
    'tags',
  ],
  modelOnly: ['cost', 'time', 'concurrency', 'queue', 'key_skew', 'message_size', 'consumers', ...OPERATIONS_PROPERTIES],
  external: {
    acks: 'is a setting of the publisher',
    batch: 'is a setting of the publisher',
    linger: 'is a setting of the publisher',
    session_timeout: 'is a setting of the consumers',
  },
  unsupported: {
    failover: 'is up to AWS',
    scaling: 'is not exported: the number of brokers is fixed',
  },
  unsupportedValues: {
    engine: ({ engine }) =>
      engine === 'rabbitmq'
        ? 'RabbitMQ is not exported, because Amazon MQ needs its password in plain text, which the state of the deployment would contain. Use `engine: sqs` or `engine: kafka`.'
        : null,
    dead_letter: ({ dead_letter: deadLetters, engine }) =>
      deadLetters !== undefined && engine !== 'sqs'
        ? `\`dead_letter\` is up to the consumers, because ${NAMES[engine]} has no dead-letter queues.`
        : null,
  },
  plan: planQueue,
  describe: describeQueue,
});

const GIB = 2 ** 30;
const HOUR = 3600;
const DAY = 24 * HOUR;

function planQueue(view: Queue, context: PlanContext): PlannedResource {
  const { component } = view;
  if (view.public && isWritten(component, 'public')) context.note(component, 'A queue is not reachable from the internet.');
  const host = brokersFor(view, context.find);
  if (host.id !== view.id) return sharedTopic(view, host, context);
  switch (view.engine) {
    case 'kafka':
      return { as: 'managed', plan: kafka(view, context) };
    case 'sqs':
      return { as: 'managed', plan: sqs(view, context) };
    case 'kinesis':
      return { as: 'managed', plan: kinesis(view, context) };
    case 'rabbitmq':
      return null;
  }
}

const NAMES = { kafka: 'Kafka', sqs: 'SQS', kinesis: 'Kinesis', rabbitmq: 'RabbitMQ' } as const;

/** Kafka version that AWS recommends for MSK (docs.aws.amazon.com/msk/latest/developerguide/supported-kafka-versions.html). */
const KAFKA = '3.9.x';
/** Largest volume of a broker, in GiB. */
const MAX_STORAGE = 16_384;
/** Maximum number of zones of a cluster (docs.aws.amazon.com/msk/latest/developerguide/msk-create-cluster.html). */
const MAX_ZONES = 3;

function kafka(view: Queue, context: PlanContext): KafkaPlan {
  const { component } = view;
  const possible = severalZones(component, 'A cluster of MSK', context);
  const previous = context.previous(component, 'kafka');
  const designed = Math.min(MAX_ZONES, possible.length);
  const zones = context.placeOf(component).network.slice(0, Math.max(2, previous.zones?.length ?? designed));
  if (zones.length !== designed)
    noteKept(
      component,
      `${zones.length} zones instead of ${designed}, because AWS would replace the cluster and delete its messages`,
      context,
    );
  else if (possible.length > MAX_ZONES)
    context.note(component, `An MSK cluster supports at most ${MAX_ZONES} zones: ${MAX_ZONES} instead of ${possible.length}.`);
  const wanted = Math.max(1, Math.round(view.replicas));
  const brokers = Math.ceil(wanted / zones.length) * zones.length;
  if (brokers !== wanted) context.note(component, `MSK has the same number of brokers in each zone: ${brokers} instead of ${wanted}.`);
  const size = Math.ceil(view.storage / GIB);
  const storage = Math.min(MAX_STORAGE, Math.max(1, size));
  if (storage !== size)
    context.note(component, `MSK supports 1 to ${MAX_STORAGE} GiB of storage per broker: ${storage} instead of ${size} GiB.`);
  const hasFunctions = [view, ...topicsOn(view, context)].some((topic) => invokesFunctions(topic, context));
  if (hasFunctions)
    context.note(
      component,
      `Lambda skips a message after ${STREAM_RETRIES} retries, and writes it to the topic \`${DEAD_LETTER_TOPIC}\`, which has an alarm.`,
    );
  const own = topicOf(view, zones, context);
  const others = topicsOn(view, context).map((topic) => topicOf(topic, zones, context));
  return {
    is: 'kafka',
    origin: context.originOf(component),
    port: 9098,
    version: KAFKA,
    brokers: neverLess(brokers, previous.brokers, 'brokers', component, context),
    instance: brokerOf(view, context),
    storage: neverLess(storage, previous.storage, 'GiB per broker', component, context),
    zones,
    settings: [
      ['auto.create.topics.enable', 'false'],
      ['compression.type', compressionOf(view)],
      ['default.replication.factor', String(own.replication)],
      ['log.retention.ms', retentionOf(view)],
      ['min.insync.replicas', String(own.inSync)],
      ['num.partitions', String(own.partitions)],
      ['unclean.leader.election.enable', 'false'],
    ],
    // A queue that contains other queues, and that no flow calls, is a cluster and not a topic.
    topics: others.length > 0 && !context.isCalled(view.id) ? others : [own, ...others],
    deadLetters: hasFunctions || previous.deadLetters === true,
  };
}

/** The other queues that are topics of a cluster. */
function topicsOn(cluster: Queue, context: PlanContext): Queue[] {
  return context.components
    .filter((each) => isKind(each, 'message_queue') && each.id !== cluster.id)
    .map((each) => viewOf<'message_queue'>(each))
    .filter((queue) => brokersFor(queue, context.find).id === cluster.id);
}

function topicOf(view: Queue, zones: readonly string[], context: PlanContext): TopicPlan {
  const { component } = view;
  for (const name of ['key', 'ordered', 'delivery']) {
    if (isWritten(component, name)) context.note(component, `\`${name}\` is up to the publishers and consumers of Kafka.`);
  }
  const previous = context.previous(component, 'topic');
  const supported = Math.min(zones.length, Math.max(2, Math.round(view.replication)));
  const replication = Math.min(zones.length, Math.max(2, previous.replicas ?? supported));
  if (replication !== supported)
    noteKept(
      component,
      `${replication} replicas of each partition instead of ${supported}, because another number would replace the topic`,
      context,
    );
  else if (replication !== view.replication)
    context.note(
      component,
      `MSK has the replicas of a partition in different zones: ${replication} replicas instead of ${view.replication}.`,
    );
  const inSync = Math.min(replication - 1, Math.max(1, Math.round(view.min_in_sync)));
  if (inSync !== view.min_in_sync)
    context.note(
      component,
      `\`min_in_sync\` is ${inSync} instead of ${view.min_in_sync}, so that ${replication} replicas tolerate the loss of one broker.`,
    );
  const origin = context.originOf(component);
  return {
    origin,
    name: kebab(origin.key),
    partitions: neverLess(Math.max(1, Math.round(view.partitions)), previous.partitions, 'partitions', component, context),
    replication,
    inSync,
    settings: [
      ['compression.type', compressionOf(view)],
      ['min.insync.replicas', String(inSync)],
      ['retention.ms', retentionOf(view)],
    ],
  };
}

function compressionOf({ compression }: Queue): string {
  return compression === 'none' ? 'producer' : compression;
}

function retentionOf({ retention }: Queue): string {
  return String(Math.round(retention * 1000));
}

/** A topic on the brokers of another queue. The plan of that queue contains the topic. */
function sharedTopic(view: Queue, host: Queue, context: PlanContext): PlannedResource {
  if (view.engine !== 'kafka') return null;
  const partitions = Math.max(view.partitions, context.previous(view.component, 'topic').partitions ?? 0);
  const origin = context.originOf(view.component);
  return {
    as: 'part',
    plan: {
      origin,
      text: `Topic \`${kebab(origin.key)}\` of ${host.id}: ${partitions} ${partitions === 1 ? 'partition' : 'partitions'}`,
    },
  };
}

function brokerOf({ component, instance }: Queue, context: PlanContext): string {
  if (instance === undefined) return DEFAULT_BROKER;
  const named = brokerNode(instance);
  if (named === null) context.note(component, `Its \`instance\` is not an instance class of MSK, so \`${DEFAULT_BROKER}\` is used.`);
  return named ?? DEFAULT_BROKER;
}

/** An SQS queue. SQS supports retention times of a minute to 14 days (docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-message-quotas.html). */
function sqs(view: Queue, context: PlanContext): Extract<PlannedResource, { as: 'managed' }>['plan'] {
  const { component } = view;
  const retention = Math.min(14 * DAY, Math.max(60, Math.round(view.retention)));
  if (retention !== view.retention)
    context.note(component, `SQS supports retention times of a minute to 14 days: ${retention} s instead of ${view.retention} s.`);
  if (view.partitions > 1 && isWritten(component, 'partitions'))
    context.note(component, '`partitions` is not exported, because SQS has no partitions.');
  if (view.compression !== 'none')
    context.note(component, '`compression` is a setting of the publisher, because SQS does not compress messages.');
  for (const name of ['replicas', 'zones', 'zone', 'replication', 'min_in_sync', 'storage', 'instance']) {
    if (isWritten(component, name)) context.note(component, `\`${name}\` is up to SQS, which has no instances.`);
  }
  if (isFifo(view))
    context.note(
      component,
      'SQS drops a message with the same body and group as one in the last 5 minutes, unless the publisher sets `MessageDeduplicationId`.',
    );
  const deadLetterQueue = deadLetterQueueOf(view, context);
  const hadOwn = context.previous(component, isFifo(view) ? 'fifo_queue' : 'queue').deadLetters === true;
  if (hadOwn && deadLetterQueue !== null)
    context.note(component, 'Its earlier dead-letter queue stays with its messages, and gets no new ones.');
  return {
    is: 'queue',
    origin: context.originOf(component),
    port: null,
    fifo: isFifo(view),
    retentionSeconds: retention,
    visibilitySeconds: visibilityTimeout(view, context),
    maxReceives: view.delivery === 'at_most_once' ? 1 : 5,
    deadLetterQueue,
    deadLetters: hadOwn || deadLetterQueue === null,
  };
}

export function isFifo({ ordered, key, delivery }: Queue): boolean {
  return ordered || key !== 'none' || delivery === 'exactly_once';
}

/** The key of the dead-letter queue; null when SQS does not support it (docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html). */
function deadLetterQueueOf(view: Queue, context: PlanContext): string | null {
  const named = context.find(view.dead_letter);
  if (!named) return null;
  const reason = whyNotDeadLetter(view, viewOf<'message_queue'>(named), context);
  if (reason === null) return context.originOf(named).key;
  context.note(view.component, `It has a dead-letter queue of its own instead of \`${named.id}\`: ${reason}.`);
  return null;
}

function whyNotDeadLetter(view: Queue, deadLetters: Queue, context: PlanContext): string | null {
  if (deadLetters.engine !== 'sqs') return 'SQS needs a dead-letter queue of SQS';
  if (context.placeOf(deadLetters.component).key !== context.placeOf(view.component).key)
    return 'SQS needs a dead-letter queue in the same region';
  if (isFifo(deadLetters) !== isFifo(view)) return 'one of the two is a FIFO queue, and the other is not';
  const seen = new Set<string>();
  for (let next = deadLetters; !seen.has(next.id);) {
    if (next.id === view.id) return 'its messages would come back from there';
    seen.add(next.id);
    const further = context.find(next.dead_letter);
    if (further) next = viewOf<'message_queue'>(further);
  }
  return null;
}

/** Minimum visibility timeout, in seconds: the time for which other consumers do not see a message that is being processed. Our estimate. */
const MIN_VISIBILITY = 180;
/** Maximum visibility timeout of SQS, in seconds. */
const MAX_VISIBILITY = 12 * HOUR;

/**
 * Lambda rejects a queue whose visibility timeout is shorter than the timeout of the function. AWS recommends six times the timeout, for retries
 * (docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html).
 */
function visibilityTimeout({ id }: Queue, context: PlanContext): number {
  const timeouts = context.callsTo(id).flatMap(({ from }) => {
    const caller = context.find(from ?? undefined);
    return caller && isKind(caller, 'function') ? [viewOf<'function'>(caller).timeout] : [];
  });
  return Math.min(MAX_VISIBILITY, Math.max(MIN_VISIBILITY, ...timeouts.map((timeout) => 6 * Math.ceil(timeout))));
}

/** A Kinesis stream. Kinesis supports retention times of 1 to 365 days (docs.aws.amazon.com/streams/latest/dev/kinesis-extended-retention.html). */
function kinesis(view: Queue, context: PlanContext): Extract<PlannedResource, { as: 'managed' }>['plan'] {
  const { component } = view;
  const wanted = Math.ceil(view.retention / HOUR);
  const hours = Math.min(8760, Math.max(24, wanted));
  if (hours !== wanted) context.note(component, `Kinesis supports retention times of 24 h to a year: ${hours} h instead of ${wanted} h.`);
  if (view.compression !== 'none')
    context.note(component, '`compression` is a setting of the publisher, because Kinesis does not compress records.');
  for (const name of ['replicas', 'zones', 'zone', 'replication', 'min_in_sync', 'storage', 'instance', 'delivery']) {
    if (isWritten(component, name)) context.note(component, `\`${name}\` is up to Kinesis, which has three replicas in three zones.`);
  }
  for (const name of ['key', 'ordered']) {
    if (isWritten(component, name)) context.note(component, `\`${name}\` is up to the publisher, which sets the key of each record.`);
  }
  if (invokesFunctions(view, context))
    context.note(
      component,
      `Lambda skips a record after ${STREAM_RETRIES} retries, and sends its position to a dead-letter queue with an alarm.`,
    );
  return {
    is: 'stream',
    origin: context.originOf(component),
    port: null,
    shards: Math.min(500, Math.max(1, Math.round(view.partitions))),
    retentionHours: hours,
    deadLetters: invokesFunctions(view, context) || context.previous(component, 'stream').deadLetters === true,
  };
}

function invokesFunctions({ id }: Queue, context: PlanContext): boolean {
  return context.callsTo(id).some((edge) => {
    const caller = context.find(edge.from ?? undefined);
    return caller !== null && isKind(caller, 'function') && (accessOf(edge).has('consume') || accessOf(edge).has('read'));
  });
}

function describeQueue(built: PlannedResource): string | null {
  if (built?.as === 'part') return built.plan.text;
  if (built?.as !== 'managed') return null;
  const { plan } = built;
  switch (plan.is) {
    case 'kafka':
      return `MSK cluster: ${plan.brokers} × ${plan.instance} with ${plan.storage} GiB`;
    case 'queue':
      return `SQS ${plan.fifo ? 'FIFO queue' : 'queue'}: to ${plan.deadLetterQueue === null ? 'a' : 'the'} dead-letter queue after ${plan.maxReceives} ${plan.maxReceives === 1 ? 'attempt' : 'attempts'}`;
    case 'stream':
      return `Kinesis stream: ${plan.shards} ${plan.shards === 1 ? 'shard' : 'shards'}`;
    default:
      return null;
  }
}
