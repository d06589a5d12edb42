import { describe, expect, test } from 'vitest';
import { simulated, solved, value } from './design.js';

// Designs near and beyond their limits, where an approximation can be wrong by factors. The simulator is the independent computation.

/** Largest relative difference between the engines. Its half is the interval of the simulation, and the other half what the formula may be off. */
const agree = async (text: string, places: Readonly<Record<string, number>>, duration: number): Promise<void> => {
  const [formula, run] = [await solved(text), await simulated(text, { duration, replications: 3 })];
  for (const [place, tolerance] of Object.entries(places)) {
    const [computed, measured] = [value(formula, place), value(run, place)];
    expect(Math.abs(computed - measured) / measured, `${place}: solved ${computed}, simulated ${measured}`).toBeLessThan(tolerance);
  }
};

describe('limited queues behind a balancer', () => {
  const DESIGN = (algorithm: string, rate: number): string => `
    users u { rate: ${rate}/s }
    load_balancer lb { algorithm: ${algorithm} }
    app_server s { replicas: 4  queue: 10  time: 10ms }
    flow f { u -> lb -> s }
    expect errors(f) < 1%`;

  test.each(['least_connections', 'least_response_time', 'power_of_two'])('%s loses what exceeds the capacity', async (algorithm) => {
    // 880 requests/s at servers for 400/s: 480 of 880 are rejected.
    const text = DESIGN(algorithm, 880);
    const results = await solved(text);
    expect(value(results, 'flows.f.errors')).toBeCloseTo(480 / 880, 2);
    expect(results.expectations.map(({ passed }) => passed)).toEqual([false]);
    await agree(text, { 'flows.f.errors': 0.02, 'flows.f.mean': 0.2, 'flows.f.p99': 0.1 }, 60);
  });

  test('at the capacity, few requests are lost', async () => {
    await agree(DESIGN('least_connections', 400), { 'flows.f.errors': 0.35, 'flows.f.mean': 0.1, 'flows.f.p99': 0.1 }, 200);
  });
});

describe('a fixed number of users in front of a cache', () => {
  test('of a CDN: their rate is that of the hits', async () => {
    const text = `
      users u { count: 300  think: 200ms }
      cdn edge { objects: 1000 }
      app_server origin { replicas: 4  concurrency: 4  time: 300ms }
      flow f { u -> edge -> origin }`;
    await agree(text, { 'flows.f.throughput': 0.01 }, 60);
  });

  test('of a database: the servers are as busy as simulated', async () => {
    const text = `
      users u { count: 380  think: 1s }
      app_server s { concurrency: 4  time: 10ms }
      cache c { ttl: 1h  keys: 1000 }
      sql_database d { time: { read: 1s } }
      flow f { u -> s -> c: read
        on miss -> d: read }`;
    await agree(text, { 'flows.f.throughput': 0.02, 'components.s.utilisation': 0.02 }, 120);
  });
});

describe('requests for a value while it is loaded', () => {
  const DESIGN = (cache: string, time: string): string => `
    users u { rate: 1000/s }
    app_server api { replicas: 4  concurrency: 8 }
    cache c { ttl: 10s  keys: 100  popularity: uniform ${cache} }
    sql_database db { concurrency: 16  time: { read: ${time} } }
    flow f { u -> api -> c: read
      on miss -> db: read }`;

  test.each(['constant(200ms)', 'exponential(200ms)'])('each of them loads it, in %s', async (time) => {
    await agree(DESIGN('', time), { 'components.db.throughput': 0.03, 'components.c.hit_ratio': 0.002, 'flows.f.p99': 0.06 }, 300);
  });

  test('with request coalescing, one of them loads it and the others wait', async () => {
    await agree(DESIGN('stampede: lock', 'constant(200ms)'), { 'components.db.throughput': 0.04, 'flows.f.p99': 0.06 }, 300);
  });
});

describe('an expectation is unknown where the result can be wrong by factors', () => {
  test.each([
    ['load shedding by waiting time', 'app_server s { time: 2.5ms  codel: { } }', 'CoDel'],
    ['calls that give up while they wait for a thread', 'app_server s { threads: 2  time: 10ms  timeout: 1s }', 'thread'],
  ])('%s', async (_, server, reason) => {
    // Without a limit that allows them, the failed requests would decide the percentile.
    const text = `users u { rate: 380/s }  ${server}\nflow f { u -> s }\nexpect p99(f) < 300ms\nexpect errors(f) <= 100%`;
    const [expectation] = (await solved(text)).expectations;
    expect(expectation).toMatchObject({ passed: null, reason: expect.stringContaining(reason) as string });
  });

  test('a run that was aborted during an overload', { tags: 'release' }, async () => {
    const run = await simulated(
      `users u { rate: 3k/s }
       app_server s { replicas: 20  time: 3ms  concurrency: 8 }
       cache c { ttl: 1h  time: 100us }
       flow f { u -> s -> c: write { timeout: 100ms, retries: 100 } }
       scenario slow { duration: 5m  at 60s: slow c by 4x for 30s  expect availability(f) >= 80% }`,
      { scenario: 'slow', replications: 1 },
    );
    expect(run.run?.abortedAt).toBeGreaterThan(60);
    expect(run.expectations).toMatchObject([{ passed: null, reason: expect.stringContaining('aborted after') as string }]);
  });
});
