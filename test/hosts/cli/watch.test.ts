import fs, { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Host } from '../../../src/hosts/cli/host.js';
import { run } from '../../../src/hosts/cli/program.js';
import { WorkerPool } from '../../../src/platform/workers/worker-pool.js';
import { workspace } from './run.js';

const SOUND = 'users u { rate: 80/s }\napp_server a { time: exponential(10ms) }\nu -> a\n';

/** Runs a command with `--watch` in this process. `next` resolves with the output of the next run. */
function watching(cwd: string, args: string, terminal = false) {
  let text = '';
  const listeners = new Set<() => void>();
  let wake = (): void => undefined;
  const runs: string[] = [];
  const write = (piece: string): void => {
    text += piece;
    if (!text.endsWith('Press Ctrl-C to stop.\n')) return;
    runs.push(text);
    text = '';
    wake();
  };
  const host: Host = {
    cwd,
    env: {},
    terminal: { out: terminal, err: terminal },
    columns: 100,
    manual: null,
    out: write,
    err: write,
    stdin: () => Promise.resolve(new Uint8Array()),
    onInterrupt: (listener) => {
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
      };
    },
  };
  const exit = run(args.split(' '), host);
  return {
    exit,
    printed: (): string => text,
    next: async (): Promise<string> => {
      while (runs.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      return runs.shift() ?? '';
    },
    stop: (): Promise<number> => {
      for (const listener of listeners) listener();
      return exit;
    },
  };
}

/** Returns a function that gives the first watcher of a folder from now on. */
function spyOnWatchers(): () => fs.FSWatcher {
  const watchFolder = vi.spyOn(fs, 'watch');
  syncBuiltinESMExports();
  onTestFinished(() => {
    watchFolder.mockRestore();
    syncBuiltinESMExports();
  });
  return () => watchFolder.mock.results[0]?.value as fs.FSWatcher;
}

describe('--watch', () => {
  let stop: () => Promise<unknown> = () => Promise.resolve();
  afterEach(() => stop());

  test('leaves a long scenario of solve when the file changes', async () => {
    const { cwd } = workspace({ 'main.arch': `${SOUND}scenario long { duration: 10h  at 1h: slow a by 1.1x  expect errors(a) < 1% }\n` });
    // The thread never answers, and ends only when it is cancelled.
    const spies = [
      vi.spyOn(WorkerPool.prototype, 'prepare').mockImplementation(() => undefined),
      vi.spyOn(WorkerPool.prototype, 'run').mockImplementation(
        (_job, _onProgress, signal) =>
          new Promise((resolve) => {
            signal?.addEventListener('abort', () => {
              resolve({ type: 'cancelled' });
            });
          }),
      ),
    ];
    onTestFinished(() => {
      for (const spy of spies) spy.mockRestore();
    });
    const command = watching(cwd, 'solve main.arch --watch');
    stop = command.stop;
    await expect.poll(() => spies[1]).toHaveBeenCalled();
    expect(command.printed()).toMatch(/Metrics.*80\/s/s);
    writeFileSync(path.join(cwd, 'main.arch'), SOUND.replace('80/s', '40/s'));
    const output = await command.next();
    expect(output).toContain('40/s');
    expect(output).not.toContain('interrupted');
  });

  test('runs again when the file, an import, a CSV file or the configuration changes', async () => {
    const { cwd } = workspace({
      'main.arch': 'import "./parts/a.arch"\nusers u { rate: 80/s }\nu -> a\n',
      'parts/a.arch': 'app_server a { time: empirical("./times.csv") }\n',
      'parts/times.csv': '10ms\n12ms\n',
    });
    const watch = watching(cwd, 'check main.arch --watch --format json');
    stop = watch.stop;
    expect(await watch.next()).not.toContain('"severity": "error"');
    writeFileSync(path.join(cwd, 'main.arch'), 'import "./parts/a.arch"\nusers u { rate: 80/s }\nu -> b\n');
    expect(await watch.next()).toContain('"file": "main.arch"');
    writeFileSync(path.join(cwd, 'main.arch'), 'import "./parts/a.arch"\nusers u { rate: 80/s }\nu -> a\n');
    expect(await watch.next()).not.toContain('"severity": "error"');
    writeFileSync(path.join(cwd, 'parts', 'times.csv'), 'ten\n');
    expect(await watch.next()).toContain('"severity": "error"');
    writeFileSync(path.join(cwd, 'parts', 'times.csv'), '11ms\n');
    expect(await watch.next()).not.toContain('"severity": "error"');
    writeFileSync(path.join(cwd, 'parts', 'a.arch'), 'app_server a { timmme: 10ms }\n');
    expect(await watch.next()).toContain('unknown-property');
    writeFileSync(path.join(cwd, '.archrc.json'), '{ "checks": ');
    expect(await watch.next()).toContain('.archrc.json');
    expect(await watch.stop()).toBe(130);
  });

  test('keeps its environment and its settings, also while the file lacks them', async () => {
    const text = 'let n = 1\napp_server a { replicas: n }\nenvironment staging {}\n';
    const { cwd } = workspace({ 'main.arch': SOUND });
    const watch = watching(cwd, 'solve main.arch --watch --environment staging --set n=3');
    stop = watch.stop;
    expect(await watch.next()).toContain('spandrel: main.arch: ');
    writeFileSync(path.join(cwd, 'main.arch'), text);
    expect(await watch.next()).toContain('main (environment staging, n = 3)');
  });

  test('continues after the file, or its folder, was deleted and created again', async () => {
    const { cwd } = workspace({ 'design/main.arch': SOUND });
    const file = path.join(cwd, 'design', 'main.arch');
    const watch = watching(cwd, 'solve design/main.arch -w');
    stop = watch.stop;
    expect(await watch.next()).toContain('80/s');
    // Editors save a file by replacing it with a new one.
    writeFileSync(`${file}~`, SOUND.replace('80/s', '70/s'));
    renameSync(`${file}~`, file);
    expect(await watch.next()).toContain('70/s');
    rmSync(file);
    expect(await watch.next()).toContain('design/main.arch does not exist');
    rmSync(path.dirname(file), { recursive: true });
    expect(await watch.next()).toContain('does not exist');
    mkdirSync(path.dirname(file));
    writeFileSync(file, SOUND.replace('80/s', '60/s'));
    let last = '';
    while (!last.includes('60/s')) last = await watch.next();
  });

  test('closes the watcher and runs again when Windows reports a deleted folder by its absolute path', async () => {
    const firstWatcher = spyOnWatchers();
    const { cwd } = workspace({ 'main.arch': SOUND });
    const watch = watching(cwd, 'solve main.arch -w');
    stop = watch.stop;
    await watch.next();
    const watcher = firstWatcher();
    const close = vi.spyOn(watcher, 'close');
    watcher.emit('change', 'rename', path.toNamespacedPath(cwd));
    expect(close).toHaveBeenCalled();
    expect(await watch.next()).toContain('80/s');
  });

  test('a picture that is written beside the file does not start a run', async () => {
    const { cwd } = workspace({ 'main.arch': SOUND });
    const written = new Set<string | null>();
    const own = fs.watch(cwd, (_, name) => written.add(name));
    onTestFinished(() => own.close());
    const firstWatcher = spyOnWatchers();
    const watch = watching(cwd, 'diagram main.arch -o main.svg --watch');
    stop = watch.stop;
    expect(await watch.next()).toContain('main.svg: 2 components');
    await expect.poll(() => written).toContain('main.svg');
    // A change that counts starts the timer of the next run.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    for (const name of written.difference(new Set(['main.arch']))) firstWatcher().emit('change', 'rename', name);
    expect(vi.getTimerCount()).toBe(0);
    firstWatcher().emit('change', 'change', 'main.arch');
    expect(vi.getTimerCount()).toBe(1);
  });

  test('clears the screen only in a terminal', async () => {
    const { cwd } = workspace({ 'main.arch': SOUND });
    for (const terminal of [true, false]) {
      const watch = watching(cwd, 'check main.arch --no-color --watch', terminal);
      stop = watch.stop;
      expect((await watch.next()).includes('\u001b[2J')).toBe(terminal);
      await watch.stop();
    }
  });

  test('rejects standard input', async () => {
    expect(await watching(workspace().cwd, 'check - --watch').exit).toBe(64);
  });
});
