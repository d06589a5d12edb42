import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { explainLatency } from '../../../../src/analysis/judge/explain/index.js';
import {
  simulateArchitecture,
  simulateArchitectureShare,
  simulateArchitectureShared,
} from '../../../../src/analysis/probe/simulation/simulate.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { simulateJob } from '../../../../src/api/simulate-in-process.js';
import { Entry } from '../../../../src/base/store.js';
import { memoryStore } from '../../../../src/platform/store/memory-store.js';
import { startSimulation, type SteppedSimulation } from '../../../../src/queueing/simulator/index.js';
import { design } from '../../../catalogue/kinds/design.js';
import { counting, withStore } from '../../../support/store.js';
import { exampleText, SMALL_EXAMPLES } from '../../../support/examples.js';
import { sampled } from '../../../support/sample.js';

const TEXT = `users u "Buyers" { rate: 40/s }
app_server api "Storefront" { replicas: 2, time: exponential(10ms) }
cache hot { capacity: 1MB }
sql_database db { time: exponential(5ms) }
flow f {
  u -> api { timeout: 1s }
  api -> hot on miss -> db
}
expect p99(f) < 5ms
scenario down {
  duration: 60s
  at 10s: fail api for 10s
  expect availability(f) > 99%
}
`;
const SHORT = { scenario: null, seed: 1, duration: 30 };

/** Every kind of run: steady, with a fault, the further runs for causes, and traces. */
async function answers(text: string, seed = 1) {
  const architecture = await design(text);
  return [
    ...[null, 'down'].map((scenario) => verdictsOf(architecture, { simulate: 'all', scenario, seed, explains: true, events: 400_000 })),
    simulateArchitecture(architecture, { ...SHORT, seed }),
    explainLatency(architecture, { ...SHORT, seed, replications: 1 }),
  ];
}

describe('after an edit, the answers equal those without a store', () => {
  const store = memoryStore();
  beforeAll(async () => {
    await withStore(() => answers(TEXT), store);
  });

  async function eventsAfter(text: string, seed = 1) {
    const warm = await withStore(() => counting(() => answers(text, seed)), store);
    expect(warm.result).toEqual(await withStore(() => answers(text, seed), null));
    return warm.events;
  }

  test('texts, positions and limits need no simulation', async () => {
    const edited = `// A comment.\n\n${TEXT}`
      .replace('"Storefront" {', '"Shop" { owner: "sales", image: "shop:2", env: { MODE: "fast" },')
      .replace('Buyers', 'Guests')
      .replace('< 5ms', '< 4ms')
      .replace('99%', '99.5%');
    expect(await eventsAfter(edited)).toBe(0);
  });

  test.each(
    sampled(
      'edits that change a run',
      [
        ['rate: 40/s', 'rate: 41/s'],
        ['for 10s', 'for 11s'],
        ['p99(f)', 'mean(f)'],
      ],
      1,
    ),
  )('%s becomes %s, which is simulated', async (from, to) => {
    expect(await eventsAfter(TEXT.replace(from, to))).toBeGreaterThan(0);
  });

  test('another seed is simulated', { tags: 'release' }, async () => {
    expect(await eventsAfter(TEXT, 2)).toBeGreaterThan(0);
  });
});

test('no title, owner or image reaches a run of an example', async () => {
  const texts = SMALL_EXAMPLES.map(exampleText);
  const entryOf = async (text: string) => {
    const architecture = await design(text);
    const runs = [null, ...architecture.scenarios.map(({ name }) => name)].map((scenario) =>
      prepareRun(architecture, { scenario, seed: 1 }),
    );
    return Entry.of('test', () => runs.map((run) => [run?.compiled.network, run?.experiment]));
  };
  const alone = texts.filter((text) => !/^import |\.csv"/m.test(text));
  expect(alone.length).toBeGreaterThan(15);
  await withStore(async () => {
    for (const text of sampled('retitled examples', alone, 6)) {
      (await entryOf(text))?.write(true);
      // The title of a region is its code.
      const edited = text.replaceAll(/^( *(?!region )\w+ \w+ "|.*\b(?:owner|image): ")/gm, '$1x');
      expect((await entryOf(`// A comment.\n${edited}`))?.read(), text.slice(0, 200)).toBe(true);
    }
  });
});

test('more replications simulate only the new ones, also in several threads', { tags: 'release' }, async () => {
  const architecture = await design(TEXT.replace('60s', '10m').replace('40/s', '100/s'));
  const settings = (replications: number) => ({ scenario: 'down', seed: 1, replications, explains: false });
  const cold = await withStore(() => counting(() => simulateArchitecture(architecture, settings(6))), null);
  const helpers: number[] = [];
  const shared = () =>
    simulateArchitectureShared(
      architecture,
      settings(6),
      () => undefined,
      2,
      (count) => {
        helpers.push(count);
        return [(share) => Promise.resolve(simulateArchitectureShare(architecture, settings(6), share))];
      },
    );
  await withStore(async () => {
    const first = await counting(() => simulateArchitecture(architecture, settings(3)));
    const rest = await counting(shared);
    expect(rest.result).toEqual(cold.result);
    expect(first.events + rest.events).toBe(cold.events);
    expect(await counting(shared)).toMatchObject({ result: cold.result, events: 0 });
  });
  expect(helpers).toEqual([1, 0]);
});

describe.each([
  ['with a pilot run', null, undefined],
  ['with a fault', 'down', undefined],
  ['with a shortcut', 'down', { scale: 1, sampleEvents: 1000 }],
])('a run %s', (_, scenario, shortcut) => {
  test('counts the same events at every step, whatever earlier runs have left in the store', { tags: 'release' }, async () => {
    const { compiled, experiment, options } = prepareRun(await design(TEXT), { scenario, seed: 1, duration: 60, replications: 3 })!;
    const course = ({ step, limit }: { step: number; limit: number }) => {
      const simulation = startSimulation(compiled.network, experiment, { ...options, ...(shortcut && { shortcut }) }) as SteppedSimulation;
      const steps = [];
      while (simulation.eventCount < limit && !simulation.advance(step)) steps.push([simulation.eventCount, simulation.finished]);
      simulation.abandon();
      return { steps, measured: simulation.finished > 0 && simulation.measurements(0) };
    };
    const request = fc.record({ step: fc.integer({ min: 500, max: 20_000 }), limit: fc.noBias(fc.integer({ min: 1, max: 40_000 })) });
    await fc.assert(
      fc.property(request, request, async (earlier, later) => {
        const cold = await withStore(() => course(later), null);
        await withStore(async () => {
          course(earlier);
          expect(course(later)).toEqual(cold);
          expect(await counting(() => course(later))).toMatchObject({ result: cold, events: 0 });
        });
      }),
      { seed: 1, numRuns: 8 },
    );
  });
});

test('a budget pays the same for stored runs, traces and large caches', async () => {
  const architecture = await design(TEXT.replace('capacity: 1MB', 'capacity: 200MB'));
  const run = () =>
    simulateJob({ architecture, settings: { scenario: null, seed: 1 }, judges: 'design', events: 400_000 }, () => undefined);
  await withStore(async () => {
    const cold = run();
    expect(cold.spent).toBeGreaterThan(0);
    expect(await counting(run)).toMatchObject({ result: cold, events: 0 });
  });
});

test('a cancelled run changes no later answer', async () => {
  const architecture = await design(TEXT);
  const options = { simulate: 'all', scenario: 'down', explains: true } as const;
  const cold = await withStore(() => verdictsOf(architecture, options), null);
  await withStore(() => {
    let looks = 0;
    const signal = {
      get aborted() {
        return ++looks > 6;
      },
    };
    expect(verdictsOf(architecture, { ...options, signal }).error).toMatch(/cancelled/);
    expect(verdictsOf(architecture, options)).toEqual(cold);
  });
});
