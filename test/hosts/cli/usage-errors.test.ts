import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { MAX_SIZE } from '../../../src/platform/files/read.js';
import { ROOT } from '../../support/bundle.js';
import { symlink } from '../../support/platform.js';
import { workspace } from './run.js';

const SHOP = readFileSync(path.join(ROOT, 'examples/shop.arch'), 'utf8');
const QUEUE = 'users u { rate: 80/s }\napp_server a { time: exponential(10ms) }\nu -> a\n';

describe('invalid input gives one line on standard error', () => {
  const { spandrel, cwd } = workspace({
    'main.arch': QUEUE,
    'binary.arch': new Uint8Array([0x7f, 0x45, 0x4c, 0x46, 0, 1, 2]),
    'latin1.arch': new Uint8Array([0x63, 0xe9, 0x0a]),
    'utf16.arch': Buffer.from(`\ufeff${QUEUE}`, 'utf16le'),
    'bom.arch': `\ufeff${QUEUE}`,
    'large.arch': new Uint8Array(MAX_SIZE + 1).fill(0x20),
    'empty.arch': '',
    'folder/x.arch': QUEUE,
  });

  test.each([
    ['check nope.arch', 'nope.arch does not exist'],
    ['solve folder', 'folder is a directory; name its files, for example folder/*.arch'],
    ['check binary.arch', 'binary.arch is not a text file in UTF-8; save it as UTF-8'],
    ['check latin1.arch', 'latin1.arch is not a text file in UTF-8; save it as UTF-8'],
    ['check large.arch', 'large.arch is larger than 5 MiB, the most that is read'],
    ['solve nope.arch', 'nope.arch does not exist'],
    ['simulate main.arch --scenario x', 'main.arch has no scenario x; it has none'],
    ['simulate main.arch --scenario x --all', "option '--scenario <name>' cannot be used with option '--all'"],
    ['simulate main.arch --duration 5', "option '--duration <time>' argument '5' is invalid. It is a duration such as 30s or 10m."],
    ['simulate main.arch --duration -5s', "option '--duration <time>' argument '-5s' is invalid. It is a duration such as 30s or 10m."],
    [
      'simulate main.arch --replications 0',
      "option '--replications <number>' argument '0' is invalid. It is a whole number from 1 to 1000.",
    ],
    [
      'simulate main.arch --seed 1.5',
      "option '--seed <number>' argument '1.5' is invalid. It is a whole number from 0 to 9007199254740991.",
    ],
    ['simulate main.arch --warmup soon', "option '--warmup <time>' argument 'soon' is invalid. It is a duration such as 30s or 10m."],
    [
      'check main.arch --format xml',
      "option '--format <format>' argument 'xml' is invalid. Allowed choices are text, json, sarif, github.",
    ],
    ['check main.arch --fromat json', "unknown option '--fromat' (Did you mean --format?)"],
    ['check', "missing required argument 'file'"],
    ['chek main.arch', "unknown command 'chek' (Did you mean check?)"],
    ['export terraform main.arch', "required option '-o, --output <folder>' not specified"],
    [
      'new nothing',
      'there is no template nothing; there are first, cached, estimate, assistant, marketplace, shortener, chat, news_feed, ad_clicks, notifications, metrics, storm',
    ],
  ])('%s', async (args, message) => {
    const { exit, out, err } = await spandrel(args);
    expect(err).toBe(`spandrel: ${message}\n`);
    expect([exit, out]).toEqual([64, '']);
  });

  test('a link to itself', async () => {
    symlink('loop.arch', path.join(cwd, 'loop.arch'));
    expect(await spandrel('check loop.arch')).toMatchObject({ exit: 64, out: '', err: 'spandrel: loop.arch is a link to itself\n' });
  });

  test('an empty file, a byte-order mark and UTF-16 are valid input', async () => {
    expect((await spandrel('check empty.arch')).exit).toBe(0);
    expect((await spandrel('check bom.arch')).exit).toBe(0);
    expect((await spandrel('check utf16.arch --format json')).exit).toBe(0);
    expect((await spandrel('solve empty.arch --format json')).exit).toBe(0);
    expect((await spandrel('diagram empty.arch -o -')).out).toContain('Nothing to draw yet');
  });

  test('supports names of JavaScript’s prototypes', async () => {
    const text = 'users constructor { rate: 10/s }\napp_server __proto__ { time: 5ms }\nconstructor -> __proto__\n';
    const { exit, json } = await workspace().spandrel('solve - --format json', text);
    expect(exit).toBe(0);
    expect(Object.keys((json as { components: object }).components)).toEqual(['constructor', '__proto__']);
  });

  test('a truncated file gives errors, wherever it ends', async () => {
    for (let at = 60; at < SHOP.length; at += 431) {
      const { exit } = await workspace().spandrel('check - --format json', SHOP.slice(0, at));
      expect([0, 1]).toContain(exit);
    }
  });

  test('--help starts with the verbs from a sketch to an export, and has each verb in a group', async () => {
    const { out } = await spandrel('--help');
    const [, , , first] = out.split('\n\n');
    expect(first).toMatch(/^From a sketch to an export:\n/);
    expect(first.match(/(?<=^ {2})[a-z]+/gm)).toEqual(['new', 'diagram', 'check', 'solve', 'simulate', 'report', 'export']);
    expect(out).not.toMatch(/^Commands:/m);
  });

  test('--help succeeds', async () => {
    expect((await spandrel('--help')).exit).toBe(0);
    expect((await spandrel('help check')).out).toContain('--max-warnings');
    expect((await spandrel('--version')).out).toMatch(/^\d+\.\d+\.\d+\n$/);
  });
});
