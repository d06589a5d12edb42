import { spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { build, CLI } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { workspace } from './run.js';
import { FULL_DEVICE, needs, POSIX } from '../../support/platform.js';
import { sampled } from '../../support/sample.js';
import { withStore } from '../../support/store.js';
import { nodeStore } from '../../../src/platform/store/node-store.js';

const QUEUE = 'users u { rate: 80/s }\napp_server a { time: exponential(10ms) }\nu -> a\n';
const LOST = `${QUEUE}scenario lost "It dies" {\n  at 20s: fail a for 10s\n  duration: 60s\n  expect availability(default) >= 99%\n}\nexpect utilisation(a) < 90%\n`;
const { cwd, spandrel: command } = workspace({ 'queue.arch': QUEUE, 'lost.arch': LOST, 'shop.arch': '' });

beforeAll(build);

/** Runs a command in this process, where the simulator is loaded and optimised already. */
const inProcess = (args: string, input = ''): ReturnType<typeof command> => withoutThreads(() => command(args, input));

/** Runs the built program, with its threads. */
function spandrel(args: string, input = ''): { exit: number | null; out: string; err: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...args.split(' ')], {
    cwd,
    input,
    encoding: 'utf8',
    timeout: 60_000,
  });
  return { exit: status, out: stdout, err: stderr };
}

interface Coverage {
  readonly result: readonly {
    readonly url: string;
    readonly functions: readonly { readonly ranges: readonly { readonly count: number }[] }[];
  }[];
}

/** The scripts of dist/ that the command loads, by V8's coverage. */
function scriptsRun(args: string): Coverage['result'] {
  const folder = mkdtempSync(path.join(cwd, 'coverage-'));
  const { status } = spawnSync(process.execPath, [CLI, ...args.split(' ')], {
    cwd,
    env: { ...process.env, NODE_V8_COVERAGE: folder },
  });
  expect(status).toBe(0);
  const [report = ''] = readdirSync(folder);
  const { result } = JSON.parse(readFileSync(path.join(folder, report), 'utf8')) as Coverage;
  return result.filter(({ url }) => url.includes('/dist/'));
}

/** Number of functions that the command executes. */
function functionsRun(args: string): number {
  const functions = scriptsRun(args).flatMap((script) => script.functions);
  return functions.filter(({ ranges: [whole] }) => (whole?.count ?? 0) > 0).length;
}

interface Run {
  engine: string;
  scenario: string | null;
  seed: number;
  components: Record<string, { metrics: Record<string, { value: number; ci: [number, number] | null; unit: string }> }>;
  expectations: { text: string; passed: boolean | null; line: number }[];
  timeline: { step: number; series: Record<string, unknown[]> };
  run: { events: number; simulatedSeconds: number; wallSeconds: number; replications: number };
}

describe('recovery strategies', () => {
  test('are compared at the end of `simulate --all`', { tags: 'release' }, async () => {
    const text = readFileSync(path.join(ROOT, 'examples/recovery.arch'), 'utf8');
    const all = (await inProcess('simulate - --all --replications 1 --format json', text)).json as {
      strategies: { strategy: string; rto: { value: number; accuracy: string }; cost: { value: number } }[];
    };
    expect(all.strategies.map(({ strategy }) => strategy)).toEqual(['backup_restore', 'pilot_light', 'warm_standby', 'active_active']);
    expect(all.strategies.every(({ rto }) => rto.accuracy === 'simulated')).toBe(true);
    // Faster strategies cost more.
    const times = all.strategies.map(({ rto }) => rto.value);
    expect([...times].sort((a, b) => b - a)).toEqual(times);
    const costs = all.strategies.map(({ cost }) => cost.value);
    expect([...costs].sort((a, b) => a - b)).toEqual(costs);
  });
});

describe('report', () => {
  const store = nodeStore(null, 'test');
  const report = (options: string) => withStore(() => inProcess(`report queue.arch ${options}`), store);

  test('has metrics for every aspect, with the limiting components and their places in the text', { tags: 'release' }, async () => {
    const { exit, out: text, err } = spandrel('report queue.arch --format json');
    expect([exit, err]).toEqual([0, '']);
    const card = JSON.parse(text) as {
      lines: {
        aspect: string;
        figures: { figure: { method: string } }[];
        heldBackBy: { component: string; file: string; line: number }[];
      }[];
      faults: { fault: string }[];
    };
    expect(card.lines).toHaveLength(7);
    expect(card.lines[0]?.heldBackBy[0]).toMatchObject({ component: 'a', file: 'queue.arch', line: 2 });
    expect(card.faults.map(({ fault }) => fault)).toEqual(['fail a.replica(1)']);
    // The same seed gives exactly the same report, also without threads.
    expect((await report('--format json')).out).toBe(text);
  });

  test('is written as text, Markdown and HTML', { tags: 'release' }, async () => {
    expect((await report('--details --no-search --budget 1')).out).toContain('What holds it back');
    expect((await report('--format markdown --no-search --budget 1')).out).toContain('| fault tolerance |');
    expect((await report('--format html --no-search --budget 1')).out).toMatch(/^<!DOCTYPE html>/);
  });
});

describe('simulate', () => {
  test('agrees with theory within its confidence intervals, and prints the settings of the run', { tags: 'release' }, () => {
    const { exit, out: text, err } = spandrel('simulate queue.arch --duration 20m --seed 7 --format json --quiet');
    expect([exit, err]).toEqual([0, '']);
    const run = JSON.parse(text) as Run;
    expect(run).toMatchObject({ engine: 'simulator', scenario: null, seed: 7, run: { replications: 6 } });
    const { mean, utilisation } = run.components.a?.metrics ?? {};
    // M/M/1 at 80 %: five service times. Three half-widths of the 95 % interval are practically never exceeded.
    const half = ((mean?.ci?.[1] ?? 0) - (mean?.ci?.[0] ?? 0)) / 2;
    expect(half).toBeGreaterThan(0);
    expect(Math.abs((mean?.value ?? 0) - 0.05)).toBeLessThan(3 * half);
    expect(utilisation?.value).toBeGreaterThan(0.78);
    expect(utilisation?.value).toBeLessThan(0.82);
    expect(run.timeline.series['flows.default.p99']?.length).toBeGreaterThan(10);
    expect(run.run.events).toBeGreaterThan(100_000);
  });

  test('gives the same results for the same seed, also with names of JavaScript’s built-in properties, and others for another seed', async () => {
    const text = 'users constructor { rate: 10/s }\napp_server __proto__ { time: 5ms }\nconstructor -> __proto__\n';
    const args = (seed: number): string => `simulate - --duration 10s --replications 2 --seed ${seed} --format json --quiet`;
    const { exit, out, err } = spandrel(args(7), text);
    expect([exit, err]).toEqual([0, '']);
    const { components, ...run } = JSON.parse(out) as Run;
    expect(run).toMatchObject({ engine: 'simulator', scenario: null, seed: 7 });
    expect(Object.keys(components)).toEqual(['constructor', '__proto__']);
    expect(((await inProcess(args(7), text)).json as Run).components).toEqual(components);
    expect(((await inProcess(args(2), text)).json as Run).components).not.toEqual(components);
  });

  test('lists the likely ranges of a guess after the confidence intervals', async () => {
    const args = 'simulate - --duration 20s --replications 2 --details';
    const guess = QUEUE.replace('time: exponential(10ms)', 'workload: page  replicas: 50');
    expect((await inProcess(args, guess)).out).toMatch(/ms ± [\s\S]*\nLikely ranges[\s\S]*\n +a +[\d.]+ to [\d.]+%/);
    const large = guess + Array.from({ length: 9 }, (_, index) => `app_server other${index}\n`).join('');
    for (const text of [QUEUE, large]) expect((await inProcess(args, text)).out.match(/^(?:Flows|Likely)/gm)).toEqual(['Flows']);
  });

  test('fails when an expectation fails', async () => {
    const { exit, out: text } = await inProcess('simulate lost.arch --scenario lost --replications 2');
    expect(exit).toBe(2);
    expect(text).toMatch(/✗ +availability\(default\) >= 99% +\d/);
  });

  test('runs all scenarios with --all', async () => {
    const { exit, out: text } = await inProcess('simulate lost.arch --all --replications 2 --format json');
    expect(exit).toBe(2);
    const { runs } = JSON.parse(text) as { runs: Run[] };
    expect(runs.map(({ scenario }) => scenario)).toEqual([null, 'lost']);
    expect(runs.map(({ expectations }) => expectations.map(({ passed }) => passed))).toEqual([[true], [false]]);
  });

  test('excludes the requested warm-up', async () => {
    const seconds = async (warmup: string): Promise<number> =>
      (
        (await inProcess(`simulate queue.arch --duration 30s --replications 2 --warmup ${warmup} --format json`)).json as {
          run: { warmupSeconds: number };
        }
      ).run.warmupSeconds;
    expect([await seconds('0'), await seconds('0s'), await seconds('7s')]).toEqual([0, 0, 7]);
  });

  test('an option with its default written out changes nothing', { tags: 'release' }, async () => {
    const figures = async (args: string): Promise<unknown> => {
      const { run, ...rest } = (await inProcess(`simulate - --format json${args}`, QUEUE.replace('80/s', '2/s'))).json as Run;
      return { ...rest, run: { ...run, wallSeconds: 0 } };
    };
    expect(await figures(' --warmup auto --seed 1 --replications 6')).toEqual(await figures(''));
  });

  test('writes a JUnit report', async () => {
    const { out: text } = await inProcess('simulate lost.arch --all --replications 2 --format junit');
    expect(text).toContain('<testsuites name="spandrel" tests="2" failures="1" skipped="0">');
    expect(text).toContain('name="availability(default) &gt;= 99%"');
  });
});

describe('the process', () => {
  test('reads standard input and writes only the results to standard output', () => {
    const { exit, out: text } = spandrel('solve - --format json', QUEUE);
    expect(exit).toBe(0);
    expect(JSON.parse(text)).toMatchObject({ engine: 'solver' });
  });

  test('rejects standard input above the size limit', { tags: 'release' }, () => {
    const { exit, err } = spandrel('check -', ' '.repeat(6 * 2 ** 20));
    expect(exit).toBe(64);
    expect(err).toBe('spandrel: <stdin> is larger than 5 MiB, the most that is read\n');
  });

  test('does not overwrite the file behind standard input', () => {
    const file = path.join(cwd, 'queue.arch');
    const before = readFileSync(file, 'utf8');
    const input = openSync(file, 'r');
    const args = [CLI, 'sweep', '-', '--vary', 'a.replicas=1,2', '-o', file];
    const { stderr } = spawnSync(process.execPath, args, { cwd, stdio: [input], encoding: 'utf8' });
    closeSync(input);
    expect([stderr, readFileSync(file, 'utf8')]).toEqual([expect.stringContaining('the same file as the input <stdin>'), before]);
  });

  test('rejects a device without an end', () => {
    needs(POSIX);
    expect(spandrel('check /dev/zero')).toMatchObject({
      exit: 64,
      err: 'spandrel: /dev/zero is larger than 5 MiB, the most that is read\n',
    });
  });

  test('prints no error when the reader closes the pipe early', { tags: 'release' }, () => {
    needs(POSIX);
    const { stderr, status } = spawnSync('sh', ['-c', `"${process.execPath}" "${CLI}" kinds --format json | head -c 10`], {
      cwd,
      encoding: 'utf8',
    });
    expect([stderr, status]).toEqual(['', 0]);
  });

  test('keeps its exit code when the reader closes the pipe early', { tags: 'release' }, () => {
    needs(POSIX);
    const lines = 'cache c { ttl: 250mz }\n'.repeat(3000);
    const script = `{ "${process.execPath}" "${CLI}" check - ; echo $? >&3; } 3>&2 2>/dev/null | head -1`;
    const { stderr } = spawnSync('sh', ['-c', script], { cwd, input: lines, encoding: 'utf8' });
    expect(stderr).toBe('1\n');
  });

  test('keeps its results and exit code when standard error is closed', () => {
    needs(POSIX);
    const shell = (pipeline: string): { stdout: string; status: number | null } =>
      spawnSync('sh', ['-c', pipeline.replace('spandrel', `"${process.execPath}" "${CLI}"`)], { cwd, encoding: 'utf8' });
    expect(shell('{ { spandrel solve - --format json 2>&1 >&4; echo $? >&3; } | true; } 3>&1 4>/dev/null <queue.arch').stdout).toBe('0\n');
  });

  /** Runs a command of the shell, in which `spandrel` is the built program. */
  const inShell = (script: string): [exit: number | null, err: string] => {
    const command = script.replace('spandrel', `exec "${process.execPath}" "${CLI}"`);
    const { status, stderr } = spawnSync('sh', ['-c', command], { cwd, encoding: 'utf8', timeout: 60_000 });
    return [status, stderr];
  };

  const WRITERS = ['solve queue.arch', 'sweep queue.arch --vary a.replicas=1,2'];
  test.each(['--help', 'solve queue.arch --watch', ...sampled('verbs on a full disk', WRITERS, 1)])(
    'reports a full disk for the output of %s',
    (args) => {
      needs(FULL_DEVICE);
      expect(inShell(`spandrel ${args} > /dev/full`)).toEqual([64, 'spandrel: the output does not fit: the disk is full\n']);
    },
  );

  test('reports output of which only a part fits into its file', () => {
    needs(POSIX);
    expect(inShell('ulimit -f 1; spandrel --help > help.txt')).toEqual([
      64,
      'spandrel: the output does not fit: the limit for the size of a file is reached\n',
    ]);
  });

  test('keeps its exit code when messages cannot be written', () => {
    needs(FULL_DEVICE);
    expect(inShell('spandrel no-such-verb 2> /dev/full')).toEqual([64, '']);
  });

  test(
    'loads neither the parser nor the simulator for --help, and executes far fewer functions than for a check',
    { tags: 'release' },
    () => {
      expect(functionsRun('--help')).toBeLessThan(functionsRun('check queue.arch') / 4);
    },
  );

  test('loads neither the language server protocol nor the reader of baselines for a check', { tags: 'release' }, () => {
    const texts = scriptsRun('check queue.arch').map(({ url }) => readFileSync(new URL(url), 'utf8'));
    const marks = ['lb/no-health-check', 'textDocument/didOpen', 'is not a baseline'];
    expect(marks.filter((mark) => texts.some((text) => text.includes(mark)))).toEqual(['lb/no-health-check']);
  });

  test('compiles no module of Node for a check', { tags: 'release' }, () => {
    const env = { ...process.env, NODE_OPTIONS: '', NODE_DEBUG_NATIVE: 'CODE_CACHE' };
    const { stderr } = spawnSync(process.execPath, [CLI, 'check', 'queue.arch'], { cwd, env, encoding: 'utf8' });
    expect(stderr).toContain('no errors');
    expect(stderr.match(/^Code cache of .* is rejected/gm)).toBeNull();
  });
});
