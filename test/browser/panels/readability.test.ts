import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { DiagramGraph } from '../../../src/features/diagram/index.js';
import { edgeOf, nodeOf, sure, teamGraph } from '../../features/diagram/random.js';
import { choose } from '../../support/diagram-controls.js';
import { heard, node, panelTests, SHOP_GRAPH, tell, URI } from './panel.js';

const { open, draw } = panelTests();
/** A panel beside the text on a screen of 1440 × 900 pixels. */
const HALF = { width: 540, height: 800 };

/** Font sizes of the visible texts on the screen, after the next frame. */
async function textSizes(page: Page): Promise<number[]> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    return [...document.querySelectorAll<SVGTextElement>('.sheet text')]
      .filter((text) => text.getBoundingClientRect().width > 0 && getComputedStyle(text).visibility === 'visible')
      .map((text) => parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0));
  });
}

async function show(page: Page, graph: DiagramGraph): Promise<void> {
  await tell(page, { type: 'diagram', graph, stale: false, uri: URI, hash: graph.title, views: [], view: null });
  await page.locator('.heading', { hasText: graph.title }).waitFor({ state: 'attached' });
}

test('no text is smaller than 9 pixels at any zoom, and the shop is complete at half width', { tags: 'release' }, async () => {
  const page = await open(HALF);
  await draw(page, { ...SHOP_GRAPH, direction: 'auto' });
  await expect.poll(() => node(page, 'Shop API').locator('.detail').isVisible()).toBe(true);
  for (let step = 0; step < 9; step++) {
    const sizes = await textSizes(page);
    expect(sizes.length, `${step}`).toBeGreaterThan(step < 5 ? 10 : 0);
    expect(Math.min(...sizes), `${step}`).toBeGreaterThanOrEqual(8.999);
    await choose(page, 'View…', 'Zoom Out');
  }
});

test('the details scroll the shop to its selection, and leave its cards complete', { tags: 'release' }, async () => {
  const page = await open(HALF);
  await draw(page, { ...SHOP_GRAPH, direction: 'auto' });
  const card = node(page, 'Product cache');
  const position = await card.getAttribute('transform');
  await card.click();
  await page.keyboard.press('i');
  await page.locator('.zoom', { hasText: '75%' }).waitFor();
  const [box, details] = [await card.boundingBox(), await page.locator('.details').boundingBox()];
  expect((box?.y ?? Infinity) + (box?.height ?? 0)).toBeLessThan(details?.y ?? 0);
  expect(Math.min(...(await textSizes(page)))).toBeGreaterThanOrEqual(8.999);
  expect(await card.locator('.detail').isVisible()).toBe(true);
  expect(await card.getAttribute('transform')).toBe(position);
  await page.keyboard.press('0');
  await expect.poll(async () => parseInt((await page.locator('.zoom').textContent()) ?? '')).toBeLessThan(75);
});

describe('the direction', () => {
  const chain = (length: number): DiagramGraph => {
    const nodes = Array.from({ length }, (_, index) => nodeOf(`n${index}`));
    return { title: `Chain of ${length}`, direction: 'auto', nodes, edges: nodes.slice(1).map(({ id }, index) => edgeOf(`n${index}`, id)) };
  };
  const direction = async (page: Page): Promise<string> => {
    const [first, second] = [await node(page, 'n0').boundingBox(), await node(page, 'n1').boundingBox()];
    return first && second && second.y > first.y + first.height ? 'down' : 'right';
  };

  test(
    'and the positions are the same after edits as in a new panel of another shape, and follow the menu',
    { tags: 'release' },
    async () => {
      const positions = (page: Page): Promise<unknown[]> =>
        page.locator('.card').evaluateAll((cards) => cards.map((card) => card.getAttribute('transform')));
      const page = await open({ width: 1400, height: 600 });
      await draw(page, chain(3));
      await draw(page, chain(8));
      const edited = await positions(page);
      expect(new Set(edited).size).toBe(8);
      expect(await direction(page)).toBe('down');
      await choose(page, 'Direction…', 'Left to Right');
      await expect.poll(() => direction(page)).toBe('right');
      const reopened = await open(HALF);
      await draw(reopened, chain(8));
      expect(await positions(reopened)).toEqual(edited);
    },
  );
});

describe('a crowded design without places', () => {
  test('opens in collapsed groups that can be searched, expanded and removed', { tags: 'release' }, async () => {
    const page = await open(HALF);
    await show(page, teamGraph(8, 1));
    await page.getByText('Grouped by name').waitFor();
    expect(await page.locator('.card').count()).toBe(9);

    // The cursor in the source selects the group, and a group is not edited.
    await tell(page, { type: 'select', component: 'team2_db' });
    await expect.poll(() => node(page, 'team2').getAttribute('aria-current')).toBe('true');
    await heard(page);
    await node(page, 'team2').click();
    for (const key of ['Delete', 'r', 'F2']) await page.keyboard.press(key);
    expect(await heard(page)).toEqual([{ type: 'reveal', component: 'team2_api' }]);

    await page.getByRole('searchbox').fill('team5_db');
    expect(await page.locator('.card:not([data-dim]) .title').allTextContents()).toEqual(['team5']);
    await page.keyboard.press('Enter');
    await expect.poll(() => node(page, 'team5_db').getAttribute('aria-current')).toBe('true');
    await node(page, 'team5_db').focus();
    await page.keyboard.press('a');
    await tell(page, { type: 'palette', kinds: [{ name: 'cache', family: 'data', icon: 'cache', doc: '' }] });
    await page.getByRole('option').click();
    expect(sure((await heard(page)).at(-1))).toEqual({
      type: 'edit',
      change: { edit: 'add', kind: 'cache', place: null, after: 'team5_db' },
    });

    await page.getByRole('button', { name: 'Ungroup' }).click();
    await expect.poll(() => page.locator('.card').count()).toBe(41);
  });

  test('with many groups shows one of them on its own, and returns to the grid', { tags: 'release' }, async () => {
    const page = await open(HALF);
    await show(page, teamGraph(33, 3));
    expect(Math.min(...(await textSizes(page)))).toBeGreaterThanOrEqual(8.999);
    await node(page, 'team20').dblclick();
    await node(page, 'team20_db').waitFor();
    expect(await page.locator('.card').count()).toBe(5);
    await page.getByRole('button', { name: 'Everything' }).click();
    await expect.poll(() => page.locator('.card').count()).toBe(34);
  });
});

test('the question mark lists the keys, and Escape returns to the diagram', async () => {
  const page = await open();
  await draw(page, SHOP_GRAPH);
  await node(page, 'Shop API').focus();
  await page.keyboard.press('?');
  await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByRole('row', { name: 'Edit title F2' }).waitFor();
  await page.keyboard.press('Escape');
  expect(await page.getByRole('dialog').count()).toBe(0);
  expect(await node(page, 'Shop API').evaluate((card) => card === document.activeElement)).toBe(true);
});
