import { describe, expect, test } from 'vitest';
import { solved, value } from '../../catalogue/kinds/design.js';
import { agrees } from './agrees.js';

describe('one overloaded replica', () => {
  /** The first replica gets 180 requests a second and serves 143. The others are 42% busy. */
  const weighted = (options: string): string => `users u { rate: 300/s } app_server s { time: 7ms  replicas: 3 }
    load_balancer l { algorithm: weighted_round_robin  weights: [3, 1, 1] } flow f { u -> l\nl -> s ${options} }`;

  test('lets only its own requests time out', async () => {
    const results = await solved(weighted('{ timeout: 200ms }'));
    expect(value(results, 'flows.f.errors')).toBeCloseTo(0.6, 3);
    expect(value(results, 'components.s.utilisation')).toBeCloseTo((1 + 2 * 0.42) / 3, 6);
  });

  test('leaves only its own excess unanswered', async () => {
    expect(value(await solved(weighted('')), 'flows.f.throughput')).toBeCloseTo(120 + 1 / 0.007, 3);
  });

  test('gets the retries of its clients again behind a hash', async () => {
    const text = `users u { rate: 300/s  clients: 20 } load_balancer l { algorithm: ip_hash } app_server s { time: 8ms  replicas: 4 }
      flow f { u -> l\nl -> s { timeout: 500ms, retries: 2 } }`;
    await agrees(text, 100, { 'flows.f.errors': 0.1 });
  });
});

test('a fallback behind a circuit breaker has an unknown load, also for other flows', async () => {
  const results = await solved(`users u { rate: 300/s } users v { rate: 50/s } load_balancer l { circuit_breaker: { } }
    app_server a { time: 20ms  concurrency: 2  queue: 5 } app_server c { time: 3.5ms } app_server g { time: 1ms  concurrency: 8 }
    flow f { u -> g -> l\non failure -> c\nl -> a } flow other { v -> c { timeout: 1s } }
    expect errors(other) < 1%  expect utilisation(c) < 90%`);
  for (const expectation of results.expectations)
    expect(expectation).toMatchObject({
      passed: null,
      reason: expect.stringContaining('circuit breaker for calls to a, which changes this load') as string,
    });
});
