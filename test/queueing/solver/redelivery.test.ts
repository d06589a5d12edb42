import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';

describe('consumers whose calls fail', () => {
  const design = (queue: string): string => `users u { rate: 100/s } app_server api { time: 1ms  concurrency: 8 }
    message_queue q { partitions: 4 ${queue} } worker w { replicas: 4  time: 5ms } app_server x { time: 15ms  concurrency: 16 }
    flow f { u -> api -> q: publish\nq ~> w\nw -> x { timeout: 30ms } }`;
  // An attempt takes 5 ms and the call until its timeout. A failed one is followed by a pause of a second.
  const failures = Math.exp(-30 / 15);
  const handled = (4 * (1 - failures)) / (0.005 + 0.015 * (1 - failures) + failures);

  test('fall behind by their pauses, in both engines', async () => {
    const [formulas, run] = [await solved(design('')), await simulated(design(''), { duration: 200, replications: 3 })];
    expect(value(formulas, 'components.w.throughput') / handled).toBeCloseTo(1, 1);
    expect(figure(formulas, 'components.q.lag').unbounded).toBe(true);
    for (const results of [formulas, run]) expect(value(results, 'components.q.lag_slope') / (100 - handled)).toBeCloseTo(1, 1);
  });

  test('are held by attempts that all time out', async () => {
    // Four consumers drop four messages a second.
    const text = design('delivery: at_most_once')
      .replace('time: 15ms  concurrency: 16', 'time: constant(2s)  concurrency: 99')
      .replace('30ms', '995ms');
    expect(value(await simulated(text, { duration: 50, replications: 2 }), 'components.q.lag_slope') / 96).toBeCloseTo(1, 1);
  });

  test('keep up when they drop a failed message', async () => {
    expect(value(await solved(design('delivery: at_most_once')), 'components.q.lag_slope')).toBe(0);
  });
});

test('the consumer of a hot partition limits the load behind the queue', async () => {
  const results = await solved(`users u { rate: 200/s } app_server api { time: 1ms  concurrency: 8 } sql_database d
    message_queue q { partitions: 8  key: skewed  key_skew: 4x } worker w { replicas: 8  time: 20ms }
    flow f { u -> api -> q: publish\nq ~> w\nw -> d: write }`);
  expect(value(results, 'components.q.lag_slope')).toBeGreaterThan(50);
  expect(value(results, 'components.d.throughput') + value(results, 'components.q.lag_slope')).toBeCloseTo(200, 0);
});
