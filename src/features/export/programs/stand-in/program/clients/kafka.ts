import confluent, { type KafkaJS } from '@confluentinc/kafka-javascript';
import { once } from 'node:events';
import type { Client, OpenQueue, QueueLink } from '../client.js';
import type { Settings } from '../settings.js';

const WARNINGS = 4;

export async function connectKafka({ queue }: QueueLink, settings: Settings, login: KafkaJS.CommonConstructorConfig): Promise<Client> {
  const brokers = settings.addresses().map(({ host, port }) => `${host}:${port}`);
  const kafka = new confluent.KafkaJS.Kafka({
    'bootstrap.servers': brokers.join(','),
    'socket.nagle.disable': true,
    log_level: WARNINGS,
    ...login,
  });
  const topic = settings.queueName();
  const producer = kafka.producer({ acks: queue.acks, 'linger.ms': 1000 * queue.linger });
  await producer.connect();
  const behind = new Map<number, number>();
  let member: KafkaJS.Consumer | undefined;
  return {
    publish: (value, key) => producer.send({ topic, messages: [{ key, value }] }),
    backlog: async (_, replicas) =>
      replicas * (member?.assignment() ?? []).reduce((sum, { partition }) => sum + (behind.get(partition) ?? 0), 0),
    consume: async ({ group, slots, stopped, take }) => {
      const consumer = kafka.consumer({ 'group.id': `stand_in.${topic}.${group}`, 'auto.offset.reset': 'earliest' });
      await consumer.connect();
      member = consumer;
      await consumer.subscribe({ topics: [topic] });
      await consumer.run({
        partitionsConsumedConcurrently: Math.min(slots, queue.partitions),
        eachBatchAutoResolve: false,
        eachBatch: async (received) => {
          const { messages, partition, highWatermark } = received.batch;
          for (const { value, offset } of messages) {
            if (stopped.aborted || received.isStale()) return;
            behind.set(partition, Math.max(0, Number(highWatermark) - Number(offset) - 1));
            await take(value?.toString() ?? '', () => undefined);
            if (!stopped.aborted) received.resolveOffset(offset);
          }
        },
      });
      await once(stopped, 'abort');
      consumer.pause([{ topic }]);
    },
    close: async () => member?.disconnect(),
  };
}

export const open: OpenQueue = (link, settings) => {
  const { tls } = settings;
  const user = settings.get('USER');
  const transport = tls ? 'ssl' : 'plaintext';
  return connectKafka(link, settings, {
    'security.protocol': user ? `sasl_${transport}` : transport,
    ...(tls?.ca && { 'ssl.ca.pem': tls.ca }),
    ...(user && {
      'sasl.mechanism': settings.get('SASL_MECHANISM') ?? 'PLAIN',
      'sasl.username': user,
      'sasl.password': settings.need('PASSWORD'),
    }),
  });
};
