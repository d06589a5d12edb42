import { describe, expect, test } from 'vitest';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { connectedParts } from '../../../../src/analysis/probe/guesses/connected-parts.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { withSimulatedRemarks } from '../../../../src/analysis/probe/guesses/simulated-remarks.js';
import { verdicts } from '../../../../src/api/verdicts.js';
import type { ExpectationResult } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design } from '../../../catalogue/kinds/design.js';
import { unrelatedTeams } from '../../compile/equivalence/bystanders.js';
import { sampled } from '../../../support/sample.js';

/** The database serves 100 reads a second, so more than 95 % of the 2,000 lookups must hit. */
const fragile = (team: number | string): string => `users members${team} { rate: 2000/s }
  app_server api${team} { replicas: 10  cores: 1  threads: 100  time: 2ms }
  cache profiles${team}
  sql_database db${team} { time: 20ms  concurrency: 2 }
  flow view${team} { members${team} -> api${team} -> profiles${team}: read  on miss -> db${team}: read }
  expect p99(view${team}) < 300ms\n`;

const teams = async (text: string, judged: number): Promise<string> => `${unrelatedTeams(await design(text), 30, judged).statements}\n`;

async function verdictsOf(text: string): Promise<readonly ExpectationResult[]> {
  const architecture = await design(text);
  const solved = solveArchitecture(architecture);
  return withConditions(architecture, solved, { solved }).expectations;
}

const TELEMETRY =
  'prometheus metrics  grafana boards  alert slow { when: p99(view) > 1s  notify: "us" }  alertmanager pager { silences: [slow] }\n';

describe('thirty unconnected teams', () => {
  test.each(
    sampled(
      'teams beside others',
      [
        ['a team', fragile('')],
        ['a team with telemetry', TELEMETRY + fragile('')],
        ['a team with a limit on the cost', `expect cost() < $1M/mo\n${fragile('')}`],
      ],
      1,
      ([name]) => name,
    ),
  )('change no condition of %s', async (_, text) => {
    const alone = (await verdictsOf(text)).at(-1)?.conditions;
    expect(alone?.[0]).toMatchObject({ component: 'profiles', property: 'hit_ratio' });
    expect(alone?.[0].bound?.value).toBeGreaterThan(0.95);
    expect((await verdictsOf((await teams(text, 10)) + text)).at(-1)?.conditions).toEqual(alone);
  });

  test('all get their condition when they are fragile', { tags: 'release' }, async () => {
    const [{ conditions: alone }] = await verdictsOf(fragile(''));
    const all = await verdictsOf(Array.from({ length: 30 }, (_, team) => fragile(team)).join(''));
    expect(all.map(({ conditions }) => conditions?.map(({ component, basis, bound }) => [component, basis, bound]))).toEqual(
      Array.from({ length: 30 }, (_, team) => alone?.map(({ component, bound }) => [`${component}${team}`, undefined, bound])),
    );
  });

  test('change no condition of a scenario', { tags: 'release' }, async () => {
    const text = `users members { rate: 100/s }
      app_server app { replicas: 4  time: 15ms }
      external_service payments { time: 300ms  availability: 99.99% }
      flow browse { share: 80%  members -> app }
      flow pay { members -> app  app -> payments { timeout: 30s } }
      scenario s { duration: 2m  at 20s: slow payments to 5s for 1m  expect p99(browse) < 1s }\n`;
    const conditionsOf = async (whole: string): Promise<ExpectationResult['conditions']> => {
      const architecture = await design(whole);
      const judged = verdicts(architecture, { scenario: 's', explains: false, seed: 1 });
      return withSimulatedRemarks(architecture, judged, { seed: 1 }).expectations[0].conditions;
    };
    const factsOf = (conditions: ExpectationResult['conditions']): unknown => conditions?.map(({ property, basis }) => [property, basis]);
    const [alone, beside] = [await conditionsOf(text), await conditionsOf(text + (await teams(text, 0)))];
    expect(factsOf(beside)).toEqual(factsOf(alone));
    // 20 calls a second for 5 s hold 100 threads of 4 replicas, with a deviation of 10.
    expect(beside?.[0].bound?.value).toBeGreaterThan(100 / 4);
    expect(beside?.[0].bound?.value).toBeLessThan(130 / 4);
  });
});

describe('the part of a verdict', () => {
  const TWO = 'users u  users v  app_server a  app_server b  sql_database db  flow f { u -> a -> db }  expect p99(f) < 1s';

  test.each([
    ['leaves out another flow', 'flow g { v -> b }', 'u a db'],
    ['leaves out many idle components', Array.from({ length: 20 }, (_, index) => `cache idle${index}`).join('  '), 'u a db'],
    ['is not linked by a name that is also an engine', 'sql_database postgres  flow g { v -> b -> postgres }', 'u a db'],
    ['has a flow that shares its store', 'flow g { v -> b -> db }', 'u v a b db'],
    ['has a flow that a property links to it', 'block_storage d { attached_to: [a, b] }  flow g { v -> b }', 'u v a b db d'],
    ['has the regions and the telemetry', 'region r "us-east-1"  prometheus p { scrapes: [a, b] }  flow g { v -> b }', 'u a db r p'],
    [
      'has only its own alerts',
      'prometheus p  alert x { when: p99(f) > 1s }  alert y { when: p99(g) > 1s }  flow g { v -> b }',
      'u a db p x',
    ],
  ])('%s', async (_, text, expected) => {
    const architecture = await design(`${TWO}  ${text}`);
    const solved = solveArchitecture(architecture);
    const parts = connectedParts({ design: architecture, results: solved, solved });
    expect(parts.map((part) => part.design.components.map(({ id }) => id).join(' '))).toEqual([expected]);
  });
});
