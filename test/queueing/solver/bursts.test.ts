import { describe, expect, test } from 'vitest';
import { solved, value } from '../../catalogue/kinds/design.js';
import { agrees } from './agrees.js';

const BURST = 'schedule u { every: 10s  count: 100 }';
const errorsOf = async (text: string): Promise<number> => value(await solved(text), 'flows.f.errors');

describe('a burst at a limit', () => {
  test('a queue accepts as many requests as it has places and servers', async () => {
    expect(await errorsOf(`${BURST} app_server a { time: 20ms  queue: 30 } flow f { u -> a }`)).toBeCloseTo(0.69, 1);
  });

  test('contention among parallel calls leaves the verdict to a simulation', async () => {
    const { expectations } = await solved(`users u { rate: 10/s } app_server a { time: 1ms }
      app_server b { time: 10ms  concurrency: 16  contention: 30% } flow f { u -> a  parallel { repeat 8 { a -> b } } } expect p99(f) < 120ms`);
    expect(expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('slow each other down') as string });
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

describe('limits that the callers cannot reach', () => {
  test.each([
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
});

test('a short queue rejects the calls of one more user than it has places, parallel calls and calls that give up', async () => {
  const limited = 'app_server a { time: 0ms  concurrency: 100 } app_server b { time: 100ms  queue: 3 }';
  const results = (users: number, calls: string) =>
    solved(`users u { count: ${users}  think: 100ms } ${limited} flow f { u -> a  ${calls} }`);
  expect(value(await results(5, 'a -> b'), 'flows.f.errors')).toBeGreaterThan(0.01);
  expect(value(await results(4, 'parallel { a -> b  a -> b }'), 'flows.f.errors')).toBeGreaterThan(0.01);
  expect(value(await results(4, 'a -> b { timeout: 100ms }'), 'flows.f.rejected')).toBeGreaterThan(0.01);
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
