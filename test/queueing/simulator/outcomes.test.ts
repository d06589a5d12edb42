import { describe, expect, test } from 'vitest';
import { measured } from '../../../src/features/report/metric-text.js';
import { figure, simulated, value } from '../../catalogue/kinds/design.js';
import { exponential, network, poisson, run, serve, station } from '../network/build.js';

describe('rare errors', () => {
  /** M/M/1/14 at 50 %: the 15th request is rejected with probability (1 − ρ) ρ^14 / (1 − ρ^15). */
  const rare = network(poisson(50), serve(0, exponential(0.01)), { stations: [station({ capacity: 13 })] });
  const exact = (0.5 * 0.5 ** 14) / (1 - 0.5 ** 15);

  test('the interval of runs without an error contains the exact ratio', () => {
    const runs = Array.from({ length: 20 }, (_, seed) => run(rare, { seed: seed + 1, duration: 60, replications: 6, warmup: 0 }).flows[0]!);
    const without = runs.filter(({ errors }) => errors.rejected.value === 0);
    expect(without.length).toBeGreaterThan(5);
    for (const { errors, availability, arrivalRate } of without) {
      const [low, high] = errors.rejected.ci ?? [NaN, NaN];
      expect(low).toBe(0);
      expect(high).toBeGreaterThan(exact);
      // No error in n requests: below 3 / n.
      expect(high * arrivalRate.value! * 360).toBeCloseTo(3, 1);
      expect(availability.ci?.[0]).toBeCloseTo(1 - high, 12);
    }
  });

  test('an expectation below the bound is not certain, and the result is shown as a bound', async () => {
    const text = `users u { rate: 50/s } app_server s { queue: 13  time: 10ms } flow f { u -> s } expect errors(f) < 0.001%`;
    const results = await simulated(text, { duration: 20, replications: 2, seed: 1, warmup: 0 });
    expect(value(results, 'flows.f.errors')).toBe(0);
    expect(measured(figure(results, 'flows.f.errors')).value).toMatch(/^< 0\.1\d*%$/);
    expect(results.expectations[0]?.reason).toContain('the limit lies within the confidence interval');
  });

  test('the ratio is exactly 0 where no request can fail', () => {
    const safe = run(network(poisson(50), serve(0, exponential(0.01))), { duration: 20, replications: 2 });
    expect(safe.flows[0]?.errors.rejected.ci).toEqual([0, 0]);
  });
});

describe('the last start of a schedule', () => {
  const DESIGN = (replicas: number, duration: string): string => `
    schedule s { every: 10m  count: 6000 }
    app_server reports { replicas: ${replicas}  time: constant(100ms) }
    flow report { s -> reports }
    scenario morning { duration: ${duration} }`;

  test.each(['1h', '3610s'])('is still in progress after %s, and no error', async (duration) => {
    const results = await simulated(DESIGN(10, duration), { scenario: 'morning', replications: 1 });
    expect(value(results, 'flows.report.errors')).toBe(0);
    expect(value(results, 'components.reports.errors')).toBe(0);
  });

  test('does not hide a queue that grows from start to start', async () => {
    // One replica serves 6000 requests in 10 minutes, so half a replica's work is left each time.
    const results = await simulated(DESIGN(1, '1h').replace('100ms', '200ms'), { scenario: 'morning', replications: 1 });
    expect(value(results, 'flows.report.errors')).toBeGreaterThan(0.3);
  });
});
