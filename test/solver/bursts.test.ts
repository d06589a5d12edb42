import { describe, expect, test } from 'vitest';
import { solved, value } from '../kinds/design.js';
import { agrees } from './agrees.js';

const BURST = 'schedule u { every: 10s  count: 100 }';
const errorsOf = async (text: string): Promise<number> => value(await solved(text), 'flows.f.errors');

describe('a burst at a limit', () => {
  test('a queue accepts as many requests as it has places and servers', async () => {
    expect(await errorsOf(`${BURST} app_server a { time: 20ms  queue: 30 } flow f { u -> a }`)).toBeCloseTo(0.69, 1);
  });

  test('a rate limit accepts its tokens, and those that are added during the jitter', async () => {
    const limited = 'api_gateway g { rate_limit: 30/s  burst: 30 } app_server a { time: 1ms } flow f { u -> g -> a }';
    expect(await errorsOf(`${BURST} ${limited}`)).toBeCloseTo(0.7, 2);
    expect(await errorsOf(`schedule u { every: 10s  count: 100  jitter: 1s } ${limited}`)).toBeCloseTo(0.4, 1);
    expect(await errorsOf(`schedule u { every: 10s  count: 25 } ${limited}`)).toBeLessThan(1e-9);
  });

  test('more parallel calls than tokens nearly always fail', async () => {
    const text = `users u { rate: 5/s } app_server a { time: 1ms } api_gateway g { rate_limit: 100/s  burst: 10 } app_server b { time: 1ms }
      flow f { u -> a  parallel { repeat 12 { a -> g -> b } } }`;
    expect(await errorsOf(text)).toBeGreaterThan(0.85);
  });

  test('contention among parallel calls leaves the verdict to a simulation', async () => {
    const { expectations } = await solved(`users u { rate: 10/s } app_server a { time: 1ms }
      app_server b { time: 10ms  concurrency: 16  contention: 30% } flow f { u -> a  parallel { repeat 8 { a -> b } } } expect p99(f) < 120ms`);
    expect(expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('slow each other down') as string });
  });
});

describe('repetitions in quick succession', () => {
  test('those of a burst all need tokens', async () => {
    const text = `schedule u { every: 10s  count: 20 } app_server a { concurrency: 32  time: 1ms } api_gateway g { rate_limit: 50/s }
      app_server b { concurrency: 100 } flow f { u -> a  repeat 5 { a -> g -> b } }`;
    await agrees(text, 300, { 'flows.f.errors': 0.3 });
  });

  test('asynchronous ones reach a function together', async () => {
    const text = `users u { count: 2  think: 1s } app_server a { time: 2ms } function b { time: 100ms  concurrency_limit: 5 }
      flow f { u -> a  repeat 10 { a ~> b } }`;
    await agrees(text, 600, { 'components.b.throttled': 0.3 });
  });

  test('a burst that just fits a function on average is throttled by chance', async () => {
    const text = 'schedule u { every: 10s  count: 100  jitter: 2s } function a { time: 300ms  concurrency_limit: 15 }';
    await agrees(`${text} app_server b { time: 0.1ms } flow f { u -> a -> b }`, 1000, { 'flows.f.errors': 0.3 });
    const [alone] = (await solved(`${text} flow f { u -> a } expect errors(f) < 2%`)).expectations;
    expect(alone).toMatchObject({ passed: null, reason: expect.stringContaining('while a burst arrives') as string });
  });
});

test.each([
  ['miss together', 'cache c { keys: 5  ttl: 5s } app_server d { time: 50ms  queue: 20 } flow f { u -> c: read\n  on miss -> d }'],
  ['a single replica', 'load_balancer l { algorithm: ip_hash } app_server a { replicas: 4  time: 20ms  queue: 40 } flow f { u -> l -> a }'],
  ['several schedules', 'schedule v { every: 10s  count: 50 } app_server a { time: 20ms  queue: 120 } flow f { u -> a } flow g { v -> a }'],
  ['CoDel', 'app_server a { time: 20ms  codel: { } } flow f { u -> a }'],
])('a burst without a formula leaves the verdict unknown: %s', async (reason, text) => {
  const { expectations } = await solved(`${BURST} ${text}\nexpect errors(f) < 30%`);
  expect(expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining(reason) as string });
});

describe('a burst at threads', () => {
  const threads = (count: number): string => `app_server a { time: 2ms  concurrency: 4  threads: ${count} }`;

  test('its requests wait until the threads have worked through it, and so do those of others', async () => {
    const text = `${BURST} users v { rate: 10/s } ${threads(4)} app_server b { time: 50ms  concurrency: 20 }
      flow f { u -> a -> b } flow g { v -> a -> b }`;
    await agrees(text, 400, { 'flows.f.mean': 0.1, 'flows.g.mean': 0.2, 'flows.g.p99': 0.2 });
  });

  test('the wait for a thread is no part of the timeout of a call behind it', async () => {
    const text = `${BURST} ${threads(8)} app_server b { time: 50ms  concurrency: 8 } flow f { u -> a -> b { timeout: 250ms } }`;
    expect((await errorsOf(text)) / Math.exp(-5)).toBeCloseTo(1, 1);
  });

  test('a shorter queue behind them rejects most of it', async () => {
    await agrees(`${BURST} ${threads(20)} app_server b { time: 30ms  concurrency: 4  queue: 8 } flow f { u -> a -> b }`, 200, {
      'flows.f.errors': 0.1,
    });
  });
});

describe('limits that the callers cannot reach', () => {
  test.each([
    [
      'connections behind a pool of the same size',
      `users u { rate: 150/s } app_server a { time: 1ms  connection_pool: 4 } sql_database b { time: 20ms  connections: 4  concurrency: 4 }
        flow f { u -> a -> b: read }`,
    ],
    [
      'a function with an instance for each user',
      'users u { count: 20  think: 10ms } function a { time: 100ms  concurrency_limit: 20 } flow f { u -> a }',
    ],
    [
      'a function behind as many threads',
      `users u { rate: 10/s } app_server a { time: 1ms  threads: 4 } function b { time: 100ms  concurrency_limit: 4 } app_server c { time: 1ms }
        flow f { u -> a -> b -> c }`,
    ],
    [
      'the contention of more requests than threads',
      'users u { rate: 200/s } app_server a { time: 10ms  concurrency: 32  threads: 4  contention: 30% } flow f { u -> a }',
    ],
  ])('%s', async (_, text) => {
    expect(await errorsOf(text)).toBeLessThan(1e-9);
  });

  test('parallel calls that go on after a failed one do reach them', async () => {
    const results = await solved(`users u { count: 2  think: 10ms } users v { rate: 2000/s } app_server a { time: 0ms  concurrency: 100 }
      app_server b { time: 100ms  queue: 3 } app_server c { time: 1ms  queue: 0 }
      flow f { u -> a  parallel { a -> c  a -> b } } flow g { v -> c } expect errors(b) < 1%`);
    expect(results.expectations[0]?.passed).toBe(false);
  });

  test('one more caller, parallel calls and calls that give up do reach them', async () => {
    const limited = 'app_server a { time: 0ms  concurrency: 100 } app_server b { time: 100ms  queue: 3 }';
    const errors = (users: number, calls: string): Promise<number> =>
      errorsOf(`users u { count: ${users}  think: 100ms } ${limited} flow f { u -> a  ${calls} }`);
    expect(await errors(4, 'a -> b')).toBe(0);
    expect(await errors(5, 'a -> b')).toBeGreaterThan(0.01);
    expect(await errors(4, 'parallel { a -> b  a -> b }')).toBeGreaterThan(0.01);
    const impatient = await solved(`users u { count: 4  think: 100ms } ${limited} flow f { u -> a  a -> b { timeout: 100ms } }`);
    expect(value(impatient, 'flows.f.rejected')).toBeGreaterThan(0.01);
  });
});

test('parallel calls end by their timeout', async () => {
  const results = await solved(`users u { rate: 5/s } app_server a { time: 1ms } app_server b { time: 10ms  concurrency: 2 }
    flow f { u -> a  parallel { repeat 10 { a -> b { timeout: 80ms } } } }`);
  // The percentile also has the time of `a`, and the inversion blurs the edge.
  expect(value(results, 'flows.f.p95')).toBeLessThan(0.085);
});

test('immediate retries at a full queue leave the throughput at the capacity', async () => {
  const text = 'users u { count: 10  think: 100ms } app_server a { time: 20ms  queue: 3 } flow f { u -> a { retries: 3 } }';
  await agrees(text, 200, { 'flows.f.throughput': 0.1 });
});

test('a fast flow finds all slow users in the queue', async () => {
  const { expectations } = await solved(`users u { count: 2  think: 1s } users v { rate: 50/s }
    app_server a { time: { read: 5ms, query: 300ms }  concurrency: 2 } flow f { u -> a: query } flow g { v -> a: read } expect p99(g) < 100ms`);
  expect(expectations[0]?.passed).toBe(false);
});
