import type { KafkaPlan, TopicPlan } from './managed-services.js';

/** The name of the topic for messages that functions could not process. Other topics have no underscore in their names. */
export const DEAD_LETTER_TOPIC = 'dead_letters';

/** Retention of dead letters in milliseconds: 14 days, as in the dead-letter queues of SQS. */
const RETENTION = 14 * 86_400_000;

/** The dead-letter topic of a cluster; empty without one. It has a replica in each zone. */
export function deadLetterTopics({ deadLetters, origin, zones }: KafkaPlan): TopicPlan[] {
  if (!deadLetters) return [];
  const inSync = zones.length - 1;
  return [
    {
      origin,
      name: DEAD_LETTER_TOPIC,
      partitions: 1,
      replication: zones.length,
      inSync,
      settings: [
        ['min.insync.replicas', String(inSync)],
        ['retention.ms', String(RETENTION)],
      ],
    },
  ];
}
