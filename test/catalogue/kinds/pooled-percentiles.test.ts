import { expect, test } from 'vitest';
import { figure, simulated } from './design.js';

test('replications that are each too short give an interval together, which covers the p99 of M/M/1', { tags: 'release' }, async () => {
  const right = (0.01 / 0.7) * Math.log(100);
  let covered = 0;
  for (let seed = 1; seed <= 40; seed++) {
    const run = await simulated('users u { rate: 30/s } app_server s { time: 10ms } flow f { u -> s }', {
      seed,
      duration: 20,
      replications: 16,
    });
    const { ci, method } = figure(run, 'flows.f.p99');
    expect(method).toBe('16 replications pooled');
    if (ci![0] < right && right < ci![1]) covered++;
  }
  // At 95 %, fewer than 34 of 40 have a probability of 0.3 %.
  expect(covered).toBeGreaterThanOrEqual(34);
});
