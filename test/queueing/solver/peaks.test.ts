import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { agrees } from './agrees.js';

const CALLER = 'app_server api { time: 0ms  concurrency: 1000 }';

describe('the limit of a function', () => {
  const FUNCTION = 'function fn { time: constant(1ms)  concurrency_limit: 16 } app_server far { time: constant(99ms)  concurrency: 100 }';

  test('rejects even calls of an even time only beyond its capacity', async () => {
    // 16 instances complete 160 calls a second.
    const results = await solved(`users u { rate: 200/s  arrivals: constant } ${FUNCTION} flow f { u -> fn\nfn -> far }`);
    expect(value(results, 'flows.f.errors')).toBeCloseTo(0.2, 1);
    const below = await solved(`users u { rate: 120/s  arrivals: constant } ${FUNCTION} flow f { u -> fn\nfn -> far }`);
    expect(value(below, 'flows.f.errors')).toBeLessThan(1e-4);
  });

  test('rejects fewer calls of a few waiting users than of an open source', async () => {
    // Erlang B gives 6% at the same rate. The label promises a factor of two.
    await agrees(`users u { count: 24  think: 100ms } ${FUNCTION} flow f { u -> fn\nfn -> far }`, 200, { 'flows.f.errors': 0.5 });
  });
});

test('a burst finds the places of all replicas behind a balancer that compares them', async () => {
  // 8 × (4 + 15) places take 152 of 224 requests.
  const results = await solved(`schedule nightly { every: 10s  count: 224 } load_balancer l { algorithm: least_connections }
    app_server s { replicas: 8  concurrency: 4  queue: 15  time: 100ms } flow f { nightly -> l -> s }`);
  expect(value(results, 'flows.f.errors')).toBeCloseTo(1 - 152 / 224, 1);
});

test('the wait for a thread closes the gaps of even arrivals', async () => {
  const results = await solved(`users u { rate: 50/s  arrivals: constant } app_server s { time: constant(18ms)  threads: 6 }
    app_server far { time: 45ms  concurrency: 100 } flow f { u -> s\ns -> far }`);
  expect(value(results, 'flows.f.mean')).toBeGreaterThan(1.01 * 0.063);
});

test('hedged calls that prolong the long queues of bursty arrivals leave the tail unknown', async () => {
  const text = `users u { rate: 64/s  arrivals: bursty(scv: 8) } ${CALLER} app_server d { time: 7ms }
    flow f { u -> api\napi -> d { hedge_after: 54ms } } expect p99(f) < 2s`;
  const [expectation] = (await solved(text)).expectations;
  expect(expectation).toMatchObject({ passed: null, reason: expect.stringContaining('repeated calls to d') as string });
});

test('waiting users find the calm state behind a cache whose source could not serve them all', async () => {
  const text = `users u { count: 700  think: 550ms } ${CALLER} cache c { keys: 1000  popularity: zipf(1.1)  ttl: 5s }
    sql_database d { time: constant(8ms)  concurrency: 2 } flow f { u -> api\napi -> c: read\n  on miss -> d: read }`;
  await agrees(text, 20, { 'flows.f.throughput': 0.02, 'components.c.hit_ratio': 0.02 });
});

test('the median between the delays of two zones lies between them, and is rough', async () => {
  const results = await solved(`region r "eu-west-1" users u { rate: 10/s } app_server api { replicas: 2  time: 0ms  in: r }
    app_server d { time: constant(10us)  in: r } flow f { u -> api\napi -> d }`);
  expect(figure(results, 'components.d.p50').accuracy).toBe('rough');
  expect(value(results, 'components.d.p50') / Math.sqrt(0.00026 * 0.00091)).toBeCloseTo(1, 1);
});

test('a simulated queue of waiting users that still fills counts as no error', async () => {
  const text = 'users u { count: 3000  think: 2s } app_server s { time: 4ms } flow f { u -> s }';
  const run = await simulated(text, { duration: 2, replications: 2, warmup: 0 });
  expect(value(run, 'flows.f.in_flight')).toBeGreaterThan(500);
  expect([value(run, 'flows.f.errors'), value(run, 'components.s.errors')]).toEqual([0, 0]);
});
