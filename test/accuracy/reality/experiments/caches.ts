import type { Experiment } from '../harness/experiment.js';
import { cacheAside, hitRatio, missRate, type Batch, type Lookups } from '../harness/lookups.js';
import { MEMCACHED, startMemcached } from '../programs/memcached.js';
import { IOREDIS, REDIS, startRedis } from '../programs/redis.js';

const HIT_RATIO = 'components.store.hit_ratio';

const FILLED = { replications: 1, warmup: 150, duration: 60 };

const evicting = (name: string, memory: string, policy: string, lookups: Omit<Lookups, 'seconds'>): Experiment<Batch[]> => ({
  name,
  software: [REDIS, IOREDIS],
  repetitions: 1,
  async setUp(lab) {
    const client = await startRedis(lab, ['--maxmemory', memory, '--maxmemory-policy', policy]);
    return cacheAside(lab, client, { ...lookups, seconds: 300 });
  },
  metrics: { [HIT_RATIO]: hitRatio(150) },
  simulation: FILLED,
});

const SMALL = { rate: 2000, keys: 500_000, size: 100 };
const EXPIRING = { rate: 500, keys: 50_000, size: 100 };
const TTL = 30;

/** Cache-aside lookups with eviction or expiry. */
export const CACHES: readonly Experiment<Batch[]>[] = [
  evicting('redis-lru-small', '8mb', 'allkeys-lru', SMALL),
  evicting('redis-lfu-small', '8mb', 'allkeys-lfu', SMALL),
  evicting('redis-lru-large', '32mb', 'allkeys-lru', { rate: 1000, keys: 200_000, size: 1024 }),
  {
    name: 'redis-ttl',
    software: [REDIS, IOREDIS],
    repetitions: 1,
    setUp: async (lab) => cacheAside(lab, await startRedis(lab, [], TTL), { ...EXPIRING, seconds: 300 }),
    metrics: { [HIT_RATIO]: hitRatio(2 * TTL) },
    simulation: { replications: 2, warmup: 2 * TTL, duration: 60 },
  },
  {
    name: 'redis-flush',
    software: [REDIS, IOREDIS],
    repetitions: 10,
    async setUp(lab) {
      const client = await startRedis(lab, [], TTL);
      const run = cacheAside(lab, client, { ...EXPIRING, seconds: 10 });
      return () => client.flush().then(run);
    },
    metrics: { [HIT_RATIO]: hitRatio(0) },
    simulation: { replications: 3 },
  },
  {
    name: 'memcached-lru',
    software: [MEMCACHED],
    repetitions: 1,
    setUp: async (lab) => cacheAside(lab, await startMemcached(lab, 16), { rate: 2000, keys: 400_000, size: 250, seconds: 270 }),
    metrics: { [HIT_RATIO]: hitRatio(150), 'components.db.throughput': missRate(150) },
    simulation: FILLED,
  },
];
