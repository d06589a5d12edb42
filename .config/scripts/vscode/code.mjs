#!/usr/bin/env node
// Replaces the desktop `code` executable in tests. It accepts the arguments that @vscode/test-electron passes to `vscodeExecutablePath`,
// starts a real VS Code server with its extension host, opens the workbench in a headless browser, prints the output of the tests and exits
// with their exit code.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { format } from 'node:util';
import { launchTestBrowser } from './browser.mjs';
import { hostIsInstalled, hostNode, serverMain } from './install.mjs';
import { isNoise, startServer, workbenchUrl } from './server.mjs';
import { TEST_NODE_ARGS, testServerArguments, WINDOW_SCRIPT } from './test-profile.mjs';

const WITH_VALUE = new Set([
  'extensionDevelopmentPath',
  'extensionTestsPath',
  'user-data-dir',
  'extensions-dir',
  'folder-uri',
  'file-uri',
  'disable-extension',
  'enable-proposed-api',
  'log',
  'locale',
  'install-extension',
  'uninstall-extension',
  'profile',
  'crash-reporter-directory',
]);
const COMMANDS = ['install-extension', 'uninstall-extension', 'list-extensions', 'version', 'help'];
const DESKTOP_ONLY =
  /^--(?:no-sandbox|disable-gpu|disable-gpu-sandbox|disable-updates|skip-welcome|skip-release-notes|no-cached-data|disable-workspace-trust)$/;

/** Parses the desktop arguments that tests use. The others are in `flags`. */
function parseArguments(argv) {
  const positional = [];
  const flags = new Map();
  for (let i = 0; i < argv.length; i++) {
    const argument = argv[i];
    const found = /^--?([^=]+)(?:=([\s\S]*))?$/.exec(argument);
    if (!found) {
      positional.push(argument);
      continue;
    }
    const [, name] = found;
    let value = found[2];
    if (value === undefined && WITH_VALUE.has(name) && argv[i + 1] !== undefined && !argv[i + 1].startsWith('-')) value = argv[++i];
    flags.set(name, [...(flags.get(name) ?? []), value ?? true]);
  }
  const last = (name) => flags.get(name)?.at(-1);
  const asPath = (uri) => (uri?.startsWith('file:') ? fileURLToPath(uri) : uri);
  const target =
    asPath(last('folder-uri')) ??
    asPath(last('file-uri')) ??
    positional.find((file) => file.endsWith('.code-workspace') || fs.statSync(file, { throwIfNoEntry: false })?.isDirectory());
  const isWorkspace = target?.endsWith('.code-workspace');
  return { flags, last, folder: isWorkspace ? undefined : target, workspace: isWorkspace ? target : undefined };
}

export async function main(argv) {
  if (!hostIsInstalled()) {
    console.error('VS Code is not installed here: run "node .config/scripts/vscode/install.mjs" first.');
    return 1;
  }
  const { flags, last, folder, workspace } = parseArguments(argv);
  if (COMMANDS.some((command) => flags.has(command))) {
    // The server's own command line manages extensions.
    const data = last('user-data-dir') ?? path.join(os.tmpdir(), 'vscode-host-commands');
    const rest = argv.filter((argument) => !DESKTOP_ONLY.test(argument));
    const args = [serverMain, '--accept-server-license-terms', '--server-data-dir', path.join(data, 'server'), ...rest];
    return spawnSync(hostNode(), args, { stdio: 'inherit' }).status ?? 1;
  }

  const temporary = fs.mkdtempSync(path.join(os.tmpdir(), 'vscode-host-'));
  const userDataDir = path.resolve(last('user-data-dir') ?? path.join(temporary, 'user-data'));
  const extensionsDir = path.resolve(last('extensions-dir') ?? path.join(temporary, 'extensions'));
  const logs = path.resolve(process.env.VSCODE_HOST_LOGS ?? path.join(userDataDir, 'logs'));
  fs.mkdirSync(logs, { recursive: true });
  const serverLog = fs.createWriteStream(path.join(logs, 'server.log'));
  const windowLog = fs.createWriteStream(path.join(logs, 'window.log'));
  const verbose = process.env.VSCODE_HOST_VERBOSE === '1';

  let server;
  let browser;
  let finishing;
  const finish = async () => {
    await browser?.close().catch(() => undefined);
    await server?.stop();
    await Promise.all([serverLog, windowLog].map((stream) => new Promise((resolve) => stream.end(resolve))));
    fs.rmSync(temporary, { recursive: true, force: true });
  };
  const exitWith = (code) => {
    finishing ??= finish().finally(() => process.exit(code));
  };
  process.on('SIGINT', () => exitWith(130));
  process.on('SIGTERM', () => exitWith(143));
  process.on('SIGHUP', () => exitWith(129));
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => exitWith(1)); // The parent process has exited.
  process.on('exit', () => fs.rmSync(temporary, { recursive: true, force: true }));

  server = await startServer({
    userDataDir,
    extensionsDir,
    development: true,
    nodeArgs: TEST_NODE_ARGS,
    args: [
      ...testServerArguments(path.join(temporary, 'built-in')),
      ...(flags.get('enable-proposed-api') ?? []).map((id) => `--enable-proposed-api=${String(id)}`),
    ],
    onLog: (line) => serverLog.write(`${line}\n`),
  });
  browser = await launchTestBrowser();
  // The tests use the API and see no pixels, so a quarter of them is enough.
  const context = await browser.newContext({ viewport: { width: 1400, height: 900 }, deviceScaleFactor: 0.5 });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']).catch(() => undefined);
  const page = await context.newPage();

  const code = await new Promise((resolve, reject) => {
    const minutes = Number(process.env.VSCODE_HOST_TIMEOUT_MINUTES ?? 20);
    setTimeout(() => reject(new Error(`the tests did not end within ${String(minutes)} minutes`)), minutes * 60_000).unref();
    void server.exited.then((message) => reject(new Error(message)));
    page.on('crash', () => reject(new Error('the workbench page crashed')));
    page.on('console', (message) => windowLog.write(`[console.${message.type()}] ${message.text()}\n`));
    page.on('pageerror', (error) => windowLog.write(`[pageerror] ${error.stack}\n`));
    const open = async () => {
      await page.exposeFunction('__hostLog', (fromExtensionHost, type, args) => {
        const text = format(...args); // Formats the arguments like the console, including printf placeholders.
        windowLog.write(`[${fromExtensionHost ? 'exthost' : 'window'}.${type}] ${text}\n`);
        if (!verbose && (!fromExtensionHost || isNoise(text))) return;
        (type === 'error' || type === 'warn' ? process.stderr : process.stdout).write(`${text}\n`);
      });
      await page.exposeFunction('codeAutomationExit', resolve);
      await page.addInitScript(WINDOW_SCRIPT);
      await page.addInitScript(() => {
        // VS Code sends its own log and the console of the extension host through the same hook. The console part comes from
        // $logExtensionHostMessage, a name that minification preserves.
        Error.stackTraceLimit = 100;
        globalThis.codeAutomationLog = (type, args) =>
          globalThis.__hostLog(/logExtensionHostMessage/.test(new Error().stack ?? ''), type, args);
      });
      const disabled = flags.has('disable-extensions') || flags.has('disable-extension');
      await page.goto(
        workbenchUrl(server, {
          folder,
          workspace,
          developmentPaths: flags.get('extensionDevelopmentPath') ?? [],
          testsPath: last('extensionTestsPath'),
          payload: disabled ? [['disableExtensions', 'true']] : [],
        }),
      );
    };
    open().catch(reject);
  }).catch((error) => {
    console.error(`VS Code: ${error.message} (logs: ${logs})`);
    return 1;
  });
  if (code !== 0) await page.screenshot({ path: path.join(logs, 'last.png') }).catch(() => undefined);
  finishing ??= finish();
  await finishing;
  // An exit drops the output that is not written yet.
  await Promise.all([process.stdout, process.stderr].map((stream) => new Promise((resolve) => stream.write('', resolve))));
  return code;
}

if (process.argv[1] && fs.realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  process.exit(await main(process.argv.slice(2)));
}
