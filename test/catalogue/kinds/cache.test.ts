import { describe, expect, test } from 'vitest';
import { ms, simulated, solved, value } from './design.js';

describe('cache', () => {
  const CACHE = (flow: string, cache = '', capacity = '100KiB'): string => `
    users u { rate: 100/s }
    app_server a { time: constant(1ms)  concurrency: 100 }
    dataset d { objects: 1000  object_size: 1KiB  popularity: zipf(1) }
    cache c { content: d  capacity: ${capacity}  ttl: 10d  time: constant(0ms)  entry_overhead: 0B  ${cache} }
    sql_database s { time: constant(10ms)  concurrency: 100 }
    flow f { ${flow} }`;

  test('cache-aside: the caller loads missing values, and the cache does not wait for it', async () => {
    const results = await solved(CACHE('u -> a  a -> c: read on miss -> s: read'));
    const hits = value(results, 'components.c.hit_ratio');
    // Che's approximation for 100 of 1000 keys of Zipf 1: 0.60 (it solves Σ 1 − e^(−p t) = 100).
    expect(hits).toBeGreaterThan(0.55);
    expect(hits).toBeLessThan(0.68);
    expect(value(results, 'components.s.throughput')).toBeCloseTo(100 * (1 - hits), 6);
    expect(value(results, 'flows.f.mean')).toBeCloseTo(ms(1) + (1 - hits) * ms(10), 4);
    expect(value(results, 'components.c.mean')).toBeLessThan(ms(0.1));
    expect(value(results, 'components.c.offload')).toBeCloseTo(100 * hits, 6);
    expect(value(results, 'components.c.memory_used')).toBeCloseTo(100 * 1024, 0);
  });

  test('read-through: the steps behind the cache run only on a miss, and the cache waits for them', async () => {
    const results = await solved(CACHE('u -> a -> c -> s: read'));
    const hits = value(results, 'components.c.hit_ratio');
    expect(value(results, 'components.s.throughput')).toBeCloseTo(100 * (1 - hits), 6);
    expect(value(results, 'components.c.mean')).toBeCloseTo((1 - hits) * ms(10), 4);
  });

  test('the simulated cache has the theoretical hit ratio', async () => {
    const text = CACHE('u -> a  a -> c: read on miss -> s: read');
    const [theory, run] = [await solved(text), await simulated(text, { duration: 500 })];
    expect(Math.abs(value(run, 'components.c.hit_ratio') - value(theory, 'components.c.hit_ratio'))).toBeLessThan(0.01);
  });

  test('a larger cache has a higher hit ratio, up to 100% for all keys', async () => {
    const all = await solved(CACHE('u -> a  a -> c: read on miss -> s: read', '', '1MiB'));
    expect(value(all, 'components.c.hit_ratio')).toBeGreaterThan(0.99);
  });

  test.each([
    ['around', 'the caller waits for the store', ms(11)],
    ['through', 'the caller waits for the store', ms(11)],
    ['back', 'the store follows', ms(1)],
  ])('write: %s, and %s', async (policy, _, mean) => {
    const results = await solved(CACHE('u -> a -> c: write  c -> s: write', `write: ${policy}`));
    expect(value(results, 'flows.f.mean')).toBeCloseTo(mean, 4);
    expect(value(results, 'components.s.throughput')).toBeCloseTo(100, 3);
  });

  test('a failed cache call with a fallback counts as a miss', async () => {
    const text = `${CACHE('u -> a  a -> c: read on miss -> s: read on failure -> s: read')} scenario gone { duration: 60s  at 0s: fail c }`;
    const run = await simulated(text, { scenario: 'gone' });
    expect(value(run, 'flows.f.availability')).toBe(1);
    // Every request reads the store once.
    expect(Math.abs(value(run, 'components.s.throughput') / value(run, 'components.u.offered') - 1)).toBeLessThan(0.02);
  });

  test('a standby takes over for a failed node', async () => {
    const gone = (replicas: number): string =>
      `${CACHE('u -> a -> c: read', `replicas: ${replicas}`)} scenario gone { duration: 100s  at 0s: fail c.replica(1) }`;
    const [alone, two] = [await simulated(gone(1), { scenario: 'gone' }), await simulated(gone(2), { scenario: 'gone' })];
    expect(value(alone, 'flows.f.availability')).toBe(0);
    // The takeover takes 16 of 100 s.
    expect(value(two, 'flows.f.availability')).toBeCloseTo(0.84, 1);
  });
});

describe('expiring values', () => {
  /** One value with 100 requests per second and a load time of 50 ms. */
  const ONE = (cache: string, flow = 'u -> a  a -> c: read on miss -> s: read', more = ''): string => `
    users u { rate: 100/s } app_server a { time: constant(0s)  concurrency: 1000 }
    cache c { keys: 1  popularity: uniform  time: constant(0ms)  entry_overhead: 0B ${cache} }
    app_server s { time: constant(50ms)  concurrency: 1000 } flow f { ${flow} } ${more}`;

  test('warm-up: with n equally popular values, 90 % of the final hit ratio is reached after ln 10 × n / rate', async () => {
    // 1 − e^(−λt/n) = 0.9 for t = ln 10 × 1000 / 100 = 23.03 s.
    const text = ONE('ttl: 10d').replace('keys: 1 ', 'keys: 1000 ');
    expect(value(await solved(text), 'components.c.warm_up')).toBeCloseTo(10 * Math.log(10), 1);
  });

  test('one more GiB raises the hit ratio by the share of the values that fit into it', async () => {
    // 4 Mi equally popular keys of 1 KiB: 1 GiB holds a quarter of them, and so does another GiB.
    const text = ONE('ttl: 10000d').replace('keys: 1 ', 'keys: 4194304 ');
    expect(value(await solved(text), 'components.c.hit_ratio')).toBeCloseTo(0.25, 3);
    expect(value(await solved(text), 'components.c.hit_ratio_gain')).toBeCloseTo(0.25, 3);
  });

  test('stale reads: a value of uniform age up to the TTL is outdated with probability 1 − (1 − e^(−wT)) / (wT)', async () => {
    const text = ONE('ttl: 10s', undefined, 'users w { rate: 1/s } flow g { w -> a  a -> c: write  c -> s: write }');
    // One change per second for ten seconds: 1 − (1 − e^−10) / 10 = 0.9000 of the 1000 / 1001 hits.
    expect(value(await solved(text), 'components.c.stale_reads')).toBeCloseTo((1 - (1 - Math.exp(-10)) / 10) * (1000 / 1001), 4);
    expect(value(await solved(text.replace('ttl: 10s', 'ttl: 10s  consistency: invalidate')), 'components.c.stale_reads')).toBe(0);
  });

  test('without a store behind the cache, a write updates the cached value', async () => {
    const text = ONE('ttl: 10s', 'u -> a  a -> c: read', 'users w { rate: 1/s } flow g { w -> a  a -> c: write }');
    const results = await solved(text);
    expect(value(results, 'components.c.stale_reads')).toBe(0);
    // After its expiry, the value is missing until the next write.
    const run = await simulated(text, { duration: 2000, replications: 2 });
    expect(value(run, 'components.c.hit_ratio')).toBeGreaterThan(0.9);
  });

  test('a failed write-back cache loses half of the changes between two flushes on average', async () => {
    const scenario = 'scenario gone { duration: 60s  at 20s: fail c for 5s }';
    const text = ONE('ttl: 1h  write: back  flush_every: 4s', 'u -> a  a -> c: write  c -> s', scenario);
    // 100 a second × 4 s / 2.
    const lost = value(await simulated(text, { scenario: 'gone', replications: 2 }), 'components.c.lost_writes');
    expect(Math.abs(lost / 200 - 1)).toBeLessThan(0.15);
    const plain = await solved(text);
    expect(value(plain, 'components.c.lost_writes')).toBe(0);
  });

  test('without a lock, every request during a load starts another load; with a lock, they wait for the first', async () => {
    const scenario = 'scenario cold { duration: 10s  at 5s: flush c }';
    // The only load is the one after the flush at 5 s: 1 + 100/s × 50 ms = 6 on average, and 1 with the lock.
    const loads = async (stampede: string): Promise<number> => {
      const run = await simulated(ONE(`ttl: 1h  stampede: ${stampede}`, undefined, scenario), {
        scenario: 'cold',
        replications: 20,
        warmup: 1,
      });
      return value(run, 'components.s.throughput') * 10;
    };
    const all = await loads('none');
    expect(all).toBeGreaterThan(4);
    expect(all).toBeLessThan(8.5);
    expect(await loads('lock')).toBeCloseTo(1, 6);
    expect(value(await solved(ONE('ttl: 1s')), 'components.c.stampede_size')).toBeCloseTo(6, 1);
    expect(value(await solved(ONE('ttl: 1s  stampede: lock')), 'components.c.stampede_size')).toBe(1);
  });

  test('with a lock, waiting requests get the value when the first load ends', async () => {
    // The value expires at once, so each request starts a load or waits for one, on average for half of it.
    const run = await simulated(ONE('ttl: 1us  stampede: lock'), { duration: 100, replications: 2 });
    expect(value(run, 'components.s.throughput')).toBeGreaterThan(15);
    expect(value(run, 'components.s.throughput')).toBeLessThan(20.1);
    expect(value(run, 'flows.f.availability')).toBe(1);
  });

  test('early refresh: no request waits for a value that is requested in the last tenth of its TTL', async () => {
    // With one request per second, a refresh starts when a request comes between 9 and 10 s. One in (9 + 1) requests finds the value that
    // old, with 1 − e^−1 before its expiry.
    const text = ONE('ttl: 10s  stampede: early_refresh').replace('rate: 100/s', 'rate: 1/s');
    const found = 0.9 + 0.1 * (1 - Math.exp(-1));
    // With a millionth of the requests and a million times the TTL, nobody asks for a value while it is loaded.
    const results = await solved(text.replace('rate: 1/s', 'rate: 0.000001/s').replace('ttl: 10s', 'ttl: 10000000s'));
    expect(value(results, 'components.c.hit_ratio')).toBeCloseTo(found, 6);
    expect(value(results, 'flows.f.mean')).toBeCloseTo((1 - found) * ms(50), 5);
    const run = await simulated(text, { duration: 20000, replications: 2 });
    expect(Math.abs(value(run, 'flows.f.mean') / ((1 - found) * ms(50)) - 1)).toBeLessThan(0.1);
  });
});

test('writes that go directly to the database of the dataset make cached values stale', async () => {
  const results = await solved(`users u { rate: 100/s } users w { rate: 1/s } dataset d { objects: 1 }
    cache c { content: d  ttl: 10s } sql_database db { holds: d }
    flow r { u -> c: read on miss -> db: read } flow change { w -> db: write }`);
  // The age of the value is uniform within the TTL, in which it changes 10 times. One of 1,001 lookups loads it.
  expect(value(results, 'components.c.stale_reads')).toBeCloseTo((1 - (1 - Math.exp(-10)) / 10) * (1000 / 1001), 4);
});
