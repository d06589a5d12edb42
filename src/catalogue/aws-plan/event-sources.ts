import type { FunctionPlan, ManagedPlan, QueuePlan, SourcePlan, UsePlan } from '../aws-resources/managed-services.js';
import { withKafkaPolling } from '../aws-resources/permissions.js';
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { Origin } from '../aws-resources/plan-parts.js';
import { definedEntries, viewOf } from '../contracts/view.js';
import { deliveriesOnAws } from '../kinds/messaging/message_queue/aws-usage.js';
import type { Queue } from '../kinds/messaging/message_queue/engine.js';
import { TRIGGER_MAXIMUM, triggerConcurrencyOf } from '../kinds/messaging/message_queue/members.js';
import { engineOf } from '../kinds/messaging/message_queue/engines/index.js';
import { recording } from '../plan-parts/note.js';
import { kebab } from '../plan-parts/names.js';
import { sharedBrokers } from '../kinds/messaging/message_queue/brokers.js';
import type { Component } from '../../model/index.js';
import { callBatchingsOf } from '../contracts/batching.js';

/** The permission that identifies a consumer of a queue or a stream. */
const RECEIVE = /^(?:sqs:ReceiveMessage|kinesis:ListShards)$/;

/** Limits of an event source (docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html). */
const BATCH = { size: 10_000, seconds: 300 };
const FIFO_BATCH = { size: 10, seconds: 0 };

/** A source, with the origin of its queue. */
type Feed = Pick<SourcePlan, 'key' | 'topic'> & { readonly origin: Origin; readonly is: ManagedPlan['is'] };

/** Adds permissions and event sources to a function. The sources are the queues and streams that it consumes, and the Kafka topics among `queues`. */
export function addEventSources(
  plan: FunctionPlan,
  uses: readonly UsePlan[],
  queues: readonly string[],
  managed: readonly ManagedPlan[],
  context: PlanContext,
): FunctionPlan {
  const consumed = uses.filter(({ actions }) => actions.some((action) => RECEIVE.test(action)));
  const topics = queues.flatMap((queue) => topicOf(queue, managed));
  const clusters = new Set(topics.map(({ key }) => key));
  const granted = uses.filter(({ key }) => clusters.has(key));
  const brokers = queues.flatMap((queue) => brokerOf(queue, managed, context)).filter(({ key }) => uses.some((use) => use.key === key));
  const polling = (use: UsePlan): UsePlan =>
    brokers.some(({ key }) => key === use.key)
      ? { ...use, actions: ['mq:DescribeBroker'] }
      : { ...use, actions: use.actions.filter((action) => !action.endsWith('StreamConsumer')) };
  return {
    ...plan,
    uses: uses.map((use) => (granted.includes(use) ? withKafkaPolling(use) : polling(use))),
    sources: [
      ...consumed.flatMap(({ key }) => managed.flatMap(({ origin, is }) => (origin.key === key ? { key, topic: null, origin, is } : []))),
      // Clusters in another region are not reachable, so the function has no permission on them.
      ...topics.filter(({ key }) => granted.some((use) => use.key === key)),
      ...brokers,
    ].flatMap((feed) => sourceOf(plan, feed, context)),
  };
}

function sourceOf(plan: FunctionPlan, { key, topic, origin, is }: Feed, context: PlanContext): SourcePlan | [] {
  const component = context.find(origin.component);
  const consumer = context.find(plan.origin.component);
  if (!component || !consumer) return [];
  const queue = viewOf<'message_queue'>(component);
  const source = {
    key,
    topic,
    // Without a `batch`, the metrics, the timeout and the bill of a function count one message for each invocation.
    ...(writtenBatch(plan, queue, consumer, context) ?? { batchSize: 1 }),
    reportsFailures: is !== 'broker' && is !== 'kafka',
    concurrency: null,
    stream: null,
  };
  if (is === 'queue') return { ...source, concurrency: concurrencyOf(plan, queue, context) };
  if (is === 'broker') {
    // Each function has its own queue, so that it gets every message.
    const name = `${kebab(origin.key)}.${kebab(plan.origin.key)}`;
    context.note(component, `Lambda runs one invocation of \`${plan.origin.component}\` at a time, unless AWS Support raises that limit.`);
    context.note(
      consumer,
      `Declare and bind the queue \`${name}\` on the broker of \`${component.id}\`, from a program in the VPC.`,
      'step',
    );
    return { ...source, queue: name, concurrency: 1 };
  }
  const start = planStart(consumer, queue, topic ?? key, context);
  return { ...source, stream: { start, retries: deliveriesOnAws(queue, engineOf(queue), consumer) - 1 } };
}

/** From `LATEST`, Lambda can miss records while it creates or updates the event source. Another start replaces the event source. */
function planStart(consumer: Component, queue: Queue, source: string, context: PlanContext): 'TRIM_HORIZON' | 'LATEST' {
  const start = viewOf<'function'>(consumer).starting_position === 'latest' ? 'LATEST' : 'TRIM_HORIZON';
  const effect =
    start === 'LATEST'
      ? 'skips the messages that it has not processed yet. To keep its position, remove `starting_position`'
      : 'delivers all retained messages, also processed ones. To keep its position, write `starting_position: latest`';
  context.note(
    consumer,
    recording(
      { name: `start_${source}`, value: start, effect: 'replay', unrecorded: start },
      `A new event source for \`${queue.id}\` ${effect}. With the CDK, delete the old event source mapping before you deploy the new one.`,
    ),
  );
  return start;
}

type Batch = Pick<SourcePlan, 'batchSize' | 'window'>;

/** The largest `batch` of the calls from a queue to a function, within the limits of Lambda. Null without one. */
function writtenBatch({ timeoutSeconds }: FunctionPlan, queue: Queue, consumer: Component, context: PlanContext): Batch | null {
  const batches = callBatchingsOf(context.design).all.filter(({ call }) => call.from === queue.id && call.to === consumer.id);
  if (batches.length === 0) return null;
  const source = context.managed(queue.component);
  const most = source?.is === 'queue' && source.fifo ? FIFO_BATCH : BATCH;
  const batchSize = Math.min(most.size, Math.max(...batches.map(({ size }) => size)));
  const seconds = Math.min(most.seconds, ...batches.map(({ call }) => Math.ceil(call.options.linger ?? Infinity)));
  if (batches.some(({ size, call }) => size !== batchSize || call.options.linger !== seconds))
    context.note(
      consumer,
      `Within the limits of Lambda, a batch of \`${queue.id}\` has ${batchSize} messages, and waits at most ${seconds} s.`,
    );
  if (source?.is === 'queue' && seconds + timeoutSeconds > source.visibilitySeconds)
    context.note(
      queue.component,
      `A batch of \`${consumer.id}\` can take ${seconds + timeoutSeconds} s, and SQS delivers its messages again after ${source.visibilitySeconds} s. Lower \`linger\`, or raise \`visibility_timeout\`.`,
      'action',
    );
  return { batchSize, window: { queue: queue.id, seconds } };
}

/** Without this limit, Lambda receives more messages than the function may process, and each throttled one counts as delivered. */
function concurrencyOf({ origin, reserved }: FunctionPlan, queue: Queue, context: PlanContext): number | null {
  const { least, most } = TRIGGER_MAXIMUM;
  const consumer = context.find(origin.component);
  const stated = consumer ? triggerConcurrencyOf(queue, consumer) : undefined;
  if (stated !== undefined && stated > most) return null;
  const written = definedEntries(queue.consumers).find(([id]) => id === origin.component)?.[1];
  const wanted = stated ?? Math.min(written ?? Infinity, reserved ?? Infinity);
  if (wanted < least || (wanted > most && wanted < Infinity))
    context.note(
      queue.component,
      `An event source can be limited to between ${least} and ${most} invocations at once, and \`${origin.component}\` has ${wanted}.`,
    );
  return wanted > most ? null : Math.max(least, wanted);
}

/** The Kafka topic of a queue in the design, with its cluster. */
function topicOf(queue: string, managed: readonly ManagedPlan[]): Feed[] {
  return managed.flatMap((plan) => {
    const topic = plan.is === 'kafka' ? plan.topics.find(({ origin }) => origin.component === queue) : undefined;
    return topic ? [{ key: plan.origin.key, topic: topic.origin.key, origin: topic.origin, is: plan.is }] : [];
  });
}

/** The RabbitMQ broker of a queue in the design. */
function brokerOf(queue: string, managed: readonly ManagedPlan[], context: PlanContext): Feed | [] {
  const component = context.find(queue);
  if (!component) return [];
  const { id } = sharedBrokers(component, context.find) ?? component;
  const broker = managed.find(({ is, origin }) => is === 'broker' && origin.component === id);
  return broker ? { key: broker.origin.key, topic: null, origin: context.originOf(component), is: broker.is } : [];
}

/** The RabbitMQ brokers whose messages invoke functions. Lambda polls from their subnets, with their security groups. */
export function polledBrokers(managed: readonly ManagedPlan[]): ManagedPlan[] {
  const sources = managed.flatMap((each) => (each.is === 'function' ? each.sources : []));
  return managed.filter(({ is, origin }) => is === 'broker' && sources.some(({ key }) => key === origin.key));
}

/** The number of dead-letter queues behind a queue. */
export function deadLetterAfter({ deadLetterQueue }: QueuePlan, managed: readonly ManagedPlan[]): number {
  const next = managed.find(({ origin }) => origin.key === deadLetterQueue);
  return next?.is === 'queue' ? 1 + deadLetterAfter(next, managed) : 0;
}
