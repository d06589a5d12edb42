import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { build, CLI } from '../../support/built.js';
import { needs, POSIX } from '../../support/platform.js';
import { workspace } from './run.js';

beforeAll(build);
beforeEach(() => needs(POSIX));

const DESIGN = 'users u { rate: 80/s }\napp_server   a { time: exponential(10ms) }\nu -> a\n';
const MESSAGE = 'spandrel: interrupted; nothing was written\n';

/** Functions for a script that sends Ctrl-C at an exact moment. After `compute`, only Ctrl-C can end the program. */
const HOOKS = `
const threads = require('node:worker_threads');
const files = require('node:fs/promises');
if (!threads.isMainThread) return;
let state;
threads.Worker = class extends threads.Worker {
  constructor(file, options) { super(file, options); if (options?.eval) state = options.workerData; }
};
const interrupt = () => { if (state) Atomics.wait(state, 0, 0); process.kill(process.pid, 'SIGINT'); };
const compute = (time) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, time);
const at = (owner, name, pattern, action) => {
  const original = owner[name];
  owner[name] = function (...args) {
    const result = original.apply(this, args);
    if (pattern.test(args.join(' '))) { owner[name] = original; action(); }
    return result;
  };
};
process.stderr.isTTY = true;
`;

function interrupted(args: string, script: string, files: Record<string, string> = {}) {
  const { cwd, spandrel } = workspace({ 'a.arch': DESIGN, 'hooks.cjs': HOOKS + script, 'bin/helm': '', 'tmp/other': '', ...files });
  chmodSync(path.join(cwd, 'bin/helm'), 0o755);
  const { status, signal, stdout, stderr } = spawnSync(process.execPath, ['--require', './hooks.cjs', CLI, ...args.split(' ')], {
    cwd,
    env: { ...process.env, SPANDREL_STORE: 'off', PATH: path.join(cwd, 'bin'), TMPDIR: path.join(cwd, 'tmp') },
    encoding: 'utf8',
    timeout: 120_000,
  });
  // A shell reports both as 130.
  expect(signal === 'SIGINT' ? 130 : status, stderr).toBe(130);
  expect(readdirSync(cwd, { recursive: true }).filter((name) => /\.tmp$|spandrel-render/.test(String(name)))).toEqual([]);
  return { cwd, spandrel, out: stdout, err: stderr };
}

test('ends a verb that computes without a progress bar', () => {
  interrupted('solve a.arch', 'at(process.stdout, "write", /./, () => { interrupt(); compute(); });');
});

test.each([
  ['computes', 'optimize a.arch -o b.arch', 'compute()'],
  ['waits for threads', 'simulate a.arch --duration 10h --replications 20 --format json', ''],
])('removes the progress bar of a verb that %s', (_, args, then) => {
  const { cwd, out, err } = interrupted(args, `at(process.stderr, 'write', /░/, () => { interrupt(); ${then} });`);
  const [bar = '', blanks, message] = err.split('\r').slice(-3);
  expect([out, blanks, message]).toEqual(['', ' '.repeat(bar.length), MESSAGE]);
  expect(existsSync(path.join(cwd, 'b.arch'))).toBe(false);
});

test('completes the current file, and starts no other', () => {
  const { cwd } = interrupted('format a.arch b.arch', 'at(files, "open", /\\.tmp wx/, interrupt);', { 'b.arch': DESIGN });
  expect(readFileSync(path.join(cwd, 'a.arch'), 'utf8')).toBe(DESIGN.replace('   ', ' '));
  expect(readFileSync(path.join(cwd, 'b.arch'), 'utf8')).toBe(DESIGN);
});

test('waits for a slow write after long work, also when npm repeats the signal', () => {
  const script = 'at(files, "open", /\\.tmp wx/, () => { interrupt(); interrupt(); compute(600); interrupt(); });';
  const { cwd, err } = interrupted('sweep a.arch --vary a.replicas=1,2 --format csv -o b.csv', script);
  expect(readFileSync(path.join(cwd, 'b.csv'), 'utf8').trim().split('\n')).toHaveLength(3);
  expect(err).not.toContain('nothing was written');
});

test('completes an export, and releases its lock', async () => {
  const { cwd, spandrel } = interrupted('export terraform a.arch -o cut', 'at(files, "rename", /\\.tf$/, interrupt);');
  await spandrel('export terraform a.arch -o whole');
  const names = (folder: string) => readdirSync(path.join(cwd, folder), { recursive: true, encoding: 'utf8' }).sort();
  expect(names('cut')).toEqual(names('whole'));
});

test('ends the judgement of an export, whose README says so', { tags: 'release' }, () => {
  // Only a simulation has a progress bar.
  const { cwd, err } = interrupted(
    'export terraform a.arch -o tf',
    'at(process.stderr, "write", /░/, () => { interrupt(); compute(); });',
    {
      'a.arch': `${DESIGN}scenario calm { duration: 10s  expect mean(default) < 1s }\n`,
    },
  );
  expect(err).toContain('the files are written');
  expect(err).not.toContain('nothing was written');
  expect(readFileSync(path.join(cwd, 'tf/README.md'), 'utf8')).toContain('was not judged as deployed');
});

test('does not wait for the lock of another export', { tags: 'release' }, () => {
  const lock = { 'tf/.spandrel.lock': JSON.stringify({ machine: hostname(), process: process.pid }) };
  const { cwd } = interrupted('export terraform a.arch -o tf', 'at(files, "link", /\\.lock$/, interrupt);', lock);
  expect(readdirSync(path.join(cwd, 'tf'))).toEqual(['.spandrel.lock']);
});

test('removes the temporary folder of a program that does not end', () => {
  const { cwd, err } = interrupted('import chart --render -o b.arch', '', {
    'bin/helm': '#!/bin/sh\nkill -INT $PPID\nwhile echo; do /bin/sleep 1; done\n',
    'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'chart/templates/web.yaml': 'kind: {{ .Values.kind }}\n',
  });
  expect([err, existsSync(path.join(cwd, 'b.arch'))]).toEqual([MESSAGE, false]);
});
