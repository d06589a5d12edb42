import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { applyEdits } from '../../../language/index.js';
import type { PublicSuggestion } from '../../../src/features/fixes/record/public-suggestions.js';
import type { ReportedFinding } from '../../../src/hosts/cli/output/json.js';
import { workspace } from './run.js';

const CODE = 'expectation/condition';
/** The utilisation is 50/s times the time of `s`, so the limits need less than 15.8 ms and 13.8 ms. */
const UNTIMED = `users u { rate: 50/s }
app_server s { cores: 1  event_loop: on }
flow f { u -> s }
expect utilisation(s) < 79%
expect utilisation(s) < 69%
`;
const TIMED = UNTIMED.replace('cores: 1', 'cores: 1  time: 5ms');
/** 300/s of 120 ms are 12 times the capacity of 3 processors. A share of 5 % is the largest whole one that loads them by 70 % at most. */
const DASHBOARD = 'users u { rate: 300/s }\napp_server app { replicas: 3  time: 120ms }\nu -> app\nexpect p99(default) < 1s\n';
const SHARE_QUESTION = 'What share of the `time` of app needs a processor?';

const project = (text: string, severity: Record<string, string> = { [CODE]: 'error' }, others = {}) =>
  workspace({ 'main.arch': text, '.archrc.json': JSON.stringify({ checks: { severity } }), ...others }, 2_000_000);

async function checked(...args: Parameters<typeof project>) {
  const { exit, json } = await project(...args).spandrel('check main.arch --format json');
  const { findings } = json as { findings: ReportedFinding[] };
  return { exit, findings, asked: findings.filter(({ code }) => code === CODE) };
}

describe('an untested guess', () => {
  /** The shared server connects 30 teams, whose guesses need more than one budget. */
  const UNTESTED = `app_server login { replicas: 20  time: 1ms }\n${Array.from(
    { length: 30 },
    (_, team) => `users u${team} { rate: 200/s }  cache c${team}  sql_database db${team} { time: 20ms  concurrency: 2 }
      flow f${team} { u${team} -> login -> c${team}: read  on miss -> db${team}: read }  expect utilisation(db${team}) < 60%\n`,
  ).join('')}`;
  const untestedIn = ({ asked }: Awaited<ReturnType<typeof checked>>): unknown[] =>
    asked.flatMap(({ message, severity }) => (message.includes('holds, but the guess for this fact was not tested') ? severity : []));

  test('fails the gate for questions, and is no finding below an error', { tags: 'release' }, async () => {
    const gated = await checked(UNTESTED);
    expect([gated.exit, untestedIn(gated)]).toEqual([1, expect.arrayContaining(['error'])]);
    const asking = gated.asked.flatMap(({ range, related }) => [range, ...related.map((each) => each.range)]);
    expect(new Set(asking.map(({ start }) => start.line)).size).toBe(30);
    expect(untestedIn(await checked(UNTESTED, { [CODE]: 'warning' }))).toEqual([]);
  });
});

describe('a verdict with a condition', () => {
  test.each<Record<string, string>>([{}, { 'expectation/*': 'error' }, { [CODE]: 'off' }])('is no finding with %o', async (severity) => {
    expect(await checked(UNTIMED, severity)).toMatchObject({ exit: 0, asked: [] });
  });

  test('passes `solve --strict`', async () => {
    const { exit, out } = await project(UNTIMED, {}).spandrel('solve main.arch --strict');
    expect([exit, out]).toEqual([0, expect.stringContaining('holds if')]);
  });

  test('is one finding for each question, at the strictest verdict, until the fact is written', async () => {
    const { exit, asked } = await checked(UNTIMED);
    expect(exit).toBe(1);
    expect(asked).toMatchObject([{ range: { start: { line: 4 } }, related: [{ range: { start: { line: 3 } } }], fixes: [] }]);
    expect(asked[0]?.answers).toContainEqual(expect.stringContaining('13ms'));
    expect(await checked(TIMED)).toMatchObject({ exit: 0, asked: [] });
  });

  test('is reported for a scenario', async () => {
    const { asked } = await checked(UNTIMED.replace(/expect.*/s, 'scenario calm { duration: 1m  expect utilisation(s) < 69% }'));
    expect(asked.map(({ message }) => message)).toEqual([expect.stringContaining('holds in calm if')]);
  });

  test('can be ignored for each verdict, and the comment counts as used without the rule', async () => {
    const ignore = `// arch-ignore ${CODE}: measured later\nexpect`;
    expect((await checked(UNTIMED.replace('expect', ignore))).asked).toMatchObject([{ related: [] }]);
    for (const severity of [undefined, {}]) {
      const { findings } = await checked(UNTIMED.replaceAll('expect', ignore), severity);
      expect(findings.filter(({ code }) => code === CODE || code === 'suppression/unused')).toEqual([]);
    }
  });

  test('stays known to a baseline with other verdicts, and accepts no other question', async () => {
    const { spandrel, cwd } = project(UNTIMED);
    await spandrel('check main.arch --baseline known.json --update-baseline');
    writeFileSync(path.join(cwd, 'main.arch'), UNTIMED.replace('expect utilisation(s) < 69%', ''));
    expect((await spandrel('check main.arch --baseline known.json')).exit).toBe(0);
    const file = path.join(cwd, 'known.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/"[^"]*\?"/, '"How many threads does s have?"'));
    expect((await spandrel('check main.arch --baseline known.json')).exit).toBe(1);
  });

  test('stays known to a baseline whose question names no `measured`', async () => {
    const { spandrel, cwd } = project(UNTIMED);
    const file = path.join(cwd, 'known.json');
    const { out } = await spandrel('check main.arch');
    await spandrel('check main.arch --baseline known.json --update-baseline');
    expect(out).toContain('`measured`');
    expect(readFileSync(file, 'utf8')).toContain('"How long does s work on a request?"');
    expect((await spandrel('check main.arch --baseline known.json')).exit).toBe(0);
  });

  test('has its answers as edits in SARIF', async () => {
    const { json } = await project(UNTIMED).spandrel('check main.arch --format sarif');
    const { runs } = json as { runs: { results: { ruleId: string; fixes?: unknown }[] }[] };
    expect(JSON.stringify(runs[0]?.results.find(({ ruleId }) => ruleId === CODE)?.fixes)).toContain('time: 13ms');
  });

  test('is a new warning of a change that removes the fact', async () => {
    const diff = (severity: Record<string, string>) =>
      project(UNTIMED, severity, { 'old.arch': TIMED }).spandrel('diff old.arch main.arch --fail-on warning');
    expect(await diff({ [CODE]: 'warning' })).toMatchObject({ exit: 2, out: expect.stringContaining(CODE) as string });
    expect((await diff({})).exit).toBe(0);
  });

  test('of a scenario does not make `diff` deny its simulation', async () => {
    const calm = (text: string): string => text.replace(/expect.*/s, 'scenario calm { duration: 1m  expect utilisation(s) < 69% }');
    const { out } = await project(calm(UNTIMED), undefined, { 'old.arch': calm(TIMED) }).spandrel('diff old.arch main.arch');
    expect(out).toMatch(/scenario calm was not compared.*holds in calm if/s);
    expect(out).not.toContain('not simulated');
  });

  test.each([
    ['expectation/no-network', `${TIMED}expect mean(f) < 10ms`],
    [
      'sql/assumed-disk-wait',
      'users u { rate: 375/s } sql_database d { instance: "db.r6g.2xlarge"  time: 25ms } u -> d  expect utilisation(d) < 90%',
    ],
  ])('keeps the code %s, which gets the demanded severity', async (code, text) => {
    const { findings, asked } = await checked(text);
    expect(findings.filter((each) => each.code === code)).toMatchObject([{ severity: 'error' }]);
    expect(asked).toEqual([]);
    expect((await checked(text, { [CODE]: 'error', [code]: 'warning' })).exit).toBe(0);
  });

  test.each([UNTIMED, DASHBOARD])('gets no answer from --fix-all (%#)', async (text) => {
    const { spandrel, cwd } = project(text);
    expect((await spandrel('check main.arch')).out).toContain('answer:');
    await spandrel('check main.arch --fix-all');
    const times = /\b(?:time|wait): \w+/g;
    expect(readFileSync(path.join(cwd, 'main.arch'), 'utf8').match(times)).toEqual(text.match(times));
  });
});

describe('an overload by a time that may be a response time', () => {
  test('asks before its fix, also without an expectation', async () => {
    const { out } = await project(DASHBOARD.replace(/expect.*/, ''), {}).spandrel('check main.arch');
    expect(out).toContain(`${SHARE_QUESTION}  load/overload`);
    expect(out).toMatch(/answer: Set `time: 6ms {2}wait: 114ms`.*\n.*answer: Set `wait: 0ms`.*\n.*fix: Set `replicas: 52`/);
  });

  test.each(['wait: 0s', 'threads: 4'])('does not ask with `%s`', async (fact) => {
    const { out } = await project(DASHBOARD.replace('120ms', `120ms  ${fact}`), {}).spandrel('check main.arch');
    expect(out).toContain('load/overload');
    expect(out).not.toContain(SHARE_QUESTION);
  });

  test('asks in `explain`, and the first answer makes the expectation hold', { tags: 'release' }, async () => {
    const { spandrel } = project(DASHBOARD, {});
    expect((await spandrel('explain main.arch --duration 5s')).out).toMatch(/needs a processor\?\n( +Answer: .*\n)+ +Look the fact up/);
    const { json } = await spandrel('explain main.arch --duration 5s --format json');
    const [answer] = (json as { suggestions: PublicSuggestion[] }).suggestions[0]?.question?.answers ?? [];
    expect((await spandrel('solve - --strict', applyEdits(DASHBOARD, answer?.replacements ?? []))).exit).toBe(0);
  });
});

test('solve counts its verdicts when a scenario is too large for the budget', async () => {
  const text = `users u { rate: 1M/s }  schedule job { once: on  count: 10 }  app_server a { replicas: 500  cores: 8  time: 1ms }
    flow f { u -> a }  flow g { job -> a }  expect utilisation(a) < 1%
    scenario s { duration: 10m  at 1m: run job  expect errors(f) < 1% }`;
  const { exit, err } = await project(text).spandrel('solve main.arch --all');
  expect(err).toContain('✗ 1 expectation failed\n? 1 expectation not known in the scenario s\n✗ scenario s could not be simulated');
  expect(exit).toBe(2);
});
