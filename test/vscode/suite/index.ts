import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Mocha from 'mocha';
import { skipped } from './skips.js';

/** Called by VS Code in its extension host. Rejects when a test failed. */
export async function run(): Promise<void> {
  const mocha = new Mocha({
    ui: 'bdd',
    color: false,
    timeout: 60_000,
    slow: 10_000,
    retries: 1,
    forbidOnly: true,
    grep: process.env.SPANDREL_GREP ?? '',
  });
  // Loading a file registers its suites with the current Mocha instance.
  mocha.suite.emit('pre-require', globalThis, '', mocha);
  await import('./editing.test.js');
  await import('./completion.test.js');
  await import('./navigation.test.js');
  await import('./reading.test.js');
  await import('./changing.test.js');
  await import('./files.test.js');
  await import('./diagram.test.js');
  await import('./simulation.test.js');
  await import('./export.test.js');
  await import('./import.test.js');
  await import('./robustness.test.js');
  await new Promise<void>((resolve, reject) => {
    let passed = 0;
    const errors = new Map<string, string>();
    const flaky: { name: string; error: string }[] = [];
    const runner = mocha.run((failed) => {
      // A skip without a reason is a failure.
      const failures = failed + runner.stats.pending - skipped.length;
      const report = process.env.SPANDREL_REPORT;
      if (report) {
        mkdirSync(path.dirname(report), { recursive: true });
        writeFileSync(report, JSON.stringify({ passed, failed: failures, skipped }));
      }
      if (process.env.SPANDREL_FLAKY) writeFileSync(process.env.SPANDREL_FLAKY, JSON.stringify(flaky));
      if (failures > 0) reject(new Error(`${failures} tests failed.`));
      else resolve();
    });
    runner.on('retry', (test, error) => errors.set(test.fullTitle(), error.message));
    runner.on('pass', (test) => {
      passed++;
      const error = errors.get(test.fullTitle());
      if (error !== undefined) flaky.push({ name: test.fullTitle(), error });
    });
  });
}
