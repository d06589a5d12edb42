import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runIfOutdated } from '../../.config/scripts/generate/generator.mjs';
import { workspace } from '../hosts/cli/run.js';

test('a generator runs again after a change to what it imports, reads, lists, misses or writes, and only then', async () => {
  const { cwd } = workspace({
    'make.mjs': `import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
      import mark from './pass.mjs';
      writeFileSync('made', [mark, ...readdirSync('in').map((name) => readFileSync('in/' + name)), existsSync('optional')].join());`,
    'pass.mjs': 'export default 1',
    'in/a': 'a',
  });
  const after = async (file, text) => {
    if (text === null) rmSync(path.join(cwd, file));
    else writeFileSync(path.join(cwd, file), text);
    return (await runIfOutdated('make.mjs', cwd)) && readFileSync(path.join(cwd, 'made'), 'utf8');
  };
  expect(await after('unrelated', '1')).toBe('1,a,false');
  expect(await after('unrelated', '2')).toBe(false);
  expect(await after('pass.mjs', 'export default 2')).toBe('2,a,false');
  expect(await after('in/a', 'A')).toBe('2,A,false');
  expect(await after('in/b', 'b')).toBe('2,A,b,false');
  expect(await after('optional', '')).toBe('2,A,b,true');
  expect(await after('made', null)).toBe('2,A,b,true');
  await expect(after('pass.mjs', 'throw new Error("broken pass"); export default 3')).rejects.toThrow('broken pass');
  await expect(after('unrelated', '3')).rejects.toThrow('broken pass');
});
