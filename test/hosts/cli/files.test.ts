import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { expandFiles } from '../../../src/hosts/cli/files.js';
import type { Host } from '../../../src/hosts/cli/host.js';
import { POSIX } from '../../support/platform.js';
import { workspace } from './run.js';

/** The files that the given arguments select, in a folder with these files. */
async function expanded(files: readonly (string | readonly [string, string])[], ...names: string[]): Promise<string[]> {
  const { cwd } = workspace(Object.fromEntries(files.map((file) => (typeof file === 'string' ? [file, ''] : file))));
  const host: Host = {
    cwd,
    env: {},
    terminal: { out: false, err: false },
    columns: 100,
    manual: null,
    out: () => undefined,
    err: () => undefined,
    stdin: () => Promise.resolve(new Uint8Array()),
    onInterrupt: () => () => undefined,
  };
  return (await expandFiles(names, host)).map((file) => file.replaceAll(path.sep, '/'));
}

const TREE = ['a.arch', 'notes.txt', 'd/b.arch', 'd/e/c.arch', 'node_modules/p/x.arch', '.cache/x.arch'];

describe('a folder', () => {
  test('selects its .arch files, without node_modules and hidden folders', async () => {
    expect(await expanded(TREE, '.')).toEqual(['a.arch', 'd/b.arch', 'd/e/c.arch']);
    expect(await expanded(TREE, './d/')).toEqual(['d/b.arch', 'd/e/c.arch']);
    expect(await expanded(TREE, 'node_modules/p')).toEqual(['node_modules/p/x.arch']);
  });

  test('skips files that Git ignores', async () => {
    const tree = ['.git/HEAD', ['.gitignore', 'build/\n*.tmp.arch\n'], ['d/.gitignore', '/old\n!keep.tmp.arch\n']] as const;
    const files = ['a.arch', 'a.tmp.arch', 'build/x.arch', 'd/b.arch', 'd/old/x.arch', 'd/e/old/c.arch', 'd/keep.tmp.arch'];
    expect(await expanded([...tree, ...files], '.')).toEqual(['a.arch', 'd/b.arch', 'd/e/old/c.arch', 'd/keep.tmp.arch']);
    expect(await expanded([...tree, ...files, 'd/x.tmp.arch'], 'd')).toEqual(['d/b.arch', 'd/e/old/c.arch', 'd/keep.tmp.arch']);
    // An ignored folder is read when it is named explicitly.
    expect(await expanded([...tree, ...files], 'build')).toEqual(['build/x.arch']);
  });

  test('without .arch files is an error', async () => {
    await expect(expanded(['notes.txt'], '.')).rejects.toThrow('. has no .arch files');
  });
});

describe('a pattern', () => {
  test.each([
    ['*.arch', ['a.arch']],
    ['./*.arch', ['a.arch']],
    ['**/*.arch', ['a.arch', 'd/b.arch', 'd/e/c.arch']],
    ['d/**', ['d/b.arch', 'd/e/c.arch']],
    ['d/*.arch', ['d/b.arch']],
    ['{a,d/b}.arch', ['a.arch', 'd/b.arch']],
    ['d/?.arch', ['d/b.arch']],
    ['.cache/*.arch', ['.cache/x.arch']],
  ])('%s', async (pattern, files) => {
    expect(await expanded(TREE, pattern)).toEqual(files);
  });

  test('from a parent folder or the root gives paths of the same form', async () => {
    const { cwd } = workspace({ 'x/a.arch': '', 'y/b.arch': '' });
    mkdirSync(path.join(cwd, 'y', 'z'));
    const { spandrel } = workspace();
    const { out, exit } = await spandrel(`check ${cwd}/*/a.arch --format json`);
    expect([exit, JSON.parse(out)]).toEqual([0, { findings: [] }]);
  });

  test('without a match is an error', async () => {
    await expect(expanded(TREE, 'nothing/*.arch')).rejects.toThrow('nothing/*.arch matches no .arch files');
    await expect(expanded(TREE, 'z*.arch')).rejects.toThrow('z*.arch matches no .arch files');
    expect(await workspace().spandrel('check *.arch')).toMatchObject({ exit: 64, err: 'spandrel: *.arch matches no .arch files\n' });
  });
});

test('a file whose name contains pattern characters is found by its name', async () => {
  const wild = POSIX.isMet ? 'b*.arch' : 'b{1,2}.arch';
  const files = ['a[1].arch', 'a1.arch', wild, 'b2.arch', 'fix (1).arch'];
  expect(await expanded(files, 'a[1].arch', wild, 'fix (1).arch')).toEqual(['a[1].arch', wild, 'fix (1).arch']);
});

test('a file that is selected twice is read once, and missing names stay in the list', async () => {
  expect(await expanded(TREE, 'd', 'a.arch', '.', 'nope.arch', '-')).toEqual(['d/b.arch', 'd/e/c.arch', 'a.arch', 'nope.arch', '-']);
});
