import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { Entry } from '../../../src/base/store.js';
import { CacheFolder } from '../../../src/platform/store/cache-folder.js';
import { memoryStore } from '../../../src/platform/store/memory-store.js';
import { nodeStore } from '../../../src/platform/store/node-store.js';
import { build, CLI } from '../../support/built.js';
import { withStore } from '../../support/store.js';

const newFolder = () => fs.mkdtempSync(path.join(tmpdir(), 'spandrel-store-'));
const runsIn = (folder: string) =>
  fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((name) => (name.endsWith('.run') ? path.join(folder, name) : []));
const VALUE = { bins: new Uint32Array([1, 2]), wait: Infinity, none: null };

function filled() {
  const folder = newFolder();
  const store = nodeStore(folder, 'a');
  store.write(store.digest('run'), VALUE);
  return folder;
}
function readFrom(folder: string, version = 'a') {
  const store = nodeStore(folder, version);
  return store.read(store.digest('run'));
}

test('inputs that JSON would confuse have different entries', () =>
  withStore(() => {
    const inputs = [null, NaN, Infinity, -Infinity, 'Infinity', {}, new Set([1]), new Set([2]), new Map([[1, 2]]), new Map([[1, 3]])];
    for (const [index, input] of inputs.entries()) Entry.of('test', () => input)?.write(index);
    expect(inputs.map((input) => Entry.of('test', () => input)?.read())).toEqual([...inputs.keys()]);
    expect(() => Entry.of('test', () => ({ read: () => 1 }))).toThrow('A function cannot');
  }));

describe('a folder of runs', () => {
  test('serves later processes of the same build only', () => {
    const folder = filled();
    expect(readFrom(folder)).toEqual(VALUE);
    expect(readFrom(folder, 'b')).toBeUndefined();
  });

  test('is empty as a copy, such as a checkout', () => {
    const copy = newFolder();
    fs.cpSync(filled(), copy, { recursive: true, preserveTimestamps: true });
    expect(runsIn(copy)).toHaveLength(1);
    expect(readFrom(copy)).toBeUndefined();
  });

  test('that cannot be written leaves its entries in memory', () => {
    const file = path.join(newFolder(), 'file');
    fs.writeFileSync(file, '');
    const store = nodeStore(file, 'a');
    store.write('key', VALUE);
    expect(store.read('key')).toEqual(VALUE);
  });

  test('ignores a damaged entry', () => {
    const folder = filled();
    const [file] = runsIn(folder);
    const whole = fs.readFileSync(file);
    for (const damaged of [Buffer.from(whole).fill(7, 20, 24), whole.subarray(0, -1), Buffer.of()]) {
      fs.writeFileSync(file, damaged);
      expect(readFrom(folder)).toBeUndefined();
    }
  });

  test('ignores a renamed entry', () => {
    const folder = newFolder();
    const cache = new CacheFolder(folder, '.run', { files: 9, bytes: 99 });
    cache.write('a', Buffer.from('one'));
    fs.copyFileSync(path.join(folder, 'a.run'), path.join(folder, 'b.run'));
    expect([cache.read('a')?.toString(), cache.read('b')]).toEqual(['one', null]);
  });

  test('removes the least recently used entries beyond its bytes, and no other file', () => {
    const folder = newFolder();
    const cache = new CacheFolder(folder, '.run', { files: 9, bytes: 250 });
    fs.writeFileSync(path.join(folder, 'notes.txt'), 'x'.repeat(999));
    for (const [time, name] of ['a', 'b'].entries()) {
      cache.write(name, Buffer.alloc(100));
      fs.utimesSync(path.join(folder, `${name}.run`), time, time);
    }
    cache.read('a');
    cache.write('c', Buffer.alloc(100));
    expect(cache.write('large', Buffer.alloc(251))).toBe(false);
    expect(fs.readdirSync(folder).sort()).toEqual(['a.run', 'c.run', 'notes.txt', 'seal']);
  });
});

test('the store of a browser returns copies, and is bounded', () => {
  const store = memoryStore(250);
  for (const key of ['a', 'b']) store.write(key, new Uint8Array(100));
  (store.read('a') as Uint8Array).fill(1);
  store.write('c', new Uint8Array(100));
  expect(['a', 'b', 'c'].map((key) => store.read(key))).toEqual([new Uint8Array(100), undefined, new Uint8Array(100)]);
});

/** A function that runs the command with a store of its own, and the identities of the stored files. */
async function commandWithStore() {
  await build();
  const cwd = newFolder();
  fs.writeFileSync(path.join(cwd, 'a.arch'), 'users u { rate: 50/s }\napp_server s { time: 10ms }\nu -> s\n');
  const simulate = async (SPANDREL_STORE = '') => {
    const env = { ...process.env, XDG_CACHE_HOME: cwd, SPANDREL_STORE };
    return (await promisify(execFile)(process.execPath, [CLI, 'simulate', 'a.arch', '--duration', '20s', '--format', 'json'], { cwd, env }))
      .stdout;
  };
  return { cwd, simulate, inodes: () => runsIn(cwd).map((file) => fs.statSync(file).ino) };
}

test('the command stores its runs, and prints the same from the store', async () => {
  const { simulate, inodes } = await commandWithStore();
  const expected = await simulate();
  const written = inodes();
  expect(written.length).toBeGreaterThan(6);
  expect(await simulate()).toBe(expected);
  expect(inodes()).toEqual(written);
});

test('the command prints the same without a store, beside another process, and with damaged entries', { tags: 'release' }, async () => {
  const { cwd, simulate } = await commandWithStore();
  const expected = await simulate('off');
  expect(runsIn(cwd)).toEqual([]);
  expect(await Promise.all([simulate(), simulate()])).toEqual([expected, expected]);
  for (const file of runsIn(cwd)) fs.writeFileSync(file, fs.readFileSync(file).fill(7, 20, 24));
  expect(await simulate()).toBe(expected);
});
