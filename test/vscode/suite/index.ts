import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Mocha from 'mocha';
import * as vscode from 'vscode';
import { skipped } from './skips.js';

const FILES = {
  editing: () => import('./editing.test.js'),
  completion: () => import('./completion.test.js'),
  navigation: () => import('./navigation.test.js'),
  reading: () => import('./reading.test.js'),
  changing: () => import('./changing.test.js'),
  files: () => import('./files.test.js'),
  diagram: () => import('./diagram.test.js'),
  simulation: () => import('./simulation.test.js'),
  export: () => import('./export.test.js'),
  import: () => import('./import.test.js'),
  robustness: () => import('./robustness.test.js'),
};

/** Called by VS Code in its extension host. Rejects when a test failed. */
export async function run(): Promise<void> {
  // The explorer would read its folders again after each written file.
  await vscode.commands.executeCommand('workbench.action.closeSidebar');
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
  for (const [name, load] of Object.entries(FILES)) {
    mocha.suite.emit('pre-require', globalThis, `test/vscode/suite/${name}.test.ts`, mocha);
    await load();
  }
  await new Promise<void>((resolve, reject) => {
    let passed = 0;
    const errors = new Map<string, string>();
    const flaky: { name: string; error: string }[] = [];
    const times: Record<string, number> = {};
    let since = performance.now();
    const runner = mocha.run((failed) => {
      // A skip without a reason is a failure.
      const failures = failed + runner.stats.pending - skipped.length;
      const report = process.env.SPANDREL_REPORT;
      if (report) {
        mkdirSync(path.dirname(report), { recursive: true });
        writeFileSync(report, JSON.stringify({ passed, failed: failures, skipped }));
      }
      if (process.env.SPANDREL_FLAKY) writeFileSync(process.env.SPANDREL_FLAKY, JSON.stringify(flaky));
      if (process.env.SPANDREL_TIMES) writeFileSync(process.env.SPANDREL_TIMES, JSON.stringify(times));
      if (failures > 0) reject(new Error(`${failures} tests failed.`));
      else resolve();
    });
    runner.on('suite end', ({ file }) => {
      if (file) times[file] = (times[file] ?? 0) + (performance.now() - since) / 1000;
      since = performance.now();
    });
    runner.on('retry', (test, error) => errors.set(test.fullTitle(), error.message));
    runner.on('pass', (test) => {
      passed++;
      const error = errors.get(test.fullTitle());
      if (error !== undefined) flaky.push({ name: test.fullTitle(), error });
    });
  });
}
