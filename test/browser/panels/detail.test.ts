import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { DiagramGraph } from '../../../src/features/diagram/index.js';
import { edgeOf, nodeOf, randomGraph } from '../../features/diagram/random.js';
import { choose } from '../../support/diagram-controls.js';
import { EXPANDED, heard, panelTests, tell } from './panel.js';

const { open, draw } = panelTests();

const place = nodeOf('west', { title: 'us-west-2', kind: 'region', family: 'place', container: true });
const inside = nodeOf('api', {
  title: 'Storefront gateway service',
  parent: 'west',
  heat: 0.4,
  badges: [{ text: '12ms', title: 'p99', level: 'plain' }],
});
const GRAPH: DiagramGraph = {
  title: 'Levels',
  direction: 'right',
  nodes: [place, inside, nodeOf('db', { parent: 'west' })],
  edges: [edgeOf('api', 'db', { label: 'read' })],
};

/** Six small places. `heat` is the load of a component in the third one. */
function zonesWith(heat: number): DiagramGraph {
  const nodes = ['one', 'two', 'three', 'four', 'five', 'six'].flatMap((zone, index) => [
    nodeOf(zone, { kind: 'zone', family: 'place', container: true }),
    nodeOf(`${zone}_api`, { parent: zone, heat: index === 2 ? heat : 0.2 }),
    nodeOf(`${zone}_db`, { parent: zone }),
  ]);
  return { title: 'Zones', direction: 'right', nodes, edges: [edgeOf('one_api', 'two_api')] };
}

/**
 * Zooms until all elements have a level of detail. Returns the number of frames with mixed levels, and the inconsistencies in any frame.
 * `parents` contains the index of each node's place.
 */
async function watchZoom({ detail, parents }: { detail: string; parents: readonly number[] }): Promise<{ wrong: string[]; mixed: number }> {
  const stage = document.querySelector('.stage');
  const isSeen = (element: Element | null | undefined): boolean => element != null && getComputedStyle(element).visibility === 'visible';
  const within = new Map<string, string[]>();
  parents.forEach((parent, node) => within.set(String(parent), [...(within.get(String(parent)) ?? []), String(node)]));
  const wrong = new Set<string>();
  let mixed = 0;
  for (let frame = 0; frame < 600; frame++) {
    if (frame < 25) {
      const wheel = { deltaY: detail === 'map' ? 300 : -300, clientX: 450, clientY: 380, bubbles: true, cancelable: true };
      stage?.dispatchEvent(new WheelEvent('wheel', wheel));
    }
    await new Promise(requestAnimationFrame);
    const covers = [...document.querySelectorAll('.cover')];
    const cards = new Map([...document.querySelectorAll('.nodes > .card')].map((card) => [card.getAttribute('data-node'), card]));
    const covered = covers.map((cover) => {
      const id = cover.getAttribute('data-cover') ?? '';
      const inside = (within.get(id) ?? []).flatMap((node) => cards.get(node) ?? []);
      const seen = new Set(inside.map((card) => isSeen(card.querySelector('.frame'))));
      if (seen.size !== 1 || seen.has(isSeen(cover))) wrong.add(`${id}: ${[...seen].join()} of ${inside.length} in frame ${frame}`);
      return isSeen(cover);
    });
    if (new Set(covered).size > 1) mixed++;
    else if (
      frame > 25 &&
      document.querySelector('.sheet > .diagram')?.getAttribute('data-detail') === detail &&
      covered[0] === (detail === 'map')
    )
      break;
  }
  return { wrong: [...wrong], mixed };
}

const zoomOut = async (page: Page, times: number): Promise<void> => {
  for (let i = 0; i < times; i++) await choose(page, 'View…', 'Zoom Out');
};
/** Zooms out to the largest map. The diagram follows a frame later. */
const zoomToMap = async (page: Page): Promise<void> => {
  while (parseInt((await page.locator('.zoom').textContent()) ?? '', 10) > 28) await zoomOut(page, 1);
  await page.locator('[data-detail=map]').waitFor();
};
const detail = (page: Page): Promise<void> =>
  page.waitForFunction(() => document.querySelector('.sheet > .diagram')?.hasAttribute('data-detail')).then(() => undefined);

describe('the level of detail', () => {
  test('is a full card, then a card with a large name, then a map with names', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, GRAPH);
    await detail(page);
    const card = page.locator('[data-node="1"]');
    const seen = (what: string): Promise<boolean> => card.locator(what).first().isVisible();
    expect([await seen('.metric'), await seen('.detail'), await seen('.afar')]).toEqual([true, true, false]);
    expect(await page.locator('.map-name').first().isVisible()).toBe(false);

    await zoomOut(page, 4);
    await page.locator('[data-detail=afar]').waitFor();
    expect([await seen('.metric'), await seen('.detail'), await seen('.afar'), await seen('.icon')]).toEqual([false, false, true, false]);
    expect(await card.locator('.afar text').allTextContents()).toEqual(['Storefront gateway service', 'p99 12ms', 'load 40%']);
    expect(await seen('.heat rect')).toBe(true);
    expect(await page.locator('.labels').isVisible()).toBe(false);

    await zoomToMap(page);
    expect([await seen('.afar'), await seen('.detail')]).toEqual([false, false]);
    expect(await page.locator('.map-name').first().isVisible()).toBe(true);
    expect(await page.locator('.map-name').allTextContents()).toEqual(['us-west-2', 'Storefront gateway service', 'db']);
  });

  test('on the map of a small diagram every name is visible and fits on its component', { tags: 'release' }, async () => {
    const page = await open();
    const titles = ['payments_eu', 'search', 'bookings_eu', 'Storefront gateway', 'db'];
    const cards = titles.map((title, index) => nodeOf(`n${index}`, { ...inside, id: `n${index}`, title }));
    await draw(page, { title: 'Names', direction: 'right', nodes: [place, ...cards], edges: [edgeOf('n0', 'n1'), edgeOf('n1', 'n2')] });
    await zoomToMap(page);
    const outside = await page.locator('[data-name]').evaluateAll((names) =>
      names.flatMap((name) => {
        const box = document.querySelector(`[data-node="${name.getAttribute('data-name') ?? ''}"] > .frame`)?.getBoundingClientRect();
        return [...name.querySelectorAll('text')].flatMap((text) => {
          const { left, right, top, bottom } = text.getBoundingClientRect();
          const fits = box && left >= box.left && right <= box.right && top >= box.top - 1 && bottom <= box.bottom + 1;
          return fits ? [] : [text.textContent];
        });
      }),
    );
    expect(outside).toEqual([]);
    expect(await page.locator('[data-name]').count()).toBe(titles.length + 1);
  });

  test('on the map a small place is one card that shows its highest load and opens its source', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, zonesWith(0.95));
    await zoomToMap(page);
    const covers = page.locator('.cover');
    expect(await covers.count()).toBe(6);
    expect(await covers.nth(2).locator('text').allTextContents()).toEqual(['three']);
    expect(await covers.nth(2).getAttribute('class')).toBe('cover bad');
    const inside = page.getByLabel('three_api').locator('.frame');
    expect(await inside.isVisible()).toBe(false);
    await heard(page);
    await covers.nth(2).click();
    expect(await heard(page)).toEqual([{ type: 'reveal', component: 'three' }]);
    // A match is visible on the card of its place, and other elements are dimmed.
    await page.getByRole('searchbox').fill('three_api');
    await expect.poll(() => inside.isVisible()).toBe(true);
    expect(await page.locator('.cover[data-dim]').count()).toBe(5);
    // A component selected in the source is visible at every zoom.
    await tell(page, { type: 'select', component: 'three_api' });
    await expect.poll(() => inside.evaluate((frame) => getComputedStyle(frame).strokeWidth)).toBe('16px');
  });

  test('metrics that changed while a place was covered are up to date after zooming in', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, zonesWith(0.3));
    await zoomToMap(page);
    await draw(page, zonesWith(0.95));
    await expect.poll(() => page.locator('.cover').nth(2).getAttribute('class')).toBe('cover bad');
    await page.getByRole('button', { name: 'Zoom to Fit' }).click();
    await page.locator('.diagram:not([data-detail=map])').waitFor();
    await expect.poll(() => page.getByLabel('three_api').locator('.heat .value').textContent()).toBe('95%');
  });

  test('of a large diagram changes place by place, and each place is either covered or open', { tags: 'release' }, async () => {
    const page = await open({ state: EXPANDED });
    const graph = randomGraph(300, 7);
    const parents = graph.nodes.map(({ parent }) => graph.nodes.findIndex(({ id }) => id === parent));
    await draw(page, graph);
    await page.locator('[data-detail=map]').waitFor();
    // On a busy machine the first layout takes a while.
    await page.waitForFunction(() => {
      const isSeen = (cover: Element): boolean => getComputedStyle(cover).visibility === 'visible';
      return document.querySelectorAll('.nodes > .card').length === 300 && [...document.querySelectorAll('.cover')].every(isSeen);
    });
    for (const detail of ['near', 'map']) {
      const { wrong, mixed } = await page.evaluate(watchZoom, { detail, parents });
      expect(wrong).toEqual([]);
      // The change takes several frames, because one frame would block the page.
      expect(mixed).toBeGreaterThan(0);
    }
  });

  test('the text alternatives are the same at every zoom', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, GRAPH);
    const names = (): Promise<(string | null)[]> =>
      page.locator('.node').evaluateAll((nodes) => nodes.map((each) => each.getAttribute('aria-label')));
    const before = await names();
    await zoomToMap(page);
    expect(await names()).toEqual(before);
    expect(await page.locator('.afar:not([aria-hidden]), .map:not([aria-hidden])').count()).toBe(0);
  });
});

test('the diagram is copied to the clipboard as a PNG', async () => {
  const page = await open();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await draw(page, GRAPH);
  await choose(page, 'Copy as Image');
  const types = (): Promise<string[]> => page.evaluate(async () => (await navigator.clipboard.read()).flatMap((item) => [...item.types]));
  await expect.poll(types).toEqual(['image/png']);
});
