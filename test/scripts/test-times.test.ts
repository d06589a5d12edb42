import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { root, run } from '../../.config/scripts/say.mjs';
import { writeProfile } from '../../.config/scripts/test/test-times.mjs';
import { workspace } from '../hosts/cli/run.js';

test('the time of a file includes its import and its set-up', async () => {
  const { cwd } = workspace({
    'a.test.mjs': `const wait = () => new Promise((resolve) => setTimeout(resolve, 210));
      await wait(); beforeAll(wait); test('runs', () => {});`,
  });
  const vitest = path.join(root, 'node_modules/vitest/vitest.mjs');
  const reporter = path.join(root, '.config/scripts/test/test-times.mjs');
  const env = { ...process.env, SPANDREL_TIMES: path.join(cwd, 'times.json') };
  await run(process.execPath, [vitest, 'run', '--globals', `--reporter=${reporter}`], { cwd, env });
  const [[file, seconds]] = Object.entries(JSON.parse(readFileSync(env.SPANDREL_TIMES, 'utf8')));
  expect(file).toMatch(/\/a\.test\.mjs$/);
  expect(seconds).toBeGreaterThan(0.4);
});

test('the summary names the five slowest files of all steps, and the profile has every file', () => {
  const profile = path.join(workspace({}).cwd, 'times.txt');
  const steps = [{ name: 'lint' }, { name: 'unit', times: { a: 1, b: 30, c: 4, d: 5 } }, { name: 'ui', times: { e: 200, f: 2 } }];
  const [, ...named] = writeProfile(steps, profile);
  expect(named.map((line) => line.at(-1))).toEqual(['e', 'b', 'd', 'c', 'f']);
  // A run without test files keeps the last profile.
  expect(writeProfile([{ name: 'lint' }], profile)).toEqual([]);
  expect(readFileSync(profile, 'utf8').split('\n')).toEqual([...named, '    1.0 s  unit     a', '']);
});
