// The question whether the responses of a service behind a CDN are public. The loads follow from rate × time / cores.
import { describe, expect, test } from 'vitest';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { questionsOf } from '../../../../src/analysis/probe/guesses/questions.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { withSimulatedRemarks } from '../../../../src/analysis/probe/guesses/simulated-remarks.js';
import { verdicts } from '../../../../src/api/verdicts.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import type { DesignQuestion } from '../../../../src/analysis/probe/guesses/question.js';
import { withQuestionFindings } from '../../../../src/features/checks/conditions/question-findings.js';
import { design, findings, repaired, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

// Without a cache, 80/s × 40 ms need 160 % of two cores.
const TICKETS = `users riders { rate: 100/s }
cdn edge { ttl: 1d }
load_balancer alb { engine: alb }
object_storage tiles
app_server tickets { replicas: 2  cores: 1  time: 40ms }
sql_database db { engine: postgres  replication_factor: 2  backup: on }
flow map { share: 20%  riders -> edge -> tiles: read }
flow my_tickets { share: 80%  riders -> edge -> alb -> tickets -> db: read }
expect p99(my_tickets) < 1s`;

const small = (flows: string, cdn = 'ttl: 1d  objects: 10  popularity: uniform'): string => `users u { rate: 80/s }  cdn edge { ${cdn} }
  app_server api { replicas: 2  cores: 1  time: 40ms }  sql_database db { time: 1ms }
  ${flows}
  expect saturation(api) < 100%`;

async function asked(text: string): Promise<{ passed: boolean | null; question: DesignQuestion | undefined }> {
  const architecture = await design(text);
  const steady = solveArchitecture(architecture);
  const results = withConditions(architecture, steady);
  const question = questionsOf(architecture, steady, [results]).find(({ condition }) => condition.property === 'personal');
  return { passed: results.expectations[0]!.passed, question };
}

/** The text and the verdict after each answer, which must end the question. */
async function answered(text: string): Promise<{ text: string; passed: boolean | null }[]> {
  const all: { text: string; passed: boolean | null }[] = [];
  for (const answer of (await asked(text)).question?.answers ?? []) {
    const changed = await repaired(text, () => answer);
    const { passed, question } = await asked(changed);
    expect(question, changed).toBeUndefined();
    all.push({ text: changed, passed });
  }
  return all;
}

describe('a CDN with a `ttl` before a service', () => {
  test('keeps its verdict, and asks about the flow of the service', async () => {
    const { passed, question } = await asked(TICKETS);
    expect(passed).toBe(true);
    const { findings: found } = withQuestionFindings({ findings: [], suppressed: [] }, await design(TICKETS), [question!]);
    expect(found.map(({ message }) => message)).toEqual([
      "Are the responses of my_tickets the same for all users? p99(my_tickets) < 1s holds if the responses of my_tickets are public, as edge's `ttl` implies",
    ]);
    expect(found[0]?.question?.answers.map(({ title }) => title)).toEqual([
      'Public: add `: read` in my_tickets',
      'Personal: add `personal: on` in my_tickets',
    ]);
  });

  test('gets either answer in the flow, which the engines, the rules and the export follow', { tags: 'release' }, async () => {
    const after = await answered(TICKETS);
    expect(after).toEqual([
      { text: TICKETS.replace('edge -> alb', 'edge: read -> alb'), passed: true },
      { text: TICKETS.replace('edge -> alb', 'edge { personal: on } -> alb'), passed: false },
    ]);
    const [shared = '', personal = ''] = after.map(({ text }) => text);
    expect(value(await solved(shared), 'components.tickets.saturation')).toBe(
      value(await solved(TICKETS), 'components.tickets.saturation'),
    );
    expect(value(await solved(personal), 'components.tickets.saturation')).toBeCloseTo(1.6, 6);
    const run = await simulated(personal.replace('40ms', '4ms'), { replications: 1 });
    expect(value(run, 'components.tickets.throughput') / 80).toBeCloseTo(1, 1);
    const isOverloaded = async (text: string): Promise<boolean> =>
      (await findings(text)).some(({ component, severity }) => component === 'tickets' && severity === 'error');
    expect([await isOverloaded(shared), await isOverloaded(personal)]).toEqual([false, true]);
    const responsesIn = async (text: string): Promise<string[]> =>
      plan(await design(text.replace('engine: alb', 'engine: alb  tls: terminate  public: on')))
        .regions.flatMap(({ managed }) => managed.flatMap((each) => (each.is === 'cdn' ? each.origins : [])))
        .flatMap(({ requests }) => requests.map(({ response }) => response));
    expect([await responsesIn(shared), await responsesIn(personal)]).toEqual([['public'], ['personal']]);
  });

  test('asks for a simulated verdict', async () => {
    const architecture = await design(
      `${small('flow f { u -> edge -> api }')}  scenario s { duration: 1m  at 10s: fail api.replica(1) for 20s  expect p95(f) < 1s }`,
    );
    const judged = verdicts(architecture, { scenario: 's', explains: false, seed: 1 });
    const [verdict] = withSimulatedRemarks(architecture, judged, { seed: 1 }).expectations;
    expect(verdict).toMatchObject({ passed: true, engine: 'simulator' });
    expect(verdict?.conditions?.find(({ property }) => property === 'personal')).toMatchObject({ component: 'edge' });
    expect(verdict?.conditions?.find(({ property }) => property === 'personal')?.basis).toBeUndefined();
  });

  test('asks for a failure that the cache causes', async () => {
    const text = small('flow f { u -> edge -> api }').replace('40ms', '4ms').replace('saturation(api) < 100%', 'throughput(api) > 50/s');
    const { passed, question } = await asked(text);
    expect([passed, question?.condition.text]).toEqual([
      false,
      "the responses of f are personal, although edge's `ttl` implies that they are public",
    ]);
    expect((await answered(text)).map((each) => each.passed)).toEqual([false, true]);
  });
});

test.each(
  sampled(
    'sharing',
    [
      ['options', 'flow f { u -> edge { timeout: 5s } -> api }', [true, false]],
      ['empty options', 'flow f { u -> edge {} -> api }', [true, false]],
      ['a label', 'flow f { u -> edge "Pages" -> api }', [true, false]],
      ['no flow', 'u -> edge -> api', [true, false]],
      ['flows that overload it only together', 'flow f { u -> edge -> api }  flow g { u -> edge -> api }', [true, false, true, true]],
      [
        'a second CDN',
        'cdn other { ttl: 1d  objects: 10 }  flow f { u -> edge -> api }  flow g { u -> other -> api }',
        [true, false, true, true],
      ],
      ['a chain of CDNs', 'cdn other { ttl: 1d  objects: 10 }  flow f { u -> edge -> other -> api }', [true, false]],
    ],
    3,
  ),
)('each answer ends the question with %s', async (_, flows, outcomes) => {
  expect((await answered(small(flows))).map(({ passed }) => passed)).toEqual(outcomes);
});

test('a public answer leaves the writes of a flow uncached', async () => {
  const [shared] = await answered(small('flow f { u -> edge -> api  10% { api -> db: write } }'));
  expect(shared?.text).toContain('edge { personal: off } -> api');
  expect(value(await solved(shared!.text), 'components.db.throughput')).toBeCloseTo(8, 3);
});

test.each([
  ['the flow says `: read`', small('flow f { u -> edge: read -> api }')],
  ['the flow has `on miss`', small('flow f { u -> edge on miss -> api }')],
  ['the CDN describes no cache', small('flow f { u -> edge -> api }', '')],
  ['the service can serve all requests', small('flow f { u -> edge -> api }').replace('40ms', '4ms')],
])('nothing is asked when %s', async (_, text) => {
  expect((await asked(text)).question).toBeUndefined();
});

test.each([
  ['flow f { u -> api { personal: on } }', 'only a call to a `cdn`', false],
  ['api_gateway g { cache: { ttl: 1d, objects: 10 } }  flow f { u -> g { personal: on } -> api }', 'only a call to a `cdn`', null],
  ['object_storage files  flow f { u -> edge { personal: on } -> files }', 'edge caches files for all users', null],
])('`personal` in `%s` is reported as having no effect', async (flows, reason, passed) => {
  const text = small(flows).replace('saturation(api) < 100%', 'p50(f) < 10s');
  expect((await findings(text)).map(({ message }) => message)).toContainEqual(expect.stringContaining(`has no effect: ${reason}`));
  expect((await solved(text)).expectations[0]?.passed).toBe(passed);
});

test('the answer for a CDN also decides at a shield that it reaches without an arrow', async () => {
  const text = `users u { rate: 80/s }  cdn edge { origin: shield  ttl: 1d  objects: 10 }  cdn shield { origin: api  ttl: 1d  objects: 10 }
    app_server api { replicas: 2  cores: 1  time: 40ms }  flow f { u -> edge }  expect saturation(api) < 100%`;
  const [shared, personal] = await answered(text);
  expect([shared?.passed, personal?.passed]).toEqual([true, false]);
  expect(value(await solved(personal?.text ?? ''), 'components.api.saturation')).toBeCloseTo(1.6, 6);
});
