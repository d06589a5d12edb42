import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { root } from '../../.config/scripts/say.mjs';
import FileTimes, { writeProfile } from '../../.config/scripts/test/test-times.mjs';
import { workspace } from '../hosts/cli/run.js';

test('the time of a file includes its import', () => {
  const times = path.join(workspace({}).cwd, 'times.json');
  vi.stubEnv('SPANDREL_TIMES', times);
  onTestFinished(() => void vi.unstubAllEnvs());
  const module = { moduleId: path.join(root, 'test/a.test.ts'), diagnostic: () => ({ collectDuration: 250, duration: 1000 }) };
  new FileTimes().onTestRunEnd([module]);
  expect(JSON.parse(readFileSync(times, 'utf8'))).toEqual({ 'test/a.test.ts': 1.25 });
});

test('the summary names the ten slowest files of all steps, and the profile has every file', () => {
  const profile = path.join(workspace({}).cwd, 'times.txt');
  const times = { a: 1, b: 30, c: 4, d: 5, g: 6, h: 7, i: 8, j: 9, k: 10 };
  const steps = [{ name: 'lint' }, { name: 'unit', times }, { name: 'ui', times: { e: 200, f: 2 } }];
  const [, ...named] = writeProfile(steps, profile);
  expect(named.map((line) => line.at(-1)).join('')).toBe('ebkjihgdcf');
  // A run without test files keeps the last profile.
  expect(writeProfile([{ name: 'lint' }], profile)).toEqual([]);
  expect(readFileSync(profile, 'utf8').split('\n')).toEqual([...named, '    1.0 s  unit     a', '']);
});
