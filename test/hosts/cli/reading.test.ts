import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { MAX_SIZE } from '../../../src/platform/files/read.js';
import { workspace } from './run.js';
import { needs, POSIX, symlink } from '../../support/platform.js';

interface Report {
  readonly findings: readonly {
    readonly file: string;
    readonly message: string;
    readonly line: number;
    readonly fixes: readonly string[];
  }[];
}

describe('check --fix', () => {
  test.each(['fix(1)', 'fix+a', 'fix@a', "fix'a", 'fix,a', 'fix#a%20', 'é'])(
    'fixes %s.arch and files in a directory of that name',
    async (name) => {
      const text = 'sql_database d { public: on  backup: on }\n';
      const { spandrel, cwd } = workspace({ [`${name}/${name}.arch`]: text });
      expect((await spandrel(`check --fix ${name}/${name}.arch`)).err).toContain('1 fix applied');
      expect(readFileSync(path.join(cwd, name, `${name}.arch`), 'utf8')).toBe(text.replace('public: on', 'public: off'));
    },
  );
});

test('standard input is called <stdin>, whatever the name of the working directory', async () => {
  const { spandrel, cwd } = workspace({ 'a (1)/x.arch': '' });
  const { run } = await import('../../../src/hosts/cli/program.js');
  let out = '';
  const stdin = (): Promise<Uint8Array> => Promise.resolve(Buffer.from('cache c { ttl: 250mz }'));
  await run(['check', '-'], {
    cwd: path.join(cwd, 'a (1)'),
    env: {},
    terminal: { out: false, err: false },
    columns: 100,
    manual: null,
    out: (text) => (out += text),
    err: () => undefined,
    stdin,
    onInterrupt: () => () => undefined,
  });
  expect(out).toMatch(/^<stdin>:1:16 +error/);
  expect((await spandrel('solve -', 'cache c { ttl: 250mz }')).err).toContain('<stdin>');
});

describe('an import that cannot be read', () => {
  const messages = async (files: Parameters<typeof workspace>[0], prepare: (cwd: string) => void = () => undefined): Promise<string[]> => {
    const { spandrel, cwd } = workspace(files);
    prepare(cwd);
    const { findings } = (await spandrel('check design/main.arch --format json')).json as Report;
    for (const { fixes } of findings) expect(fixes).toEqual([]);
    return findings.map(({ message }) => message);
  };

  test('reports the limit of 5 MiB', async () => {
    const files = { 'design/main.arch': 'import "./large.arch"\n', 'design/large.arch': new Uint8Array(MAX_SIZE + 1).fill(0x20) };
    expect(await messages(files)).toEqual(['`./large.arch` is larger than 5 MiB, the most that is read']);
  });

  test('reports the limit of 1,000 files in a folder', async () => {
    const parts = Object.fromEntries(Array.from({ length: 1001 }, (_, index) => [`design/parts/${index}.arch`, '']));
    expect(await messages({ 'design/main.arch': 'import "./parts"\n', ...parts })).toEqual([
      '`./parts` contains 1,001 `.arch` files; the limit for one import is 1,000',
    ]);
  });

  test('outside of the allowed directories gives the same message for existing and missing files', async () => {
    const main = 'import "../../a.arch"\nimport "../../none"\nimport "./link.arch"\nimport "./folder"\n';
    const reason =
      'is outside the directory of the design, its repository and the working directory; run spandrel in a directory that contains it';
    const outside = workspace({ 'a.arch': 'cache c', 'folder/b.arch': 'cache d' }).cwd;
    expect(
      await messages({ 'design/main.arch': main }, (cwd) => {
        symlink(path.join(outside, 'a.arch'), path.join(cwd, 'design', 'link.arch'));
        symlink(path.join(outside, 'folder'), path.join(cwd, 'design', 'folder'));
      }),
    ).toEqual(['../../a.arch', '../../none', './link.arch', './folder'].map((each) => `\`${each}\` ${reason}`));
  });

  test('may be a pipe, as a file or in a folder', async () => {
    needs(POSIX);
    const files = { 'design/main.arch': 'import "./parts/pipe.arch"\nimport "./parts"\n', 'design/parts/a.arch': '' };
    const pipe = (cwd: string): unknown => execFileSync('mkfifo', [path.join(cwd, 'design', 'parts', 'pipe.arch')]);
    expect(await messages(files, pipe)).toEqual([
      '`./parts/pipe.arch` is not a regular file',
      '`./parts` contains `pipe.arch`, which is not a regular file',
    ]);
  });

  test('is decoded when it is stored in UTF-16', async () => {
    const files = {
      'design/main.arch': 'import "./a.arch"\ncache c { ttl: 5m  content: d }\n',
      'design/a.arch': Buffer.from('\ufeffdataset d', 'utf16le'),
    };
    expect((await messages(files)).filter((each) => each.includes('`d`'))).toEqual([]);
  });
});

describe('a configuration with a syntax error', () => {
  const files = {
    'main.arch': 'cache c { ttl: 5m }\n',
    '.archrc.json': '{\n  "checks": {\n    "severity": { "cache/no-ttl": "error" "sql/*": "off" }\n  }\n}\n',
  };
  test.each(['check', 'check --fix', 'solve', 'report'])('ends %s with its file, line and column', async (verb) => {
    const { exit, out, err } = await workspace(files).spandrel(`${verb} main.arch`);
    expect([exit, out, err]).toEqual([64, '', 'spandrel: .archrc.json:3:43: Unexpected `"sql/*"`; a comma may be missing before it\n']);
  });

  test('is decoded when it is stored in UTF-16 or with a byte-order mark', async () => {
    const text = '\ufeff{ "checks": { "severity": { "cache/*": "off", }, }, } // ours';
    for (const stored of [Buffer.from(text), Buffer.from(text, 'utf16le')]) {
      const { out } = await workspace({ 'main.arch': 'cache c\n', '.archrc.json': stored }).spandrel('check main.arch');
      expect(out).not.toContain('cache/');
    }
  });
});

test('an architecture without a name is named after its file, also with an ending in capitals', async () => {
  const text = 'users u { rate: 1/s }\nweb_server w\nu -> w\n';
  const { spandrel } = workspace({ 'shop.arch': text, 'SHOP.ARCH': text });
  expect((await spandrel('solve shop.arch --format json')).json).toMatchObject({ architecture: 'shop' });
  expect((await spandrel('solve SHOP.ARCH --format json')).json).toMatchObject({ architecture: 'SHOP' });
});

describe('check of several files, one of which cannot be read', () => {
  const files = { 'a.arch': 'cache c { ttl: 250mz }', 'z.arch': 'users u { rate: 1/s }' };

  test('reports the findings of the others, then the error, and ends with 64', async () => {
    const { spandrel } = workspace(files);
    const { exit, out, err } = await spandrel('check a.arch missing.arch z.arch');
    expect({ exit, out }).toMatchObject({ exit: 64, out: expect.stringContaining('a.arch:1:16') });
    expect(err).toContain('2 files: 1 error');
    expect(err).toContain('spandrel: missing.arch does not exist\n');
  });

  test('writes no baseline, because the findings of that file would be missing', async () => {
    const { spandrel, cwd } = workspace(files);
    expect(await spandrel('check z.arch missing.arch --baseline known.json --update-baseline')).toMatchObject({ exit: 64 });
    expect(existsSync(path.join(cwd, 'known.json'))).toBe(false);
  });
});
