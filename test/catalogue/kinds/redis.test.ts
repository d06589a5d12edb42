import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { JOBS } from '../../export-tools/managed-designs.js';
import { builtText } from '../../features/export/built/index.js';
import { design, figure, findings, repaired, simulated, solved, value } from './design.js';

const GIB = 2 ** 30;
const RUN = { scenario: 's', replications: 3, duration: 100, warmup: 0 };

const codes = async (text: string): Promise<string[]> => (await findings(text)).map(({ code }) => code);

function expectNear(actual: number, expected: number, tolerance = 0.1): void {
  expect(actual).toBeGreaterThan(expected * (1 - tolerance));
  expect(actual).toBeLessThan(expected * (1 + tolerance));
}

describe('a job queue', () => {
  const queue = (properties: string, workers = 4, fault = ''): string => `region r "us-east-1" { zones: 3 } users u { rate: 100/s }
    message_queue q { in: r  engine: redis  time: 100us  ${properties} }
    worker w { replicas: ${workers}  concurrency: 1  time: 20ms }
    flow f { u -> q: publish  q ~> w } scenario s { ${fault} }`;

  test.each(['replicas: 1', 'replicas: 5  instance: "cache.r7g.4xlarge"'])('has one thread with %s', async (properties) => {
    const results = await solved(queue(properties));
    expect(value(results, 'components.q.utilisation')).toBeCloseTo(100 * 100e-6, 6);
    expect(value(results, 'components.q.lag_slope')).toBe(0);
    expect(figure(results, 'flows.f.errors').doubt).toBeUndefined();
  });

  test('sends each job from the primary to two standbys and a consumer', async () => {
    expect(value(await solved(queue('message_size: 100KB  network: 60MB/s')), 'components.q.utilisation')).toBeCloseTo(0.5, 6);
  });

  test('refuses the jobs that exceed its consumers once the memory is full', async () => {
    // The backlog grows by 50/s, so 1,000 jobs fill it after 20 s. Half of the jobs of the other 80 s are refused.
    const text = queue('storage: 1000KiB', 1);
    const [formulas, run] = [await solved(text), await simulated(text, RUN)];
    expectNear(value(formulas, 'components.q.days_to_full'), 20);
    expect(figure(formulas, 'flows.f.errors').doubt?.cause).toBe('full_backlog');
    expectNear(value(run, 'flows.f.errors'), 0.4);
    expect(value(run, 'components.q.lost_messages')).toBe(0);
    expect((await findings(text)).find(({ code }) => code === 'queue/lag-grows')?.message).toContain('fills the memory of q in');
  });

  test('shares its memory with the queues in it', async () => {
    const text = `${queue('storage: 1000KiB', 1)} users v { rate: 100/s } message_queue t { in: q  engine: redis  message_size: 3KiB }
      worker x { concurrency: 1  time: 20ms } flow g { v -> t: publish  t ~> x }`;
    expectNear(value(await solved(text), 'components.t.days_to_full'), 1000 / (50 + 3 * 50));
  });

  test.each([
    ['replicas: 2', 'q.replica(1)', 16],
    ['replicas: 2  failover: 5s', 'r.zone(1)', 5],
    ['replicas: 2', 'q.replica(2)', 0],
    ['replicas: 2  zones: 1', 'r.zone(1)', 40],
    ['replicas: 1', 'q.replica(1)', 40],
  ])('with %s, a failure of %s stops publishers for %d s', async (properties, target, seconds) => {
    const run = await simulated(queue(properties, 4, `at 20s: fail ${target} for 40s`), RUN);
    expect(Math.abs(100 * value(run, 'flows.f.errors') - seconds)).toBeLessThan(1);
  });

  test('loses its backlog without a standby, and only the newest jobs with one', async () => {
    const lost = async (replicas: number): Promise<number> =>
      value(
        await simulated(queue(`replicas: ${replicas}`, 1, 'at 20s: fail q.replica(1) for 5s'), { ...RUN, duration: 30, replications: 12 }),
        'components.q.lost_messages',
      );
    expectNear(await lost(1), 50 * 20);
    expectNear(await lost(2), 100 * 0.005, 1);
  });

  test('has a visibility timeout only when it is written', async () => {
    const slow = (properties: string): string => queue(properties).replace('100/s', '0.01/s').replace('20ms', '100s');
    expect(await codes(slow(''))).not.toContain('queue/late-acknowledgement');
    expect(await codes(slow('visibility_timeout: 30s'))).toContain('queue/late-acknowledgement');
  });

  test('gets no advice for Kafka', async () => {
    const own = async (properties: string): Promise<string[]> =>
      (await codes(queue(properties, 4, 'at 1s: fail w for 1m'))).filter((code) => /^queue\/(?!no)|ignored|no-effect/.test(code));
    expect(await own('replicas: 2')).toEqual([]);
    expect(await own('replicas: 1')).toEqual(['queue/one-copy']);
    expect(await own('partitions: 2  ordered: on  replication: 5  min_in_sync: 5  retention: 1s')).toEqual(
      Array(4).fill('component/no-effect'),
    );
  });

  test.each(['sidekiq', 'celery', 'bullmq'])('is the advice for `engine: %s`', async (word) => {
    await expect(design(`message_queue q { engine: ${word} }`)).rejects.toThrow(/did you mean `redis`/);
  });
});

describe('a store', () => {
  const store = (properties: string, data = 'objects: 1M  record_size: 100B'): string => `users u { rate: 200/s } dataset d { ${data} }
    key_value_store x { engine: redis  holds: d  time: 100us  ${properties} }
    flow reading { u -> x: read } flow writing { u -> x: write } scenario s { at 20s: fail x.primary }`;

  test('acknowledges a write on one thread, without a replica or a disk', async () => {
    expectNear(value(await solved(store('')), 'components.x.commit_latency'), 1 / (10_000 - 200), 0.01);
  });

  test('fails over without a majority, and loses the writes of its lag', async () => {
    const text = store('replicas: 2  lag: constant(1s)  storage: 16GiB');
    const run = await simulated(text, RUN);
    expectNear(value(run, 'flows.writing.errors'), 0.16);
    expectNear(value(run, 'components.x.lost_writes'), 100, 0.2);
    expect(value(run, 'components.x.tolerated_losses')).toBe(1);
    expect((await codes(text)).filter((code) => /^(?:quorum|keyvalue|engine|aws|export)/.test(code))).toEqual([]);
  });

  test('refuses writes and serves reads when the headers of its records exceed the memory', async () => {
    // 36 B in the hash table, 32 B for the key, 16 B for the object and 112 B for the value.
    const results = await solved(store('storage: 150MB'));
    expect(['components.x.storage_used', 'flows.writing.errors', 'flows.reading.errors'].map((place) => value(results, place))).toEqual([
      196e6, 1, 0,
    ]);
    expect(await codes(store('storage: 150MB'))).not.toContain('data/storage');
  });

  test('has three quarters of the memory of a node', async () => {
    const results = await solved(store('instance: "cache.t4g.micro"', 'size: 128MiB  growth: 1KiB/s'));
    expect(value(results, 'components.x.days_to_full')).toBeCloseTo((0.75 * 0.5 * GIB - GIB / 8) / 1024);
  });

  test.each([
    ['cache c { ttl: 1h }', 'key_value_store c { engine: redis replication_factor: 1 }'],
    ['cache c {\n  eviction: lfu\n  ttl: 1h\n}', 'key_value_store c { engine: redis replication_factor: 1 }'],
    ['cache c', 'key_value_store c { engine: redis replication_factor: 1 }'],
    ['cache c { capacity: 3GiB  ttl: 1m }', 'key_value_store c { storage: 3GiB engine: redis replication_factor: 1 }'],
    ['cache c {\n  ttl: 1m\n  replicas: 2\n}', 'key_value_store c { replicas: 2 engine: redis }'],
  ])('replaces %j, which has no source', async (before, after) => {
    const text = await repaired(`${before}\nusers u { rate: 1/s } u -> c`, (all) =>
      all.find(({ code }) => code === 'cache/no-source')?.fixes.at(-1),
    );
    expect(text.replaceAll(/\s+/g, ' ')).toContain(after);
  });

  test.each([
    '{ shards: 2 }',
    '{ engine: memcached }',
    'expect hit_ratio(c) > 1%',
    'scenario s { expect hit_ratio(c) > 1% }',
    'scenario s { at 1s: flush c }',
    'alert a { when: hit_ratio(c) < 1% }',
  ])('does not replace a cache with %s', async (rest) => {
    const all = await findings(`users u { rate: 1/s } u -> c\ncache c ${rest}`);
    expect(all.find(({ code }) => code === 'cache/no-source')?.fixes).toHaveLength(1);
  });
});

test.each([
  ['message_queue x { engine: redis  message_size: SIZE }', 2],
  ['dataset d { record_size: SIZE } key_value_store x { engine: redis  replicas: 1  holds: d }', 1],
])('a megabyte takes the thread of `%s` %d × 0.4 ms', async (declaration, transfers) => {
  const busy = async (size: string): Promise<number> => {
    const text = `region r { provider: on_premises } users u { rate: 10/s } ${declaration} u -> x`;
    return value(
      await solved(
        text.replace('SIZE', size).replace('engine:', 'in: r  engine:').replace('message_size', 'network: 100GB/s  message_size'),
      ),
      'components.x.utilisation',
    );
  };
  expectNear((await busy('1MB')) - (await busy('100B')), 10 * transfers * 400e-6);
});

test.each(['message_queue', 'key_value_store'])('a %s costs as much as a cache on the same nodes', async (kind) => {
  const cost = async (text: string): Promise<number> => value(await solved(`region r "us-east-1" { ${text} }`), 'components.x.cost');
  expect(await cost(`${kind} x { engine: redis  replicas: 2 }`)).toBe(await cost('cache x { replicas: 2 }'));
  expect(await cost(`${kind} x { engine: redis  storage: 30GiB }`)).toBe(await cost('cache x { replicas: 3  capacity: 30GiB }'));
});

test.each(['terraform', 'cdk', 'compose', 'kubernetes'] as const)('the %s export has two servers that evict nothing', async (target) => {
  const { files } = exportArchitecture(await design(JOBS), target);
  const local = files.find(({ path }) => path === 'local/processes.json');
  const text = builtText({ files: files.filter((file) => file !== local) });
  expect(text.match(/noeviction/g)).toHaveLength(2);
  expect(local?.text.match(/noeviction/g) ?? []).toHaveLength(target === 'compose' ? 2 : 0);
  expect(text).not.toContain('up to DynamoDB');
  // The publisher and both consumers get the address.
  expect(text.match(/WORK_(?:CONSUMER_)?ADDRESS/g)?.length).toBeGreaterThanOrEqual(3);
});
