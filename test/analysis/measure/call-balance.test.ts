import { describe, expect, test } from 'vitest';
import { callFigures, demandedInRun, ratesInRun } from '../../../src/analysis/measure/call-rates.js';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { sum, sumBy } from '../../../src/base/index.js';
import { callsByCallee } from '../../../src/catalogue/contracts/call-graph.js';
import { ownerRole } from '../../../src/catalogue/contracts/primitives/network-builder.js';
import type { NetworkMeasurements } from '../../../src/queueing/network/index.js';
import { FLUID_SHORTCUT, simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { solve } from '../../../src/queueing/solver/index.js';
import { randomDesignWithAdditions } from '../../accuracy/engines/added-features.js';
import { behaviourOf } from '../../../src/catalogue/kinds/registry.js';
import { design } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

const runOf = async (text: string, scenario: string | null = null) => prepareRun(await design(text), { scenario, seed: 1 })!;
type Run = Awaited<ReturnType<typeof runOf>>;

function expectBalance({ compiled }: Run, measurements: NetworkMeasurements, text: string, tolerance = 1e-9): void {
  for (const id of callsByCallee(compiled.architecture).keys()) {
    const arrivals = measurements.owners[compiled.roles.get(id)?.get(ownerRole()) ?? -1]?.arrivalRate.value ?? 0;
    const calls = sumBy(callFigures(id, compiled, measurements)!, ({ attempted }) => attempted);
    expect(Math.abs(calls - arrivals), `${id} in ${text}`).toBeLessThanOrEqual(tolerance * arrivals);
  }
}

async function expectBalanceInBothEngines(text: string): Promise<void> {
  const run = await runOf(text);
  const { compiled, experiment } = run;
  expectBalance(run, solve(compiled.network, experiment), text);
  expectBalance(run, simulateNetwork(compiled.network, experiment, { seed: 1, warmup: 1, duration: 2, replications: 2 }), text);
}

const around = (component: string, rate = 20): string => `
  users u { rate: ${rate}/s }  app_server api { replicas: 200  time: 1ms }  app_server last { replicas: 200  time: 1ms }  ${component}
  flow f {
    u -> api { retries: 2 }
    api -> x { errors: 20%, retries: 1 } on failure -> last
    api -> last { errors: 30% }
  }`;

describe('the calls into a component add up to its arrivals', () => {
  test('in random designs', async () => {
    for (const seed of sampled('balanced calls', [...Array(10).keys()], 2))
      await expectBalanceInBothEngines(randomDesignWithAdditions(seed));
  });

  test('for each kind that can be called, behind retries and before a fallback', { tags: 'release' }, async () => {
    let called = 0;
    for (const { name } of (await design('')).catalogue.kinds) {
      const text = around(`${name} x`);
      // The language rejects abstract kinds, and calls of kinds that serve no requests.
      const callee = (await design(text).catch(() => null))?.components.find(({ id }) => id === 'x');
      if (!callee || !behaviourOf(callee) || name === 'users') continue;
      await expectBalanceInBothEngines(text);
      called++;
    }
    expect(called).toBeGreaterThan(20);
  });

  const LARGE = around('app_server x { replicas: 200  time: 1ms }', 1000);

  test.each([
    ['a sampled run', { scale: 1, sampleEvents: 2000 }, 1e-9],
    ['a scaled run', { scale: 10, sampleEvents: 2000 }, 1e-9],
    // Its arrivals are those of a sample of requests.
    ['the fluid model', FLUID_SHORTCUT, 0.05],
  ])('in %s and in its periods', async (_, shortcut, tolerance) => {
    const run = await runOf(`${LARGE}  scenario s { duration: 1m  expect p99(f) < 1s after 30s }`, 's');
    const whole = simulateNetwork(run.compiled.network, run.experiment, { ...run.options, replications: 1, shortcut });
    for (const measurements of [whole, whole.periods![0]!.measurements]) expectBalance(run, measurements, LARGE, tolerance);
  });
});

test('without an overload, the demanded rates are those that a simulation attempts', async () => {
  const { compiled, experiment } = await runOf(around('app_server x { replicas: 20  time: 1ms }', 1000));
  const measured = simulateNetwork(compiled.network, experiment, { seed: 1, duration: 10, replications: 2 });
  const { demanded, attempted } = ratesInRun(compiled, measured, demandedInRun(compiled, measured, experiment), experiment);
  for (const id of ['api', 'x', 'last']) expect(sum(demanded[id]!) / sum(attempted[id]!)).toBeCloseTo(1, 1);
});
