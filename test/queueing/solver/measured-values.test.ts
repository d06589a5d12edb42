import { expect, test } from 'vitest';
import { hash32 } from '../../../src/queueing/network/hash32.js';
import { PERCENTILES } from '../../../src/queueing/network/index.js';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { runs } from '../../support/campaign.js';
import { sampled } from '../../support/sample.js';

/** With 43, the p99 lies in the gap, where only waiting requests are. */
const SEEDS = new Set([43, ...Array.from({ length: runs(4, 160) }, (_, index) => index + 1)]);

/** Milliseconds with a fast mode and a narrow slow one. */
function listOf(seed: number): number[] {
  let drawn = 10_000 * seed;
  const random = (): number => hash32(drawn++) / 2 ** 31;
  const [length, fast, factor, share] = [5 + 400 * random() ** 2, 2 + 20 * random(), 3 + 30 * random(), 0.3 * random() ** 2];
  return Array.from({ length }, () => Number((fast * (random() < share ? factor + random() : 1 + random() ** 2)).toFixed(2)));
}

const empirical = (list: readonly number[]): string => `empirical([${list.map((each) => `${each}ms`).join(', ')}])`;

const calling = (calls: string, x: readonly number[], y = x): string => `
  users u { rate: 1/s }
  app_server a { time: 0ms }
  external_service x { time: ${empirical(x)}  availability: 100% }
  external_service y { time: ${empirical(y)}  availability: 100% }
  flow f { u -> a  ${calls} }`;

test('a quarter of slow values decides the p95', async () => {
  const results = await solved(`${calling('a -> x', [10, 11, 12, 100])}  expect p95(f) < 95ms`);
  for (const name of ['p90', 'p95', 'p99', 'p999']) expect(value(results, `flows.f.${name}`)).toBe(0.1);
  expect(results.expectations[0]?.passed).toBe(false);
});

test('a percentile at a gap passes no limit within the gap', async () => {
  const results = await solved(`${calling('a -> x', [...Array<number>(19).fill(10), 100])}  expect p95(f) < 90ms`);
  expect(figure(results, 'flows.f.p95').accuracy).toBe('rough');
  expect(results.expectations[0]?.passed).toBeNull();
});

test.each<[string, (x: number, y: number) => number]>([
  ['a -> x', (x) => x],
  ['a -> x  a -> y', (x, y) => x + y],
  ['parallel { a -> x  a -> y }', Math.max],
])('the percentiles of %s are those of all pairs of values', async (calls, combine) => {
  for (const seed of SEEDS) {
    const [x, y] = [listOf(seed), listOf(-seed)];
    const all = Float64Array.from(x.flatMap((one) => y.map((other) => combine(one, other) / 1000))).sort();
    const results = await solved(calling(calls, x, y));
    for (const [name, ratio] of Object.entries(PERCENTILES)) {
      const { value: found, margin = 0.01 } = figure(results, `flows.f.${name}`);
      expect(Math.abs(found! / all[Math.ceil(ratio * all.length) - 1]! - 1), `${name} of ${seed}`).toBeLessThan(margin);
      expect(found).toBeLessThanOrEqual(all.at(-1)! + 1e-12);
    }
  }
});

test.each(
  sampled(
    'margins of measured values',
    [
      [1, 0.05],
      [1, 0.5],
      [8, 0.6],
    ],
    1,
  ),
)('the margins at %d servers with a utilisation of %d include the simulated percentiles', async (servers, utilisation) => {
  for (const seed of SEEDS) {
    const list = listOf(seed);
    const rate = (1000 * servers * utilisation * list.length) / list.reduce((sum, each) => sum + each);
    const text = `users u { rate: ${rate}/s }  app_server a { time: ${empirical(list)}  concurrency: ${servers} }  flow f { u -> a }`;
    const [theory, run] = [await solved(text), await simulated(text, { replications: 3, duration: Math.min(80_000, 100_000 / rate) })];
    for (const name of Object.keys(PERCENTILES)) {
      const { value: found, margin = 0.02 } = figure(theory, `flows.f.${name}`);
      expect.soft(Math.abs(Math.log(found! / value(run, `flows.f.${name}`))), `${name} of ${seed}`).toBeLessThan(Math.log1p(margin));
    }
  }
});
