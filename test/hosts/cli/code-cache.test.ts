import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { cacheFolder, CodeCache } from '../../../src/hosts/cli/code-cache.js';
import { bundle, bundleFolder } from '../../support/bundle.js';
import { needs, POSIX } from '../../support/platform.js';

const temporary = mkdtempSync(path.join(tmpdir(), 'spandrel-code-'));
const folder = path.join(temporary, 'cache');
const code = new Map([['a.cjs', new Uint8Array([1, 2, 3])]]);
const files = (place = folder): string[] => readdirSync(place).flatMap((name) => (name.endsWith('.code') ? path.join(place, name) : []));

beforeEach(() => {
  rmSync(folder, { recursive: true, force: true });
});
afterAll(() => {
  rmSync(temporary, { recursive: true, force: true });
});

describe('the directory of the code cache', () => {
  test.each([
    ['linux', { XDG_CACHE_HOME: '/cache' }, '/home/ada', '/cache/spandrel'],
    ['linux', { XDG_CACHE_HOME: 'relative' }, '/home/ada', '/home/ada/.cache/spandrel'],
    ['darwin', {}, '/Users/ada', '/Users/ada/Library/Caches/spandrel'],
    ['linux', {}, '', null],
    ['win32', {}, 'C:\\Users\\ada', null],
    ['linux', { NODE_DISABLE_COMPILE_CACHE: '1' }, '/home/ada', null],
    ['linux', { NODE_V8_COVERAGE: 'coverage' }, '/home/ada', null],
  ])('on %s with %j and the home %j', (platform, env, home, expected) => {
    expect(cacheFolder(env, platform, home)).toBe(expected && path.normalize(expected));
  });
});

describe('a file of compiled code', () => {
  test('returns the stored code, with access only for the current user', () => {
    new CodeCache(folder, 'check').write(code);
    expect(new CodeCache(folder, 'check').read()).toEqual(code);
    expect(new CodeCache(folder, 'solve').read().size).toBe(0);
    if (process.platform !== 'win32') expect(files().map((file) => statSync(file).mode & 0o777)).toEqual([0o600]);
  });

  test('is ignored when it is damaged or truncated', () => {
    const cache = new CodeCache(folder, 'check');
    cache.write(code);
    const [file = ''] = files();
    const data = readFileSync(file);
    for (let at = 0; at < data.length; at++) {
      const damaged = Buffer.from(data);
      damaged[at] = (damaged[at] ?? 0) ^ 1;
      writeFileSync(file, damaged);
      expect(cache.read().size, `byte ${at}`).toBe(0);
      writeFileSync(file, data.subarray(0, at));
      expect(cache.read().size, `${at} bytes`).toBe(0);
    }
  });

  test('of another user is ignored', () => {
    needs(POSIX);
    const cache = new CodeCache(folder, 'check');
    cache.write(code);
    const own = process.getuid?.() ?? 0;
    const user = vi.spyOn(process, 'getuid').mockReturnValue(own + 1);
    expect(cache.read().size).toBe(0);
    user.mockRestore();
    expect(cache.read()).toEqual(code);
  });

  test('is not written when the directory is read-only', () => {
    writeFileSync(folder, 'a file in place of the folder');
    const cache = new CodeCache(folder, 'check');
    cache.write(code);
    expect(cache.read().size).toBe(0);
  });

  test('removes the oldest files when the cache is full', () => {
    for (let index = 0; index < 20; index++) {
      new CodeCache(folder, `verb${index}`).write(code);
      for (const file of files()) if (file.includes(`verb${index}-`)) utimesSync(file, index, index);
    }
    expect(files()).toHaveLength(16);
    expect(new CodeCache(folder, 'verb19').read()).toEqual(code);
    expect(new CodeCache(folder, 'verb0').read().size).toBe(0);
  });
});

describe('modules with cached code', () => {
  const out = bundleFolder();
  const loader = path.join(out.path, 'modules.js');
  const entry = path.join(temporary, 'entry.cjs');
  beforeAll(async () => {
    await bundle('src/hosts/cli/modules.ts', loader);
    writeFileSync(entry, 'exports.greet=()=>require("./other.cjs").name+require("node:path").sep.length');
    writeFileSync(path.join(temporary, 'other.cjs'), 'exports.name="hello "');
  }, 60_000);
  afterAll(() => {
    out.remove();
  });

  function run(): string {
    const [from, url] = [loader, entry].map((file) => JSON.stringify(pathToFileURL(file).href));
    const script = `const { loadCached } = await import(${from}); console.log(loadCached(new URL(${url})).greet());`;
    const env = { PATH: process.env.PATH, XDG_CACHE_HOME: temporary, HOME: temporary, LOCALAPPDATA: temporary };
    const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { env, encoding: 'utf8' });
    return stdout + stderr;
  }

  test('run the same without a cache, with one, and with a damaged one', () => {
    const cached = path.join(temporary, 'spandrel');
    const whole = (): Buffer[] => files(cached).map((file) => readFileSync(file));
    expect(run()).toBe('hello 1\n');
    const [written] = whole();
    expect(written?.length).toBeGreaterThan(100);
    expect(run()).toBe('hello 1\n');
    expect(whole()).toEqual([written]);
    for (const name of readdirSync(cached)) writeFileSync(path.join(cached, name), 'damaged');
    expect(run()).toBe('hello 1\n');
    expect(whole()[0]?.length).toBeGreaterThan(100);
  });
});
