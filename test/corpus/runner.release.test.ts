import { execFileSync, spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, test } from 'vitest';
import { TYPESCRIPT } from '../../.config/scripts/test/test-workers.js';
import { riskRow } from '../../src/features/risks/scorecard/rows/ranked-risk.js';
import { design } from '../catalogue/kinds/design.js';
import { answerErrors } from './answer-errors.js';
import { type KnownCause, parseAnswers } from './answers.js';
import { runCommand } from './command.js';
import { deadEndOutcomes } from './dead-ends.js';
import { corpusDesign } from './designs.js';
import { parseMisses } from './known-misses.js';
import { riskOutcome, runOutcomes } from './outcomes.js';
import { runSuites } from './runner.js';
import { answerSuites } from './suites.js';

// M/M/1 at 50 %: the mean is 20 ms.
const TEXT = `users u { rate: 50/s }
app_server api { time: 10ms  cost: $70/mo }
flow f { u -> api }
expect mean(f) < 1s
expect mean(f) < 5ms`;
const FAILS = 'mean(f) < 5ms | fails | Why.\n';

/** The exit code, and the kinds of the new misses. */
async function gate(lines: string, misses = '', text = TEXT) {
  const { answers, errors } = parseAnswers(`[steady]\n${lines} | Why.`);
  expect(errors).toEqual([]);
  const designs = [{ name: 'set/a', file: '', text, answers }];
  const known = parseMisses(`[set/a]\n${misses}`);
  const runs = answerSuites(runCommand).flatMap((suite) => (suite.name === 'dead-ends' ? [] : { suite, designs, known }));
  const printed: string[] = [];
  const exit = await runSuites(runs, (line) => printed.push(line));
  return [exit, ...printed.filter((line) => line.includes('New miss')).map((line) => line.split(' | ')[2])];
}

test.each([
  'mean(f) < 1s | holds',
  'mean(f) < 1s | either',
  'mean(f) | 19ms..21ms',
  'utilisation(api) | 50%..50%',
  'cost() | 70..',
  `${FAILS}cause | u, api`,
  `${FAILS}remedy | 10ms => 1ms`,
  '[surge]\noffered(u) | 95/s..105/s',
  '[after fixes]\ndesign | fails',
])('the gate passes %j', async (lines) => {
  expect(await gate(lines)).toEqual([0]);
});

test.each([
  ['mean(f) < 1s | fails', 'wrong pass'],
  ['mean(f) < 5ms | holds', 'wrong failure'],
  ['mean(f) | ..19ms', 'wrong value'],
  ['throughput(api) | 51/s..', 'wrong value'],
  ['recovery_time(f) | ..1min', 'missing value'],
  [`${FAILS}cause | u`, 'missed cause'],
  [`${FAILS}remedy | 10ms => 9ms`, 'wrong failure'],
  ['[after fixes]\ndesign | holds', 'wrong failure'],
])('the gate fails %j as a %s', async (lines, kind) => {
  expect(await gate(lines)).toEqual([1, kind]);
});

test('an open verdict fails the gate', async () => {
  const unstated = 'users u { rate: 1/s }\nexternal_service x\nflow f { u -> x }\nexpect availability(f) > 99%';
  expect(await gate('availability(f) > 99% | either', '', unstated)).toEqual([1, 'open verdict']);
});

test.each([
  [true, 'fails', ['threads', 'time'], 'named', true],
  [false, 'holds', ['workers'], 'named', true],
  [true, 'fails', ['time', 'threads'], 'wrong pass', true],
  [true, 'fails', [], 'wrong pass', true],
  [false, 'fails', ['threads'], 'right verdict', false],
])('passed: %s for an answer that %s, with conditions on %j, counts as: %s', (passed, verdict, properties, kind, isMiss) => {
  const { answers } = parseAnswers(`[steady]\nx < 1 | ${verdict} | Why.\nfact | api.threads, api.workers | Why.`);
  const conditions = properties.map((property) => ({ component: 'api', property }));
  expect(runOutcomes({ expectations: [{ text: 'x < 1', passed, conditions } as never] }, answers)).toMatchObject([{ kind, isMiss }]);
});

test('a listed miss passes only while it occurs with its kind', async () => {
  const listed = 'steady | mean(f) < 1s | wrong pass | Its cause.';
  expect(await gate('mean(f) < 1s | fails', listed)).toEqual([0]);
  expect(await gate('mean(f) < 1s | holds', listed)).toEqual([1]);
  expect(await gate('mean(f) < 1s | fails', 'steady | mean(f) < 1s | open verdict')).toEqual([1, 'wrong pass']);
});

test('the command exits with the code of the runner, which is 1 without a case', () => {
  const args = [...TYPESCRIPT, path.join(import.meta.dirname, 'run.ts'), '--suites', 'reports', '--sets', 'pairs'];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stdout]).toEqual([1, expect.stringContaining('Cases: 0.')]);
});

test.each([
  ['aimed/open-beside-closed', []],
  ['aimed/queue-length', ['--scenario', 'stopped']],
])('a run of %s that ends at its verdicts has those of the whole command', async (name, options) => {
  const verdicts = async (until?: 'verdicts') => {
    const { json } = await runCommand(['solve', ...options], corpusDesign(name).text, until);
    return (json as { expectations: { passed: boolean; value: number }[] }).expectations.map(({ passed, value }) => [passed, value]);
  };
  expect(await verdicts('verdicts')).toEqual(await verdicts());
});

test('a run that ends at its causes has those of the whole command', async () => {
  const text = `${TEXT}\nscenario s { duration: 1m  at 10s: slow api by 3x for 20s  expect p99(f) < 1s }`;
  const cause = async (until?: 'causes') => {
    const { json } = await runCommand(['solve', '--scenario', 's'], text, until);
    return JSON.stringify((json as { expectations: { cause: object }[] }).expectations[0].cause);
  };
  expect(JSON.parse(await cause('causes'))).toEqual(JSON.parse(await cause()));
});

test.each([
  ['load/c0', 'right risk'],
  ['machine/c0, */c1', 'right risk'],
  ['load/c', 'missed risk'],
  ['load/c9', 'missed risk'],
])('among nine rows and one of advice, %s is a %s', (ids, kind) => {
  const rows = Array.from({ length: 10 }, (_, at) =>
    riskRow({ id: `load/c${at}`, class: at < 9 ? 'outage' : 'advice', title: '', harm: '', file: '', line: 1 }),
  );
  expect(riskOutcome({ risks: rows }, parseAnswers(`[report]\nrisk | ${ids} | Why.`).answers[0] as KnownCause).kind).toBe(kind);
});

test.each([
  ['check', 1, { findings: [{ severity: 'error', message: 'full', fixes: [] }] }, ['full']],
  ['check', 1, { findings: [{ severity: 'error', message: 'full', fixes: ['Add one'] }] }, []],
  ['optimize', 2, { verdict: 'impossible' }, ['no design was found']],
  ['optimize', 2, { verdict: 'repaired', gaps: [] }, []],
  ['report', 0, { gaps: [{ reason: 'too large' }] }, ['too large']],
  ['solve', 2, { run: { abortedAt: 70 } }, ['the simulation stopped at 70 s']],
  ['solve', 64, { error: 'over budget' }, ['over budget']],
  ['solve', 1, { findings: [] }, ['exit code 1: ended']],
  ['solve', 1, { expectations: [] }, []],
  ['report', 1, { risks: [] }, []],
  ['export', 0, { written: [] }, ['no file was written']],
  ['export', 4, { written: ['main.tf'] }, []],
  ['export', 2, { written: [], refusals: [{ type: 'exposure' }] }, []],
  ['export', 70, null, ['exit code 70: ended']],
])('%s with exit code %i and %j has the dead ends %j', (verb, exit, json, details) => {
  expect(deadEndOutcomes(verb, { exit, json, errors: 'ended' }).map(({ detail }) => detail)).toEqual(details);
});

test.each([
  ['mean(f) | 1..2', 'REASON'],
  ['mean(f) | 2..1 | Why.', 'not a range'],
  ['mean(f) | .. | Why.', 'not a range'],
  ['mean(f) | 1k..2k | Why.', 'not a range'],
  ['mean(f) < 5ms | green | Why.', 'holds, fails or either'],
  ['mean(f) < 1s | fails | Why.', 'is repeated'],
  ['mean(f) < 2s | holds | Why.', 'has no expectation'],
  ['mean(g) | 1..2 | Why.', 'no component or flow g'],
  ['lag(f) | 1..2 | Why.', 'is not a metric'],
  ['[lost zone]\nmean(f) | 1..2 | Why.', 'has no [lost zone]'],
  ['[report]\nmean(f) | 1..2 | Why.', 'takes only risk'],
  ['cause | api | Why.', 'needs an expectation that fails'],
  [`${FAILS}cause | db | Why.`, 'no component db'],
  [`${FAILS}remedy | api => web | Why.`, 'must have api once'],
  ['fact | api.* | Why.', 'COMPONENT.PROPERTY'],
  ['fact | api.threads, db.time | Why.', 'no component for db.time'],
  ['fact | api.retries, api.treads | Why.', 'api has no property treads'],
  ['# A comment.', 'lacks the verdict of mean(f) < 5ms'],
])('the answers %j are rejected: %s', async (line, error) => {
  const { answers, errors } = parseAnswers(`[steady]\r\nmean(f) < 1s | holds | Why.\r\n${line}`);
  expect([...errors, ...answerErrors(answers, await design(TEXT), TEXT)][0]).toContain(error);
});

test('the aid for drafts completes, validates answers, and hides an overload', () => {
  const { file } = corpusDesign('ordinary/salesrank-draft');
  const assist = (...args: string[]) =>
    execFileSync(process.execPath, [path.join(import.meta.dirname, 'assist/assist.mjs'), ...args], { encoding: 'utf8' });
  expect(assist('errors', file).trim()).toBe(`${file} has no errors`);
  expect(assist('values', file)).toContain('valid values');
  expect(assist('complete', file, '2:17')).toContain('payload | size');
});
