import { BillBuilder, admittedRequests, monthly, type Usage } from '../../../../aws-resources/bill-builder.js';
import type { PlanContext } from '../../../../aws-resources/cloud-kind.js';
import type { ManagedPlan } from '../../../../aws-resources/managed-services.js';
import type { ComponentBill } from '../../../../contracts/bill.js';
import { deriveEstimate } from '../../../../contracts/metrics/estimate.js';
import { viewOf } from '../../../../contracts/view.js';
import { chunks, deliveriesOnAws, consumersOnAws } from '../aws-usage.js';
import { MANAGED_QUEUE, USUAL_RECEIVES, type Queue, type QueueEngine } from '../engine.js';
import { SQS_QUOTAS, SQS_VISIBILITY } from '../sources.js';
import { subscribersOf } from '../subscribers.js';
import type { MeasuredEstimate } from '../../../../../queueing/network/index.js';
import { MAX_BATCH, safeVisibility, SQS_CONSUMER_LIMITS, VISIBILITY } from '../visibility.js';
import { isKind } from '../../../../../model/index.js';
import { messageSizeLimits } from '../message-limits.js';
import { partitionKeyOf } from '../engine.js';
import { modelledLimit } from '../../../../contracts/limits/modelled-records.js';

const MIB = 2 ** 20;
const HOUR = 3600;
const DAY = 24 * HOUR;

const SQS = { product: 'SQS', source: SQS_QUOTAS };
const LIMITS = {
  fifo: modelledLimit({ ...SQS, label: 'calls of a FIFO queue without `high_throughput`', scope: 'component', formula: 300, unit: '1/s' }),
  delay: modelledLimit({ ...SQS, label: 'delay', scope: 'record', formula: 900, unit: 's' }),
  retention: modelledLimit({ ...SQS, label: 'retention', scope: 'component', formula: 14 * DAY, unit: 's' }),
};

export const sqs: QueueEngine = {
  wireProtocol: { telemetryName: 'aws_sqs' },
  name: 'SQS',
  isRegionalApi: true,
  settings: ['visibility_timeout', 'high_throughput'],
  hasCompetingConsumers: true,
  pushes: false,
  jobFeatures: ['await', 'queue_priority', 'backoff', 'delay'],
  maxDelay: LIMITS.delay.formula,
  // docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html
  triggerConcurrency: 1250,
  hasMessageGroups: isFifo,
  maxBatch: MAX_BATCH,
  ackTimeout: { property: 'visibility_timeout', seconds: VISIBILITY.usual },
  sessionTimeout: null,
  maxReceives: USUAL_RECEIVES,
  keepsDeadLetters: true,
  hasTopics: false,
  retainsOnDisk: false,
  hasDeadLetterTopic: false,
  publishLimit: fifoLimit,
  limitRecords: [...messageSizeLimits('SQS', MIB, MIB, SQS_QUOTAS), ...Object.values(LIMITS), ...SQS_CONSUMER_LIMITS],
  retention: { least: 60, most: LIMITS.retention.formula },
  acknowledgement: 'managed',
  protocol: () => MANAGED_QUEUE,
  container: () => ({
    image: 'softwaremill/elasticmq-native:1.7.1',
    command: ['-Dmessages-storage.enabled=true'],
    port: 9324,
    data: '/data',
  }),
  aws: { isExclusive: true, endpoint: 'public', movesDeadLetters: true, plan, bill },
  coverage: {
    version: 'the service in 2026',
    modelled: [
      [
        'A received message is delivered again after `visibility_timeout`, unless its consumer has finished it. So is a failed one.',
        SQS_VISIBILITY,
      ],
      [
        'A message goes to the dead-letter queue after `max_receives` deliveries.',
        {
          text: 'Amazon SQS Developer Guide, “Using dead-letter queues in Amazon SQS”',
          url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html',
        },
      ],
      ['With `high_throughput` and a `key`, a FIFO queue accepts 2,400 to 70,000 calls per second.', SQS_QUOTAS],
      [
        'Several consumers of a message have an SNS topic and a queue each, in the bill and in the export.',
        {
          text: 'Amazon SNS Developer Guide, “Fanout to Amazon SQS queues”',
          url: 'https://docs.aws.amazon.com/sns/latest/dg/sns-sqs-as-subscriber.html',
        },
      ],
      ['The retention is at least a minute.', SQS_QUOTAS],
    ],
    notModelled: [
      'The defaults of a queue that Spandrel did not export: set `visibility_timeout: 30s`, and `max_receives: 1000` without a redrive policy.',
      'The default retention of four days: set `retention`.',
      'Consumers that extend the visibility timeout: set the longest time to which they extend it.',
      'Deletions that fail because of an old receipt handle. The first consumer that finishes a message deletes it.',
      'The gradual start of Lambda pollers, and their back-off after throttling. They deliver up to the `maximum_concurrency` of the function at once.',
      'The limit of 120,000 messages in flight.',
      'The message groups of a FIFO queue whose flows name no `record`. Each record is a group; for a single group, name a dataset of one object.',
      'The rare duplicates of a standard queue, delays, and short polling.',
    ],
  },
};

/** Calls per second of a FIFO queue in high throughput mode by region (`SQS_QUOTAS`). */
const HIGH_CALLS_ELSEWHERE = 2400;
const HIGH_CALLS: readonly (readonly [calls: number, regions: readonly string[]])[] = [
  [70_000, ['us-east-1', 'us-west-2', 'eu-west-1']],
  [19_000, ['us-east-2', 'eu-central-1']],
  [9000, ['ap-south-1', 'ap-southeast-1', 'ap-southeast-2', 'ap-northeast-1', 'eu-south-2']],
  [4500, ['eu-west-2', 'sa-east-1']],
];

/** Messages per second that a FIFO queue accepts. Without a key, all are in one message group, which high throughput mode cannot spread. */
function fifoLimit(view: Queue, size: number, region: string | null): number | null {
  if (!isFifo(view)) return null;
  const high = HIGH_CALLS.find(([, regions]) => regions.includes(region ?? ''))?.[0] ?? HIGH_CALLS_ELSEWHERE;
  const calls = view.high_throughput && partitionKeyOf(view) !== 'none' ? high : LIMITS.fifo.formula;
  const largest = Math.max(1, Math.min(MAX_BATCH, Math.floor(view.batch / size)));
  // A batch has its first message and those that arrive within `linger`.
  return calls * Math.min(largest, 1 / Math.max(0, 1 - calls * view.linger));
}

/** An SQS queue. SQS supports retention times of a minute to 14 days (docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-message-quotas.html). */
function plan(view: Queue, context: PlanContext): ManagedPlan {
  const { component } = view;
  const retention = Math.min(LIMITS.retention.formula, Math.max(60, Math.round(view.retention)));
  if (retention !== view.retention)
    context.note(component, `SQS supports retention times of a minute to 14 days: ${retention} s instead of ${view.retention} s.`);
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
    maxReceives: deliveriesOnAws(view, sqs),
    deadLetterQueue,
    deadLetters: hadOwn || deadLetterQueue === null,
  };
}

export function isFifo(view: Queue): boolean {
  return view.ordered || partitionKeyOf(view) !== 'none' || view.delivery === 'exactly_once';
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
  if (deadLetters.engine !== view.engine) return 'SQS needs a dead-letter queue of SQS';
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

/** Lambda rejects a queue whose visibility timeout is shorter than the timeout of the function (docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html). */
function visibilityTimeout(view: Queue, context: PlanContext): number {
  const { component, visibility_timeout: written } = view;
  const consumers = consumersOnAws(view, context);
  if (written === undefined) return safeVisibility(consumers);
  const timeouts = consumers.flatMap((each) => (isKind(each, 'function') ? viewOf<'function'>(each).timeout : []));
  const seconds = Math.min(VISIBILITY.most, Math.ceil(Math.max(written, ...timeouts)));
  if (seconds > Math.ceil(written))
    context.note(
      component,
      `Lambda needs a visibility timeout of at least the timeout of its function: ${seconds} s instead of ${written} s.`,
    );
  return seconds;
}

/** Number of requests to SQS for each message: it is sent, received and deleted. */
const REQUESTS = 3;

/** Largest size of one request, in bytes (AWS, "Amazon SQS pricing"). */
const CHUNK = 64 * 1024;

function bill(view: Queue, usage: Usage): ComponentBill {
  const messages = admittedRequests(usage);
  const times = (factor: number): MeasuredEstimate => deriveEstimate(messages.method, [messages], (rate) => rate * factor);
  const size = chunks(view.message_size, CHUNK);
  const queues = subscribersOf(usage.architecture, view.id).length;
  const lines = new BillBuilder(usage).events(
    `requests${queues > 0 ? ` of ${queues} queues` : ''}: sent, received, deleted`,
    isFifo(view) ? 'sqs.fifo.request' : 'sqs.request',
    times(REQUESTS * size * Math.max(1, queues)),
  );
  if (queues === 0) return lines.bill();
  if (!isFifo(view)) return lines.events('requests to the SNS topic', 'sns.request', times(size)).bill();
  // A FIFO topic bills at least 1 KiB for each message (AWS, "Amazon SNS pricing").
  const bytes = Math.max(1024, view.message_size);
  return lines
    .events('requests to the SNS topic', 'sns.fifo.request', messages)
    .line('data to the SNS topic', 'sns.fifo.request.gb', monthly(times(bytes)))
    .events('deliveries of the SNS topic', 'sns.fifo.delivery', times(queues))
    .line('data from the SNS topic', 'sns.fifo.delivery.gb', monthly(times(bytes * queues)))
    .bill();
}
