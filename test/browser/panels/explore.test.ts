import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { collapse, placesToCollapse, withGroups } from '../../../src/features/diagram/index.js';
import { nodeOf, randomGraph, sure } from '../../features/diagram/random.js';
import { choose, chooseFlow, filter } from '../../support/diagram-controls.js';
import { EXPANDED, heard, MARKED_SHOP, node, panelTests, SHOP_GRAPH, tell, URI } from './panel.js';

const { open, draw } = panelTests();

describe('navigation', () => {
  const dimmed = (page: Page): Promise<number> => page.locator('.node[data-dim]').count();

  test('search highlights the matches, and Enter moves from one to the next', async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await page.keyboard.press('/');
    await page.keyboard.type('serv');
    const status = page.getByRole('search').getByRole('status');
    expect(await status.textContent()).toBe('2');
    await page.keyboard.press('Enter');
    expect(await status.textContent()).toBe('1 of 2');
    expect(await page.locator('.node[aria-current]').count()).toBe(1);
    await page.keyboard.press('Enter');
    expect(await status.textContent()).toBe('2 of 2');
    expect(await dimmed(page)).toBeGreaterThan(3);
    await page.keyboard.press('Escape');
    expect(await dimmed(page)).toBe(0);
    expect(await page.locator('.node[aria-current]:focus').count()).toBe(1);
    await page.keyboard.press('/');
    // Keys typed into the search field do not trigger commands of the diagram.
    await page.keyboard.type('zzz');
    expect(await status.textContent()).toBe('none');
  });

  test('new metrics do not scroll back to the current call of a flow', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    const [flow] = SHOP_GRAPH.edges.flatMap((edge) => edge.flows);
    await chooseFlow(page, sure(flow));
    await page.locator('.number').first().waitFor();
    for (let closer = 0; closer < 6; closer++) await choose(page, 'View…', 'Zoom In');
    await page.getByRole('button', { name: 'Next call' }).click();
    const seen = () => page.locator('.sheet').evaluate((sheet) => (sheet as HTMLElement).style.transform);
    const called = await seen();
    await page.mouse.move(450, 380);
    await page.mouse.down();
    await page.mouse.move(50, 60, { steps: 4 });
    await page.mouse.up();
    const elsewhere = await seen();
    expect(elsewhere).not.toBe(called);
    const nodes = SHOP_GRAPH.nodes.map((each) => ({ ...each, problem: null }));
    const graph = { ...SHOP_GRAPH, nodes, title: 'New figures' };
    await tell(page, { type: 'diagram', graph, stale: false, uri: URI, hash: 'new', views: [], view: null });
    await page.locator('.heading', { hasText: 'New figures' }).waitFor({ state: 'attached' });
    expect(await seen()).toBe(elsewhere);
  });

  test('a flow can be followed call by call in both directions, and earlier calls stay visible', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await chooseFlow(page, 'browse');
    await page.locator('.number').first().waitFor();
    const steps = page.getByRole('group', { name: 'Calls of the flow' });
    const said = page.locator('.note.working');
    const [next, back] = ['Next call', 'Previous call'].map((name) => steps.getByRole('button', { name }));
    expect(await steps.textContent()).toContain('0 / 6');
    await sure(next).click();
    expect(await said.textContent()).toBe('1. Shoppers → shop.example');
    expect(await page.locator('.node:not([data-dim])').count()).toBe(2);
    await sure(next).press('Enter');
    expect(await page.locator('.edge[data-lit]').count()).toBe(1);
    expect(await page.locator('.edge:not([data-dim])').count()).toBe(2);
    await sure(back).click();
    await sure(back).click();
    expect(await said.count()).toBe(0);
    await sure(back).click();
    expect(await said.textContent()).toMatch(/^6\. Shop API → .*: read on miss$/);
    await page.locator('[role=status]', { hasText: '6. Shop API' }).waitFor();
    await chooseFlow(page, 'checkout');
    expect(await said.count()).toBe(0);
  });

  test('the kind filter works with and without a search text', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await filter(page, 'Kind', 'dataset');
    const datasets = SHOP_GRAPH.nodes.filter(({ kind }) => kind === 'dataset');
    const lit = page.locator('.node.card:not([data-dim])');
    expect(await lit.count()).toBe(datasets.length);
    await page.keyboard.press('/');
    await page.keyboard.type('pages');
    expect(await lit.count()).toBe(1);
    await filter(page, 'Kind', 'All kinds');
    await page.keyboard.press('Escape');
  });

  test('a place can be shown on its own, with breadcrumbs to return', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await node(page, 'us-east-1').focus();
    await page.keyboard.press('d');
    const crumbs = page.getByRole('navigation', { name: 'Shown part' });
    await crumbs.waitFor();
    expect(await crumbs.getByRole('button').allTextContents()).toEqual(['Everything', 'us-east-1']);
    await node(page, 'Shoppers').waitFor({ state: 'detached' });
    await node(page, 'Shop API').waitFor();
    await crumbs.getByRole('button', { name: 'Everything' }).click();
    await node(page, 'Shoppers').waitFor();
    await node(page, 'us-east-1').focus();
    await page.keyboard.press('d');
    await node(page, 'Shoppers').waitFor({ state: 'detached' });
    await node(page, 'Shop API').focus();
    await page.keyboard.press('u');
    await node(page, 'Shoppers').waitFor();
    expect(await crumbs.count()).toBe(0);
  });

  test('the minimap shows the visible part and moves the view', { tags: 'release' }, async () => {
    const page = await open({ state: EXPANDED });
    await draw(page, randomGraph(60, 2));
    const frame = page.locator('.minimap .frame');
    expect(await frame.count()).toBe(0);
    for (let i = 0; i < 6; i++) await choose(page, 'View…', 'Zoom In');
    await frame.waitFor();
    const place = (): Promise<string> => page.evaluate(() => document.querySelector<HTMLElement>('.sheet')?.style.transform ?? '');
    const before = await place();
    await page.locator('.minimap').click({ position: { x: 8, y: 8 } });
    await expect.poll(place).not.toBe(before);
    await page.keyboard.press('Tab');
    await page.setViewportSize({ width: 360, height: 700 });
    await page.locator('.minimap').waitFor({ state: 'hidden' });
  });

  test('the tag filter appears when components have tags', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await choose(page, 'Filter…');
    expect(await page.getByRole('menuitem').allInnerTexts()).toEqual(['Kind…', 'Colour by…']);
    await page.keyboard.press('Escape');
    await draw(page, {
      ...SHOP_GRAPH,
      nodes: SHOP_GRAPH.nodes.map((each) => (each.id === 'api' || each.id === 'web' ? { ...each, tags: ['team: storefront'] } : each)),
    });
    await filter(page, 'Tag', 'team: storefront');
    expect(await page.locator('.node.card:not([data-dim])').count()).toBe(2);
    await filter(page, 'Tag', 'All tags');
    expect(await page.locator('.node[data-dim]').count()).toBe(0);
  });

  test('a large design opens with collapsed places', { tags: 'release' }, async () => {
    const page = await open();
    const graph = randomGraph(700, 3);
    await tell(page, { type: 'diagram', graph, stale: false, uri: URI, hash: '1', views: [], view: null });
    const grouped = withGroups(graph).graph;
    const places = collapse(grouped, placesToCollapse(grouped)).nodes.length;
    await page.waitForFunction((count) => document.querySelectorAll('.node').length >= count, places);
    expect(await page.locator('.node').count()).toBe(places);
  });

  test('a utilisation that rests on assumptions has a question mark', async () => {
    const page = await open();
    await draw(page, { ...SHOP_GRAPH, nodes: SHOP_GRAPH.nodes.map((each) => ({ ...each, assumed: true })) });
    expect(await page.locator('.heat > text').first().textContent()).toMatch(/\?$/);
  });

  test('all places can be collapsed and expanded at once', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    const nodes = (): Promise<number> => page.locator('[data-node]').count();
    await choose(page, 'View…', 'Collapse All');
    await expect.poll(nodes).toBeLessThan(SHOP_GRAPH.nodes.length);
    await choose(page, 'View…', 'Expand All');
    await expect.poll(nodes).toBe(SHOP_GRAPH.nodes.length);
    await node(page, 'Shoppers').focus();
    await page.keyboard.press('Shift+C');
    await expect.poll(nodes).toBeLessThan(SHOP_GRAPH.nodes.length);
  });

  test('a dataset is a mark until the menu or the search asks for its card', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, MARKED_SHOP);
    const counts = (): Promise<number[]> => Promise.all([node(page, 'Product pages').count(), page.locator('.supports').count()]);
    expect(await counts()).toEqual([0, 2]);
    await page.keyboard.press('/');
    await page.keyboard.type('Product pages');
    await page.keyboard.press('Enter');
    await expect.poll(counts).toEqual([1, 0]);
    await choose(page, 'View…', 'Supporting Components');
    await expect.poll(counts).toEqual([0, 2]);
  });

  test('the menu item for curved lines changes the diagram and the setting', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    const lines = (): Promise<(string | null)[]> =>
      page.locator('.edges .line').evaluateAll((all) => all.map((each) => each.getAttribute('d')));
    const straight = await lines();
    await heard(page);
    await choose(page, 'View…', 'Curved Lines');
    expect(await heard(page)).toEqual([{ type: 'edges', edges: 'splines' }]);
    await expect.poll(lines).not.toEqual(straight);
    await choose(page, 'View…');
    await page.getByRole('menuitemcheckbox', { name: 'Curved Lines', checked: true }).waitFor();
    await tell(page, { type: 'edges', edges: 'orthogonal' });
    await expect.poll(lines).toEqual(straight);
  });

  test('selecting a view requests it by name', { tags: 'release' }, async () => {
    const page = await open();
    await tell(page, {
      type: 'diagram',
      graph: SHOP_GRAPH,
      stale: false,
      uri: URI,
      hash: '1',
      views: [{ name: 'data_only', title: 'Data' }],
      view: null,
    });
    await filter(page, 'View', 'Data');
    expect(await heard(page)).toContainEqual({ type: 'view', view: 'data_only' });
  });

  test('a double click or a key collapses and expands a place', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    const place = sure(SHOP_GRAPH.nodes.find(({ container }) => container));
    const title = place.title ?? place.name;
    const inside = SHOP_GRAPH.nodes.filter(({ parent }) => parent === place.id).length;
    const nodes = (count: number): Promise<unknown> =>
      page.waitForFunction((wanted) => document.querySelectorAll('[data-node]').length === wanted, count);
    await node(page, title).locator('.title').dblclick();
    await nodes(SHOP_GRAPH.nodes.length - inside);
    expect(await node(page, title).textContent()).toContain(`${inside} components`);
    await node(page, title).focus();
    await page.keyboard.press('c');
    await nodes(SHOP_GRAPH.nodes.length);
  });
});

describe('the playback of a run', () => {
  const course = {
    title: 'outage',
    step: 10,
    points: 5,
    faults: [{ text: 'fail api', component: 'api', at: 20, duration: 10 }],
    components: [{ id: 'api', utilisation: [0.2, 0.3, 1, 1, 0.2], queue: [0, 0, 40, 80, 0], down: [0, 0, 0, 5, 0] }],
  };

  test('opens at the time of a failure', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await tell(page, { type: 'course', course, isNew: true, at: 20 });
    await expect.poll(() => page.getByRole('slider', { name: 'Time of the run' }).inputValue()).toBe('2');
  });

  test('is controlled by the slider, and can return to the calculated metrics', async () => {
    const page = await open();
    await draw(page, { ...SHOP_GRAPH, edges: SHOP_GRAPH.edges.map((edge) => ({ ...edge, rate: 1200 })) });
    const rates = (): Promise<number> => page.locator('.label', { hasText: '1.2k/s' }).count();
    await expect.poll(rates).toBeGreaterThan(0);
    const solved = await rates();
    const api = sure(SHOP_GRAPH.nodes.find(({ id }) => id === 'api'));
    const card = node(page, api.title ?? api.name);
    const before = await card.textContent();
    await tell(page, { type: 'course', course, isNew: true });
    const slider = page.getByRole('slider', { name: 'Time of the run' });
    await slider.waitFor();
    // A new run opens at its worst time.
    expect(await slider.inputValue()).toBe('3');
    expect(await card.locator('.metric').textContent()).toBe('15 of 20 up');
    // The playback controls cover no part of the diagram.
    const top = (await page.locator('.scrubber').boundingBox())?.y ?? 0;
    const bottom = async (): Promise<number> => {
      const box = await page.locator('.diagram .legend').boundingBox();
      return box ? box.y + box.height : Infinity;
    };
    await expect.poll(bottom).toBeLessThanOrEqual(top);
    await slider.fill('2');
    expect(await slider.getAttribute('aria-valuetext')).toBe('20s, fail api');
    expect(await card.textContent()).toContain('100%');
    expect(await card.textContent()).toContain('40');
    expect(await card.locator('.mark.error').count()).toBe(1);
    // Edge rates at a single point in time are unknown.
    expect(await rates()).toBe(0);
    await slider.fill('3');
    // Results that open later report that nothing is compared.
    await tell(page, { type: 'differences', against: '', differences: null });
    await draw(page, { ...SHOP_GRAPH, title: 'Same shop', edges: SHOP_GRAPH.edges.map((edge) => ({ ...edge, rate: 1200 })) });
    expect(await card.locator('.metric').textContent()).toBe('15 of 20 up');
    await slider.fill('4');
    expect(await card.locator('.mark.error').count()).toBe(0);
    await page.getByRole('button', { name: 'Show the Solved Metrics' }).click();
    expect(await card.textContent()).toBe(before);
    expect(await rates()).toBe(solved);
    expect(await slider.getAttribute('aria-valuetext')).toBe('not shown');
  });

  test('gives way to the calculated metrics after an edit, unless the user has chosen a time', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await tell(page, { type: 'course', course, isNew: true });
    await page.locator('.time', { hasText: '30s' }).waitFor();
    await draw(page, { ...SHOP_GRAPH, title: 'Edited shop' });
    await page.getByText('Steady state', { exact: true }).waitFor();
    // The slider has no position now, and its start can be chosen.
    await page.getByRole('slider').click({ position: { x: 2, y: 9 } });
    await draw(page, { ...SHOP_GRAPH, title: 'Edited again' });
    expect(await page.locator('.time').textContent()).toBe('0s');
  });

  test('plays to the end, and continues when the source changes', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await tell(page, { type: 'course', course });
    await page.getByRole('button', { name: 'Speed 1' }).click();
    await page.getByRole('button', { name: 'Speed 2' }).click();
    await page.getByRole('button', { name: 'Play the run' }).click();
    await page.getByRole('button', { name: 'Pause' }).waitFor();
    await draw(page, { ...SHOP_GRAPH, title: 'Other shop' });
    const slider = page.getByRole('slider', { name: 'Time of the run' });
    await page.waitForFunction(() => document.querySelector<HTMLInputElement>('.track input')?.value === '4');
    await page.getByRole('button', { name: 'Play the run' }).waitFor();
    expect(await slider.count()).toBe(1);
  });
});

test('the boundary of a system is tinted and names its owner, and a managed service says so', { tags: 'release' }, async () => {
  const page = await open();
  const boundary = nodeOf('pay', { kind: 'system', container: true, machines: null, system: { id: 'pay', owner: 'red' } });
  await draw(page, { ...SHOP_GRAPH, nodes: [boundary, nodeOf('api', { parent: 'pay', isManaged: true })], edges: [] });
  expect(await page.locator('.ground').getAttribute('fill')).toBe('var(--spandrel-fill-system)');
  expect(await page.locator('.place .detail').textContent()).toBe('system · red');
  expect(await page.locator('.card .detail').textContent()).toBe('app server · managed');
});
