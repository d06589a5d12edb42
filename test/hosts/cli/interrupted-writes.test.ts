import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { COMMANDS, interrupt, SHOP } from '../../bench/interrupted-writes.mjs';
import { build, CLI } from '../../support/built.js';
import { workspace } from './run.js';
import { runs } from '../../support/campaign.js';
import { needs, POSIX } from '../../support/platform.js';

beforeAll(build);

/** A script that kills the program when it has written half of the first text with a mark. */
const killedAt = (mark: string): string => `
const files = require('node:fs/promises');
const { open } = files;
files.open = async (...args) => {
  const handle = await open(...args);
  const writeFile = handle.writeFile.bind(handle);
  handle.writeFile = async (content) => {
    if (!Buffer.from(content).includes(${JSON.stringify(mark)})) return writeFile(content);
    await writeFile(content.slice(0, content.length >> 1));
    process.kill(process.pid, 'SIGKILL');
  };
  return handle;
};`;

describe('a kill in the middle of a write', () => {
  beforeEach(() => needs(POSIX));
  function kill(cwd: string, args: readonly string[], mark: string): void {
    const hook = path.join(workspace({ 'kill.cjs': killedAt(mark) }).cwd, 'kill.cjs');
    const { signal, stderr } = spawnSync(process.execPath, ['--require', hook, CLI, ...args], { cwd, encoding: 'utf8' });
    expect(signal, stderr).toBe('SIGKILL');
  }

  test.each(['format', 'fix'] as const)('of %s keeps the design', (name) => {
    const { args, files } = COMMANDS[name];
    const { cwd } = workspace(files);
    kill(cwd, args, 'a comment');
    expect(readFileSync(path.join(cwd, 'main.arch'), 'utf8')).toBe(files['main.arch']);
  });

  test('of an export keeps the old file, and the next export completes the folder', async () => {
    const { args, files, change } = COMMANDS.export;
    const [{ cwd, spandrel }, whole] = [workspace(files), workspace(change)];
    const textsIn = (folder: string): Record<string, string> =>
      Object.fromEntries(
        readdirSync(path.join(folder, 'tf'), { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile() && !entry.name.startsWith('.spandrel'))
          .map(({ parentPath, name }) => path.join(parentPath, name))
          .map((file) => [path.relative(folder, file), readFileSync(file, 'utf8')]),
      );
    await spandrel(args);
    const main = (): string => readFileSync(path.join(cwd, 'tf/main.tf'), 'utf8');
    const before = main();
    writeFileSync(path.join(cwd, 'shop.arch'), change['shop.arch']);
    // The manifest is written first, and has this text with escaped quotes.
    kill(cwd, args, 'module "api"');
    expect(main()).toBe(before);
    expect([(await spandrel(args)).exit, (await whole.spandrel(args)).exit]).toEqual([0, 0]);
    expect(textsIn(cwd)).toEqual(textsIn(whole.cwd));
  });
});

// `node test/bench/interrupted-writes.mjs` repeats this 100 times.
test.each(['format', 'fix', 'export'] as const)('a kill at a random time during %s loses no data', { tags: 'release' }, async (name) => {
  expect((await interrupt([CLI], name, { times: runs(1, 2), seed: 7 })).problems).toEqual([]);
});

describe('a write to a full disk', () => {
  beforeEach(() => needs(POSIX));
  // The file size limit of the shell, in blocks of 512 or 1,024 bytes, simulates a full disk.
  const limited = (blocks: number, cwd: string, args: string): { readonly exit: number | null; readonly err: string } => {
    const script = `ulimit -f ${blocks}; exec "$@" ${args}`;
    const { status, stderr } = spawnSync('sh', ['-c', script, 'sh', process.execPath, CLI], { cwd, encoding: 'utf8' });
    return { exit: status, err: stderr };
  };

  test.each([
    ['format old.arch', 'old.arch'],
    ['check old.arch --fix-all', 'old.arch'],
    ['diagram old.arch -o old.svg', 'old.svg'],
    ['check shop.arch --baseline old.json --update-baseline', 'old.json'],
  ])('%s keeps the old file', (args, file) => {
    const { cwd } = workspace({ 'shop.arch': SHOP, 'old.arch': 'cache    c\n', 'old.svg': 'old', 'old.json': 'old' });
    const before = readFileSync(path.join(cwd, file), 'utf8');
    const { exit, err } = limited(0, cwd, args);
    expect([exit, err]).toEqual([64, expect.stringContaining(`${file} does not fit`)]);
    expect(readFileSync(path.join(cwd, file), 'utf8')).toBe(before);
    expect(readdirSync(cwd).sort()).toEqual(['old.arch', 'old.json', 'old.svg', 'shop.arch']);
  });

  test('a template with several files leaves no folder', () => {
    const { cwd } = workspace();
    expect(limited(0, cwd, 'new marketplace').err).toContain('marketplace does not fit');
    expect(readdirSync(cwd)).toEqual([]);
  });

  test('a second export completes an interrupted one, also after a change of the design', async () => {
    const { cwd, spandrel } = workspace({ 'shop.arch': SHOP });
    expect(limited(8, cwd, 'export terraform shop.arch -o tf --no-simulate').exit).toBe(64);
    writeFileSync(path.join(cwd, 'shop.arch'), SHOP.replace('replicas: 20', 'replicas: 24'));
    expect(limited(12, cwd, 'export terraform shop.arch -o tf --no-simulate').exit).toBe(64);
    expect(await spandrel('export terraform shop.arch -o tf --no-simulate')).toMatchObject({ exit: 0 });
  });
});
