import { expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

const ring = (rate: number, own: string): string =>
  `users u { rate: ${rate}/s } wide_column_database ring { time: { write: 10ms }  ${own} } flow f { u -> ring: write }`;

test('a write to two replicas is a fork-join of two M/M/1 queues', async () => {
  // The exact mean is (12 − ρ) / 8 of one queue (Nelson & Tantawi 1988). Independent queues would give 3 / 2, which is 7% more.
  const results = await solved(ring(80, 'replicas: 2  N: 2  concurrency: 1  consistency: all'));
  expect(Math.abs(value(results, 'flows.f.mean') / (((12 - 0.8) / 8) * 0.05) - 1)).toBeLessThan(0.02);
});

test.each(sampled('correlated replicas', ['one', 'quorum'], 1))(
  'the p99 of writes with consistency %s includes the correlation of the replicas',
  async (consistency) => {
    // Independent queues give 35% and 22% less.
    const text = ring(80, `concurrency: 1  consistency: ${consistency}`);
    const run = await simulated(text, { duration: 1500, replications: 4 });
    const results = await solved(text);
    expect(figure(results, 'flows.f.p99').accuracy).toBe('fair');
    expect(Math.abs(value(results, 'flows.f.p99') / value(run, 'flows.f.p99') - 1)).toBeLessThan(0.1);
  },
);
