import { noteZone, type PlanContext } from '../../../../aws-resources/cloud-kind.js';
import type { CachePlan } from '../../../../aws-resources/plan.js';
import { nodeTypeOf } from '../../../../aws-resources/elasticache.js';
import type { RedisEntry } from '../../../../contracts/redis.js';
import type { Cache, CacheEngine } from '../engine.js';
import { capacityOf } from '../capacity.js';
import { recordSizeLimit } from '../../../../contracts/limits/engine-records.js';
import { connectionsLimit } from '../../../../contracts/limits/connection-records.js';

const MIB = 2 ** 20;

const SETTINGS = { text: 'Memcached source, `memcached.c`', url: 'https://github.com/memcached/memcached/blob/master/memcached.c' };

export const memcached: CacheEngine = {
  wireProtocol: { hasNoHttp: true },
  name: 'Memcached',
  replicates: false,
  hasLists: false,
  persists: false,
  // Its clients send them to the other nodes.
  spreadsLostKeys: true,
  expiresByClock: false,
  hasNoLogin: true,
  eviction: (written) => (written === 'none' ? 'none' : 'lru'),
  entryMemory,
  limitRecords: [recordSizeLimit('Memcached', MIB, SETTINGS, '-I'), connectionsLimit('Memcached', 1024, SETTINGS)],
  container: (view) => ({
    image: 'memcached:1.6-alpine',
    command: ['memcached', '-m', String(Math.ceil(capacityOf(view) / MIB))],
    port: 11211,
    metrics: {
      image: 'prom/memcached-exporter:v0.17.0',
      port: 9150,
      settings: (host) => ({ command: [`--memcached.address=${host}:11211`] }),
    },
  }),
  aws: {
    engine: 'memcached',
    unsupportedEviction: (eviction) =>
      eviction === 'lru' || eviction === 'none' ? null : `Memcached supports only LRU eviction, not \`${eviction}\`.`,
    plan,
  },
  coverage: {
    version: 'Memcached 1.6',
    modelled: [
      [
        'An item takes a header of 56 B, its key and its value, rounded up to a slab class: 96 B, 120 B, 152 B and so on. A value of 100 B with a key of 12 B takes 192 B.',
        { text: 'Memcached source, `slabs.c` and `memcached.h`', url: 'https://github.com/memcached/memcached/blob/master/slabs.c' },
      ],
      ['A node has four threads (`concurrency`), which share its vCPUs.', SETTINGS],
      ['A value above the record size is never stored.', SETTINGS],
      ['Eviction is LRU, or `none` (`-M`). Nodes have no replicas and no disk.', SETTINGS],
    ],
    notModelled: [
      'The hot, warm and cold segments of its LRU, which keep popular items longer.',
      'Values of different sizes, whose slab classes compete for pages.',
      'A TTL above 30 days, which the server reads as a Unix time.',
    ],
  },
};

/** Bytes of the header of an item, and of its CAS value. */
const HEADER = 48 + 8;
/** The smallest chunk is a header without CAS and 48 bytes (`-n`). Each slab class is larger by this factor (`-f`). */
const SLABS = { smallest: 96, factor: 1.25, largest: MIB / 2 };

/** An item takes a chunk of the smallest slab class that holds it, and a page of 1 MiB holds whole chunks. Larger items are chains of chunks. */
function entryMemory({ key, value }: RedisEntry): number {
  // The key ends with a null byte, and the value with CR LF.
  const item = HEADER + key + 1 + value + 2;
  if (item > SLABS.largest) return item;
  let chunk = SLABS.smallest;
  while (chunk < item) {
    const next = Math.floor(chunk * SLABS.factor);
    chunk = next >= SLABS.largest / SLABS.factor ? SLABS.largest : Math.ceil(next / 8) * 8;
  }
  return MIB / Math.floor(MIB / chunk);
}

function plan(view: Cache, context: PlanContext): CachePlan {
  const { component } = view;
  const { zones } = context.placeOf(component);
  noteZone(component, 'ElastiCache', context);
  if (view.encryption === 'at_rest' || view.encryption === 'both')
    context.note(component, 'Memcached keeps values only in memory, so ElastiCache encrypts them only in transit.');
  const port = 11211;
  return {
    origin: context.originOf(component),
    engine: 'memcached',
    version: '1.6.22',
    family: 'memcached1.6',
    nodeType: nodeTypeOf(view, view.shards, false, context),
    port,
    inputs: { port },
    clustered: false,
    shards: Math.min(60, view.shards),
    replicas: 0,
    multiAz: view.shards > 1 && zones.length > 1,
    parameters: [{ name: 'error_on_memory_exhausted', value: view.eviction === 'none' ? '1' : '0', apply: 'pending-reboot' }],
    snapshots: 0,
    holdsData: false,
    queues: [],
  };
}
