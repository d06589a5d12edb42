#!/usr/bin/env node
// Runs the suite in a real VS Code. By default this is the browser-based VS Code of .config/scripts/vscode; with
// VSCODE_DOWNLOAD=1 a downloaded desktop VS Code; with VSCODE_EXECUTABLE another installation. An argument selects tests by name.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { runTests, TestRunFailedError } from '@vscode/test-electron';
import * as esbuild from 'esbuild';
import { QUIET_SETTINGS } from '../../.config/scripts/vscode/server.mjs';
import { TEST_SETTINGS } from '../../.config/scripts/vscode/test-profile.mjs';
import { root, run } from '../../.config/scripts/say.mjs';
import { useFreshCache } from '../../.config/scripts/test/temporary-folder.mjs';

/** The tests ask the providers themselves. Each opened editor would also ask them, and draw their answers. */
const UNDECORATED = {
  'editor.codeLens': false,
  'editor.inlayHints.enabled': 'off',
  'editor.lightbulb.enabled': 'off',
  'editor.occurrencesHighlight': 'off',
  'editor.colorDecorators': false,
  'editor.links': false,
  'problems.decorations.enabled': false,
  'workbench.statusBar.visible': false,
  'workbench.activityBar.location': 'hidden',
};

const out = path.join(root, 'out', 'host');
await esbuild.build({
  entryPoints: [path.join(root, 'test/vscode/suite/index.ts')],
  outfile: path.join(out, 'index.cjs'),
  bundle: true,
  platform: 'node',
  target: 'node22',
  format: 'cjs',
  external: ['vscode', 'mocha'],
  sourcemap: 'inline',
  logLevel: 'warning',
});

// The tests change files, so they use a copy of the examples.
const temporary = fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-tests-'));
const workspace = path.join(temporary, 'workspace');
fs.cpSync(path.join(root, 'examples'), workspace, { recursive: true });
const settings = path.join(temporary, 'user-data', 'User', 'settings.json');
fs.mkdirSync(path.dirname(settings), { recursive: true });
fs.writeFileSync(settings, JSON.stringify({ ...QUIET_SETTINGS, ...TEST_SETTINGS, ...UNDECORATED, 'files.autoSave': 'off' }));

const extensionTestsPath = path.join(out, 'index.cjs');
const launchArgs = [workspace, '--disable-extensions', `--user-data-dir=${path.join(temporary, 'user-data')}`];
process.env.SPANDREL_REPORT ??= path.join(out, 'report.json');
process.env.SPANDREL_FLAKY ??= path.join(out, 'flaky.json');
process.env.SPANDREL_GREP = process.argv[2] ?? '';
useFreshCache();
// The suite compares repeated simulations and exports.
process.env.SPANDREL_STORE = 'off';
const { VSCODE_DOWNLOAD, VSCODE_EXECUTABLE } = process.env;
try {
  if (VSCODE_DOWNLOAD === '1' || VSCODE_EXECUTABLE)
    await runTests({ vscodeExecutablePath: VSCODE_EXECUTABLE, extensionDevelopmentPath: root, extensionTestsPath, launchArgs });
  else {
    // `runTests` cannot start a script on Windows.
    const args = [...launchArgs, `--extensionDevelopmentPath=${root}`, `--extensionTestsPath=${extensionTestsPath}`];
    process.exitCode = (await run(process.execPath, ['.config/scripts/vscode/code.mjs', ...args], { show: true })).code;
  }
} catch (error) {
  if (!(error instanceof TestRunFailedError)) console.error(error);
  process.exitCode = 1;
} finally {
  fs.rmSync(temporary, { recursive: true, force: true });
}
