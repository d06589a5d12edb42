// VS Code as on vscode.dev: static files, no remote machine, a virtual workspace, and extensions from another origin.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import type { JSHandle, Page, Worker } from 'playwright-core';
import { vi } from 'vitest';
import { launchTestBrowser } from '../../../.config/scripts/vscode/browser.mjs';
import { serverMain } from '../../../.config/scripts/vscode/install.mjs';
import { QUIET_SETTINGS } from '../../../.config/scripts/vscode/server.mjs';
import { TEST_SETTINGS } from '../../../.config/scripts/vscode/test-profile.mjs';
import { activate, type HostScope } from './memory-files.js';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

/** Time limit in milliseconds that only stops hanging tests. */
const PATIENCE = 90_000;

const WORKBENCH = 'out/vs/code/browser/workbench/workbench';

const TEST_EXTENSION = {
  name: 'memory',
  publisher: 'test',
  version: '1.0.0',
  engines: { vscode: '^1.101.0' },
  browser: 'main.js',
  activationEvents: ['onFileSystem:memory'],
};

export interface WebWorkbench {
  readonly page: Page;
  /** The global object of the web extension host. */
  readonly host: JSHandle<HostScope>;
  readonly stop: () => Promise<void>;
}

/** Opens the folder `memory:/work` with the extension of the folder `spandrel`. The keys of `files` are absolute paths. */
export async function startWebWorkbench(spandrel: string, files: Readonly<Record<string, string>>): Promise<WebWorkbench> {
  const code = path.join(serverMain, '../..');
  const folders: Readonly<Record<string, string>> = { code, spandrel };
  const texts = new Map([
    ['/memory/package.json', JSON.stringify(TEST_EXTENSION)],
    ['/memory/main.js', `exports.activate = () => (${activate.toString()})(require('vscode'), ${JSON.stringify(files)});`],
  ]);
  const contentOf = async (pathname: string): Promise<string | Buffer | undefined> => {
    const [, mount = '', ...names] = pathname.split('/');
    const folder = folders[mount];
    return texts.get(pathname) ?? (folder && (await readFile(path.join(folder, ...names)).catch(() => undefined)));
  };
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    void contentOf(pathname).then((content) => {
      const headers = { 'Content-Type': TYPES[path.extname(pathname)] ?? 'text/plain', 'Access-Control-Allow-Origin': '*' };
      response.writeHead(content === undefined ? 404 : 200, headers).end(content);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const origin = `http://127.0.0.1:${port}`;

  const configuration = {
    folderUri: { scheme: 'memory', path: '/work' },
    additionalBuiltinExtensions: ['/spandrel', '/memory'].map((at) => ({ scheme: 'http', authority: `localhost:${port}`, path: at })),
    webviewEndpoint: `${origin}/code/out/vs/workbench/contrib/webview/browser/pre`,
    configurationDefaults: { ...QUIET_SETTINGS, ...TEST_SETTINGS, 'window.autoDetectColorScheme': true },
    productConfiguration: { enableTelemetry: false, extensionsGallery: null },
    // code-server requires the remaining fields.
    callbackRoute: '/callback',
    isEnabledFileDownloads: false,
    isEnabledFileUploads: false,
    isEnabledCoderGettingStarted: false,
    userDataPath: '/user',
  };
  const values: Readonly<Record<string, string>> = {
    WORKBENCH_WEB_CONFIGURATION: JSON.stringify(configuration).replaceAll('"', '&quot;'),
    WORKBENCH_WEB_BASE_URL: '/code',
    WORKBENCH_NLS_FALLBACK_URL: '/code/out/nls.messages.js',
  };
  const template = await readFile(path.join(code, `${WORKBENCH}.html`), 'utf8');
  texts.set(`/code/${WORKBENCH}.js`, withoutRemote(await readFile(path.join(code, `${WORKBENCH}.js`), 'utf8')));
  texts.set(
    '/index.html',
    template.replace(/\{\{(\w+)\}\}/g, (_, name: string) => values[name] ?? ''),
  );

  const browser = await launchTestBrowser();
  const stop = async (): Promise<void> => {
    await browser.close();
    server.closeAllConnections();
    server.close();
  };
  try {
    const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
    page.setDefaultTimeout(PATIENCE);
    await page.goto(`${origin}/index.html`);
    return { page, host: await hostOf(page), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Undoes two patches of code-server, which always connect the window to a remote machine and store the settings there. */
function withoutRemote(script: string): string {
  const changes = [
    [/,remoteAuthority:location\.host/, ''],
    [/(file\(this\.userDataPath\)\.with\(\{scheme:[\w$]+)\.vscodeRemote/, '$1.vscodeUserData'],
  ] as const;
  return changes.reduce((text, [patch, original]) => {
    if (!patch.test(text)) throw new Error(`This version of code-server does not contain ${patch.source}.`);
    return text.replace(patch, original);
  }, script);
}

/** Waits for the worker in which the test extension is active. */
async function hostOf(page: Page): Promise<JSHandle<HostScope>> {
  const activeWorker = async (): Promise<Worker | undefined> => {
    for (const worker of page.workers()) if (await worker.evaluate(() => 'request' in globalThis)) return worker;
    return undefined;
  };
  const worker = await vi.waitUntil(activeWorker, { timeout: PATIENCE, interval: 200 });
  return worker.evaluateHandle(() => globalThis as unknown as HostScope);
}
