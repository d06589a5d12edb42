// Runs designs as local processes, and compares their exported load tests with simulations. docs/internals/testing.md has the command.
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { atLoad } from '../../../src/analysis/capacity/at-load.js';
import { shrunk } from '../../../src/analysis/capacity/shrunk.js';
import { simulateArchitecture } from '../../../src/analysis/simulate.js';
import type { Results } from '../../../src/catalogue/contracts/metrics/results.js';
import { withoutEdge } from '../../../src/features/export/compose/without-edge.js';
import { usersOf } from '../../../src/features/export/k6/load.js';
import { isKind, type Architecture } from '../../../src/model/index.js';
import { design } from '../../features/export/design.js';
import { args, isSmallest, sized } from '../size.mjs';
import { loadTest, type Measured } from './measure.js';
import { checked, passes, RUNS, simulated, valueOf } from './predict.js';

const here = path.dirname(fileURLToPath(import.meta.url));
const CLI = path.join(here, '../../../dist/cli.js');
/** A design with more requests per second is shrunk. */
const MOST_RATE = 60;
/** The loads that are tried for the other side of the limit. */
const SEARCH = { step: 1.15, steps: 12 };

const { values: options, positionals } = parseArgs({
  args,
  allowPositionals: true,
  options: { duration: { type: 'string', default: '24' }, shrink: { type: 'string' }, keep: { type: 'boolean' } },
});
const times = { warmup: 3, duration: Number(options.duration) };
const killedAt = Math.round(times.duration / 3);
const totals = { tests: [] as boolean[], expectations: [] as boolean[], values: [] as boolean[] };

function command(cwd: string, program: string, ...args: string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stdout + stderr}`);
  return stdout;
}

/** The nearest multiple of the load at which nearly all simulations have the other verdict. */
function otherSide(small: Architecture, runs: readonly Results[]): number | undefined {
  const expectations = checked(small).map(({ expectation }) => expectation);
  const unknown = expectations.find(({ subject, metric }) => runs.some((run) => Number.isNaN(valueOf(run, subject ?? '', metric))));
  if (unknown) throw new Error(`A run has too few requests for ${unknown.text}. Raise --duration.`);
  const holds = passes(runs, expectations) > RUNS / 2;
  return Array.from({ length: SEARCH.steps }, (_, index) => SEARCH.step ** ((holds ? 1 : -1) * (index + 1))).find((factor) => {
    const passed = passes(simulated(atLoad(small, factor), times), expectations);
    return holds ? passed <= 1 : passed >= RUNS - 1;
  });
}

function compare(title: string, small: Architecture, measured: Measured, scenario: string | null = null): void {
  const runs = simulated(small, times, scenario);
  const pooled = simulateArchitecture(small, { ...times, scenario, seed: 1, replications: RUNS, explains: false });
  const verdict = (name: string, passed: number, holds: boolean, total: boolean[]): void => {
    total.push(passed > RUNS / 2 === holds);
    console.log(
      `    ${name.padEnd(32)} ${`holds in ${passed} of ${RUNS}`.padEnd(32)} ${holds ? 'holds' : 'fails'}${total.at(-1) ? '' : '  DIFFERS'}`,
    );
  };
  console.log(`  ${title.padEnd(34)} ${'simulated (range)'.padEnd(32)} measured`);
  const thresholds = checked(small);
  verdict(
    'the whole test',
    passes(
      runs,
      thresholds.map(({ expectation }) => expectation),
    ),
    measured.exit === 0,
    totals.tests,
  );
  for (const { expectation, metric, tags, condition } of thresholds) {
    const holds = (name: string, limit: string): boolean => measured.metrics[`${name}{step:100,${tags}}`]?.thresholds?.[limit] === false;
    verdict(expectation.text, passes(runs, [expectation]), holds(metric, condition) && holds('throughput', 'count>0'), totals.expectations);
  }
  for (const { name } of usersOf(small, () => undefined).flatMap(({ flows }) => flows))
    for (const metric of ['p50', 'p99', 'errors'] as const) {
      const text = (value: number): string => (metric === 'errors' ? `${(100 * value).toFixed(1)}%` : `${(1000 * value).toFixed(0)}ms`);
      const all = runs.map((run) => valueOf(run, name, metric));
      const low = Math.min(...all);
      const high = Math.max(...all);
      const value = measured.valueOf(name, metric);
      // A run with few requests has no p99.
      const hasRange = !Number.isNaN(low);
      if (hasRange) totals.values.push(value >= low && value <= high);
      const expected = `${text(valueOf(pooled, name, metric))} (${hasRange ? `${text(low)} to ${text(high)}` : 'too few requests'})`;
      console.log(
        `    ${`${metric}(${name})`.padEnd(32)} ${expected.padEnd(32)} ${text(value)}${hasRange && !totals.values.at(-1) ? '  outside' : ''}`,
      );
    }
  const dropped = measured.metrics.dropped_iterations?.count ?? 0;
  if (dropped > 0) console.log(`    k6 has dropped ${dropped} iterations`);
}

function environmentOf({ components }: Architecture): string {
  const loads = components
    .filter((each) => isKind(each, 'users'))
    .map(
      ({ id, properties: { rate, count } }) =>
        `${id} { ${count === undefined ? `rate: ${Number(rate).toFixed(3)}/s` : `count: ${Number(count)}`} }`,
    );
  return `environment other_side { ${loads.join(' ')} }`;
}

async function bench(file: string, folder: string): Promise<void> {
  const text = readFileSync(file, 'utf8');
  const full = await design(text);
  const rate = usersOf(full, () => undefined).reduce((sum, users) => sum + ('rate' in users ? users.rate : users.count / users.think), 0);
  const shrink = Number(options.shrink ?? Math.ceil(rate / MOST_RATE));
  const small = shrunk(withoutEdge(full), shrink);
  const runs = simulated(small, times);
  const factor = otherSide(small, runs);
  console.log(`\n${path.basename(file)}: ${(rate / shrink).toFixed(0)}/s, shrunk by ${shrink}`);

  writeFileSync(path.join(folder, 'design.arch'), `${text}\n${environmentOf(atLoad(full, factor ?? 1))}\n`);
  const node = (...args: string[]): string => command(folder, process.execPath, ...args);
  const exportTo = (target: string, output: string, ...more: string[]): string =>
    node(CLI, 'export', target, 'design.arch', '-o', output, '--shrink', String(shrink), ...more);
  exportTo('compose', 'system');
  exportTo('k6', 'load');
  exportTo('k6', 'other', '--environment', 'other_side');
  // The other steps need installed programs.
  if (isSmallest) return;
  const standIn = path.join(folder, 'system/stand-in');
  if (existsSync(standIn)) command(standIn, 'npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', '--no-update-notifier');

  const system = (verb: string): string => node('system/local/run.mjs', verb);
  const started = system('start');
  let timer: NodeJS.Timeout | undefined;
  try {
    const [address, ...others] = started.match(/http:\S+/g) ?? [];
    if (address === undefined || others.length > 0) throw new Error('The load test needs a design with one entry.');
    const load = path.join(folder, 'load');
    compare('as written', small, await loadTest(load, 'written', address, times));

    const victim = small.components
      .map(({ id }) => ({ id, pid: new RegExp(`^${id.replaceAll('_', '-')}\\.2 +(\\d+)`, 'm').exec(started)?.[1] }))
      .find(({ pid }) => pid);
    if (victim) {
      const faulty = shrunk(await design(`${text}\nscenario one_killed { at ${killedAt}s: fail ${victim.id}.replica(2) }`), shrink);
      const measured = await loadTest(load, 'killed', address, times, () => {
        timer = setTimeout(() => process.kill(-Number(victim.pid), 'SIGKILL'), 1000 * (times.warmup + killedAt));
      });
      if (!timer) throw new Error('k6 has not logged its start, so no replica was killed.');
      compare(`${victim.id}.2 killed at ${killedAt}s`, withoutEdge(faulty), measured, 'one_killed');
      // A balancer remembers the dead replica.
      system('stop');
      system('start');
    } else console.log('  No program has two replicas, so none is killed.');

    if (factor === undefined) console.log('  No load that was tried changes the verdict.');
    else
      compare(
        `${factor.toFixed(2)} times the load`,
        atLoad(small, factor),
        await loadTest(path.join(folder, 'other'), 'other', address, times),
      );
  } finally {
    clearTimeout(timer);
    system('stop');
  }
  const { verdict, edits } = JSON.parse(
    node(CLI, 'calibrate', 'design.arch', 'load/written.csv', '--shrink', String(shrink), '--format', 'json'),
  );
  console.log(`  calibrate: ${verdict}`);
  for (const { subject, property, before, after } of edits) console.log(`    ${subject}.${property}: ${before ?? 'default'} -> ${after}`);
}

async function main(): Promise<void> {
  // Ctrl+C also ends k6. The processes of the design are then stopped as after any error.
  const interruption = new AbortController();
  process.on('SIGINT', () => interruption.abort());
  const drafts = sized(readdirSync(path.join(here, 'drafts')), ['undersized.arch']).map((name) => path.join(here, 'drafts', name));
  for (const file of positionals.length > 0 ? positionals : drafts) {
    if (interruption.signal.aborted) break;
    const folder = mkdtempSync(path.join(tmpdir(), 'spandrel-stand-ins-'));
    // For root, PostgreSQL runs as another user.
    chmodSync(folder, 0o755);
    try {
      await bench(file, folder);
      if (options.keep) console.log(`  The files are in ${folder}`);
      else rmSync(folder, { recursive: true });
    } catch (error) {
      console.log(`  ${file} FAILED, with its files in ${folder}: ${String(error)}`);
      process.exitCode = 1;
    }
  }
  const count = (all: readonly boolean[]): string => `${all.filter(Boolean).length} of ${all.length}`;
  console.log(
    `\nSame verdict: ${count(totals.tests)} tests, ${count(totals.expectations)} expectations. Within the range: ${count(totals.values)} values.`,
  );
  if (totals.tests.includes(false)) process.exitCode = 1;
}

void main();
