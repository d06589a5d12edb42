import { expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';

test('a cache behind a rate limit starts with the entries of the requests that pass', async () => {
  const text = `users u { rate: 1000/s } api_gateway g { rate_limit: 100/s  burst: 10 } app_server a { time: 0.1ms } app_server d { time: 0.1ms }
    cache c { keys: 10000  popularity: uniform  ttl: 100s } flow f { u -> g -> a\na -> c: read\n  on miss -> d }`;
  // Each key is used once in a TTL, so it is stored for half of the time.
  expect(value(await simulated(text, { duration: 20 }), 'components.c.hit_ratio')).toBeCloseTo(0.5, 1);
});

test('an LFU cache with little traffic is full in both engines', async () => {
  const text = `users u { rate: 10/s } app_server a { time: 0.1ms } app_server d { time: 0.1ms }
    cache c { keys: 21000  capacity: 19500KiB  entry_size: 1KiB  entry_overhead: 0B  eviction: lfu  popularity: zipf(0.7) }
    flow f { u -> a\na -> c: read\n  on miss -> d }`;
  const full = value(await solved(text), 'components.c.memory_used');
  expect(value(await simulated(text, { duration: 20, replications: 2 }), 'components.c.memory_used') / full).toBeCloseTo(1, 1);
});

test('contention that overloads a server is reported', async () => {
  // Eight busy servers take 1.35 times as long, so 80% of load become 108%.
  const { notes } = await simulated('users u { rate: 640/s } app_server a { time: 10ms  concurrency: 8  contention: 5% } u -> a', {
    duration: 2,
  });
  expect(notes.join()).toContain('a gets 1.08 times the load that it can serve');
});

test('the interval of a throughput covers the rate, wherever the run ends in the period of a schedule', async () => {
  const text = `users u { rate: 100/s  arrivals: constant } schedule nightly { every: 2s  count: 200 } app_server a { time: constant(3ms) }
    flow f { u -> a } flow reports { nightly -> a }`;
  for (const duration of [2.3, 2.9, 3.5]) {
    const [low = NaN, high = NaN] = figure(await simulated(text, { duration, replications: 8 }), 'flows.f.throughput').ci ?? [];
    expect([low <= 100.5, high >= 99.5], `${duration} s: ${low} to ${high}`).toEqual([true, true]);
  }
});

test('Apdex has no interval in a run that is too short for one of the mean', async () => {
  const results = await simulated('users u { rate: 99/s } app_server a { time: 10ms } flow f { u -> a }', { duration: 10 });
  expect([figure(results, 'flows.f.mean').ci, figure(results, 'flows.f.apdex').ci]).toEqual([null, null]);
});
