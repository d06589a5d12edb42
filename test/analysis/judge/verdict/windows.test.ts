import { describe, expect, test } from 'vitest';
import { expectationSentence } from '../../../../src/analysis/judge/verdict-wording/index.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import type { ExpectationResult } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design } from '../../../catalogue/kinds/design.js';

async function judged(text: string, scenario: string | null = null): Promise<readonly ExpectationResult[]> {
  return verdictsOf(await design(text), { scenario, simulate: 'undecided' }).expectations;
}
const outcomes = (verdicts: readonly ExpectationResult[]): (boolean | null)[] => verdicts.map(({ passed }) => passed);

/** The values are simulated from some thousand requests, so three standard errors are below 10%. */
function expectNear(verdict: ExpectationResult | undefined, value: number): void {
  expect(Math.abs((verdict?.value ?? NaN) / value - 1)).toBeLessThan(0.1);
}

const shop = (users = '', server = ''): string =>
  `users u { rate: 50/s  ${users} }  app_server api { concurrency: 1  time: 5ms  ${server} }
   external_service x { time: 1ms  availability: 100% }  flow f { u -> api -> x }\n`;

describe('in a scenario', () => {
  const inScenario = (body: string, users = ''): Promise<readonly ExpectationResult[]> =>
    judged(`${shop(users)}scenario s {\n${body}\n}`, 's');

  test('an outage of 6s is 2% of five minutes, and 10% of its minute', { tags: 'release' }, async () => {
    const verdicts = await inScenario(`duration: 5m  at 100s: fail x for 6s
      expect errors(f) < 5%
      expect errors(f) < 5% in any 1m
      expect availability(f) > 85% in any 1m
      expect errors(f) < 5% in any 1m after 2m
      expect throughput(f) > 45/s in any 20s`);
    expect(outcomes(verdicts)).toEqual([true, false, true, true, false]);
    const [, worst, , , slowest] = verdicts;
    expectNear(worst, 0.1);
    expectNear(slowest, (50 * 14) / 20);
    expect(worst?.window?.from).toBeLessThanOrEqual(100);
    expect(worst?.window?.until).toBeGreaterThanOrEqual(106);
    expect(expectationSentence(worst!)).toMatch(/^errors\(f\) in any 1m is [\d.]+% \(worst from .+ to .+\), above 5%$/);
  });

  test('a share counts requests, and not seconds', async () => {
    // 10s at 200/s fail, and 50s at 50/s succeed.
    const [verdict] = await inScenario(`duration: 3m  at 60s: surge u to 4x for 10s  at 60s: fail x for 10s
      expect errors(f) < 30% in any 1m`);
    expect(verdict?.passed).toBe(false);
    expectNear(verdict, 2000 / 4500);
  });

  test('two outages count together only in a window that contains both', { tags: 'release' }, async () => {
    const [short, long] = await inScenario(`duration: 4m  at 60s: fail x for 5s  at 130s: fail x for 5s
      expect errors(f) < 50% in any 50s
      expect errors(f) < 50% in any 80s`);
    expectNear(short, 5 / 50);
    expectNear(long, 10 / 80);
  });

  test('a run without a duration has a whole window after its last event', async () => {
    const [verdict] = await inScenario('at 10s: fail 20% of x\nexpect errors(f) < 25% in any 3m');
    expectNear(verdict, 0.2);
  });

  test('the noise of many windows does not raise the value', { tags: 'release' }, async () => {
    // The worst of 120 windows with 250 requests each would be near 15%.
    const [verdict] = await inScenario('duration: 5m  at 0s: fail 10% of x\nexpect errors(f) < 13% in any 5s');
    expect(verdict?.passed).toBe(true);
  });

  test('a run that is shorter than the window decides nothing', async () => {
    const [verdict] = await inScenario('duration: 2m  at 10s: fail x for 5s\nexpect errors(f) < 50% in any 5m');
    expect(verdict).toMatchObject({ passed: null, reason: expect.stringContaining('no whole window of 5m') as string });
  });
});

describe('in a design', () => {
  test('the windows of a steady state have its value', async () => {
    const [plain, windowed] = await judged(`${shop()}expect mean(f) < 1s\nexpect mean(f) < 1s in any 5m`);
    expect(windowed).toMatchObject({ passed: true, engine: 'solver', value: plain?.value, faultless: true });
    expect(windowed?.window).toBeUndefined();
  });

  test('a spike counts with its share of the window', async () => {
    // The utilisation is 25%, and 75% for 30s.
    const verdicts = await judged(`${shop('shape: spike(to: 3x, at: 1m, lasts: 30s)')}
      expect utilisation(api) < 60% in any 20s
      expect utilisation(api) < 60% in any 2m`);
    expect(outcomes(verdicts)).toEqual([false, true]);
    expectNear(verdicts[0], 0.75);
    expectNear(verdicts[1], 0.25 + (0.5 * 30) / 120);
  });

  test('a daily curve has its worst window at the peak or in the night', async () => {
    // The rate goes from 25/s to 75/s.
    const verdicts = await judged(`${shop('shape: diurnal(peak: 12:00, ratio: 3)')}
      expect throughput(f) < 70/s in any 5m
      expect throughput(f) > 30/s in any 5m
      expect throughput(f) > 20/s in any 5m
      expect throughput(f) > 30/s in any 12h
      expect throughput(f) < 70/s in any 12h
      expect throughput(f) < 60/s in any 12h`);
    // Half a day around the peak or the trough has 50/s ± 25/s × 2 / π.
    expect(outcomes(verdicts)).toEqual([false, false, true, true, null, false]);
    expect(verdicts[1]?.load).toBe('lowest');
    expect(verdicts[1]?.value).toBeCloseTo(25, 1);
  });

  test('busy hours fill a short window, and only a part of a long one', async () => {
    const verdicts = await judged(`${shop('shape: hours(from: 08:00, to: 10:00, rest: 50%)')}
      expect throughput(f) > 20/s in any 5m
      expect throughput(f) > 30/s in any 5m
      expect throughput(f) < 40/s in any 1h
      expect throughput(f) < 40/s in any 8h
      expect throughput(f) < 30/s in any 8h`);
    // The busiest eight hours have two at 50/s and six at 25/s: 31.25/s.
    expect(outcomes(verdicts)).toEqual([true, false, false, null, false]);
    expect(verdicts[1]?.value).toBeCloseTo(25, 1);
  });

  test('a nightly run counts in full, where the mean of a day hides it', async () => {
    const verdicts = await judged(`${shop()}schedule nightly { every: 1d  count: 6000  concurrency: 1 }  flow job { nightly -> api }
      expect utilisation(api) < 30% in any 5m
      expect utilisation(api) < 40% in any 5m`);
    expect(outcomes(verdicts)).toEqual([false, true]);
    expectNear(verdicts[0], 0.25 + (6000 * 0.005) / 300);
    expect(verdicts[0]?.reason).toContain('nightly');
  });

  test('a stated failure of machines leaves no pass', async () => {
    const verdicts = await judged(`${shop('', 'mtbf: 30d  mttr: 10m')}expect errors(f) < 1%\nexpect errors(f) < 1% in any 5m`);
    expect(outcomes(verdicts)).toEqual([true, null]);
    expect(verdicts[1]?.reason).toContain('failure of a machine of api');
  });
});
