// A fanout exchange, with one queue of the same name, or a queue for each subscriber.
import { once } from 'node:events';
import { connect, type ConfirmChannel } from 'amqplib';
import type { OpenQueue } from '../client.js';
import { reporter } from '../failure.js';

export const open: OpenQueue = async ({ id, queue }, settings) => {
  const [{ host: hostname, port }] = settings.addresses();
  const server = {
    protocol: settings.tls ? 'amqps' : 'amqp',
    hostname,
    port,
    username: settings.get('USER'),
    password: settings.get('PASSWORD'),
  };
  let current: Promise<ConfirmChannel> | undefined;

  const create = async (): Promise<ConfirmChannel> => {
    const connection = await connect(server, { noDelay: true, ...settings.tls });
    connection.on('error', reporter(id));
    const channel = await connection.createConfirmChannel();
    channel.on('error', reporter(id)).on('close', () => {
      current = undefined;
      connection.close().catch(() => undefined);
    });
    await channel.assertExchange(settings.queueName(), 'fanout');
    for (const group of queue.groups) {
      await channel.assertQueue(settings.queueName(group));
      await channel.bindQueue(settings.queueName(group), settings.queueName(), '');
    }
    return channel;
  };
  const connected = (): Promise<ConfirmChannel> =>
    (current ??= create().catch((error: unknown) => {
      current = undefined;
      throw error;
    }));

  await connected();
  return {
    publish: async (body) => {
      const channel = await connected();
      await new Promise<void>((resolve, reject) => {
        channel.publish(settings.queueName(), '', Buffer.from(body), { persistent: true }, (error) => (error ? reject(error) : resolve()));
        if (queue.acks === 0) resolve();
      });
    },
    backlog: async (group) => (await (await connected()).checkQueue(settings.queueName(group))).messageCount,
    consume: async ({ group, prefetch, stopped, take }) => {
      const channel = await connected();
      await channel.prefetch(prefetch);
      const { consumerTag } = await channel.consume(settings.queueName(group), (message) => {
        if (message)
          void take(message.content.toString(), (succeeded) => (succeeded ? channel.ack(message) : channel.reject(message, false)));
        // The broker has cancelled the consumer.
        else channel.close().catch(reporter(id));
      });
      await once(channel, 'close', { signal: stopped }).catch(() => Promise.allSettled([channel.cancel(consumerTag)]));
    },
    close: async () => (await current)?.close(),
  };
};
