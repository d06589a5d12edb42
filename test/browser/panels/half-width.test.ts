import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { graphOf, idleStandbys, playbackOf, type DiagramGraph } from '../../../src/features/diagram/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { design } from '../../catalogue/kinds/design.js';
import { TAXIS } from '../../features/diagram/taxis.js';
import { heard, node, panelTests, tell, URI } from './panel.js';

const { open } = panelTests();
const FAILOVER = 'route -> gate_west';
let architecture: Architecture;
let graph: DiagramGraph;

beforeAll(async () => {
  architecture = await design(TAXIS);
  graph = graphOf(architecture, { results: solveArchitecture(architecture), findings: [], view: null });
});

async function shown(width = 690, height = 700): Promise<Page> {
  const page = await open({ width, height });
  await tell(page, { type: 'diagram', graph, stale: false, uri: URI, hash: 'a', views: [], view: null });
  await node(page, 'trips_east').waitFor();
  return page;
}

const texts = (page: Page): Promise<string[]> => page.locator('.sheet text:visible').allTextContents();
const standby = (page: Page, state: 'attached' | 'detached'): Promise<void> => node(page, 'trips_west').waitFor({ state });

test('a zoomed-out design shows kinds, counts, rates and its monitoring, and a click opens its standby', { tags: 'release' }, async () => {
  const page = await shown();
  await page.locator('[data-detail=afar]').waitFor();
  const wanted = ['app server ×4', '20/s', 'write 20/s', 'monitored by prom (prometheus)', '10 components'];
  expect(await texts(page)).toEqual(expect.arrayContaining(wanted));
  expect(await node(page, 'trips_east').locator('.supports').isVisible()).toBe(true);
  await node(page, 'west').dblclick();
  await standby(page, 'attached');
  // Each corner is one curve. A line between two layers needs at most two.
  const lines = await page.locator('.edge .line').evaluateAll((all) => all.map((line) => line.getAttribute('d')));
  expect(lines.join('').split('Q').length - 1).toBeLessThanOrEqual(2 * lines.length);
  await page.keyboard.press('c');
  await standby(page, 'detached');
});

test('a standby is open while a replay or a what-if gives it traffic', { tags: 'release' }, async () => {
  const page = await shown();
  const replay = (scenario: string): Promise<void> => {
    const course = playbackOf(simulateArchitecture(architecture, { scenario, seed: 1, replications: 2, playback: true }));
    return tell(page, { type: 'course', course, isNew: true });
  };
  await replay('lost');
  await standby(page, 'attached');
  await replay('slow');
  await standby(page, 'detached');

  await tell(page, { type: 'course', course: null });
  await page.keyboard.press('w');
  await page.waitForFunction(() => window.said.some(({ type }) => type === 'whatIf'));
  const { id, request } = (await heard(page)).findLast((each) => each.type === 'whatIf')!;
  const summary = { objectives: [], rate: 20, constants: [], cost: { text: '$1/mo', value: 1 }, bill: [] };
  const edges = graph.edges.map((edge) => (edge.id === FAILOVER ? { ...edge, rate: 20 } : edge));
  const outcome = { file: summary, changed: summary, graph: { ...graph, edges }, origin: 'Solved.', limit: null, pending: null };
  const controls = { hasLoad: true, constants: [], sizes: [], zones: [] };
  await tell(page, {
    type: 'whatIf',
    id,
    answer: { revision: 'a', controls, values: { ...request.values, load: 2 }, dropped: [], error: null, outcome },
  });
  await standby(page, 'attached');
});

test('a standby with a pinned component stays open', () => {
  const pinned = (card: string): DiagramGraph => ({ ...graph, pinSets: [{ level: null, direction: null, pins: [{ card, x: 0, y: 0 }] }] });
  expect(['db_east', 'db_west'].map((card) => idleStandbys(pinned(card)))).toEqual([['west'], []]);
});

test('a slide fills the width of the window and has rates', { tags: 'release' }, async () => {
  const page = await shown();
  const positions = (): Promise<unknown[]> =>
    page.locator('.card').evaluateAll((cards) => cards.map((card) => card.getAttribute('transform')));
  const inPanel = await positions();
  const share = async (): Promise<number> => ((await page.locator('.sheet .nodes').boundingBox())?.width ?? 0) / 1440;
  await node(page, 'people').press('p');
  await page.setViewportSize({ width: 1440, height: 880 });
  await expect.poll(share).toBeGreaterThan(0.9);
  await expect.poll(() => texts(page)).toContain('20/s');
  await page.setViewportSize({ width: 690, height: 700 });
  await page.keyboard.press('Escape');
  await expect.poll(positions).toEqual(inPanel);
});
