import { expect, test } from 'vitest';
import { withoutThreads } from '../../features/optimize/threads.js';
import { RETRY_STORM } from '../../features/risks/weaknesses/designs.js';
import { workspace } from './run.js';
import { shareRuns } from '../../support/shared-runs.js';

shareRuns();

const { spandrel: command } = workspace({
  'storm.arch': RETRY_STORM,
  'calm.arch': RETRY_STORM.replace('retries: 3', 'retries: 0'),
  'patient.arch': RETRY_STORM.replace('timeout: 4s', 'timeout: 20s'),
  'renamed.arch': RETRY_STORM.replaceAll('api', 'shop').replace('100ms', '110ms'),
});
const spandrel = (args: string): ReturnType<typeof command> => withoutThreads(() => command(args));

test('report lists weaknesses, which do not change its exit code', async () => {
  const weaknesses = [{ id: 'retry-storm/api', file: 'storm.arch', line: 2 }];
  expect(await spandrel('report storm.arch --format json')).toMatchObject({ exit: 0, json: { weaknesses, search: { leftOut: [] } } });
  const { out } = await spandrel('report storm.arch');
  expect(out).toMatch(/^Spreads or does not end\n +\d+ +A hang of api.*lasting outage.*\nFix \d+: Set retry_budget/ms);
  const { out: sections } = await spandrel('report storm.arch --no-fixes');
  expect([out.startsWith(sections), sections.includes('Fix')]).toEqual([true, false]);
  expect((await spandrel('report storm.arch --format json --no-search')).json).not.toHaveProperty('weaknesses');
});

async function stormRow(): Promise<string> {
  return /^Spreads or does not end\n +(\d+)/m.exec((await spandrel('report storm.arch --no-fixes')).out)![1]!;
}

test('report --fix prints one row with its cause and its fix', async () => {
  const row = await stormRow();
  const out = expect.stringMatching(new RegExp(`^ *${row} +A hang of api.*Without retries.*Fix: Set retry_budget`, 's'));
  expect(await spandrel(`report storm.arch --fix ${row}`)).toMatchObject({ exit: 0, out });
  expect((await spandrel('report storm.arch --fix 1 --no-fixes')).exit).toBe(64);
});

test('report --replay runs the scenario of a row', async () => {
  const out = expect.stringMatching(/^scenario retry_storm_api.*no recovery.*retries\s+raise\s+the\s+load/s);
  expect(await spandrel(`report storm.arch --replay ${await stormRow()}`)).toMatchObject({ exit: 0, out });
  expect((await spandrel('report storm.arch --replay 99')).err).toContain('the report has no row 99');
});

test.each([
  ['calm.arch storm.arch', /new weakness: a hang of/],
  ['patient.arch storm.arch', /easier to trigger: a hang of.*Before,\s+it\s+took\s+1m/s],
])('diff --simulate %s names the weakness', async (files, out) => {
  const { exit, out: text } = await spandrel(`diff ${files} --simulate --fail-on breaking,fault`);
  expect([exit, text]).toEqual([0, expect.stringMatching(out)]);
});

test('diff --simulate is silent about a weakness that a renamed component had before', { tags: 'release' }, async () => {
  expect((await spandrel('diff storm.arch renamed.arch --simulate --format json')).out).toMatch(/"weaknesses": \[\]/);
});
