// Hit ratios, warm-ups, the network of a budget and unstated providers. The thresholds follow from the capacities.
import { describe, expect, test } from 'vitest';
import { answersToCondition } from '../../../../src/analysis/probe/guesses/questions.js';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { guessesOfDesign } from '../../../../src/analysis/probe/guesses/sources.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import type { Condition } from '../../../../src/catalogue/contracts/guesses/condition.js';
import type { FigureGuess } from '../../../../src/analysis/probe/guesses/guess.js';
import { largestCosts } from '../../../../src/analysis/measure/results/cost-items.js';
import { costOfExport } from '../../../../src/catalogue/pricing/added-cost.js';
import { design, repaired, solved, value } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

interface Asked {
  readonly passed: boolean | null;
  readonly condition: Condition | undefined;
  /** The text after each answer. */
  readonly answered: readonly string[];
}

async function asked(text: string, property: string): Promise<Asked> {
  const architecture = await design(text);
  const results = solveArchitecture(architecture);
  const { passed, conditions } = withConditions(architecture, results).expectations[0]!;
  const condition = conditions?.find((each) => each.property.endsWith(property));
  const answered: string[] = [];
  for (const answer of condition ? answersToCondition(architecture, results, architecture.expectations[0]!, condition) : [])
    answered.push(await repaired(text, () => answer));
  return { passed, condition, answered };
}

/** The verdict after each answer, which must end the question. */
async function verdictsAfter({ answered }: Asked, property: string): Promise<(boolean | null)[]> {
  const verdicts: (boolean | null)[] = [];
  for (const text of answered) {
    const { passed, condition } = await asked(text, property);
    expect(condition, text).toBeUndefined();
    verdicts.push(passed);
  }
  return verdicts;
}

describe('a hit ratio', () => {
  // db serves 100/s, so 2,000/s need more than 95% of hits.
  const cached = (cache: string, rate = 2000): string => `users u { rate: ${rate}/s }\n${cache}
    sql_database db { time: 20ms  concurrency: 2 }  flow f { u -> c: read -> db: read }  expect p99(f) < 300ms`;

  test.each(
    sampled(
      'guessed hit ratios',
      [
        'cache c',
        'cache c { keys: 1M }',
        'cdn c',
        'dataset d { objects: 100k }\ncache c { holds: d  ttl: 1d  capacity: 200MiB }',
        'api_gateway c { cache: { ttl: 1h } }',
        'kind proxy extends web_server { cache: { ttl: 1h } }\nproxy c',
      ],
      3,
    ),
  )('of `%s` is a condition that each answer ends', async (cache) => {
    const found = await asked(cached(cache), 'hit_ratio');
    expect(found.passed).toBe(true);
    expect(found.condition?.text).toMatch(/^c answers at least 9(5\.\d+|6(\.\d+)?|7)% of the reads$/);
    expect(await verdictsAfter(found, 'hit_ratio')).toEqual([true, true]);
  });

  test.each([
    ['cache c', 50],
    ['cache c { keys: 1000  ttl: 1h }', 2000],
    ['cdn c { mode: push }', 2000],
  ])('of `%s` at %i/s is no condition', async (cache, rate) => {
    expect(await asked(cached(cache, rate), 'hit_ratio')).toMatchObject({ passed: true, condition: undefined });
  });

  test('is asked for by a failure', async () => {
    expect(await verdictsAfter(await asked(cached('cache c { ttl: 1m }'), 'hit_ratio'), 'hit_ratio')).toEqual([true, false]);
  });

  test('saves no personal response', async () => {
    const text = `users u { rate: 1000/s }  cdn edge  app_server api { replicas: 2  time: 20ms  authentication: session }
      flow f { u -> edge -> api }  expect p99(f) < 300ms`;
    expect(await asked(text, 'hit_ratio')).toMatchObject({ passed: false, condition: undefined });
    const mixed = await design(`${text.replace('20ms', '1ms')}\nusers v { rate: 100/s }  flow g { v -> edge: read -> api }`);
    const guess = guessesOfDesign(mixed, solveArchitecture(mixed)).find((each): each is FigureGuess => each.property === 'hit_ratio')!;
    expect(value(solveArchitecture(guess.applied(mixed, 0.9)), 'components.api.throughput')).toBeCloseTo(1010, 3);
    expect(guess.answers(0.9).map(({ title }) => title)).toEqual([
      'Write the assumed content of `edge`: `objects: 100k  popularity: zipf(0.8)`',
    ]);
  });

  test('in the memory of a database is asked for by a full disk', async () => {
    // 1,000 IOPS serve a fifth of the reads.
    const text = `users u { rate: 5000/s }  dataset rows { objects: 1000M  record_size: 1KB }
      sql_database db { holds: rows  time: 100us  instance: "db.m7g.large"  iops: 1000/s }  flow f { u -> db: read }  expect saturation(db) < 100%`;
    const found = await asked(text, 'popularity');
    expect(found.condition?.text).toMatch(/^db finds at least (79|8[01])% of its reads in memory$/);
    expect(await verdictsAfter(found, 'popularity')).toEqual([true, false]);
  });
});

test('a warm-up is a guess only in a scenario that empties its cache', async () => {
  const text = `users u { rate: 100/s }  cache c { hit_ratio: 100%  ttl: 2m }  sql_database db { time: 1ms }  flow f { u -> c: read -> db: read }
    scenario cold { duration: 61s  at 1s: flush c  expect errors(f) < 1% }
    scenario busy { duration: 5s  at 1s: surge u to 2x  expect errors(f) < 1% }`;
  const guessIn = async (own: string): Promise<FigureGuess | undefined> =>
    guessesOfDesign(await design(own), await solved(own)).find((each): each is FigureGuess => each.property === 'warm_up');
  const architecture = await design(text);
  const guess = (await guessIn(text))!;
  expect([guess.assumed, guess.unfavourable]).toEqual([60, 120]);
  const runs = ['cold', 'busy'].map((scenario) =>
    simulateArchitecture(guess.applied(architecture, 120), { scenario, seed: 1, replications: 2 }),
  );
  expect(runs.map((run, at) => guess.mayTurn?.(architecture.scenarios[at]!.expectations[0]!, run.expectations[0]!, run))).toEqual([
    true,
    false,
  ]);
  expect(value(runs[0]!, 'components.c.hit_ratio')).toBeCloseTo(1 - ((120 / Math.LN10) * (1 - 10 ** -0.5)) / 61, 1);
  expect(await guessIn(await repaired(text, () => guess.answers(90)[0]))).toBeUndefined();
});

describe('the network of an export', () => {
  const budget = (limit: number): string => `region eu "eu-west-1"\nusers u { rate: 1/s }
    app_server api { in: eu  time: 1ms  cost: $100/mo }  flow f { u -> api }  expect cost() < $${limit}/mo`;

  test('is a condition of a budget without room for it', async () => {
    const found = await asked(budget(150), 'network_cost');
    expect(found.condition?.text).toMatch(/^another budget pays the \$1\d\d\/mo for the network$/);
    expect(await verdictsAfter(found, 'network_cost')).toEqual([true, false]);
    const added = costOfExport(await design(budget(150)))!.usd;
    const [, counted = ''] = found.answered;
    expect(value(await solved(counted), 'whole.cost') - value(await solved(budget(150)), 'whole.cost')).toBeCloseTo(Math.round(added), 6);
    expect(costOfExport(await design(counted))?.usd).toBe(0);
  });

  test('is an item of the total once it is written', async () => {
    const results = await solved(budget(150).replace('"eu-west-1"', () => '"eu-west-1" { network_cost: $300/mo }'));
    expect(largestCosts(results)[0]).toMatchObject({ component: 'eu', amount: 300, share: 300 / value(results, 'whole.cost') });
  });

  test.each(['p99(f) < 1s', 'cost(api) < $150/mo'])('is no condition of %s', async (other) => {
    expect(
      await asked(
        budget(150).replace('expect', () => `expect ${other}\nexpect`),
        'network_cost',
      ),
    ).toMatchObject({ passed: true, condition: undefined });
  });

  test.each([50, 500])('is no condition of a budget of %i', async (limit) => {
    expect((await asked(budget(limit), 'network_cost')).condition).toBeUndefined();
  });
});

test.each([
  ['timeout: 200ms, optional: on', true],
  ['timeout: 800ms, retries: 3, optional: on', null],
  ['optional: on', null],
])('a provider without a time behind `%s` gives the verdict %s', async (options, passed) => {
  const text = `users u { rate: 5/s }  app_server api { time: 1ms }  external_service ads
    flow f { u -> api -> ads { ${options} } }  expect p99(f) < 2s`;
  expect((await solved(text)).expectations[0]?.passed).toBe(passed);
});
