// A list for each consuming component, as in Sidekiq. A crash loses the messages in progress.
import type { OpenQueue } from '../client.js';
import { Slots } from '../slots.js';
import { connectRedis } from './redis.js';

export const open: OpenQueue = async (link, settings) => {
  const redis = await connectRedis(link, settings);
  return {
    publish: (body) => Promise.all(link.queue.groups.map((group) => redis.lpush(settings.queueName(group), body))),
    backlog: (group) => redis.llen(settings.queueName(group)),
    consume: async ({ group, slots, stopped, take }) => {
      const blocking = await connectRedis(link, settings);
      const free = new Slots(slots);
      try {
        for (await free.take(); !stopped.aborted; await free.take()) {
          const [, body] = (await blocking.brpop(settings.queueName(group), 1)) ?? [];
          if (body !== undefined && stopped.aborted) await redis.rpush(settings.queueName(group), body);
          if (body === undefined || stopped.aborted) free.release();
          else void take(body, () => undefined).then(() => free.release());
        }
      } finally {
        blocking.disconnect();
      }
    },
  };
};
