// The counts of `npm test`: `passed` and `failed` are numbers, and `skipped` has the missing requirement of each skipped test.
import { isTierOfCi } from './test-files.mjs';

/** Counts Vitest's JSON report. A test that was skipped without naming its need (test/support/platform.ts) counts as failed. */
export function countVitest({ testResults }, tier) {
  const isLeftOut = ({ status, tags }) => status === 'skipped' && isTierOfCi(tier) && tags.includes('release');
  const tests = testResults.flatMap((file) => file.assertionResults).filter((each) => !isLeftOut(each));
  const others = tests.filter(({ status }) => status !== 'passed');
  const skipped = others.flatMap(({ status, meta }) => (status === 'skipped' && meta?.needs ? [meta.needs] : []));
  return { passed: tests.length - others.length, failed: others.length - skipped.length, skipped };
}

/** `3 passed, 0 failed`, with `, 2 skipped` when there are any. */
export function countsText({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`;
}

/** The last lines of a run, and its exit code. With `strict`, a skipped test fails the run. */
export function summaryOf(steps, { strict }) {
  const sum = (key) => steps.reduce((total, step) => total + (step[key] ?? 0), 0);
  const all = { passed: sum('passed'), failed: sum('failed'), skipped: steps.flatMap((step) => step.skipped) };
  const lines = steps.flatMap(({ name, skipped }) =>
    [...new Set(skipped)].map((need) => `Skipped in ${name}: ${skipped.filter((each) => each === need).length}, for lack of ${need}`),
  );
  const flaky = steps.flatMap((step) => step.flaky ?? []);
  lines.push(`Tests that passed only when they were run again: ${flaky.length}`);
  lines.push(...flaky.map(({ name, error }) => `  ${name}: ${error.split('\n')[0]}`));
  const isIncomplete = strict && all.skipped.length > 0;
  if (isIncomplete) lines.push('With --strict, a skipped test fails the run.');
  return { lines: [...lines, countsText(all)], code: all.failed > 0 || isIncomplete ? 1 : 0 };
}
