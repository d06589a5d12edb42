import { describe, expect, test } from 'vitest';
import { simulated, solved, value } from './design.js';

const FLOW = (block: string): string =>
  `users u { rate: 1/s } app_server a { time: constant(1ms) } app_server d { replicas: 64  time: exponential(10ms) } flow f { u -> a ${block} }`;

describe('`repeat` in a `parallel` block', () => {
  test('runs all calls at once: the slowest of n exponential times has the mean of one times the nth harmonic number', async () => {
    const harmonic = Array.from({ length: 16 }, (_, index) => 1 / (index + 1)).reduce((sum, each) => sum + each, 0);
    const text = FLOW('parallel { repeat 16 { a -> d } }');
    const results = await solved(text);
    expect(value(results, 'flows.f.mean')).toBeCloseTo(0.001 + harmonic * 0.01, 3);
    expect(value(results, 'components.d.throughput')).toBeCloseTo(16, 6);
    const run = await simulated(text, { duration: 1000, replications: 3 });
    expect(value(run, 'flows.f.mean') / (0.001 + harmonic * 0.01)).toBeCloseTo(1, 1);
  });

  test('equals the same calls written out', async () => {
    const written = Array.from({ length: 4 }, () => 'a -> d').join('\n');
    const [short, long] = [await solved(FLOW('parallel { repeat 4 { a -> d } }')), await solved(FLOW(`parallel { ${written} }`))];
    expect(short.flows).toEqual(long.flows);
  });

  test('runs the calls of each run in sequence', async () => {
    const results = await solved(
      FLOW('parallel { repeat 3 { a -> a2\n a -> a2 } }').replace('flow', 'app_server a2 { replicas: 9  time: constant(7ms) } flow'),
    );
    expect(value(results, 'flows.f.mean')).toBeCloseTo(0.015, 3);
  });

  test('leaves a `repeat` elsewhere in sequence', async () => {
    expect(value(await solved(FLOW('repeat 16 { a -> d }')), 'flows.f.mean')).toBeCloseTo(0.161, 3);
  });
});
