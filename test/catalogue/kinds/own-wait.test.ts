import { describe, expect, test } from 'vitest';
import { findings, ms, simulated, solved, value } from './design.js';

const design = (rate: number, server: string, call = ''): string => `users u { rate: ${rate}/s } ${server} flow f { u -> s${call} }`;
const RUN = { replications: 2, duration: 200 };

describe('the wait of a request', () => {
  test('adds to the latency of an event loop and uses no CPU', async () => {
    const text = design(50, 'app_server s { time: 10ms  wait: 200ms }');
    for (const results of [await solved(text), await simulated(text, RUN)]) {
      expect(value(results, 'components.s.utilisation')).toBeCloseTo(0.5, 1);
      expect(value(results, 'components.s.mean')).toBeCloseTo(ms(20 + 200), 2);
    }
  });

  test.each([
    'app_server s { workers: 2  queue: 0  time: 10ms  wait: 90ms }',
    'function s { concurrency_limit: 2  cold_start: 0s  time: 10ms  wait: 90ms }',
  ])('holds a place of %s', async (server) => {
    // Erlang B with 2 places and 2 erlangs rejects 40 %.
    for (const results of [await solved(design(20, server)), await simulated(design(20, server), RUN)])
      expect(value(results, 'flows.f.throughput')).toBeCloseTo(12, 0);
  });

  test('counts against the timeout of a function', async () => {
    const found = await findings(design(1, 'function s { time: 10ms  wait: 5s }'));
    expect(found.map(({ code }) => code)).toContain('function/timeout-too-short');
  });

  test('holds a consumer', async () => {
    const text = `users u { rate: 100/s } message_queue q { engine: sqs } worker s { threads: 4  time: 1ms  wait: 99ms } flow f { u -> q -> s }`;
    for (const results of [await solved(text), await simulated(text, RUN)])
      expect(value(results, 'components.s.throughput') / 40).toBeCloseTo(1, 1);
  });

  test.each([
    ['time: 1ms  wait: { write: 30ms }', ': write', 31],
    ['time: 1ms  wait: { write: 30ms }', ': read', 1],
    ['time: 1ms  wait: { read: 30ms }', '', 31],
    ['time: { read: 1ms, write: 2ms }  wait: { read: 30ms }', ': write', 2],
    ['time: { page: 1ms, search: 2ms }  wait: { page: 30ms }', ': page', 31],
    ['time: { page: 1ms, search: 2ms }  wait: { page: 30ms }', ': search', 2],
    ['time: { write: 2ms }  wait: { write: 30ms }', '', 32],
  ])('follows the operation: %s, called with "%s"', async (properties, call, expected) => {
    expect(value(await solved(design(0.01, `app_server s { ${properties} }`, call)), 'components.s.mean')).toBeCloseTo(ms(expected), 5);
  });
});

test.each([
  ['150ms', false],
  ['0ms', true],
])('threads that share a busy CPU and wait for %s are reported: %s', async (wait, isReported) => {
  const found = await findings(`users u { rate: 300/s }  app_server s { time: 2ms  wait: ${wait}  threads: 80 }  flow f { u -> s }`);
  expect(found.some(({ code }) => code === 'app/threads-on-one-cpu')).toBe(isReported);
});

test.each([
  [330, false],
  [450, true],
])('the threads of a worker with %d messages a second of 2ms are reported: %s', async (rate, isReported) => {
  const found = await findings(`users u { rate: ${rate}/s }  message_queue q  worker w { time: 2ms  threads: 8 }  flow f { u -> q ~> w }`);
  expect(found.some(({ code }) => code === 'app/threads-on-one-cpu')).toBe(isReported);
});
