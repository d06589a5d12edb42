// Runs one step of the tests, and counts its results.
import fs from 'node:fs';
import path from 'node:path';
import { root, run, say, seconds } from '../say.mjs';
import { countsText } from './test-counts.mjs';
import { isTierOfCi } from './test-files.mjs';
import { reportOf } from './test-steps.mjs';

/** Milliseconds after which a step counts as hanging. */
const patienceOf = (tier) => (isTierOfCi(tier) ? 60 : 300) * 60_000;

function readReport(name) {
  return fs.existsSync(reportOf(name)) ? JSON.parse(fs.readFileSync(reportOf(name), 'utf8')) : null;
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

export async function runStep({ name, title, command, count, secondRun, tier, files }, { lacks, verbose }) {
  if (lacks) {
    say(`skipped ${title} (${name}): needs ${lacks}`);
    return { name, passed: 0, failed: 0, skipped: [lacks], flaky: [], time: '' };
  }
  for (const part of ['', '.flaky', '.times']) fs.rmSync(reportOf(name + part), { force: true });
  if (files) fs.writeFileSync(reportOf(`${name}.files`), JSON.stringify(files));
  const since = Date.now();
  const [program, ...args] = command;
  const env = {
    ...process.env,
    SPANDREL_TIER: tier,
    SPANDREL_FILES: files && reportOf(`${name}.files`),
    SPANDREL_STEP: name,
    SPANDREL_REPORT: reportOf(name),
    SPANDREL_FLAKY: reportOf(`${name}.flaky`),
    SPANDREL_TIMES: reportOf(`${name}.times`),
    NO_COLOR: '1',
    FORCE_COLOR: '0',
    // The TypeScript compiler, the linter and esbuild are Go programs. They then collect garbage less often.
    GOGC: '400',
  };
  const runFiles = (filters) => run(program, [...args, ...filters], { env, timeout: patienceOf(tier), show: verbose });
  const { code, output } = await runFiles([]);
  const written = readReport(name);
  const times = readReport(`${name}.times`);
  const counted = written && count(written, tier);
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
  const flaky = recovered ?? readReport(`${name}.flaky`) ?? [];
  return { name, passed, failed, skipped, flaky, times, time: seconds(since) };
}
