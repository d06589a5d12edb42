import { describe, expect, test } from 'vitest';
import { repository } from '../../features/review/repository.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { GIT, needs } from '../../support/platform.js';
import { shareRuns } from '../../support/shared-runs.js';
import { workspace, type Outcome } from './run.js';

shareRuns();

const SHOP = `users buyers { rate: 20/s }
app_server web { cores: 2  replicas: 2  time: constant(50ms) }
flow buy { buyers -> web { timeout: 2s } }
`;
const HOLDS = `${SHOP}expect p99(buy) < 1s\n`;
/** Every request takes at least 50ms. */
const FAILS = `${SHOP}expect p99(buy) < 10ms\n`;
/** The time of the provider is not stated. */
const NOT_KNOWN = `${SHOP.replace('web { timeout: 2s }', 'web -> bank')}external_service bank\nexpect p99(buy) < 100ms\n`;
/** One processor is 90 % busy, and the design does not say how many the replica has. */
const ON_GUESS = 'users buyers { rate: 90/s }\napp_server web { time: 10ms }\nflow buy { buyers -> web }\nexpect mean(buy) < 25ms\n';
/** The load needs 10 processors, and the design has 4. */
const OVERLOADED = SHOP.replace('20/s', '200/s');
/** The database carries the misses only with a high hit ratio, which the design does not state. */
const ON_CONDITION = `users members { rate: 2000/s }
app_server api { replicas: 10  time: 2ms }
cache profiles
sql_database db { time: 20ms  concurrency: 2 }
flow view {
  members -> api -> profiles: read
    on miss -> db: read
}
expect p99(view) < 300ms
`;
const CALM = 'scenario calm { duration: 10s  at 2s: slow web by 2x  expect p99(buy) < 1s }\n';
const LOST = 'scenario lost { duration: 10s  at 2s: fail web  expect availability(buy) > 99% }\n';
const SLOW_STAGING = 'environment staging { web { time: constant(1.5s)  cores: 64 } }\n';

const severity = (code: string, value: string): Record<string, string> => ({
  '.archrc.json': JSON.stringify({ checks: { severity: { [code]: value } } }),
});

function run(line: string, design: string, files: Record<string, string> = {}, budget?: number): Promise<Outcome> {
  return withoutThreads(() => workspace({ 'a.arch': design, ...files }, budget).spandrel(line));
}

const lastLine = ({ err }: Outcome): string | undefined => err.trimEnd().split('\n').at(-1);

describe.each(['solve a.arch', 'simulate a.arch --all --duration 10s', 'report a.arch --no-search'])('%s', (line) => {
  const long = { tags: line.startsWith('report') ? ['release'] : [] };

  test('exits with 0 when everything holds', long, async () => {
    expect((await run(line, HOLDS + CALM)).exit).toBe(0);
  });

  test.each([
    ['a failure', FAILS, '✗ 1 expectation failed'],
    ['a verdict that is not known', NOT_KNOWN, '? 1 expectation not known'],
    ['a failing scenario', HOLDS + LOST, '✗ 1 expectation failed in the scenario lost'],
  ])('exits with 2 for %s, and ends with the reason', async (_, design, reason) => {
    const outcome = await run(`${line} --quiet`, design);
    expect([outcome.exit, lastLine(outcome)]).toEqual([2, reason]);
    expect((await run(`${line} --no-fail`, design)).exit).toBe(0);
  });

  test('exits with 1 for an error of the design, and with 0 for --no-fail', long, async () => {
    const outcome = await run(`${line} --format json`, OVERLOADED);
    expect([outcome.exit, lastLine(outcome)]).toEqual([1, '✗ 1 error in the design: load/overload at a.arch:2']);
    expect(outcome.json).toMatchObject({ outcome: { passed: false, reasons: [{ type: 'error', code: 'load/overload', line: 2 }] } });
    const excused = await run(`${line} --no-fail`, OVERLOADED);
    expect([excused.exit, lastLine(excused)]).toEqual([0, lastLine(outcome)]);
  });
});

describe('solve', () => {
  test('exits with 2 for a failure on a guess, and for an overload that breaks an expectation', { tags: 'release' }, async () => {
    const guessed = await run('solve a.arch', ON_GUESS);
    expect([guessed.exit, lastLine(guessed)]).toEqual([2, '? 1 expectation fails on a guess']);
    expect((await run('solve a.arch', `${OVERLOADED}expect errors(buy) < 1%`)).exit).toBe(2);
  });

  test('exits with 0 for a pass on a condition, and names it', async () => {
    const outcome = await run('solve a.arch', ON_CONDITION);
    expect([outcome.exit, lastLine(outcome)]).toEqual([0, '! 1 expectation holds on a condition']);
  });

  test('counts errors as `check` does, with severities and suppressions', async () => {
    const ignored = OVERLOADED.replace('app_server', '// arch-ignore load/overload: a load test\napp_server');
    const cases: [string, Record<string, string>, number][] = [
      [OVERLOADED, severity('load/overload', 'warning'), 0],
      [ignored, {}, 0],
      [`${HOLDS}cache spare\n`, severity('component/unused', 'error'), 1],
      [`architecture x "C:\\temp"\n${HOLDS}`, severity('escape', 'error'), 1],
    ];
    for (const [design, files, exit] of cases)
      for (const verb of ['check', 'solve']) expect((await run(`${verb} a.arch`, design, files)).exit, `${verb} ${design}`).toBe(exit);
  });

  test('prints the steady results first, and only the verdicts of a scenario that passes', async () => {
    const { out } = await run('solve a.arch', HOLDS + CALM + LOST);
    const [steady, calm, lost] = out.split(/^(?=.*\b(?:calm|lost)\b.*\n.*[Ss]imulat)/m);
    expect(steady).toMatch(/✓ +p99\(buy\) < 1s.*Capacity/s);
    expect(calm?.trim().split('\n').length).toBeLessThan(8);
    expect(lost).toMatch(/✗ +availability\(buy\) > 99%.*Behaviour/s);
  });

  test.each(['--no-simulate', '--no-scenarios'])('%s does not ask about scenarios', async (option) => {
    expect(await run(`solve a.arch ${option}`, HOLDS + LOST)).toMatchObject({
      exit: 0,
      out: expect.stringContaining('Not run: the scenario lost'),
    });
  });

  test('exits with 2 for a scenario that is too large', async () => {
    const { exit, json } = await run('solve a.arch --format json', HOLDS + CALM, {}, 10);
    expect(exit).toBe(2);
    expect(json).toMatchObject({ outcome: { reasons: expect.arrayContaining([expect.objectContaining({ scenario: 'calm' })]) } });
  });

  test('keeps the steady run at the top of its JSON, and adds the scenarios', async () => {
    expect((await run('solve a.arch --format json', HOLDS + LOST)).json).toMatchObject({
      scenario: null,
      expectations: [{ passed: true }],
      scenarios: [{ scenario: 'lost', expectations: [{ passed: false, file: 'a.arch' }] }],
      outcome: { passed: false, reasons: [{ type: 'fails', text: 'availability(buy) > 99%', scenario: 'lost', file: 'a.arch', line: 5 }] },
    });
  });

  test('--all adds the environments', { tags: 'release' }, async () => {
    const design = HOLDS + SLOW_STAGING;
    expect((await run('solve a.arch', design)).exit).toBe(0);
    const all = await run('solve a.arch --all', design);
    expect([all.exit, lastLine(all)]).toEqual([2, '✗ 1 expectation failed (environment staging)']);
    expect((await run('solve a.arch --all --format json', design)).json).toMatchObject({
      runs: [{ expectations: [{ passed: true }] }],
      environments: [{ environment: 'staging', runs: [{ expectations: [{ passed: false }] }] }],
    });
    expect((await run('solve a.arch --all --format junit', design)).out).toContain('<testsuites name="spandrel" tests="2" failures="1"');
  });

  test('has a failure in JUnit for an error of the design', async () => {
    expect((await run('solve a.arch --format junit', OVERLOADED)).out).toMatch(/failures="1".*name="load\/overload"/s);
  });
});

test('merge counts the errors of the design', async () => {
  const { spandrel } = workspace({ 'a.arch': `architecture x "C:\\temp"\n${HOLDS}`, ...severity('escape', 'error') });
  await withoutThreads(() => spandrel('simulate a.arch --duration 10s --shard 1/1 -o part.json'));
  const merged = await withoutThreads(() => spandrel('merge part.json'));
  expect([merged.exit, lastLine(merged)]).toEqual([1, '✗ 1 error in the design: escape at a.arch:1']);
});

describe('check', () => {
  test.each([
    ['a certain failure', FAILS, 'error', 1],
    ['a failure on a guess', ON_GUESS, 'warning', 0],
  ])('rates %s', async (_, design, rating, exit) => {
    const outcome = await run('check a.arch --format json', design);
    const failure = expect.objectContaining({ code: 'expectation/fails', severity: rating }) as unknown;
    expect(outcome).toMatchObject({ exit, json: { findings: expect.arrayContaining([failure]) } });
  });

  test.each(['diagram a.arch -o a.svg', 'explain a.arch --duration 10s --no-edits', 'export mermaid a.arch -o out'])(
    'does not block `%s` with its error',
    async (line) => {
      expect((await run(line, FAILS)).exit).toBe(0);
    },
  );
});

describe('ci without a base', () => {
  test.each([
    ['everything holds', HOLDS + CALM, 0],
    ['a failure', FAILS, 2],
    ['a verdict that is not known', NOT_KNOWN, 2],
    ['a failing scenario', HOLDS + LOST, 2],
    ['a failing environment', HOLDS + SLOW_STAGING, 2],
    ['an error', OVERLOADED, 1],
    ['an ignored failure of a scenario', HOLDS + LOST.replace('  expect', '\n// arch-ignore expectation/fails: one region\nexpect'), 0],
  ])('%s', async (_, design, exit) => {
    expect((await run('ci --no-confirm', design)).exit).toBe(exit);
  });

  test('accepts the failure of a baseline, and no other', async () => {
    const { spandrel } = workspace({ 'a.arch': FAILS, 'b.arch': FAILS });
    await spandrel('check a.arch --baseline known.json --update-baseline');
    const ci = (file: string): Promise<Outcome> => withoutThreads(() => spandrel(`ci ${file} --baseline known.json`));
    expect(await ci('a.arch')).toMatchObject({ exit: 0, out: expect.stringContaining('accepted: a.arch:4') });
    expect((await ci('b.arch')).exit).toBe(2);
  });

  test('accepts failures with --fail-on never', async () => {
    expect((await run('ci --no-simulate --fail-on never', FAILS)).exit).toBe(0);
  });
});

describe('a review', () => {
  test.each([
    ['leaves a failure as it is', FAILS.replace('20/s', '19/s'), 0],
    ['repairs a part of a failure', FAILS.replace('50ms', '30ms'), 0],
    ['makes a failing design much slower', FAILS.replace('50ms', '150ms'), 2],
  ])('of a change that %s', async (_, design, exit) => {
    needs(GIT);
    const { spandrel, write } = repository({ 'a.arch': FAILS });
    write('a.arch', design);
    for (const verb of ['ci', 'diff']) expect((await spandrel(`${verb} --base HEAD --no-simulate`)).exit, verb).toBe(exit);
  });

  test('rejects an edit that destroys data', async () => {
    const before =
      'region east "us-east-1"\nusers buyers { rate: 5/s }\napp_server web { in: east }\nsql_database orders { in: east }\nflow buy { buyers -> web -> orders: write }';
    const files = { 'b.arch': before.replace('orders { in: east', 'orders { in: east  engine: mysql') };
    const outcome = await run('diff a.arch b.arch', before, files);
    expect([outcome.exit, lastLine(outcome)]).toEqual([2, '✗ the change is rejected by --fail-on breaking']);
    expect((await run('diff a.arch b.arch --fail-on never', before, files)).exit).toBe(0);
  });
});
