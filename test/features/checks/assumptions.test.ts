import { describe, expect, test } from 'vitest';
import { Budget } from '../../../src/base/budget.js';
import { format } from '../../../language/format/format.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import { joinFindings } from '../../../src/features/checks/joining/index.js';
import { graphOf } from '../../../src/features/diagram/index.js';
import { assumptionsOf } from '../../../src/analysis/measure/origins/assumptions.js';
import { scorecardOf } from '../../../src/features/risks/scorecard/index.js';
import { workspace } from '../../hosts/cli/run.js';
import { readDesign } from '../import/design.js';
import { design, repaired } from '../../catalogue/kinds/design.js';
import { serverInProcess } from '../../hosts/language-server/in-process.js';
import { withoutThreads } from '../optimize/threads.js';

const STATED = `users u { rate: 5/s }
app_server api { replicas: 2  time: 10ms }
cache hot { replicas: 2  ttl: 1min }
flow browse {
  u -> api
  api -> hot { timeout: 1s }
}
expect p99(browse) < 900ms
`;
const MARKS: readonly (readonly [string, string, string])[] = [
  ['5/s', 'assumed 5/s', '`rate` of u'],
  ['10ms', 'assumed lognormal(median: 4ms, p99: 20ms)', '`time` of api'],
  ['api -> hot', 'assumed api -> hot', 'the call api -> hot'],
  ['1s', 'assumed 1s', '`timeout` of api -> hot'],
  ['900ms', 'assumed 900ms', 'the limit of p99(browse)'],
  ['users', 'defaults: assumed\nusers', 'the defaults of `defaults: assumed`'],
];

async function findingsOf(text: string): Promise<string[]> {
  return (await readDesign(text)).findings.map(({ severity, code, message }) => `${severity} ${code} ${message}`);
}

describe('the mark', () => {
  test.each(MARKS)('takes the verdict, and stays in the canonical form: %s', async (stated, marked, named) => {
    const text = STATED.replace(stated, marked);
    const [result] = verdictsOf(await design(text), { simulate: 'undecided' }).expectations;
    expect(result).toMatchObject({ passed: null, engine: 'solver', reason: `it would hold on assumptions; confirm ${named}` });
    expect(format(text)).toBe(text);
  });

  test.each([
    'let assumed = 2\napp_server a { replicas: assumed  time: 1ms }\napp_server b { replicas: assumed * 2 }',
    'region assumed "eu-west-1"\napp_server a { in: assumed  app_server b }',
    'users u { rate: 1/s }\napp_server assumed\napp_server defaults\nflow f { u -> assumed  assumed -> defaults }',
    'kind assumed extends app_server { operation assumed }\nassumed defaults\nusers u { rate: 1/s }\nu -> defaults: assumed { timeout: 1s }',
    'type t = assumed | other\nkind k extends app_server { property defaults: t }\nk a {\n  defaults: assumed\n}',
    'let assumed = 1s\nusers u { rate: 1/s }\napp_server a\nu -> a\nexpect p99(a) < assumed  expect mean(a) < assumed',
  ])('is a name in %j', async (text) => {
    expect(assumptionsOf(await design(text))).toEqual([]);
  });

  test('is refused in a kind', async () => {
    expect((await readDesign('kind k extends app_server { time: assumed 5ms }')).errors).toEqual([
      '`assumed` marks a value of a component, a flow or a call',
    ]);
  });

  test('is removed by a fix that sets the value', async () => {
    const text = STATED.replace('replicas: 2  time', 'replicas: assumed 1  time');
    expect(await repaired(text, (all) => all.find(({ code }) => code === 'reliability/spof')?.fixes[0])).toBe(STATED);
  });
});

describe('a verdict', () => {
  test('is known beside an assumption that is not connected to it', async () => {
    const { results } = await readDesign(`${STATED}users v { rate: assumed 1/s }\napp_server other\nflow side { v -> other }`);
    expect(results?.expectations[0]?.passed).toBe(true);
  });

  test('is not known with the assumed load of another flow, also in a simulation', async () => {
    const text = `${STATED}users v { rate: assumed 1/s }\nflow side { v -> hot }\nscenario s { duration: 20s  expect mean(browse) < 1ms }`;
    const architecture = await design(text);
    for (const options of [{ simulate: 'all' }, { simulate: 'all', scenario: 's' }] as const)
      expect(verdictsOf(architecture, options).expectations).toMatchObject([{ passed: null, assumed: 'values' }]);
  });
});

describe('a finding', () => {
  test('about an assumed load is a note that names it', async () => {
    const overloaded = STATED.replace('5/s', '900/s');
    expect(await findingsOf(overloaded)).toContainEqual(expect.stringMatching(/^error load\/overload/));
    const found = await findingsOf(overloaded.replace('900/s', 'assumed 900/s'));
    expect(found).toContainEqual(expect.stringMatching(/^info load\/overload Assumed: .* Confirm `rate` of u$/));
    expect(found.filter((each) => /^error|expectation/.test(each))).toEqual([]);
  });

  test('about an unstated property is a note, and one about a stated property stays', async () => {
    const found = await findingsOf('defaults: assumed\ncache hot\nsql_database a\nsql_database b { backup: off }');
    expect(found.filter((each) => /no-ttl|no-backup/.test(each)).map((each) => each.replace(/ has .*?(?=\. Confirm|$)/, ''))).toEqual([
      'warning sql/no-backup b',
      'info cache/no-ttl Assumed: hot. Confirm `ttl` of hot',
      'info sql/no-backup Assumed: a. Confirm `backup` of a',
    ]);
  });

  test('rests on an assumed value that its rule reads, and on no other', async () => {
    const text = 'cache a { engine: assumed memcached  persistence: on }\ncache b { engine: memcached  persistence: on  ttl: assumed 1h }';
    expect((await findingsOf(text)).filter((each) => each.includes('memcached-persistence'))).toEqual([
      expect.stringMatching(/^error \S+ b /),
      expect.stringMatching(/^info .* Confirm `engine` of a$/),
    ]);
  });

  test('is joined with equal ones only with assumed defaults', async () => {
    const names = ['a', 'b', 'c', 'd', 'e'];
    const plain = `users u { rate: 1/s }\n${names.map((name) => `app_server ${name} { replicas: 1 }\n`).join('')}u -> ${names.join(' -> ')}\nexpect availability(default) > 99%\n`;
    const single = async (text: string) => {
      const architecture = await design(text);
      const results = solveArchitecture(architecture);
      const findings = joinFindings(checkArchitecture(architecture, results), architecture, 'equal');
      const { nodes } = graphOf(architecture, { results, findings, view: null });
      return { found: findings.filter(({ code }) => code === 'reliability/spof'), card: nodes.find(({ id }) => id === 'a') };
    };
    expect((await single(plain)).found).toHaveLength(5);
    const { found, card } = await single(`defaults: assumed\n${plain}`);
    expect(found).toMatchObject([{ severity: 'warning', message: 'The component is a single point of failure: a, b, c, d and 1 more' }]);
    expect([found[0]?.related?.length, found[0]?.fixes[0]?.changes.length]).toEqual([5, 5]);
    expect(card).toMatchObject({ assumed: true, problem: null, badges: [{ text: expect.stringMatching(/ms\?$/) as string }] });
  });
});

describe('the commands', () => {
  const files = {
    'stated.arch': STATED,
    'values.arch': STATED.replace('5/s', 'assumed 5/s'),
    'limit.arch': STATED.replace('900ms', 'assumed 900ms'),
  };

  test('a stated expectation does not pass on an assumption', async () => {
    const { spandrel } = workspace(files);
    const exits = [];
    for (const command of ['solve stated.arch', 'solve values.arch', 'solve limit.arch', 'check values.arch'])
      exits.push((await spandrel(command)).exit);
    for (const after of ['stated', 'values', 'limit'])
      exits.push((await spandrel(`diff stated.arch ${after}.arch --fail-on objective`)).exit);
    expect(exits).toEqual([0, 2, 2, 0, 0, 2, 2]);
  });

  test('no cheaper design is searched for an assumed load', async () => {
    const { exit, out } = await withoutThreads(() => workspace(files).spandrel('optimize values.arch'));
    expect([exit, out]).toEqual([1, expect.stringContaining('Confirm `rate` of u.')]);
  });

  test('a review shows a new mark as an edit, and does not pass an assumed overload', async () => {
    const plain = STATED.replace(/expect.*/, '');
    const { spandrel } = workspace({
      'plain.arch': plain,
      'marked.arch': plain.replace('api -> hot', 'assumed api -> hot').replace('10ms', 'assumed 10ms'),
      'overloaded.arch': plain.replace('5/s', 'assumed 900/s'),
    });
    expect((await spandrel('diff plain.arch marked.arch --format json')).out).toMatch(/"after": "time".*"after": "api -> hot"/s);
    const { exit, out } = await spandrel('diff plain.arch overloaded.arch --fail-on error');
    expect([exit, out]).toEqual([2, expect.stringContaining('it adds an error if its assumptions are right')]);
  });

  async function scorecard(text: string) {
    const architecture = await design(text);
    return scorecardOf({
      architecture,
      solved: solveArchitecture(architecture),
      findings: [],
      search: false,
      budget: new Budget(Infinity),
      simulate: (run) => Promise.resolve(simulateArchitecture(run.architecture, { ...run, seed: 1, replications: 1 })),
    });
  }

  test.each([
    ['replicas: 1', 'bad'],
    ['replicas: assumed 1', 'unrated'],
    ['replicas: 3', 'unrated'],
  ])('fault tolerance with `%s` behind a balancer whose health check is not known is %s', async (size, grade) => {
    const { lines } = await scorecard(`defaults: assumed users u { rate: 5/s } load_balancer lb { redundancy: active_active }
      app_server api { ${size} } flow f { u -> lb -> api }`);
    expect(lines.find(({ aspect }) => aspect === 'fault tolerance')?.verdict.grade).toBe(grade);
  });

  test.each([
    ['a stated single database and an assumed limit', '{ replicas: 0 }', '', 'expect availability(f) >= assumed 99.9%', 'bad'],
    ['a database without stated replicas', '', '', '', 'unrated'],
    ['an assumed call to a single database', '{ replicas: 0 }', 'assumed', '', 'unrated'],
  ])('fault tolerance with %s', async (_, body, mark, limit, grade) => {
    const { lines } = await scorecard(`defaults: assumed users u { rate: assumed 5/s } function api sql_database db ${body}
      flow f { u -> api\n ${mark} api -> db } ${limit}`);
    expect(lines.find(({ aspect }) => aspect === 'fault tolerance')?.verdict.grade).toBe(grade);
  });

  test('the scorecard has no good grade', async () => {
    const grades = async (text: string): Promise<string[]> => (await scorecard(text)).lines.map(({ verdict }) => verdict.grade);
    expect(await grades(files['stated.arch'])).toContain('good');
    expect(await grades(files['values.arch'])).not.toContain('good');
  });
});

test('the editor shows numbers as assumptions until the mark is deleted', async () => {
  const server = await serverInProcess({});
  const uri = 'file:///design/assumed.arch';
  await server.write(uri, STATED.replace('5/s', 'assumed 5/s'));
  const hints = await server.hints(uri);
  expect(hints[1]).toMatch(/^cpu \d+%\?$/);
  expect(hints[7]).toMatch(/^\? \S+ms, assumed$/);
  await server.write(uri, STATED);
  expect((await server.hints(uri))[7]).toMatch(/^≈ \S+ms, holds$/);
});

test('the editor follows an imported file that starts and stops to declare a function `assumed`', async () => {
  const server = await serverInProcess({});
  const [kinds, uri] = ['file:///design/kinds.arch', 'file:///design/own.arch'];
  const declare = (type: string): Promise<unknown> => server.write(kinds, `kind k extends app_server { property part: ${type} }`);
  const text = 'import "kinds.arch"\nusers u { rate: 5/s }\nk a { part: assumed 10% }\nu -> a\n';
  const isMarked = async (): Promise<boolean> => (await server.hints(uri))[2]?.includes('?') ?? expect.unreachable();
  await declare('percent');
  await server.write(uri, text);
  expect(await isMarked()).toBe(true);
  await declare('assumed(share: percent)');
  expect(await isMarked()).toBe(false);
  await server.write(uri, text.replace('10%', '20%'));
  expect(await isMarked()).toBe(false);
  await declare('percent');
  expect(await isMarked()).toBe(true);
});
