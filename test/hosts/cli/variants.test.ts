import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { runTool } from '../../../src/hosts/mcp/run-tool.js';
import type { ToolJob } from '../../../src/hosts/mcp/jobs.js';
import { load, solve } from '../../../src/hosts/library/index.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { readRunFile } from '../../../src/features/report/run-file.js';
import { problems } from '../../language/reading.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { workspace } from './run.js';

/** The utilisation of `api` is `peak` × 10 % with two replicas. */
const SHOP = `let peak = 2x
users visitors { rate: 20/s * peak }
app_server api { replicas: 2  concurrency: 1  time: 10ms }
flow visit { visitors -> api }
environment staging "Staging" { peak = 1x }
environment production { peak = 12x }
`;

interface Listed {
  readonly findings: readonly { readonly code: string; readonly environments?: readonly string[] }[];
}

const utilisation = (results: unknown): number | null | undefined => (results as RunResults).components.api?.metrics.utilisation?.value;
const codes = (json: unknown, code: string): unknown[] =>
  (json as Listed).findings.filter((each) => each.code === code).map(({ environments }) => environments ?? 'base');

describe('--environment and --set', () => {
  const { spandrel, cwd } = workspace({ 'shop.arch': SHOP });

  test.each([
    ['', 0.2],
    [' --environment staging', 0.1],
    [' --set peak=9x --set peak=5x', 0.5],
    [' --environment staging --set peak=3x', 0.3],
  ])('solve%s has the utilisation %d', async (options, expected) => {
    expect(utilisation((await spandrel(`solve shop.arch --format json${options}`)).json)).toBeCloseTo(expected, 6);
  });

  test.each([
    'solve',
    'check',
    'sweep --vary api.replicas=2',
    'diagram -o -',
    'export compose -o out',
    'simulate --duration 2s --replications 1',
  ])('%s names them', async (verb) => {
    const { out, err } = await withoutThreads(() => spandrel(`${verb} shop.arch --environment staging --set peak=3x`));
    expect(out + err).toContain('(environment staging, peak = 3x)');
  });

  test.each([
    ['solve shop.arch --environment stagin', /shop.arch: Unknown environment `stagin`.*did you mean/],
    ['solve shop.arch --set peek=1x', /no constant `peek`.*did you mean/],
    ['solve shop.arch --set peak=5ms', /`peak` cannot be set to `5ms`/],
    ['solve shop.arch --set peak', /It is the name of a constant and a value/],
    ['solve shop.arch --environment staging --environment production', /It takes one environment/],
    ['check shop.arch --environment stagin', /shop.arch has no environment stagin; did you mean staging/],
    ['check shop.arch --set load=1', /has no constant load; there is peak/],
    ['check shop.arch --fix --set peak=1x', /--fix cannot be used with --set/],
    ['check shop.arch --baseline b.json --update-baseline --environment staging', /leave out --environment/],
    ['sweep shop.arch --vary peek=1x', /there is no constant peek; did you mean peak/],
    ['sweep shop.arch --vary peak=1x --set peak=2x', /--set gives peak a value as well/],
  ])('%s is wrong usage', async (line, message) => {
    expect(await spandrel(line)).toMatchObject({ exit: 64, err: expect.stringMatching(message) });
  });

  test('sweep varies a constant, also against its environment', async () => {
    const { json } = await spandrel(
      'sweep shop.arch --vary peak=2x,4x --vary api.replicas=1,4 --metric utilisation(api) --environment staging --format json',
    );
    const values = (json as { points: { metrics: { value: number }[] }[] }).points.map(({ metrics }) => metrics[0]?.value.toFixed(2));
    expect(values).toEqual(['0.40', '0.10', '0.80', '0.20']);
  });

  test('sweep varies an imported component in an environment, and a field that is a calculation', async () => {
    const own = workspace({
      'team.arch':
        'let n = 1\nusers u { rate: 10/s }\napp_server api { scaling: { min: n * 2, max: 9 }  concurrency: 1  time: 10ms }\nu -> api\napp_server b { replicas: n }\n',
      'main.arch': 'import "team.arch"\nenvironment qa {}\n',
    });
    for (const design of ['team.arch', 'main.arch --environment qa']) {
      const { json } = await own.spandrel(`sweep ${design} --vary api.scaling.min=4 --metric instances(api) --format json`);
      expect(json).toMatchObject({ points: [{ metrics: [{ value: 4 }] }] });
    }
    expect((await own.spandrel('sweep team.arch --vary n=1 --vary b.replicas=2')).err).toContain('b.replicas and n, which is its value');
  });

  test('parts of one variant merge into a run that can be opened, and parts of two do not', { tags: 'release' }, async () => {
    const shard = (index: number, options: string): Promise<unknown> =>
      withoutThreads(() =>
        spandrel(`simulate shop.arch --duration 2s --warmup 0 --replications 2 --shard ${index}/2 -o ${index}.json ${options}`),
      );
    await shard(1, '--environment staging --set peak=1x');
    await shard(2, '--environment production --set peak=1x');
    expect((await spandrel('merge 1.json 2.json')).err).toContain(
      'one is for environment production, peak = 1x and one for environment staging, peak = 1x',
    );
    await shard(2, '--set peak=1x --environment staging');
    const { out } = await spandrel('merge 1.json 2.json --format json');
    expect(readRunFile(out)).toMatchObject([{ environment: 'staging', set: [{ name: 'peak', text: '1x' }] }]);
  });

  test('an export refuses the folder of another environment', async () => {
    await spandrel('export kubernetes shop.arch -o cluster --environment staging');
    const manifest = readFileSync(path.join(cwd, 'cluster/.spandrel.json'), 'utf8');
    expect(await spandrel('export kubernetes shop.arch -o cluster --environment production --force')).toMatchObject({
      exit: 64,
      err: expect.stringContaining('cluster: the folder has the export of the environment staging'),
    });
    expect(readFileSync(path.join(cwd, 'cluster/.spandrel.json'), 'utf8')).toBe(manifest);
  });

  test('the shell completes their names', async () => {
    expect((await spandrel('__complete --word=s -- export cdk shop.arch --environment')).out).toBe('staging\tStaging\n');
    expect((await spandrel('__complete --word= -- check --set')).out).toBe('peak=\t2x\n');
  });

  test('the library takes them', async () => {
    const design = await load(SHOP, { environment: 'staging', set: { peak: '4x' } });
    expect(design).toMatchObject({ environments: ['staging', 'production'], constants: ['peak'] });
    expect(utilisation(solve(design))).toBeCloseTo(0.4, 6);
    expect((await load(SHOP, { environment: 'qa' })).errors).toMatchObject([{ code: 'unknown-environment' }]);
  });

  test('the MCP tools take them', async () => {
    const call = (tool: string, input: object): Promise<unknown> =>
      runTool({ tool, input, folders: [cwd] } as ToolJob, {
        manual: new URL('file:///'),
        simulate: () => Promise.reject(new Error('unused')),
      });
    const file = 'shop.arch';
    expect(await call('check', { file, environment: 'staging', constants: { peak: '4x' } })).toMatchObject({
      output: {
        summary: expect.stringMatching(/^With environment staging, peak = 4x: /),
        components: [{ name: 'api', utilisation: '40%' }, {}],
      },
    });
    expect(codes(((await call('check', { file })) as { output: unknown }).output, 'load/overload')).toEqual([['production']]);
    expect(await call('compare', { before: { file }, after: { file, environment: 'staging' } })).toMatchObject({
      output: {
        summary: expect.stringContaining('(base design → environment staging)'),
        changes: expect.arrayContaining(['constant `peak` `2x` → `1x`']),
      },
    });
    expect(await call('export', { file, target: 'compose', environment: 'qa' })).toEqual({
      refusal: expect.stringContaining('Unknown environment'),
    });
  });
});

describe('check with environments', () => {
  const CACHED = `${SHOP}cache pages\nflow page { visitors -> api -> pages }\n`;

  test('reports an equal finding once, and names the environment of any other', async () => {
    const { spandrel } = workspace({ 'shop.arch': CACHED });
    const { json, exit } = await spandrel('check shop.arch --format json');
    expect([exit, codes(json, 'cache/no-ttl'), codes(json, 'load/overload')]).toEqual([1, ['base'], [['production']]]);
    for (const format of ['text', 'github', 'sarif'])
      expect((await spandrel(`check shop.arch --format ${format}`)).out).toContain('(environment production)');
    const narrowed = await spandrel('check shop.arch --format json --environment staging');
    expect([narrowed.exit, codes(narrowed.json, 'cache/no-ttl'), codes(narrowed.json, 'load/overload')]).toEqual([0, [['staging']], []]);
  });

  test('reports an error of the text that only an environment has', async () => {
    const { spandrel } = workspace({ 'a.arch': 'let n = 2\napp_server api { replicas: n }\nenvironment odd { n = 2.5 }\n' });
    expect(await spandrel('check a.arch')).toMatchObject({ exit: 1, out: expect.stringMatching(/a.arch:2.*\(environment odd\)/) });
  });

  test('gives each design the names that it has', async () => {
    const { spandrel } = workspace({ 'shop.arch': SHOP, 'plain.arch': 'users u { rate: 1/s }\ncache c\nu -> c\n' });
    const { json } = await spandrel('check . --environment staging --set peak=20x --format json');
    expect([codes(json, 'cache/no-ttl'), codes(json, 'load/overload')]).toEqual([['base'], [['staging']]]);
  });

  test('accepts the finding of an environment only in that environment', { tags: 'release' }, async () => {
    const { spandrel, cwd } = workspace({ 'shop.arch': CACHED });
    await spandrel('check shop.arch --baseline b.json --update-baseline');
    for (const options of ['', ' --environment staging', ' --environment production'])
      expect((await spandrel(`check shop.arch --baseline b.json --format json${options}`)).json).toMatchObject({
        findings: [],
        baseline: { gone: [] },
      });
    writeFileSync(path.join(cwd, 'shop.arch'), CACHED.replace('= 1x', '= 12.0x').replace('= 12x', '= 2x'));
    const { json } = await spandrel('check shop.arch --baseline b.json --format json');
    expect(codes(json, 'load/overload')).toEqual([['staging']]);
    expect(json).toMatchObject({
      baseline: { gone: expect.arrayContaining([expect.objectContaining({ code: 'load/overload', environment: 'production' })]) },
    });
  });

  test('keeps an arch-ignore comment that only an environment needs, and removes the others', async () => {
    const needed = SHOP.replace('app_server', '// arch-ignore load/overload: planned\napp_server');
    const unused = '// arch-ignore cache/no-ttl: old\n';
    const { spandrel, cwd } = workspace({ 'shop.arch': unused + needed.replace('environment staging', `${unused}environment staging`) });
    expect(codes((await spandrel('check shop.arch --format json')).json, 'suppression/unused')).toEqual(['base', ['staging']]);
    await spandrel('check shop.arch --fix');
    expect(readFileSync(path.join(cwd, 'shop.arch'), 'utf8')).toBe(needed);
  });

  test('needs --fix-all for a safe fix that changes an environment without the finding', { tags: 'release' }, async () => {
    const base = 'users u { rate: 1/s }\nload_balancer lb\napp_server api { replicas: 2 }\nu -> lb -> api\n';
    const fixed = async (environment: string, option: string): Promise<number> => {
      const { out } = await workspace({ 'a.arch': `${base}environment other {}\n${environment}\n` }).spandrel(
        `check a.arch ${option} --dry-run`,
      );
      return out.match(/^\+.*health_check/gm)?.length ?? 0;
    };
    const single = 'environment small { api { replicas: 1 } }';
    expect([await fixed('', '--fix'), await fixed(single, '--fix'), await fixed(single, '--fix-all')]).toEqual([1, 0, 1]);
  });

  test('fixes the finding of an environment without a change of the base design', async () => {
    const text = SHOP.replace('12x }', '12x  api { replicas: 1 } }');
    const { spandrel, cwd } = workspace({ 'shop.arch': text });
    const { json } = await spandrel('check shop.arch --fix-all --environment production --format json');
    expect(codes(json, 'load/overload')).toEqual([]);
    expect(json).toMatchObject({ repairs: expect.arrayContaining([expect.objectContaining({ environment: 'production' })]) });
    expect(readFileSync(path.join(cwd, 'shop.arch'), 'utf8')).toContain('api { replicas: 2  concurrency: 1  time: 10ms');
  });
});

describe('a set constant', () => {
  const design = (statement: string, changes: string): string => `let c = 2
users u { rate: 1/s }  app_server api  app_server b
flow main { u -> api }
${statement}
environment e { ${changes} }
environment other { api { replicas: c } }`;

  test.each([
    ['app_server x { replicas: c }', 'x { replicas: 1 }'],
    ['app_server x { replicas: c }', 'without x'],
    ['let d = c * 2  app_server x { replicas: d }', 'd = 1'],
    ['flow f { u -> api -> b { retries: c } }', 'without b'],
    ['flow f { u -> api  repeat c { api -> b } }', 'without f'],
    ['expect p99(b) < c * 1s', 'without b'],
    ['scenario s { duration: c * 1m }', 's { duration: 1m }'],
    ['scenario s { at c * 1s: fail b }', 'without s'],
  ])('in `%s` has no effect after `%s`', async (statement, changes) => {
    const isReported = async (own: string): Promise<boolean> =>
      (await problems(design(statement, own), {}, { environment: 'e', set: [{ name: 'c', text: '3' }] })).some((each) =>
        each.startsWith('unused-setting'),
      );
    expect([await isReported(''), await isReported(changes)]).toEqual([false, true]);
  });

  test('without effect is named by solve and refused by sweep', async () => {
    const { spandrel } = workspace({ 'a.arch': design('', 'c = 5') });
    const err = expect.stringContaining('A value for `c` has no effect');
    expect(await spandrel('solve a.arch --environment e --set c=3')).toMatchObject({ exit: 0, err });
    expect(await spandrel('sweep a.arch --environment e --vary c=3,4')).toMatchObject({ exit: 64, err });
    expect((await spandrel('solve a.arch --environment other --set c=3')).err).not.toEqual(err);
  });
});

describe('statements that an environment leaves out', () => {
  const { spandrel } = workspace({
    'a.arch': `users u { rate: 1/s }  app_server api  system help { app_server bot { cost: $7/mo } }
flow f { u -> api -> bot }
expect p99(help) < 1ms
scenario down { at 1s: fail bot }
scenario named { at 1s: fail api }
scenario stays { duration: 2s  expect errors(bot) < 1% }
environment e { without help, named }`,
  });

  test('are listed by solve', async () => {
    const reason = 'the environment e leaves out help';
    expect((await spandrel('solve a.arch --environment e --no-scenarios')).out).toMatch(
      /Not checked\n.*\n +p99\(help\) < 1ms +the environment e/,
    );
    expect((await spandrel('solve a.arch --environment e --no-scenarios --format json')).json).toMatchObject({
      expectations: [],
      leftOut: [{ text: 'p99(help) < 1ms', file: 'a.arch', line: 3, reason }],
    });
  });

  test('are skipped in JUnit', async () => {
    const { out } = await withoutThreads(() =>
      spandrel('simulate a.arch --environment e --all --duration 2s --replications 1 --format junit'),
    );
    expect(out).toContain('tests="4" failures="0" skipped="4"');
    expect([...out.matchAll(/<testcase .*? name="(.*?)"/g)].map(([, name]) => name)).toEqual([
      'p99(help) &lt; 1ms',
      'scenario down',
      'scenario named',
      'errors(bot) &lt; 1%',
    ]);
  });

  test.each([
    ['simulate a.arch --scenario down', 'the environment e leaves out the scenario down, because it leaves out bot'],
    ['sweep a.arch --vary api.replicas=2 --scenario named', 'the environment e leaves out the scenario named\n'],
  ])('are named by %s', async (line, message) => {
    expect(await spandrel(`${line} --environment e`)).toMatchObject({ exit: 64, err: expect.stringContaining(message) });
  });

  test('have metrics in a sweep of the base design, also a system', async () => {
    const { json } = await spandrel('sweep a.arch --vary api.replicas=2 --metric cost(help) --format json');
    expect(json).toMatchObject({ points: [{ metrics: [{ value: 7 }] }] });
  });
});

test('check --fix-all says why it leaves an overload', async () => {
  const { spandrel } = workspace({
    'a.arch':
      'let n = 1\nusers u { rate: 100/s }\napp_server a { replicas: n  time: 30ms }\napp_server b { replicas: n * 1  time: 30ms }\nu -> a\nu -> b\n',
  });
  const { json } = await spandrel('check a.arch --fix-all --dry-run --format json');
  expect(json).toMatchObject({
    notFixed: expect.arrayContaining([
      expect.objectContaining({ code: 'load/overload', reason: 'it would replace `n`, a constant with other uses' }),
      expect.objectContaining({ code: 'load/overload', reason: 'it would replace `n * 1`, a calculation' }),
    ]),
  });
});
