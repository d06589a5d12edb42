import { expect, test } from 'vitest';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { resultsOfRun } from '../../../src/analysis/probe/simulation/simulate.js';
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import { FLUID_SHORTCUT, simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { design } from '../../catalogue/kinds/design.js';

async function estimated(text: string): Promise<readonly ExpectationResult[]> {
  const settings = { scenario: 'z', seed: 1, replications: 3, explains: false };
  const run = prepareRun(await design(text), settings)!;
  const options = { ...run.options, shortcut: FLUID_SHORTCUT };
  return resultsOfRun(run, simulateNetwork(run.compiled.network, run.experiment, options), settings).expectations;
}

const SERVICE = 'users u { rate: 10000/s }  app_server a { replicas: 100  cores: 8  time: constant(10ms) }  flow f { u -> a }';

test('the worst window of an estimate from rates has the failures of an outage', async () => {
  const [tight, loose, later] = await estimated(`${SERVICE}  scenario z { duration: 10m  at 127s: fail a for 15s
    expect errors(f) < 10% in any 1m  expect errors(f) < 40% in any 1m  expect errors(f) < 1% in any 1m after 3m }`);
  // 15 s of 60 s. The whole run has 2.5 %.
  expect(tight.value).toBeCloseTo(0.25, 2);
  expect([tight.passed, loose.passed, later.passed, later.value]).toEqual([false, true, true, 0]);
  expect(tight.shortcut?.fluid).toBe(true);
});

test('a request counts in the window in which it ends', { tags: 'release' }, async () => {
  const [during, before, after] = await estimated(`${SERVICE}  scenario z { duration: 10m  at 2m: delay u -> a by 10s for 1m
    expect p90(f) < 1s in any 30s  expect mean(f) < 1s in any 30s until 129s  expect mean(f) < 1s in any 30s after 191s }`);
  expect(Math.abs(during.value! - 10.01)).toBeLessThan(0.2);
  expect(before.value).toBeLessThan(0.02);
  expect(after.value).toBeLessThan(0.02);
});

test('the wait of a message counts in the window in which a consumer takes it', { tags: 'release' }, async () => {
  const [worst, before] = await estimated(`users u { rate: 1000/s }  message_queue q { engine: sqs }
    worker w { replicas: 20  cores: 1  threads: 1  time: constant(10ms) }  flow f { u -> q: publish ~> w }
    scenario z { duration: 10m  at 2m: surge u to 4000/s for 1m
      expect lag_time(q) < 20s in any 20s  expect lag_time(q) < 20s in any 20s until 140s }`);
  // At twice the capacity, a message that starts t seconds into the surge has waited t / 2. The wait peaks at 60 s, and then falls by a
  // second each second. The worst 20 s have 13.3 s before that peak.
  expect(Math.abs(worst.value! / (60 - 10 / 3) - 1)).toBeLessThan(0.08);
  expect(Math.abs(before.value! / 5 - 1)).toBeLessThan(0.15);
  expect([worst.passed, before.passed]).toEqual([false, true]);
});
