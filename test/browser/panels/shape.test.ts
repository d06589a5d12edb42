import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { graphOf, type DiagramGraph } from '../../../src/features/diagram/index.js';
import { PUBLISHING } from '../../features/diagram/publishing.js';
import { sure } from '../../features/diagram/random.js';
import { architecture } from '../../language/reading.js';
import { heard, node, panelTests, tell, URI } from './panel.js';

const DESIGN = await architecture(PUBLISHING);
const GRAPH = graphOf(DESIGN, { results: solveArchitecture(DESIGN), findings: [], view: null });
const { open } = panelTests();

async function shown(width: number, height: number, graph: DiagramGraph = GRAPH): Promise<Page> {
  const page = await open({ width, height });
  await tell(page, { type: 'diagram', graph, stale: false, uri: URI, hash: '1', views: [], view: null });
  await node(page, 'mailer').waitFor();
  return page;
}

async function direction(page: Page): Promise<string> {
  const [first, last] = [await node(page, 'readers').boundingBox(), await node(page, 'pages').boundingBox()];
  return first && last && last.y - first.y > last.x - first.x ? 'down' : 'right';
}

test('the diagram takes the shape of its panel, and the main path lies over the other lines', { tags: 'release' }, async () => {
  const page = await shown(690, 760);
  expect(await direction(page)).toBe('down');
  await page.setViewportSize({ width: 1400, height: 760 });
  await expect.poll(() => direction(page)).toBe('right');
  const order = await page.locator('.edge').evaluateAll((edges) => edges.map((edge) => edge.getAttribute('data-emphasis')));
  expect([order.indexOf('main'), ...order.slice(-3)]).toEqual([order.length - 3, 'main', 'main', 'main']);
});

test('every card has its icon in a narrow panel, where the names are large', { tags: 'release' }, async () => {
  const page = await shown(400, 760);
  await expect.poll(() => page.locator('.card > .afar > .icon:visible').count()).toBeGreaterThan(0);
  expect(await page.locator('.card .icon:visible').count()).toBe(await page.locator('.card').count());
});

test('the first pin among tiles pins every node', { tags: 'release' }, async () => {
  const page = await shown(690, 760);
  await node(page, 'web').press('k');
  const pins = (await heard(page)).flatMap((said) => (said.type === 'edit' && said.change.edit === 'pin' ? said.change.pins : []));
  expect(pins.map(({ card }) => card).sort()).toEqual(GRAPH.nodes.map(({ id }) => id).sort());
  expect(sure(pins.at(-1)).card).toBe('web');
});

test('a small diagram runs to the right in a low strip', async () => {
  const small = await architecture('users readers  app_server pages  app_server mailer  readers -> pages -> mailer');
  const page = await shown(1400, 760, graphOf(small, { results: solveArchitecture(small), findings: [], view: null }));
  expect(await direction(page)).toBe('down');
  await page.setViewportSize({ width: 690, height: 340 });
  await expect.poll(() => direction(page)).toBe('right');
});
