// Serves the built bundles of the panels in pages with their real content security policy.
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { optionsPage } from '../../../src/hosts/vscode/panels/page.js';
import { build, DIST } from '../../support/built.js';
import { diagramPage, resultsPage } from '../../support/panel-pages.js';
import { hanging, SharedEngine } from './layout-engine.js';

const TYPES: Readonly<Record<string, string>> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

/** The document of the diagram. */
export const URI = 'file:///shop.arch';

let started: Promise<string> | undefined;

/** Address of the server, which all test files of a process share. */
export function panelServer(): Promise<string> {
  return (started ??= startServer());
}

/** The text of a built file of the panels, or undefined. */
export function panelFile(name: string): string | undefined {
  const file = path.join(DIST, 'webview', name);
  return name !== '' && existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

async function startServer(): Promise<string> {
  await build();
  const engine = new SharedEngine();
  const origin = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const resources = (name: string) => ({ nonce: 'bm9uY2U=', cspSource: origin(), script: `/${name}.js`, style: `/${name}.css` });
  const answers: Readonly<Record<string, (url: URL, request: IncomingMessage) => string | Promise<string>>> = {
    '/layout': async (_, request) => engine.answer(await text(request)),
    '/shared-engine.js': () => engine.script(`${origin()}/layout`),
    '/hanging.js': () => hanging(engine.script(`${origin()}/layout`)),
    '/empty.html': () => '',
    '/panel.html': (url) => diagramPage({ ...resources('panel'), worker: url.searchParams.get('worker') ?? '/shared-engine.js', uri: URI }),
    '/results.html': () => resultsPage(resources('results')),
    '/options.html': () => optionsPage(resources('options')),
  };
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const url = new URL(request.url ?? '/', 'http://localhost');
    const file = panelFile(path.basename(url.pathname));
    const body = file ?? (await answers[url.pathname]?.(url, request));
    response.writeHead(body === undefined ? 404 : 200, {
      'content-type': TYPES[path.extname(url.pathname)] ?? 'text/plain',
      // The browser reuses the compiled code of a cached script.
      'cache-control': file === undefined ? 'no-store' : 'max-age=86400',
    });
    response.end(body);
  };
  const server = createServer((request, response) => void respond(request, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  server.unref();
  return origin();
}
