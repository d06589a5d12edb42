#!/usr/bin/env node
// `npm test`: brings what the tests need, runs them, and ends with a line `N passed, N failed`.
//   npm test -- unit api    runs these steps alone (and what they need)
//   --slow, --release, --affected   choose the tier of `npm run test:slow`, `test:release` or `test:affected`
//   --since REVISION        the base of the diff for --affected; `main` by default
//   --list                  prints the steps and their files, and runs nothing
//   --verbose               prints the output of each step while it runs
//   --strict                fails when this machine lacks something that a test needs
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { checkNode, ensureGenerated, ensurePackages } from '../fresh.mjs';
import { main, say, seconds, Stop } from '../say.mjs';
import { runStep } from './run-step.mjs';
import { useFreshCache } from './temporary-folder.mjs';
import { countsText, summaryOf } from './test-counts.mjs';
import { provideNeeds } from './test-needs.mjs';
import { REPORTS, stepsOfTier } from './test-steps.mjs';
import { writeProfile } from './test-times.mjs';

/** Steps that run at the same time. Each can use two cores, so the second one only fills the time in which the first one waits. */
const AT_ONCE = 2;

const TIERS = ['slow', 'release', 'affected'];

function readOptions() {
  const flags = [...TIERS, 'list', 'verbose', 'strict'].map((name) => [name, { type: 'boolean' }]);
  try {
    const { values, positionals } = parseArgs({
      options: { ...Object.fromEntries(flags), since: { type: 'string' } },
      allowPositionals: true,
    });
    if (values.since !== undefined && !values.affected) throw new Error('--since belongs to `npm run test:affected`.');
    return { ...values, tier: TIERS.find((name) => values[name]) ?? 'main', names: positionals };
  } catch (error) {
    throw new Stop(error.message);
  }
}

async function chooseSteps({ tier, names, since = 'main' }) {
  if (tier !== 'affected') return stepsOfTier(tier, names);
  // This module needs the installed packages.
  const { stepsOfDiff } = await import('./affected/steps.mjs');
  return await stepsOfDiff(since, names);
}

async function runInLanes(steps, runOne) {
  const waiting = [...steps];
  const started = new Map();
  const runAll = async () => {
    while (waiting.length > 0) {
      const step = waiting.shift();
      const result = Promise.resolve(started.get(step.after)).then(() => runOne(step));
      started.set(step.name, result);
      await result;
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, runAll));
  return await Promise.all(started.values());
}

function printSteps(steps, { list }) {
  if (list) for (const { name, files = [] } of steps) for (const file of files) say(`${name.padEnd(8)} ${file}`);
  for (const { name, title, files } of steps) say(`${name.padEnd(8)} ${title}${files ? `: ${files.length} of the test files` : ''}`);
}

await main(async () => {
  const since = Date.now();
  checkNode();
  const options = readOptions();
  await ensurePackages();
  await ensureGenerated();
  const steps = await chooseSteps(options);
  printSteps(steps, options);
  if (options.list) return 0;
  const lacking = await provideNeeds(steps);
  fs.mkdirSync(REPORTS, { recursive: true });
  useFreshCache();
  const installed = Date.now();

  const lackOf = (step) => step.needs?.map((need) => lacking.get(need)).find(Boolean);
  const done = await runInLanes(steps, (step) => runStep(step, { lacks: lackOf(step), verbose: options.verbose }));
  say('');
  for (const step of done) {
    const outcome = step.failed > 0 ? 'FAILED' : step.passed > 0 ? 'passed' : 'skipped';
    say(`${outcome.padEnd(8)}${step.name.padEnd(8)} ${step.time.padStart(8)}  ${countsText(step)}`);
  }
  say(`\nIn all ${seconds(since)}; ${seconds(installed)} after the installation and the build.`);
  for (const line of writeProfile(done, path.join(REPORTS, `times-${options.tier}.txt`))) say(line);
  const { lines, code } = summaryOf(done, options);
  say(lines.join('\n'));
  return code;
});
