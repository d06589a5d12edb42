import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import type { Answer } from '../../../src/features/optimize/answer.js';
import { changesFor, designMaker, variablesOf } from '../../../src/features/edits/variables.js';
import { workspace } from '../../hosts/cli/run.js';
import { design, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { optimized, withText } from './designs.js';
import { withoutThreads } from './threads.js';
import { shareRuns } from '../../support/shared-runs.js';

shareRuns();

/** The offered load is 2.1 servers. */
const service = (body: string, more = 'expect p99(default) < 2s'): string =>
  `users u { rate: 21/s }\napp_server api { time: 100ms  ${body} } // the only service\nu -> api\n${more}\n`;

const consumers = (partitions: number): string => `users u { rate: 20/s }
message_queue jobs { partitions: ${partitions} }
worker w { replicas: 12  time: 5ms }
sql_database db { time: 98ms }
flow f { u -> jobs -> w -> db: read }
`;

const sizesOf = ({ edits }: Answer): string[] =>
  edits.flatMap(({ component, sizes }) => sizes.map(({ name, to }) => `${component}.${name} ${to}`));
const obstaclesOf = ({ obstacles }: Answer): string => obstacles.map(({ type, text }) => `${type}: ${text}`).join('\n');

test('the bill of a provider does not hide the savings of more and smaller machines', { tags: 'release' }, async () => {
  const sizesAt = async (price: string): Promise<string[]> => {
    const text = `users u { rate: 37/s }  web_server web { replicas: 2  concurrency: 8  time: 200ms }
      external_service sms { time: 1ms  price: ${price} per request }  flow f { u -> web -> sms }`;
    return sizesOf((await optimized(text)).answer);
  };
  const sizes = await sizesAt('$0');
  expect(sizes).toHaveLength(2);
  expect(await sizesAt('$0.01')).toEqual(sizes);
});

describe('constants and environments', () => {
  test('a constant with one use is edited, and a calculation is kept with its reason', async () => {
    const sized = (count: number): string => `let count = ${count}\n${service('replicas: count', '')}`;
    expect((await optimized(sized(12))).text).toMatch(/^let count = \d\n.*replicas: count/s);
    const calculated = service('replicas: 3 * 4', '');
    expect(await optimized(calculated)).toMatchObject({ text: calculated, answer: { kept: [{ variable: 'api.replicas', value: '12' }] } });
  });

  test('the answer names each size that comes from an expression', async () => {
    const { answer } = await optimized(`let least = 12\n${service('scaling: { min: least, max: 5 * 4 }', '')}`);
    expect(answer.edits[0]?.effects).toContain('scaling.min comes from `least`; the edit changes this constant');
    expect(obstaclesOf(answer)).toContain('expression: api.scaling.max stays at 20, because it comes from `5 * 4`');
    const overloaded = (await optimized(service('replicas: 3 - 1', ''))).answer;
    expect([overloaded.verdict, obstaclesOf(overloaded)]).toEqual(['impossible', expect.stringContaining('comes from `3 - 1`')]);
  });

  test.each([
    ['a number', service('replicas: 12')],
    ['a constant', `let n = 12\n${service('replicas: n')}`],
  ])('an environment that needs %s of the base design keeps it, and the others inherit the edit', async (_, base) => {
    const environments =
      'environment big { u { rate: 70/s } }\nenvironment small { u { rate: 5/s } }\nenvironment own { api { replicas: 3 } }\n';
    const { text, answer } = await optimized(base + environments, {}, 2, true);
    expect(answer.verdict).toBe('cheaper');
    expect(text).toContain(environments.replace('70/s }', '70/s }  api { replicas: 12 }'));
    const effects = answer.edits.flatMap((each) => each.effects).join('\n');
    expect(effects).toContain('the environment small inherits');
    expect(effects).toContain('the environment big keeps `replicas: 12`');
    expect(effects).not.toContain('environment own');
  });

  test('the environments of an imported file keep their sizes in new blocks', async () => {
    const imports = { 'loads.arch': 'let load = 21/s\nenvironment a { load = 70/s }\nenvironment b { load = 60/s }\n' };
    const main = `import "loads.arch"\n${service('replicas: 12', '').replace('21/s', 'load')}`;
    expect((await optimized(main, {}, 2, true, imports)).text).toMatch(
      /replicas: \d \}.*environment a \{\s+api \{ replicas: 12 \}\s+\}.*environment b \{\s+api \{ replicas: 12 \}/s,
    );
  });

  test('the sizes for --set are not written', async () => {
    const { spandrel } = workspace({ 'main.arch': `let load = 21/s\n${service('replicas: 12', '').replace('21/s', 'load')}` });
    expect(await spandrel('optimize main.arch --set load=1/s -o set.arch')).toMatchObject({
      exit: 64,
      err: expect.stringContaining('-o cannot be used with --set'),
    });
  });

  test.each([
    ['import "n.arch"', 'a constant of an imported file'],
    ['let n = 3 * 4', 'a constant that is not a single quantity'],
    ['let n = 12\nlet other = n * 2', 'a constant with other uses'],
  ])('a size after %j stays as %s', async (head, cause) => {
    const { spandrel } = workspace({ 'n.arch': 'let n = 12\n', 'a.arch': `${head}\n${service('replicas: n', '')}` });
    expect((await withoutThreads(() => spandrel('optimize a.arch --format json'))).json).toMatchObject({
      kept: expect.arrayContaining([
        { variable: 'api.replicas', value: '12', reason: `it comes from \`n\`, ${cause}, and was not searched` },
      ]),
    });
  });

  test('--keep takes a system', async () => {
    const { spandrel } = workspace({ 'a.arch': service('replicas: 12  system: s', 'system s') });
    expect((await withoutThreads(() => spandrel('optimize a.arch --keep s --format json'))).json).toMatchObject({ verdict: 'unchanged' });
  });

  test('an environment gets overrides, also for an imported component', async () => {
    const { spandrel, cwd } = workspace({
      'team.arch': service('replicas: 12', ''),
      'main.arch': 'import "team.arch"\nenvironment s {}\n',
    });
    await withoutThreads(() => spandrel('optimize main.arch --environment s -o main.arch'));
    expect(readFileSync(path.join(cwd, 'main.arch'), 'utf8')).toMatch(/^environment s \{ api \{ replicas: \d \} \}$/m);
    expect(readFileSync(path.join(cwd, 'team.arch'), 'utf8')).toContain('replicas: 12');
  });
});

describe('the gates', () => {
  test('headroom decides the number of replicas, and the text changes in that value only', async () => {
    const text = service('replicas: 12');
    const usual = await optimized(text);
    // 3.15 servers at 1.5 times the load, and 6.3 at 3 times.
    expect(usual.text).toBe(service('replicas: 4'));
    expect((await optimized(text, { headroom: 3 })).text).toBe(service('replicas: 7'));
    const { cost, edits } = usual.answer;
    expect(cost.after).toBeCloseTo(value(await solved(usual.text), 'whole.cost'), 6);
    expect(edits.map(({ savings }) => savings)).toEqual([cost.before - cost.after]);
    expect(edits[0]?.effects[0]).toMatch(/^utilisation 1[78]% → 5[23]%/);
  });

  test('the remaining replicas carry the load after the loss of a zone', { tags: 'release' }, async () => {
    const { answer } = await optimized(service('replicas: 12  in: r', 'region r "us-east-1" { zones: 2 }\nexpect p99(default) < 2s'));
    // The loss of one of 2 zones leaves 2 of 5 replicas.
    expect(sizesOf(answer)).toEqual(['api.replicas 6']);
    expect(answer.edits[0]?.sizes[0]?.limit).toBe('with 5, api is overloaded after the loss of a zone');
  });

  test('a flow without an expectation gets at most a fifth slower', async () => {
    const text = service('replicas: 12  time: constant(100ms)', '').replace('time: 100ms  ', '');
    const p99 = async (each: string): Promise<number> => value(await solved(each), 'flows.default.p99');
    const after = await optimized(text);
    expect(after.answer.verdict).toBe('cheaper');
    expect(await p99(after.text)).toBeLessThanOrEqual(1.2 * (await p99(text)));
    expect(after.answer.edits[0]?.sizes[0]?.limit).toContain('no expectation allows that');
  });

  test('an edit that passes solver and checks and breaks a scenario is taken back, and the others stay', { tags: 'release' }, async () => {
    const text = `users u { rate: 40/s }
load_balancer lb { health_check: { interval: 10s, failures: 3 } }
web_server web { replicas: 10  concurrency: 1  time: 2ms }
app_server api { replicas: 9  time: 3ms }
u -> lb -> web -> api
scenario lost {
  duration: 20s
  at 0s: fail web.replica(1)
  expect availability(default) >= 77%
}
expect p99(default) < 1s
`;
    const { answer, text: proposal } = await optimized(text);
    // One of n replicas loses 1/n of the requests until the health check notices it.
    expect(sizesOf(answer).sort()).toEqual(['api.replicas 2', 'web.replicas 5']);
    expect(answer.edits.find(({ component }) => component === 'web')?.sizes[0]?.limit).toMatch(
      /^with 4, availability\(default\) is .*, below 77%, in the scenario lost/,
    );
    expect((await simulated(proposal, { scenario: 'lost', seed: 99 })).expectations[0]?.passed).toBe(true);
  });

  test('consumers keep up with headroom, with their partitions and the calls for which they wait', { tags: 'release' }, async () => {
    const { answer } = await optimized(consumers(12), { keep: ['jobs', 'db'] });
    // A message takes 103 ms in all. At 30/s, a consumer with 4 of 12 partitions gets 10/s.
    expect(sizesOf(answer)).toEqual(['w.replicas 4']);
    expect(answer.edits[0]?.sizes[0]?.limit).toMatch(
      /^with 3, w gets 30\/s at 1.5 times the load .* 3 consumers on 12 partitions of jobs$/,
    );
  });

  test('a component that a scenario overloads already gets no smaller', async () => {
    const { answer } = await optimized(service('replicas: 12', 'expect p99(default) < 2s\nscenario sale { load: u * 10  duration: 1s }'));
    expect(answer.kept).toEqual([
      { variable: 'api.replicas', value: '12', reason: 'with 11, api gets busier, and a scenario overloads it already' },
    ]);
  });

  test('an edit that adds a finding is not proposed, unless the rule is off', { tags: 'release' }, async () => {
    const text = service('replicas: 12', 'expect p99(default) < 2s\nscenario sale { load: u * 3  duration: 1s }');
    const { answer } = await optimized(text);
    expect(answer.edits[0]?.sizes[0]).toMatchObject({ to: '7', limit: expect.stringContaining('(scenario/overload)') as string });
    const off = await optimized(text, { severities: { 'scenario/overload': 'off' } });
    expect(off.answer.edits[0]?.sizes[0]?.limit).not.toContain('scenario/overload');
  });
});

describe('sizes', () => {
  const ranges = async (text: string): Promise<Record<string, string>> => {
    const architecture = await design(text);
    const variables = variablesOf(architecture, solveArchitecture(architecture));
    return Object.fromEntries(variables.map(({ id, sizes }) => [id, sizes[0]?.text ?? '']));
  };
  const STORES = `users u { rate: 50/s }
dataset rows { size: 100GiB  growth: 1GiB/d }
dataset photos { objects: 10M  object_size: 1MiB  growth: 10GiB/d }
app_server api { replicas: 9  instance: "m7g.4xlarge"  memory: 20GiB  scaling: { max: 20, min: 6 }  time: 3ms }
cache pages { replicas: 4  capacity: 30GiB  shards: 2  time: 10us }
sql_database db { holds: rows  replicas: 5  shards: 8  storage: 200GiB  instance: "db.r6g.4xlarge"  time: 1ms }
document_database unknown { shards: 4  replicas: 4  time: 1ms }
object_storage files { holds: photos }
app_server idle { replicas: 9 }
app_server paid { replicas: 9  cost: $5/mo }
flow f {
  u -> api
  api -> pages: read
  api -> db: read
  api -> unknown: read
  api -> files: read
  api -> paid
}
`;

  test('the smallest sizes keep redundancy, three copies of data, memory, and storage for a year', async () => {
    expect(await ranges(STORES)).toEqual({
      'api.scaling.min': '2',
      'api.scaling.max': '20',
      'api.instance': '"m7g.2xlarge"',
      'pages.replication_factor': '2',
      'pages.shards': '1',
      'pages.capacity': '8GiB',
      'db.replication_factor': '3',
      // 465 GiB in 80% of 200 GiB each.
      'db.shards': '3',
      'db.instance': '"db.r6g.2xlarge"',
      'unknown.replication_factor': '3',
      'unknown.shards': '4',
      'unknown.instance': '"r6g.large"',
      'files.lifecycle': 'after(30d, cold)',
    });
  });

  test('a server keeps a replica in each of its zones', async () => {
    expect(await ranges(service('replicas: 9  in: r', 'region r "us-east-1" { zones: 3 }'))).toEqual({ 'api.replicas': '3' });
  });

  const COMPOSITE = `import "base.arch"
kind site extends placed {
  property servers: integer 3..8 = 6
  web_server web { replicas: servers  time: 2ms }
  app_server api { replicas: 5 }
  flow get { web -> api }
}
site east
site west { servers: 7 }
users u { rate: 50/s }
flow a { u -> east: get }
flow b { u -> west: get }
flow c { u -> imported }
`;

  test.each([
    ['stores', STORES],
    ['composites', COMPOSITE],
  ])('the edited text of %s is the design that the search has judged', (_, text) =>
    withText(
      text,
      async (edited) => {
        const { architecture } = edited;
        const variables = variablesOf(architecture, solveArchitecture(architecture));
        if (text === COMPOSITE)
          expect(variables.map(({ id }) => id)).toEqual(['east.servers', 'east.web.cores', 'east.api.replicas', 'west.servers']);
        for (const choice of [variables.map(() => 0), variables.map(({ sizes }) => sizes.length - 1)]) {
          const read = (await edited.load(changesFor(variables, choice))).architecture;
          const placed = (each: typeof read) => each?.components.filter(({ kind }) => kind !== 'site').map(({ properties }) => properties);
          expect(placed(read)).toEqual(placed(designMaker(architecture, variables)(choice)));
        }
      },
      { 'base.arch': 'app_server imported { replicas: 9 }' },
    ),
  );

  test.each(['api', 'api.replicas', '*.replicas'])('--keep %s leaves the size as written', async (pattern) => {
    expect((await optimized(service('replicas: 12'), { keep: [pattern] })).answer).toMatchObject({ verdict: 'unchanged', edits: [] });
  });
});

describe('obstacles', () => {
  test('an overload is named and repaired', async () => {
    const { answer } = await optimized(service('replicas: 1'));
    expect([answer.verdict, sizesOf(answer)]).toEqual(['repaired', ['api.replicas 4']]);
    expect(answer.obstacles).toEqual([
      { type: 'overload', text: 'api gets 21/s and can serve 10/s with 1 request at a time', isRemoved: true },
    ]);
  });

  test('an overload of a size that is kept is named', async () => {
    const { answer } = await optimized(service('replicas: 1'), { keep: ['api'] });
    expect([answer.verdict, obstaclesOf(answer)]).toEqual([
      'impossible',
      expect.stringMatching(/^overload: api gets 21\/s .*no size that may change/),
    ]);
  });

  test('consumers that their partitions limit get more, or are named when these are kept', { tags: 'release' }, async () => {
    expect(sizesOf((await optimized(consumers(2))).answer).join()).toContain('jobs.partitions');
    const { answer } = await optimized(consumers(2), { keep: ['jobs.partitions'] });
    expect([answer.verdict, obstaclesOf(answer)]).toEqual([
      'impossible',
      expect.stringMatching(/^overload: w gets 20\/s and can serve 19.4\/s with 12 consumers on 2 partitions of jobs; /),
    ]);
  });

  test('an error of the checks that remains is named', async () => {
    const { answer } = await optimized(service('replicas: 12', 'message_queue jobs { ordered: on  partitions: 2 }\napi -> jobs'));
    expect([answer.verdict, obstaclesOf(answer)]).toEqual(['cheaper', expect.stringMatching(/^finding: jobs .*\(queue\/order-lost\)$/m)]);
  });

  test('an expectation below the service time is named with the best value', async () => {
    const { answer } = await optimized(service('replicas: 3', 'expect p99(default) < 100ms'));
    // The 99th percentile of the service time alone is 461 ms.
    expect([answer.verdict, answer.edits]).toEqual(['impossible', []]);
    expect(obstaclesOf(answer)).toMatch(
      /^objective: p99\(default\) is \d+ms, above 100ms; with the best sizes found, p99\(default\) is 46\dms, above 100ms$/,
    );
  });

  test('a budget that is too low is named with the lowest cost', async () => {
    const { answer } = await optimized(service('replicas: 12', 'expect cost() < $10/mo'));
    expect([answer.verdict, obstaclesOf(answer)]).toEqual([
      'impossible',
      expect.stringMatching(/cost\(\) < \$10\/mo cannot be met: .* costs \$\d+/),
    ]);
  });

  test('a lower limit on the cost is no budget, and the cheaper design still meets it', async () => {
    const limit = Math.floor(value(await solved(service('replicas: 8')), 'whole.cost'));
    const { answer, text } = await optimized(service('replicas: 12', `expect cost() > $${limit}/mo`));
    expect(obstaclesOf(answer)).toBe('');
    expect(text).toContain('replicas: 8');
  });

  test('headroom is not bought beyond a budget that holds', async () => {
    const limit = Math.ceil(value(await solved(service('replicas: 3')), 'whole.cost'));
    const { answer } = await optimized(service('replicas: 3', `expect cost() <= $${limit}/mo`));
    expect([answer.verdict, obstaclesOf(answer)]).toEqual([
      'unchanged',
      expect.stringMatching(/^headroom: api gets 31.5\/s at 1.5 times the load.*exceeds the budget$/),
    ]);
  });

  test('a repair that would add a finding is not proposed', async () => {
    const { answer } = await optimized(
      service('replicas: 3  connection_pool: 30', 'sql_database db { connections: 100 }\napi -> db\nexpect p99(default) < 2s'),
    );
    expect([answer.verdict, obstaclesOf(answer)]).toEqual([
      'unchanged',
      expect.stringMatching(/^headroom: api gets .*; with larger sizes, .*too-many-connections\)$/),
    ]);
  });

  test('an expectation whose value is unknown during an overload holds after the repair', async () => {
    const { text } = await optimized(service('replicas: 2', 'expect p99(default) < 520ms').replace('21/s', '20/s'), { headroom: 1 });
    expect(value(await solved(text), 'flows.default.p99')).toBeLessThan(0.52);
  });

  test('a component without a price is named and left alone', { tags: 'release' }, async () => {
    const { answer } = await optimized(
      service('replicas: 12', 'sql_database db { replicas: 5  instance: "db.q9.large" }\napi -> db\nexpect p99(default) < 2s'),
    );
    expect([sizesOf(answer), answer.cost.isPartial]).toEqual([['api.replicas 4'], true]);
    expect(obstaclesOf(answer)).toMatch(/^price: db stays as it is, because its cost is unknown: the price list has no .*db\.q9\.large/);
  });
});

describe('the command line', () => {
  const { cwd, spandrel } = workspace({
    'slow.arch': service('replicas: 3', 'expect p99(default) < 100ms'),
    'empty.arch': '',
    'uses.arch': 'import "slow.arch"',
    'other/.keep': '',
  });

  test('an impossible expectation exits with 2 and writes nothing', async () => {
    const { exit, out } = await spandrel('optimize slow.arch -o cheaper.arch');
    expect([exit, existsSync(path.join(cwd, 'cheaper.arch'))]).toEqual([2, false]);
    expect(out).toMatch(/No design was found that meets the expectations\.\n\nObstacles\n {2}remains {2}p99/);
  });

  test('-o rewrites the file itself, and keeps its encoding and line ends', async () => {
    const stored = (replicas: number): Buffer =>
      Buffer.from(`\ufeff${service(`replicas: ${replicas}`).replaceAll('\n', '\r\n')}`, 'utf16le');
    const file = path.join(cwd, 'wide.arch');
    writeFileSync(file, stored(12));
    const { exit, out } = await withoutThreads(() => spandrel('optimize wide.arch -o wide.arch'));
    expect([exit, out]).toEqual([0, expect.stringMatching(/api {2}replicas 12 → 4 {2}saves \$\d+\/mo/)]);
    expect(readFileSync(file)).toEqual(stored(4));
  });

  test.each([
    ['other/cheaper.arch', 'other/cheaper.arch would not find slow.arch, which the design reads'],
    ['slow.arch', 'slow.arch is an input and is not overwritten; choose another file'],
  ])('a design with an import is not written to %s', async (output, message) => {
    const { exit, err } = await spandrel(`optimize uses.arch -o ${output}`);
    expect([exit, err]).toEqual([64, expect.stringContaining(message)]);
  });

  test('an empty design has nothing to change', async () => {
    expect((await spandrel('optimize empty.arch --format json')).json).toMatchObject({ version: 1, verdict: 'unchanged', edits: [] });
  });

  test.each([
    ['--keep api.replica', 'did you mean api.replicas?'],
    ['--headroom 0.5', 'It is a factor from 1 to 100'],
    ['-o nowhere/a.arch', 'its folder does not exist'],
  ])('%s is refused', async (args, message) => {
    const { exit, err } = await spandrel(`optimize slow.arch ${args}`);
    expect([exit, err]).toEqual([64, expect.stringContaining(message)]);
  });
});

test('the standby of an overloaded design has a reason that needs no metric', async () => {
  const { answer } = await optimized(`users u { rate: 60/s }  flow f { u -> api -> db: write }
    region eu "eu-west-1" { app_server api { replicas: 2  time: 35ms }  sql_database db { time: 1ms } }`);
  expect(JSON.stringify(answer.edits)).toContain('with 1, db has no other copy of its data');
});
