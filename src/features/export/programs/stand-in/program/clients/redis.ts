import { Cluster, Redis } from 'ioredis';
import type { Open } from '../client.js';
import { reporter } from '../failure.js';
import type { Link } from '../service.js';
import type { Settings } from '../settings.js';

/** Milliseconds. The default grows to seconds, which would prolong each outage. */
const RECONNECT_AFTER = 100;

/** Commands fail at once without a connection, so only the retries of the design apply. */
export async function connectRedis({ id, isCluster }: Link, settings: Settings): Promise<Redis | Cluster> {
  const addresses = settings.addresses();
  const redisOptions = { username: settings.get('USER'), password: settings.get('PASSWORD'), tls: settings.tls, maxRetriesPerRequest: 0 };
  const options = { lazyConnect: true, enableOfflineQueue: false };
  const redis = isCluster
    ? new Cluster(addresses, { ...options, redisOptions, dnsLookup: (host, found) => found(null, host) })
    : new Redis({ ...addresses[0], ...options, ...redisOptions, retryStrategy: () => RECONNECT_AFTER });
  redis.on('error', reporter(id));
  await redis.connect().catch((error: unknown) => {
    redis.disconnect();
    throw error;
  });
  return redis;
}

export const open: Open = async (link, settings) => {
  const redis = await connectRedis(link, settings);
  return {
    connect: () => ({
      read: async (key) => (await redis.get(key))?.length ?? null,
      write: (keys, value, ttl) =>
        Promise.all(
          keys.map((key) => (ttl === undefined ? redis.set(key, value) : redis.set(key, value, 'PX', Math.max(1, Math.ceil(1000 * ttl))))),
        ),
      delete: (key) => redis.del(key),
    }),
  };
};
