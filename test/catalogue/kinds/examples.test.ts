import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { graphOf } from '../../../src/features/diagram/index.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { kindFamilyOf } from '../../../src/catalogue/contracts/declarations.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { plannedEvents } from '../../../src/analysis/judge/verdicts.js';
import { design } from './design.js';
import { ALL_EXAMPLES, exampleText, SMALL_EXAMPLES } from '../../support/examples.js';
import { sampled } from '../../support/sample.js';

/** Expectations that fail on purpose: the example explains the reason. */
const LESSONS = new Set(['lost_writes(fast) == 0', 'p99(call) < 500ms']);

/** Examples with a reason for idle or overloaded servers. */
const OTHER_LOADS = {
  'assistant.arch': 'the quota of the model is its limit',
  'busy_api.arch': 'shows an overload',
  'sensors.arch': 'has the two replicas that redundancy needs',
  'serverless.arch': 'has no servers',
};

/** Results of the examples, solved and simulated with each scenario. Tests share them. */
const known = new Map<string, RunResults>();

async function resultsOf(name: string, scenario: string | null): Promise<RunResults> {
  const key = `${name} ${scenario ?? ''}`;
  const before = known.get(key);
  if (before) return before;
  const architecture = await design(exampleText(name));
  const results =
    scenario === null ? solveArchitecture(architecture) : simulateArchitecture(architecture, { scenario, seed: 1, replications: 1 });
  known.set(key, results);
  return results;
}

describe.each(SMALL_EXAMPLES)('%s', (name) => {
  test('meets its expectations in the solver', async () => {
    const results = await resultsOf(name, null);
    expect(results.error).toBeUndefined();
    expect(results.expectations.length).toBeGreaterThan(0);
    for (const { text, passed, value } of results.expectations) expect(passed, `${text} is ${value ?? 'not known'}`).toBe(true);
  });
});

describe.each(sampled('simulated examples', SMALL_EXAMPLES, 3))('%s', (name) => {
  const read = (): ReturnType<typeof design> => design(exampleText(name));

  test('meets its expectations in every scenario, except those that fail on purpose', { tags: 'release' }, async () => {
    const architecture = await read();
    for (const scenario of architecture.scenarios) {
      const results = await resultsOf(name, scenario.name);
      expect(results.error).toBeUndefined();
      expect(results.expectations.length).toBeGreaterThan(0);
      for (const { text, passed, value } of results.expectations) {
        expect(passed, `${scenario.name}: ${text} is ${value ?? 'not known'}`).toBe(!LESSONS.has(text));
      }
    }
  });

  test('has the same metrics in the solver and the simulator', { tags: 'release' }, async () => {
    const architecture = await read();
    const theory = await resultsOf(name, null);
    // Long enough for more than a thousand requests of the rarest flow, whose number varies by its square root.
    const rarest = Math.min(...Object.values(theory.flows).map((flow) => flow.throughput?.value ?? NaN));
    const run = simulateArchitecture(architecture, {
      scenario: null,
      seed: 1,
      replications: 3,
      duration: name === 'shop.arch' ? 3 : Math.max(30, 1500 / rarest),
    });
    for (const [flow, metrics] of Object.entries(theory.flows)) {
      for (const metric of ['mean', 'p50', 'p95', 'p99', 'throughput'] as const) {
        const [solved, simulated] = [metrics[metric]?.value ?? NaN, run.flows[flow]?.[metric]?.value ?? NaN];
        // A tolerance of 10 %, and 20 % for the 99th percentile of a short run.
        expect(Math.abs(simulated / solved - 1), `${metric}(${flow}): ${solved} solved, ${simulated} simulated`).toBeLessThan(
          metric === 'p99' ? 0.2 : 0.1,
        );
      }
    }
  });
});

describe('all examples together', async () => {
  const all = await Promise.all(ALL_EXAMPLES.map(async (name) => ({ name, architecture: await design(exampleText(name)) })));

  test('give every metric of every kind a value', { tags: 'release' }, async () => {
    const { kinds } = await standardCatalogue(LIBRARY);
    // A shared metric counts once, for the kind that declares it. Prometheus, for example, has no callers and no value for it.
    const metrics = kinds
      .filter(({ lineage }) => lineage.includes('component'))
      .flatMap(({ name, metrics }) => metrics.filter(({ declaredBy }) => declaredBy === name).map((metric) => `${name}.${metric.name}`));
    expect(metrics.length).toBeGreaterThan(200);
    const missing = new Set(metrics);
    const cheapestFirst = all
      .filter(({ name }) => SMALL_EXAMPLES.includes(name))
      .flatMap((example) => [
        { ...example, scenario: null, events: 0 },
        ...example.architecture.scenarios.map(({ name }) => ({
          ...example,
          scenario: name,
          events: plannedEvents(example.architecture, name),
        })),
      ])
      .toSorted((a, b) => a.events - b.events);
    for (const { name, architecture, scenario } of cheapestFirst) {
      const openKinds = new Set([...missing].map((metric) => metric.split('.')[0]));
      if (!architecture.components.some(({ lineage }) => lineage.some((kind) => openKinds.has(kind)))) continue;
      const { components } = await resultsOf(name, scenario);
      for (const { id, lineage } of architecture.components)
        for (const [metric, { value }] of Object.entries(components[id]?.metrics ?? {}))
          if (value !== null) for (const kind of lineage) missing.delete(`${kind}.${metric}`);
    }
    expect([...missing].map((metric) => `${metric} has no value in any small design in examples/ or test/fixtures/designs/`)).toEqual([]);
  });

  test.each(['edge', 'data', 'storage', 'messaging', 'observability', 'recovery', 'analytics', 'search'])(
    'have a component of the family %s',
    (family) => {
      const families = all.flatMap(({ architecture }) => architecture.components.map((component) => kindFamilyOf(architecture, component)));
      expect(families).toContain(family);
    },
  );

  test.each(ALL_EXAMPLES.filter((name) => name !== 'first.arch'))('suggest an experiment in a comment: %s', (name) => {
    expect(exampleText(name)).toMatch(/^\/\/ (?:.* )?Try: `/m);
    expect(all.find((each) => each.name === name)?.architecture.scenarios.length).toBeGreaterThan(0);
  });

  test.each(all.filter(({ name }) => !(name in OTHER_LOADS)))('keep the median server 30 to 70 % busy: $name', async (example) => {
    const { components } = await resultsOf(example.name, null);
    const loads = example.architecture.components
      .filter(({ lineage }) => ['web_server', 'app_server', 'worker'].some((kind) => lineage.includes(kind)))
      .map(({ id }) => components[id].metrics.utilisation?.value ?? 0)
      .filter((load) => load > 0)
      .toSorted((a, b) => a - b);
    expect(loads[loads.length >> 1]).toBeGreaterThanOrEqual(0.3);
    expect(loads[loads.length >> 1]).toBeLessThanOrEqual(0.7);
  });

  test('include two large designs that name their source', () => {
    const large = all.filter(({ architecture }) => architecture.components.length >= 60);
    expect(large.map(({ name }) => name)).toEqual(['social_network.arch', 'web_application.arch']);
    for (const { name, architecture } of large) {
      expect(exampleText(name)).toMatch(/^\/\/ After /m);
      expect(architecture.scenarios.length).toBeGreaterThanOrEqual(3);
    }
  });

  test.each(['social_network.arch', 'web_application.arch'])(
    'can be exported to Terraform and CDK and drawn: %s',
    { tags: 'release' },
    (name) => {
      const architecture = all.find((each) => each.name === name)?.architecture;
      if (!architecture) throw new Error(`There is no ${name}`);
      for (const target of ['terraform', 'cdk'] as const) expect(exportArchitecture(architecture, target).files.length).toBeGreaterThan(10);
      const graph = graphOf(architecture, { results: solveArchitecture(architecture), findings: [], view: null });
      expect(graph.nodes.length).toBeGreaterThanOrEqual(55);
    },
  );
});
