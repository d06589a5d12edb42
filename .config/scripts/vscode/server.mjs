// Starts the VS Code server of .vscode-test/host on a loopback address, and builds the addresses of its workbench.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { endTree, OWN_GROUP } from '../processes.mjs';
import { root, Stop } from '../say.mjs';
import { hostNode, serverMain } from './install.mjs';

/** Settings for a workbench without notifications and telemetry. An existing settings.json in the user data folder takes precedence. */
export const QUIET_SETTINGS = {
  'chat.disableAIFeatures': true,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
  'workbench.enableExperiments': false,
  'extensions.autoUpdate': false,
  'extensions.autoCheckUpdates': false,
  'extensions.ignoreRecommendations': true,
  'telemetry.telemetryLevel': 'off',
  'security.workspace.trust.enabled': false,
  // The window would forward and announce each port of a rehearsal.
  'remote.autoForwardPorts': false,
  'git.openRepositoryInParentFolders': 'never',
  'github.gitAuthentication': false,
  'window.confirmBeforeClose': 'never',
};

/** Messages about two native modules that are not compiled. VS Code works without them. */
const NOISE = /Could not locate the bindings file|\.\/build\/Release\/watchdog/;
export const isNoise = (line) => NOISE.test(line);

/**
 * Starts the server and resolves when it listens. `port` is a number or a range such as `8600-8650`; 0 selects any free port. With
 * `development`, the address may name extensions under development and their tests; such a window shows no notifications. `stop` ends the
 * server with all its child processes.
 */
export async function startServer({
  userDataDir,
  extensionsDir,
  port = '0',
  development = false,
  args = [],
  nodeArgs = [],
  settings = {},
  onLog = () => undefined,
}) {
  const settingsFile = path.join(userDataDir, 'User', 'settings.json');
  if (!fs.existsSync(settingsFile)) {
    fs.mkdirSync(path.dirname(settingsFile), { recursive: true });
    fs.writeFileSync(settingsFile, JSON.stringify({ ...QUIET_SETTINGS, ...settings }, null, 2));
  }
  const env = { EXTENSIONS_GALLERY: '{}', ...process.env }; // An empty gallery prevents requests to a marketplace.
  for (const name of Object.keys(env)) {
    if (/^(?:VSCODE_IPC_|VSCODE_CLI|VSCODE_ESM|VSCODE_NLS|ELECTRON_|CODE_SERVER_)/.test(name)) delete env[name];
  }
  // The token prevents access by other users of this machine, because the window can open a terminal.
  const token = randomUUID();
  const child = spawn(
    hostNode(),
    [
      ...nodeArgs,
      serverMain,
      ...['--host', '127.0.0.1', '--port', String(port), '--connection-token', token, '--accept-server-license-terms'],
      ...['--server-data-dir', path.join(userDataDir, 'server'), '--user-data-dir', userDataDir, '--extensions-dir', extensionsDir],
      ...['--telemetry-level', 'off', '--disable-telemetry', '--disable-experiments', '--disable-workspace-trust'],
      '--disable-getting-started-override',
      // Compression gains nothing on loopback.
      '--disable-websocket-compression',
      ...(development ? ['--enable-smoke-test-driver'] : []),
      ...args,
    ],
    { env, stdio: ['ignore', 'pipe', 'pipe'], ...OWN_GROUP },
  );
  let stopped = false;
  const kill = (signal) => endTree(child, signal);
  const atExit = () => kill('SIGKILL');
  process.once('exit', atExit);
  const exited = new Promise((resolve) => {
    child.once('exit', (code, signal) => {
      stopped = true;
      resolve(`The VS Code server ended (${String(code ?? signal)}).`);
    });
  });
  const listening = await new Promise((resolve, reject) => {
    let rest = '';
    const firstLines = [];
    const readLines = (text) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop();
      for (const line of lines) {
        const found = /Extension host agent listening on (\d+)/.exec(line);
        if (found) resolve(Number(found[1]));
        if (firstLines.length < 200 && !isNoise(line)) firstLines.push(line);
        onLog(line);
      }
    };
    child.stdout.setEncoding('utf8').on('data', readLines);
    child.stderr.setEncoding('utf8').on('data', readLines);
    void exited.then((message) => reject(new Stop([message, ...firstLines].join('\n'))));
    child.once('error', reject);
  });
  return {
    port: listening,
    token,
    exited,
    isStopped: () => stopped,
    async stop() {
      kill('SIGTERM');
      const timer = setTimeout(() => kill('SIGKILL'), 3000);
      await exited;
      clearTimeout(timer);
      kill('SIGKILL'); // Ends the remaining processes of the group, such as the extension host and terminals.
      process.removeListener('exit', atExit);
    },
  };
}

/** Links a folder. A file system without links, such as exFAT, gets a copy of these parts of it. */
export function linkFolder(folder, link, parts = ['.']) {
  try {
    fs.symlinkSync(folder, link, 'junction');
  } catch {
    for (const part of parts) fs.cpSync(path.join(folder, part), path.join(link, part), { recursive: true });
  }
}

/** Links this checkout into a folder of installed extensions, so that every new window uses the latest build. */
export function linkExtension(extensionsDir) {
  const { publisher, name, version } = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));
  fs.rmSync(extensionsDir, { recursive: true, force: true });
  fs.mkdirSync(extensionsDir, { recursive: true });
  linkFolder(root, path.join(extensionsDir, `${publisher}.${name}-${version}`), ['package.json', 'dist', 'docs', 'media', 'syntaxes']);
}

/** A path as VS Code has it in a URI: `/c:/My%20Designs` for `C:\My Designs`. */
const uriPath = (file) => pathToFileURL(file).pathname.replace(/^\/[A-Z]:/, (drive) => drive.toLowerCase());

/** The URI of a file in the window of a server. */
export const remoteUri = (port, file) => `vscode-remote://127.0.0.1:${String(port)}${uriPath(file)}`;

/**
 * Address of the workbench with a folder. The server's option `--default-folder` is no substitute: it gives the folder another authority than
 * the extension's files, so that a file from the explorer has no underlines.
 */
export function folderUrl({ port, token }, folder) {
  return `http://127.0.0.1:${String(port)}/?folder=${uriPath(folder).replace(/[&+]/g, encodeURIComponent)}&tkn=${token}`;
}

/** Address of the workbench with a folder or a workspace, and optionally extensions under development and their tests. */
export function workbenchUrl({ port, token }, { folder, workspace, developmentPaths = [], testsPath, payload = [] } = {}) {
  const uri = (file) => (/^[a-z-]+:\/\//.test(file) ? file : remoteUri(port, file));
  const entries = [
    ['skipWelcome', 'true'],
    ['skipReleaseNotes', 'true'],
    ...developmentPaths.map((file) => ['extensionDevelopmentPath', uri(file)]),
    ...(testsPath ? [['extensionTestsPath', uri(testsPath)]] : []),
    ...payload,
  ];
  const query = new URLSearchParams();
  if (workspace) query.set('workspace', decodeURIComponent(uriPath(workspace)));
  else if (folder) query.set('folder', decodeURIComponent(uriPath(folder)));
  else query.set('ew', 'true');
  query.set('payload', JSON.stringify(entries));
  query.set('tkn', token);
  return `http://127.0.0.1:${String(port)}/?${query}`;
}
