import type { FunctionPlan, ManagedPlan, QueuePlan, SourcePlan, UsePlan } from '../aws-resources/managed-services.js';
import { withKafkaPolling } from '../aws-resources/permissions.js';

/** The permission that identifies a consumer of a queue or a stream. */
const RECEIVE = /^(?:sqs:ReceiveMessage|kinesis:ListShards)$/;

/** Adds permissions and event sources to a function. The sources are the queues and streams that it consumes, and the Kafka topics among `queues`. */
export function addEventSources(
  plan: FunctionPlan,
  uses: readonly UsePlan[],
  queues: readonly string[],
  managed: readonly ManagedPlan[],
): FunctionPlan {
  const consumed = uses.filter(({ actions }) => actions.some((action) => RECEIVE.test(action)));
  const topics = queues.flatMap((queue) => topicOf(queue, managed));
  const clusters = new Set(topics.map(({ key }) => key));
  const granted = uses.filter(({ key }) => clusters.has(key));
  return {
    ...plan,
    uses: uses.map((use) => (granted.includes(use) ? withKafkaPolling(use) : use)),
    sources: [
      ...consumed.map(({ key }) => ({ key, topic: null })),
      // Clusters in another region are not reachable, so the function has no permission on them.
      ...topics.filter(({ key }) => granted.some((use) => use.key === key)),
    ],
  };
}

/** The Kafka topic of a queue in the design, with its cluster. */
function topicOf(queue: string, managed: readonly ManagedPlan[]): SourcePlan[] {
  return managed.flatMap((plan) => {
    const topic = plan.is === 'kafka' ? plan.topics.find(({ origin }) => origin.component === queue) : undefined;
    return topic ? [{ key: plan.origin.key, topic: topic.origin.key }] : [];
  });
}

/** The number of dead-letter queues behind a queue. */
export function deadLetterAfter({ deadLetterQueue }: QueuePlan, managed: readonly ManagedPlan[]): number {
  const next = managed.find(({ origin }) => origin.key === deadLetterQueue);
  return next?.is === 'queue' ? 1 + deadLetterAfter(next, managed) : 0;
}
