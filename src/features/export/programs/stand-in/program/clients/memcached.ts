import memjs from 'memjs';
import type { Open } from '../client.js';

/** Memcached reads a longer time as a date. */
const LONGEST_TTL = 30 * 24 * 3600;

export const open: Open = (_, settings) => {
  const servers = settings.addresses().map(({ host, port }) => `${host}:${port}`);
  // `retries` counts the first attempt.
  const client = memjs.Client.create(servers.join(','), { retries: 1, timeout: 60, conntimeout: 5, logger: { log: () => undefined } });
  return {
    connect: () => ({
      read: async (key) => (await client.get(key)).value?.length ?? null,
      write: (keys, value, ttl = 0) =>
        Promise.all(keys.map((key) => client.set(key, value, { expires: Math.min(LONGEST_TTL, Math.ceil(ttl)) }))),
      delete: (key) => client.delete(key),
    }),
  };
};
