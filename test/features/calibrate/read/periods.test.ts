import { describe, expect, test } from 'vitest';
import type { Measurements, Period } from '../../../../src/features/calibrate/measurements.js';
import { Sketch } from '../../../../src/features/calibrate/read/periods/sketch.js';
import { Timeline } from '../../../../src/features/calibrate/read/periods/timeline.js';
import { runs } from '../../../support/campaign.js';
import { codesOf, namesOf, periodsOf, randomOf, START } from './support.js';

/** Poisson arrivals. `rateAt` changes slowly. */
function record(
  seconds: number,
  rateAt: (at: number) => number,
  latencyAt: (at: number) => number,
  seed = 1,
  pathOf?: () => string,
): Measurements {
  const random = randomOf(seed);
  const timeline = new Timeline({ resolution: 0 });
  for (let at = 0; at < seconds; at -= Math.log(random()) / rateAt(at)) {
    const outcome = { latency: latencyAt(at), failed: false };
    timeline.arrive({ time: START + at, tick: 0.001, hasZone: true }, 0);
    timeline.record(timeline.total, outcome);
    if (pathOf) timeline.record(timeline.routes.ofPath('GET', pathOf()), outcome);
  }
  return { source: '', format: '', ...timeline.finish() };
}

/** The latencies of an M/M/1 queue with a service time of 10 ms. */
function queue(seed: number): (at: number) => number {
  const random = randomOf(seed);
  let free = 0;
  return (at) => (free = Math.max(free, at) - Math.log(random()) / 100) - at;
}

test(
  'the intervals of an M/M/1 queue at 70% contain the true values, and those for independent latencies do not',
  { tags: 'release' },
  () => {
    const count = runs(60, 1000);
    const mean = 1 / 30;
    const hits = { rate: 0, mean: 0, p50: 0, p99: 0, independent: 0 };
    let width = 0;
    for (let seed = 1; seed <= count; seed++) {
      const [{ rate, latency, requests } = {}] = periodsOf(record(100, () => 70, queue(seed * 7919), seed));
      const independent = { value: latency!.mean!.value, noise: (1.96 * latency!.deviation!.value) / Math.sqrt(requests!) };
      const checks = [
        ['rate', rate, 70],
        ['mean', latency?.mean, mean],
        ['p50', latency?.p50, mean * Math.LN2],
        ['p99', latency?.p99, mean * Math.log(100)],
        ['independent', independent, mean],
      ] as const;
      for (const [name, figure, truth] of checks) if (Math.abs(figure!.value - truth) <= figure!.noise!) hits[name] += 1 / count;
      width += latency!.mean!.noise! / mean / count;
    }
    for (const name of ['rate', 'mean', 'p50', 'p99'] as const) expect(hits[name], name).toBeGreaterThan(0.89);
    expect(hits.independent).toBeLessThan(0.5);
    expect(width).toBeLessThan(0.25);
  },
);

describe('periods', () => {
  test('are the steps of a load', () => {
    const rateAt = (at: number): number => 20 * Math.ceil((at + 0.01) / 60);
    const periods = periodsOf(record(180, rateAt, (at) => rateAt(at) / 1000));
    expect(periods.map(({ latency }) => latency?.mean?.value.toFixed(3))).toEqual(['0.020', '0.040', '0.060']);
    for (const [index, { rate }] of periods.entries()) expect(Math.abs(rate!.value - 20 * (index + 1))).toBeLessThan(rate!.noise!);
  });

  test('leave out a warm-up', () => {
    const result = record(
      100,
      () => 30,
      (at) => (at < 10 ? 0.2 : 0.02),
    );
    expect(periodsOf(result)[0]?.latency?.mean?.value).toBeCloseTo(0.02, 6);
    expect(result.notes).toEqual([
      { code: 'warm-up', message: expect.stringMatching(/^The first 10(?:\.\d)? s /), unsteady: expect.closeTo(0.1, 1) },
    ]);
  });

  test('of an overload are not steady', () => {
    const result = record(40, () => 120, queue(1));
    expect([periodsOf(result)[0]?.unsteady, codesOf(result)]).toEqual([true, ['unsteady']]);
  });

  /** Steps of 60 s against a capacity of 100/s, as a tool records them that has the end of each request in whole seconds. */
  const stepped = (rates: readonly number[], seed: number): readonly Period[] => {
    const [random, latencyAt, timeline] = [randomOf(seed), queue(seed * 7919), new Timeline({ resolution: 0 })];
    for (let at = 0; at < 60 * rates.length; at -= Math.log(random()) / rates[Math.floor(at / 60)]!) {
      const latency = latencyAt(at);
      timeline.arrive({ time: START + Math.floor(at + latency), tick: 1, hasZone: true }, latency);
      timeline.record(timeline.total, { latency, failed: false });
    }
    return timeline.finish().series[0]!.periods;
  };

  test.each([
    [[30, 60, 120], 2],
    [[30, 200, 150, 120], 1],
    [[30, 130, 50], 2],
  ])('of the steps %j are steady only without a backlog', (rates, count) => {
    for (let seed = 1; seed <= runs(5, 100); seed++) {
      const steady = stepped(rates, seed).filter(({ unsteady }) => !unsteady);
      expect(steady.map(({ latency }) => latency!.mean!.value < 0.05)).toEqual(Array.from({ length: count }, () => true));
    }
  });

  test('of the first seconds of an overload are not steady', () => {
    expect(stepped([30, 60, 120], 54).map(({ unsteady = false }) => unsteady)).toEqual([false, false, true, true]);
  });

  test('with a late burst are steady', () => {
    expect(stepped([30, 60, 120], 59).map(({ unsteady = false }) => unsteady)).toEqual([false, false, true]);
  });

  test('of a ramp into an overload are not steady above the capacity', () => {
    const periods = periodsOf(record(300, (at) => 5 * 1.012 ** at, queue(1)));
    const above = periods.filter(({ rate }) => rate!.value > 110);
    expect(new Set(above.map(({ unsteady }) => unsteady))).toEqual(new Set([true]));
    expect(periods[0]?.unsteady).toBeUndefined();
  });

  test('at 90% utilisation are steady', () => {
    const count = runs(20, 500);
    const marked = Array.from({ length: count }, (_, seed) => stepped([60, 90], seed + 1))
      .flat()
      .filter(({ unsteady }) => unsteady);
    expect(marked.length).toBeLessThanOrEqual(0.05 * count);
  });

  test('of three days are load levels that have the mean rate', () => {
    const rateAt = (at: number): number => 0.2 - 0.18 * Math.cos((2 * Math.PI * at) / 86_400);
    const result = record(3 * 86_400, rateAt, rateAt);
    const periods = periodsOf(result);
    expect(codesOf(result)).toEqual(['levels']);
    expect(periods.length).toBeGreaterThan(3);
    for (const { rate, latency } of periods) expect(Math.abs(latency!.mean!.value - rate!.value)).toBeLessThan(0.02);
    expect(periods.reduce((sum, { rate, duration }) => sum + (rate!.value * duration!) / 3 / 86_400, 0)).toBeCloseTo(0.2, 2);
    expect(result.series[0]?.hourlyRates?.[12]).toBeCloseTo(0.38, 1);
  });
});

describe('routes', () => {
  const random = randomOf(5);
  const word = (): string => Array.from({ length: 6 }, () => 'ghijklmnop'[Math.floor(random() * 10)]).join('');

  test('a position with many names has ids', () => {
    const result = record(
      30,
      () => 100,
      () => 1,
      1,
      () => (random() < 0.2 ? '/blog/feed' : `/blog/${word()}/comments`),
    );
    expect(namesOf(result)).toEqual(['total', 'GET /blog/:id/comments', 'GET /blog/feed']);
  });

  test('a frequent route that starts after a scan is found, and no request is lost', () => {
    let count = 0;
    const part = (): string => word().slice(0, 1);
    const result = record(
      100,
      () => 100,
      () => 1,
      1,
      () => (++count > 2000 && count % 2 === 0 ? '/orders' : `/${part()}/${part()}/${part()}`),
    );
    const [total, ...routes] = result.series.map(({ periods }) => periods[0]!.requests!);
    expect(routes.length).toBeLessThanOrEqual(101);
    expect(routes.reduce((sum, each) => sum + each)).toBe(total);
    expect(periodsOf(result, 'GET /orders')[0]!.requests! / ((count - 2000) / 2)).toBeGreaterThan(0.9);
    expect(codesOf(result)).toContain('other-routes');
  });
});

test('the percentiles of joined sketches are within 1% of the exact ones', () => {
  const random = randomOf(3);
  const values = Array.from({ length: 20_000 }, () => 0.001 / random() ** 0.8);
  const all = new Sketch();
  for (let from = 0; from < values.length; from += 500) {
    const part = new Sketch();
    for (const value of values.slice(from, from + 500)) part.add(value);
    all.merge(part);
  }
  values.sort((a, b) => a - b);
  for (const share of [0.5, 0.9, 0.99]) expect(Math.abs(all.quantile(share) / values[share * values.length - 1]! - 1)).toBeLessThan(0.01);
});
