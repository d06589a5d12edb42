// Runs the panel as in VS Code: the real bundle with its real content security policy, and a test extension that records the messages of
// the panel.
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { Locator, Page } from 'playwright-core';
import { diagramPage } from '../../src/extension/page.js';
import type { FromPanel, ToPanel } from '../../src/server/protocol.js';
import { afterEach, expect } from 'vitest';
import { graphOf, type DiagramGraph } from '../../src/diagram/index.js';
import { at, SHOP, SHOP_RESULTS } from '../diagram/shop.js';
import { newPage } from '../support/browser.js';
import { build, DIST } from '../support/built.js';
import { THEMES, type ThemeName } from './themes.js';

const TYPES: Readonly<Record<string, string>> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

declare global {
  interface Window {
    said: FromPanel[];
    kept: unknown;
    violations: string[];
    acquireVsCodeApi: () => unknown;
  }
}

interface PanelOptions {
  readonly theme?: ThemeName;
  readonly width?: number;
  readonly height?: number;
  readonly state?: unknown;
  readonly still?: boolean;
  readonly worker?: string;
  /** The test installs a clock. It cannot be removed, so no later test gets this browser tab. */
  readonly clock?: boolean;
}

let started: Promise<string> | undefined;

/** Address of a server with the bundles of the panel, shared by all test files of a process. */
function panelServer(): Promise<string> {
  return (started ??= startServer());
}

async function startServer(): Promise<string> {
  await build();
  const files = new Map(
    ['panel.js', 'panel.css', 'elk-worker.js'].map((name) => [name, readFileSync(path.join(DIST, 'webview', name), 'utf8')]),
  );
  files.set('empty.html', '');
  const layouts = new Map<string, string>();
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '/', 'http://localhost');
    const name = path.basename(url.pathname);
    if (name === 'layout') {
      void answerLayout(layouts, request, response);
      return;
    }
    const html = (): string =>
      diagramPage({
        nonce: 'bm9uY2U=',
        cspSource: origin(server),
        script: '/panel.js',
        style: '/panel.css',
        worker: url.searchParams.get('worker') ?? '/elk-worker.js',
        uri: URI,
      });
    const body = name === 'panel.html' ? html() : files.get(name);
    response.writeHead(body === undefined ? 404 : 200, { 'content-type': TYPES[path.extname(name)] ?? 'text/plain' });
    response.end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  server.unref();
  const engine = remembering(origin(server));
  files.set('engine.js', files.get('elk-worker.js') ?? '');
  files.set('elk-worker.js', engine);
  files.set('hanging.js', hanging(engine));
  return origin(server);
}

/** Returns the layout of a graph from an earlier page, or stores a new one. */
async function answerLayout(layouts: Map<string, string>, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const body = (await text(request)) || '[]';
  if (request.method === 'PUT') {
    const [graph, layout] = JSON.parse(body) as [string, unknown];
    layouts.set(graph, JSON.stringify(layout));
  }
  const layout = layouts.get(body);
  response.writeHead(layout === undefined ? 204 : 200, { 'content-type': 'application/json' });
  response.end(layout);
}

/**
 * The layout engine, with the layouts of earlier pages. Most tests draw the same design, and a page is too short-lived for its engine to get fast.
 * The engine starts with the first new graph.
 */
function remembering(address: string): string {
  return `
    const graphs = new Map();
    let registration;
    let engine;
    const startEngine = async () => {
      const worker = new Worker(URL.createObjectURL(await (await fetch('${address}/engine.js')).blob()));
      worker.onmessage = ({ data: answer }) => {
        if (answer.id === registration.id) return;
        if (!answer.error) void fetch('${address}/layout', { method: 'PUT', body: JSON.stringify([graphs.get(answer.id), answer.data]) });
        self.postMessage(answer);
      };
      worker.postMessage(registration);
      return worker;
    };
    self.onmessage = async ({ data }) => {
      if (data.cmd === 'register') {
        registration = data;
        self.postMessage({ id: data.id });
        return;
      }
      const graph = JSON.stringify([data.cmd, data.graph, data.layoutOptions, data.options]);
      const known = await fetch('${address}/layout', { method: 'POST', body: graph });
      if (known.status === 200) {
        self.postMessage({ id: data.id, data: await known.json() });
        return;
      }
      graphs.set(data.id, graph);
      (await (engine ??= startEngine())).postMessage(data);
    };`;
}

/** The layout engine, modified to never finish a graph with more than fifteen elements. */
function hanging(engine: string): string {
  return `${engine}
    const answer = self.onmessage;
    self.onmessage = (event) => {
      if (!(event.data.graph?.children?.[0]?.children?.length > 15)) answer(event);
    };`;
}

function origin(server: Server): string {
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function loadPanel(page: Page, options: PanelOptions): Promise<void> {
  const { theme = 'dark', width = 900, height = 760, state, still = true, worker = '/elk-worker.js' } = options;
  const address = await panelServer();
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ reducedMotion: still ? 'reduce' : 'no-preference', forcedColors: 'none' });
  const script = await page.addInitScript(
    ({ variables, name, state }) => {
      window.said = [];
      window.violations = [];
      window.kept = state;
      document.addEventListener('securitypolicyviolation', (event) =>
        window.violations.push(`${event.violatedDirective} ${event.blockedURI}`),
      );
      window.acquireVsCodeApi = () => ({
        postMessage: (message: FromPanel) => window.said.push(message),
        getState: () => window.kept,
        setState: (kept: unknown) => (window.kept = kept),
      });
      document.addEventListener('DOMContentLoaded', () => {
        for (const [key, value] of Object.entries(variables)) document.documentElement.style.setProperty(key, value);
        document.body.classList.add(...name.split(' '));
      });
    },
    { variables: THEMES[theme].variables, name: THEMES[theme].class, state },
  );
  await page.goto(`${address}/panel.html?worker=${encodeURIComponent(worker)}`);
  await page.waitForFunction(() => window.said.some((message) => message.type === 'ready'));
  await script.dispose();
}

/** Removes the document, the listeners and the mouse of a test from its tab. */
async function emptied(page: Page): Promise<Page> {
  for (const event of ['request', 'pageerror', 'dialog']) page.removeAllListeners(event);
  await page.goto(`${await panelServer()}/empty.html`);
  await page.mouse.move(0, 0);
  await page.mouse.up();
  return page;
}

/** Changes the theme of a page, as VS Code does while its panels are open. */
export async function wear(page: Page, theme: ThemeName): Promise<void> {
  await page.evaluate(
    ({ variables, name }) => {
      document.documentElement.removeAttribute('style');
      for (const [key, value] of Object.entries(variables)) document.documentElement.style.setProperty(key, value);
      document.body.className = name;
    },
    { variables: THEMES[theme].variables, name: THEMES[theme].class },
  );
}

export async function tell(page: Page, message: ToPanel): Promise<void> {
  await page.evaluate((said) => {
    window.postMessage(said, '*');
  }, message);
}

/** Messages of the panel since the previous call. */
export async function heard(page: Page): Promise<FromPanel[]> {
  return page.evaluate(() => window.said.splice(0));
}

export const URI = 'file:///shop.arch';

/** Stored state in which a large design has no groups and no collapsed places. */
export const EXPANDED = { version: 1, uri: URI, view: null, collapsed: [] };

/** The shop with its metrics and one finding. */
export const SHOP_GRAPH = graphOf(SHOP, {
  results: SHOP_RESULTS,
  findings: [{ code: 'cache/no-ttl', severity: 'warning', message: 'A cached value never expires', source: at(25), fixes: [] }],
  view: null,
});

interface PanelTests {
  readonly open: (options?: PanelOptions) => Promise<Page>;
  readonly draw: (page: Page, graph: DiagramGraph, more?: { stale?: boolean; uri?: string }) => Promise<void>;
}

/**
 * Opens panels for the tests of a file, and closes them after each test. A test fails when a page violated its content security policy,
 * threw an exception, opened a dialog, or requested another host.
 */
export function panelTests(): PanelTests {
  const pages: Page[] = [];
  /** Tabs of earlier tests. A new document in one of them takes less time than a new renderer process. */
  const spare: Page[] = [];
  const withClock = new Set<Page>();
  const failures: string[] = [];
  /** All requests of a page, from its start. */
  const requests = new Map<Page, readonly string[]>();
  afterEach(async () => {
    for (const page of pages.splice(0)) {
      expect(await page.evaluate(() => window.violations)).toEqual([]);
      const own = new URL(page.url()).origin;
      expect(requests.get(page)?.filter((address) => new URL(address).origin !== own && !address.startsWith('data:'))).toEqual([]);
      if (withClock.has(page)) await page.close();
      else spare.push(await emptied(page));
    }
    expect(failures.splice(0)).toEqual([]);
  });
  return {
    open: async (options = {}) => {
      const asked: string[] = [];
      const page = spare.pop() ?? (await newPage());
      if (options.clock) withClock.add(page);
      page.on('request', (request) => asked.push(request.url()));
      requests.set(page, asked);
      pages.push(page);
      page.on('pageerror', (error) => failures.push(error.stack ?? error.message));
      page.on('dialog', (dialog) => {
        throw new Error(`a label opened a dialog: ${dialog.message()}`);
      });
      await loadPanel(page, options);
      return page;
    },
    draw: async (page, graph, { stale = false, uri = URI } = {}) => {
      await tell(page, { type: 'diagram', graph, stale, uri, hash: String(Math.random()), views: [], view: null });
      await page.locator('.heading', { hasText: graph.title }).waitFor({ state: 'attached' });
      await page.waitForFunction((nodes) => document.querySelectorAll('[data-node]').length === nodes, graph.nodes.length);
    },
  };
}

/** The card or place with this title. */
export function node(page: Page, title: string): Locator {
  return page
    .locator('.node')
    .filter({ has: page.locator('text.title', { hasText: new RegExp(`^${title}$`) }) })
    .first();
}
