import { describe, expect, test } from 'vitest';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { figure, findings, ms, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const ALGORITHMS = ['round_robin', 'least_connections', 'power_of_two', 'least_response_time'];

const DESIGN = (algorithm: string, more: string): string => `
  users u { rate: 340/s }
  load_balancer lb { algorithm: ${algorithm}  time: constant(0ms) }
  app_server api { replicas: 4  concurrency: 1  time: 10ms }
  ${more}`;

describe('a balancer counts requests until they are answered', () => {
  // A separate event simulation of four M/M/1 queues at 85 % with the shortest list of unanswered requests. Without the calls: 23.6 ms.
  test.each(
    sampled(
      'calls behind least connections',
      [
        [1, 25],
        [50, 35],
        [200, 44],
        [1000, 56],
      ],
      2,
    ),
  )('calls of %d ms', async (call, inside) => {
    const text = DESIGN('least_connections', `app_server slow { concurrency: 100000  time: ${call}ms } flow f { u -> lb -> api -> slow }`);
    // The mean time of the calls is subtracted as measured.
    const insideOf = (results: RunResults): number => value(results, 'flows.f.mean') - value(results, 'components.slow.mean');
    expect(Math.abs(insideOf(await simulated(text, { duration: 400, replications: 2 })) / ms(inside) - 1)).toBeLessThan(0.08);
    // The formula has the waits without the calls. Calls that hide the queues are part of its margin, or a doubt.
    const results = await solved(text);
    expect(Math.abs(insideOf(results) / ms(23.6) - 1)).toBeLessThan(0.02);
    const { doubt, margin = 0 } = figure(results, 'flows.f.mean');
    if (call > 50) expect(doubt?.cause).toBe('misrouting');
    else expect(value(results, 'flows.f.mean') * (1 + margin)).toBeGreaterThan(ms(call + inside));
  });
});

describe('a slow replica', () => {
  const slowed = async (algorithm: string): Promise<number> => {
    const text = DESIGN(algorithm, 'flow f { u -> lb -> api } scenario x { duration: 200s  at 0s: slow api.replica(1) by 3x }');
    const run = await simulated(text.replace('340/s', '240/s'), { scenario: 'x', replications: 2 });
    return value(run, 'flows.f.mean');
  };

  test('without a balancer is a server of M/M/2 with unequal rates', async () => {
    const text = `users u { rate: 60/s } app_server api { replicas: 2  time: 10ms } flow f { u -> api }
      scenario x { duration: 300s  at 0s: slow api.replica(1) by 5x }`;
    // Relative to an empty system, one request is there for 30/100 + 30/20 = 1.8 of the time, and each further one for 60/120 as long.
    // That is a mean of (1.8 × 4) / (1 + 1.8 × 2) requests.
    const run = await simulated(text, { scenario: 'x' });
    const [low = 0, high = 0] = run.flows.f?.mean?.ci ?? [];
    expect(Math.abs(value(run, 'flows.f.mean') - 7.2 / 4.6 / 60)).toBeLessThan(high - low);
  });

  test('overloads its station only when the others cannot relieve it', async () => {
    const codes = async (rate: number): Promise<string[]> =>
      (
        await findings(
          `users u { rate: ${rate}/s } app_server s { replicas: 2  time: 10ms } u -> s scenario x { at 0s: slow s.replica(1) by 5x }`,
        )
      ).map(({ code }) => code);
    expect(await codes(119)).not.toContain('scenario/overload');
    expect(await codes(121)).toContain('scenario/overload');
  });

  test('of a database slows the reads that it serves', async () => {
    const text = `users u { rate: 10/s } sql_database d { replicas: 2  read_from: replicas  time: constant(1ms) } flow f { u -> d: read }
      scenario x { duration: 300s  at 0s: slow d.replica(2) by 5x }`;
    expect(value(await simulated(text, { scenario: 'x' }), 'flows.f.mean')).toBeCloseTo(ms(3), 4);
  });

  test('gets too many requests by round robin, and fewer by all algorithms that look at the replicas', async () => {
    const [blind = 0, ...seeing] = await Promise.all(ALGORITHMS.map(slowed));
    // A quarter of 240/s is 1.8 times what the slow replica can serve. Its queue grows to the end of the run.
    expect(blind).toBeGreaterThan(1);
    for (const mean of seeing) expect(mean).toBeLessThan(ms(60));
  });
});
