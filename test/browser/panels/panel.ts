// The diagram, as a panel of its own.
import type { Locator, Page } from 'playwright-core';
import type { FromPanel, ToPanel } from '../../../src/protocol/designs.js';
import { graphOf, withMarks, type DiagramGraph } from '../../../src/features/diagram/index.js';
import { at, SHOP, SHOP_RESULTS } from '../../features/diagram/shop.js';
import { URI } from './panel-server.js';
import { send, webviewTests, type WebviewOptions } from './webview.js';

export { URI };

interface PanelOptions extends WebviewOptions {
  /** Path of the layout worker: `/elk-worker.js` for the shipped one, or `/hanging.js`. By default, the engine runs in the test process. */
  readonly worker?: string;
}

export function tell(page: Page, ...messages: readonly ToPanel[]): Promise<void> {
  return send(page, messages);
}

/** Messages of the panel since the previous call. */
export async function heard(page: Page): Promise<FromPanel[]> {
  return page.evaluate(() => window.said.splice(0));
}

/** Stored state in which a large design has no groups and no collapsed places. */
export const EXPANDED = { version: 1, uri: URI, view: null, collapsed: [] };

export const MARKED_SHOP = graphOf(SHOP, {
  results: SHOP_RESULTS,
  findings: [{ code: 'cache/no-ttl', severity: 'warning', message: 'A cached value never expires', source: at(25), fixes: [] }],
  view: null,
});

function asCard(node: DiagramGraph['nodes'][number]): DiagramGraph['nodes'][number] {
  const { supports: _, ...card } = node;
  return card;
}

/** The shop with its metrics and one finding. Its datasets have cards, as in a view that names them. */
export const SHOP_GRAPH: DiagramGraph = { ...MARKED_SHOP, nodes: MARKED_SHOP.nodes.map(asCard) };

interface PanelTests {
  readonly open: (options?: PanelOptions) => Promise<Page>;
  readonly draw: (page: Page, graph: DiagramGraph, more?: { stale?: boolean; uri?: string }) => Promise<void>;
}

/** Opens diagrams for the tests of a file, with the checks of `webviewTests`. */
export function panelTests(): PanelTests {
  const openPage = webviewTests();
  return {
    open: async (options = {}) => {
      const page = await openPage(`/panel.html${options.worker ? `?worker=${encodeURIComponent(options.worker)}` : ''}`, options);
      await page.waitForFunction(() => window.said.some((message) => message.type === 'ready'));
      return page;
    },
    draw: async (page, graph, { stale = false, uri = URI } = {}) => {
      await tell(page, { type: 'diagram', graph, stale, uri, hash: String(Math.random()), views: [], view: null });
      await page.locator('.heading', { hasText: graph.title }).waitFor({ state: 'attached' });
      await page.waitForFunction((nodes) => document.querySelectorAll('[data-node]').length === nodes, withMarks(graph).nodes.length);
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
