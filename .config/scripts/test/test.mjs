#!/usr/bin/env node
// `npm test`: brings what the tests need, runs everything, and ends with a line `N passed, N failed`.
//   npm test -- unit host   runs these steps alone (and what they need)
//   npm test -- --strict    fails when this machine lacks something that a test needs
import fs from 'node:fs';
import path from 'node:path';
import { checkNode, ensureBuilt, ensureGenerated, ensurePackages } from '../fresh.mjs';
import { ensureBrowser } from '../vscode/browser.mjs';
import { ensureHost, hostIsAvailable } from '../vscode/install.mjs';
import { main, root, run, say, seconds, step as runSetUp, Stop } from '../say.mjs';
import { countsText, countVitest, summaryOf } from './test-counts.mjs';

const results = path.join(root, 'out', 'test');
const report = (name) => path.join(results, `${name}.json`);
const flakyReport = (name) => path.join(results, `${name}.flaky.json`);
const vitest = (config, name) => [
  process.execPath,
  'node_modules/vitest/vitest.mjs',
  'run',
  '-c',
  config,
  '--reporter=default',
  '--reporter=json',
  `--outputFile.json=${report(name)}`,
];
const script = (name) => ['npm', 'run', '--silent', name];

/** Steps that run at the same time. Each can use two cores, so the second one only fills the time in which the first one waits. */
const AT_ONCE = 2;

/**
 * The steps in the order in which they start, the short ones last. `minutes` stops a step that hangs. A step that counts tests has `count`; any
 * other counts as one test.
 */
const STEPS = [
  // Alone: the tests in VS Code install the package that it makes.
  {
    name: 'package',
    title: 'The packaged extension',
    command: [process.execPath, '.config/scripts/release/package.mjs'],
    alone: true,
    minutes: 10,
  },
  {
    name: 'ui',
    title: 'Panels and palette in a real VS Code',
    command: vitest('.config/vitest.ui.config.ts', 'ui'),
    count: countVitest,
    secondRun: true,
    minutes: 30,
    needs: ['browser', 'host'],
  },
  {
    name: 'unit',
    title: 'Unit tests',
    command: vitest('.config/vitest.config.ts', 'unit'),
    count: countVitest,
    minutes: 40,
  },
  {
    name: 'browser',
    title: 'Panels and pages in a browser',
    command: vitest('.config/vitest.config.ts', 'browser'),
    count: countVitest,
    minutes: 30,
    needs: ['browser'],
  },
  {
    name: 'host',
    title: 'In a real VS Code',
    command: script('host'),
    count: (counts) => counts,
    minutes: 20,
    needs: ['browser', 'host'],
  },
  { name: 'proof', title: 'Exports against the real tools', command: script('proof'), count: countVitest, minutes: 40, needs: ['tools'] },
  { name: 'lint', title: 'Rules for the source, and its format', command: script('lint'), minutes: 15 },
  { name: 'types', title: 'TypeScript', command: script('types'), minutes: 10 },
  { name: 'law', title: 'The import law', command: script('law'), minutes: 10 },
  { name: 'dead', title: 'Dead code', command: script('dead'), minutes: 10 },
];

function readReport(name) {
  return fs.existsSync(report(name)) ? JSON.parse(fs.readFileSync(report(name), 'utf8')) : null;
}

/**
 * Runs the files with failed tests once more, each in a new VS Code. A retry of a single test would find the files and results that its
 * first try left. Returns the tests that failed only the first time, or null when one fails again.
 */
async function flakyTests(name, runFiles) {
  const files = readReport(name)?.testResults.filter(({ status }) => status === 'failed') ?? [];
  if (files.length === 0 || (await runFiles(files.map((file) => file.name))).code !== 0) return null;
  return files.flatMap(({ name: file, assertionResults, message }) => {
    const failed = assertionResults.filter(({ status }) => status === 'failed');
    const prefix = path.relative(root, file);
    if (failed.length === 0) return [{ name: prefix, error: message }];
    return failed.map(({ fullName, failureMessages }) => ({ name: `${prefix} > ${fullName}`, error: failureMessages[0] ?? '' }));
  });
}

async function runStep({ name, title, command, count, secondRun, minutes, lacks }) {
  if (lacks) {
    say(`skipped ${title} (${name}): needs ${lacks}`);
    return { name, passed: 0, failed: 0, skipped: [lacks], flaky: [], time: '' };
  }
  for (const file of [report(name), flakyReport(name)]) fs.rmSync(file, { force: true });
  const since = Date.now();
  const [program, ...args] = command;
  const env = {
    ...process.env,
    SPANDREL_STEP: name,
    SPANDREL_REPORT: report(name),
    SPANDREL_FLAKY: flakyReport(name),
    NO_COLOR: '1',
    FORCE_COLOR: '0',
    // The TypeScript compiler, the linter and esbuild are Go programs. They then collect garbage less often.
    GOGC: '400',
  };
  const runFiles = (files) => run(program, [...args, ...files], { env, timeout: minutes * 60_000 });
  const { code, output } = await runFiles([]);
  const written = readReport(name);
  const counted = written && count(written);
  const skipped = counted?.skipped ?? [];
  let { passed, failed } = counted ?? { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1 };
  // A step can fail without a failing test: a file that does not load, a process that ends too early.
  if (code !== 0 && failed === 0) failed = 1;
  if (failed > 0) say(`\n${output.trimEnd()}`);
  const recovered = failed > 0 && secondRun ? await flakyTests(name, runFiles) : null;
  if (recovered) [passed, failed] = [passed + (counted?.failed ?? 0), 0];
  say(
    `${failed > 0 ? 'FAILED' : 'passed'}  ${title} (${name})${counted ? `: ${countsText({ passed, failed, skipped })}` : ''}, ${seconds(since)}`,
  );
  const flaky = recovered ?? (fs.existsSync(flakyReport(name)) ? JSON.parse(fs.readFileSync(flakyReport(name), 'utf8')) : []);
  return { name, passed, failed, skipped, flaky, time: seconds(since) };
}

/** Runs the steps that need the checkout alone, then the others side by side. */
async function runSteps(steps) {
  const done = [];
  const runAll = async (waiting) => {
    while (waiting.length > 0) done.push(await runStep(waiting.shift()));
  };
  await runAll(steps.filter(({ alone }) => alone));
  const others = steps.filter(({ alone }) => !alone);
  await Promise.all(Array.from({ length: AT_ONCE }, () => runAll(others)));
  return done;
}

/** Installs the programs that the steps need. They do not depend on the packages of the project. */
async function install(needs) {
  if (needs.has('host') && hostIsAvailable) await ensureHost();
  if (needs.has('tools'))
    await runSetUp('Installing the tools that check the exports', process.execPath, ['test/export-tools/install.mjs']);
}

await main(async () => {
  const since = Date.now();
  checkNode('tests');
  const wanted = process.argv.slice(2).filter((word) => word !== '--strict');
  const unknown = wanted.filter((name) => !STEPS.some((step) => step.name === name));
  if (unknown.length > 0) throw new Stop(`There is no step ${unknown.join(', ')}; there are ${STEPS.map((step) => step.name).join(', ')}.`);
  const steps = STEPS.filter(({ name }) => wanted.length === 0 || wanted.includes(name));
  const needs = new Set(steps.flatMap((step) => step.needs ?? []));

  const lacking = new Map(hostIsAvailable ? [] : [['host', 'Node 24 for VS Code']]);
  let installed = since;
  const project = async () => {
    await ensurePackages();
    installed = Date.now();
    if (needs.has('browser') && !(await ensureBrowser())) lacking.set('browser', 'Chromium, Chrome or Edge (or CHROMIUM_PATH)');
    await ensureGenerated();
    await ensureBuilt();
  };
  // Both finish before an error is reported, so that no installation is left running.
  for (const { status, reason } of await Promise.allSettled([project(), install(needs)])) if (status === 'rejected') throw reason;
  fs.mkdirSync(results, { recursive: true });

  const done = await runSteps(steps.map((step) => ({ ...step, lacks: step.needs?.map((need) => lacking.get(need)).find(Boolean) })));
  say('');
  for (const step of done) {
    const outcome = step.failed > 0 ? 'FAILED' : step.passed > 0 ? 'passed' : 'skipped';
    say(`${outcome.padEnd(8)}${step.name.padEnd(8)} ${step.time.padStart(8)}  ${countsText(step)}`);
  }
  const flaky = done.flatMap((step) => step.flaky);
  if (flaky.length > 0) say(`\nFlaky tests, which passed only when they were run again: ${String(flaky.length)}`);
  for (const { name, error } of flaky) say(`  ${name}\n    ${error.split('\n')[0]}`);
  say(`\nIn all ${seconds(since)}; ${seconds(installed)} without \`npm ci\`.`);
  const { lines, code } = summaryOf(done, { strict: process.argv.includes('--strict') });
  say(lines.join('\n'));
  return code;
});
