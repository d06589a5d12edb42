import { describe, expect, test } from 'vitest';
import { resultsOfMeasurements, lazyResultsOfMeasurements } from '../../../../src/analysis/judge/results-of.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { solveArchitecture, solveOnDemand } from '../../../../src/analysis/judge/solve.js';
import { work } from '../../../../src/base/work.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { plainResults } from '../../../../src/analysis/measure/results/selection.js';
import { compareWithLimit } from '../../../../src/catalogue/contracts/scenarios/expectations.js';
import { FLUID_SHORTCUT, simulateNetwork, type SimulationOptions } from '../../../../src/queueing/simulator/index.js';
import { design } from '../../../catalogue/kinds/design.js';
import { ALL_EXAMPLES, exampleText } from '../../../support/examples.js';
import { sampled } from '../../../support/sample.js';

/** Each question is the first one that its results get. */
function expectSameAnswers(full: RunResults, onDemand: () => RunResults): void {
  const ofSubjects = (table: 'flows' | 'components') =>
    Object.keys(full[table]).map(
      (name) => (results: RunResults) => [results, results.peak, ...(results.periods ?? [])].map((each) => each?.[table][name]),
    );
  const ofFields = (Object.keys(onDemand()) as (keyof RunResults)[]).map((field) => (results: RunResults) => results[field]);
  for (const ask of [...ofSubjects('flows'), ...ofSubjects('components'), ...ofFields])
    expect(JSON.stringify(ask(onDemand()))).toBe(JSON.stringify(ask(full)));
}

function hasAccessor(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(Object.getOwnPropertyDescriptors(value)).some((field) => 'get' in field || hasAccessor(field.value));
}

const SERVICE = `users u { rate: 40/s }
  load_balancer entry
  app_server api { replicas: 3  time: 5ms  instrument: [metrics] }
  sql_database db { replicas: 1 }
  prometheus metrics
  alert failing { when: errors(f) > 5% }
  flow f { u -> entry -> api -> db: write }
  expect p99(f) < 1s
  scenario x { duration: 60s  at 10s: fail api for 10s  expect errors(f) < 1% after 50s  expect errors(f) < 1% }`;

describe('a narrow answer equals that of the full results', () => {
  test.each(sampled('metrics on demand', ALL_EXAMPLES, 3))('in %s', async (name) => {
    const architecture = await design(exampleText(name));
    const full = solveArchitecture(architecture);
    expect(hasAccessor(full)).toBe(false);
    expectSameAnswers(full, () => solveOnDemand(architecture));
  });

  test.each<[string, Partial<SimulationOptions>]>(
    sampled(
      'on demand',
      [
        ['a full run', {}],
        ['a sampled run', { shortcut: { scale: 1, sampleEvents: 1000 } }],
        ['the fluid model', { shortcut: FLUID_SHORTCUT, replications: 1 }],
      ],
      1,
    ),
  )('in %s of a scenario', async (_, options) => {
    const run = prepareRun(await design(SERVICE), { scenario: 'x', seed: 1, replications: 2, records: !options.shortcut })!;
    const measurements = simulateNetwork(run.compiled.network, run.experiment, { ...run.options, ...options });
    const onDemand = (): RunResults => lazyResultsOfMeasurements(run.compiled, measurements, { ...run, seed: 1 });
    const full = resultsOfMeasurements(run.compiled, measurements, { ...run, seed: 1 });
    expect(full.periods).toHaveLength(1);
    expectSameAnswers(full, onDemand);
    expect(plainResults(onDemand())).toStrictEqual(full);
    expect([full, plainResults(onDemand())].some(hasAccessor)).toBe(false);
  });

  test('when it is read after later edits', async () => {
    const withTime = (time: number) => design(SERVICE.replace('5ms', `${time}ms`));
    const utilisationIn = (results: RunResults): number => results.components['api'].metrics['utilisation'].value!;
    const first = solveOnDemand(await withTime(5));
    expect(first.components['db'].metrics).toBeDefined();
    const second = solveOnDemand(await withTime(10));
    expect(utilisationIn(first) / utilisationIn(second)).toBeCloseTo(0.5, 6);
    expect(utilisationIn(solveArchitecture(await withTime(10)))).toBe(utilisationIn(second));
  });
});

describe('a selection', () => {
  const SETTINGS = { scenario: 'x', seed: 1, replications: 2, explains: false };

  test('of the verdicts on a flow computes no component', async () => {
    const architecture = await design(SERVICE);
    const before = work.components;
    const { expectations } = simulateArchitecture(architecture, { ...SETTINGS, select: {} });
    expect(expectations.map(({ passed }) => passed)).toEqual([true, false]);
    expect(work.components - before).toBe(0);
  });

  test('gives no value and no pass for anything outside of it', async () => {
    const architecture = await design(SERVICE);
    const results = simulateArchitecture(architecture, { ...SETTINGS, select: { components: ['db'] } });
    expect(results.periods?.[0].components).toEqual({ db: simulateArchitecture(architecture, SETTINGS).periods?.[0].components['db'] });
    expect(() => results.flows['f']).toThrow('does not include f');
    expect(() => results.bill).toThrow('does not include bill');
    expect(compareWithLimit(architecture.expectations[0], structuredClone(results)).value).toBeNull();
  });
});

test('the month of a scenario is computed once for all its replications', async () => {
  const run = prepareRun(await design(SERVICE), { scenario: 'x', seed: 1 })!;
  const computed = [1, 2].map((replications) => {
    const measurements = simulateNetwork(run.compiled.network, run.experiment, { ...run.options, replications });
    const before = work.components;
    expect(lazyResultsOfMeasurements(run.compiled, measurements, { ...run, seed: 1 }).bill).not.toHaveLength(0);
    return work.components - before;
  });
  expect(computed).toEqual([run.compiled.architecture.components.length, 0]);
});
