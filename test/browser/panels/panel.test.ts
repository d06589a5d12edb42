import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { DiagramGraph } from '../../../src/features/diagram/index.js';
import type { ToPanel } from '../../../src/protocol/designs.js';
import { edgeOf, nodeOf, randomGraph, sure } from '../../features/diagram/random.js';
import { choose, chooseFlow, filter } from '../../support/diagram-controls.js';
import { EXPANDED, heard, node, panelTests, SHOP_GRAPH, tell, URI } from './panel.js';
import { runs } from '../../support/campaign.js';

const { open, draw } = panelTests();
const shownBox = async (page: Page, title: string): Promise<{ x: number; y: number; width: number; height: number }> =>
  sure((await node(page, title).boundingBox()) ?? undefined);
const scale = async (page: Page): Promise<number> => page.evaluate(() => new DOMMatrix(getComputedStyle(sureSheet()).transform).a);
const withSheet = (page: Page): Promise<void> =>
  page.evaluate(() => {
    (window as unknown as { sureSheet: () => Element }).sureSheet = () => document.querySelector('.sheet') ?? document.body;
  });
declare function sureSheet(): Element;

/** A change for which the hanging engine never returns a layout. */
const endless = (): Extract<ToPanel, { type: 'diagram' }> => {
  // Only layers need the engine.
  const graph: DiagramGraph = { ...SHOP_GRAPH, direction: 'down', nodes: Array.from({ length: 20 }, (_, i) => nodeOf(`n${i}`)), edges: [] };
  return { type: 'diagram', graph, stale: false, uri: URI, hash: '2', views: [], view: null };
};

describe('the panel', () => {
  test('keeps all controls visible and separate at every width', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, { ...SHOP_GRAPH, edges: SHOP_GRAPH.edges.map((edge) => ({ ...edge, rate: 1200 })) });
    await choose(page, 'View…', 'Moving Requests');
    await chooseFlow(page, 'checkout');
    await filter(page, 'Kind', 'SQL database');
    const boxesOf = (selector: string): Promise<DOMRect[]> =>
      page
        .locator(selector)
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON() as DOMRect).filter((box) => box.width > 0));
    for (const width of [320, 360, 515, 580, 640, 690, 1200]) {
      await page.setViewportSize({ width, height: 760 });
      const boxes = await boxesOf('.toolbar > *, .context > *');
      expect(boxes.length, `${width}`).toBeGreaterThanOrEqual(8);
      expect(boxes.filter(({ left, right }) => left < 0 || right > width)).toEqual([]);
      expect((await boxesOf('.toolbar'))[0]?.height).toBe(28);
      const cut = await page.locator('.chip > span').evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).length);
      expect(cut, `${width}`).toBe(0);
      const over = boxes.flatMap((a, i) =>
        boxes.slice(i + 1).filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
      );
      expect(over, `${width}`).toEqual([]);
    }
  });

  test('draws the whole architecture within its content security policy', async () => {
    const page = await open({ worker: '/elk-worker.js' });
    await draw(page, SHOP_GRAPH);
    // Plain rows stand in while the worker loads.
    await page.locator('.note.working').waitFor({ state: 'detached' });
    expect(await page.locator('.card').count()).toBe(10);
    expect(await page.locator('.edge').count()).toBe(SHOP_GRAPH.edges.length);
    expect(await page.locator('.note').count()).toBe(0);
    for (const title of ['Shoppers', 'Order events', 'us-east-1']) {
      const box = await shownBox(page, title);
      expect(box.x).toBeGreaterThanOrEqual(0);
      expect(box.y).toBeGreaterThanOrEqual(0);
      expect(box.x + box.width).toBeLessThanOrEqual(900);
      expect(box.y + box.height).toBeLessThanOrEqual(760);
    }
  });

  test('applies every zoom step when keys are pressed quickly', { tags: 'release' }, async () => {
    const page = await open({ still: false });
    await draw(page, SHOP_GRAPH);
    const zoom = async (): Promise<number> => parseInt((await page.locator('.zoom').textContent()) ?? '', 10);
    const whole = await zoom();
    await node(page, 'Shop API').evaluate((card) => {
      for (let pressed = 0; pressed < 3; pressed++) card.dispatchEvent(new window.KeyboardEvent('keydown', { key: '+', bubbles: true }));
    });
    await expect.poll(async () => (await zoom()) / whole).toBeCloseTo(1.25 ** 3, 1);
  });

  test('a click on a component shows its source', async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await heard(page);
    await node(page, 'Shop API').click();
    expect(await heard(page)).toEqual([{ type: 'reveal', component: 'api' }]);
    await node(page, 'us-east-1').locator('.title').click();
    expect(await heard(page)).toEqual([{ type: 'reveal', component: 'virginia' }]);
  });

  test('selects the component at the cursor in the source, marks its edges and scrolls it into view', { tags: 'release' }, async () => {
    const page = await open({ width: 400, height: 300 });
    await draw(page, SHOP_GRAPH);
    for (let i = 0; i < 6; i++) await choose(page, 'View…', 'Zoom In');
    await tell(page, { type: 'select', component: 'orders' });
    await page.locator('.node[aria-current=true]').waitFor();
    expect(await page.locator('.node[aria-current]').getAttribute('aria-label')).toContain('SQL database');
    expect(await page.locator('.edge[data-near]').count()).toBe(2);
    const box = sure((await page.locator('.node[aria-current]').boundingBox()) ?? undefined);
    expect(box.x >= 0 && box.x < 400 && box.y >= 0 && box.y < 300).toBe(true);
    await tell(page, { type: 'select', component: null });
    await page.waitForFunction(() => document.querySelector('[aria-current]') === null);
  });

  test(
    'supports keyboard navigation: arrow keys along edges, Enter for the source, plus, minus and 0 to zoom',
    { tags: 'release' },
    async () => {
      const page = await open();
      await draw(page, { ...SHOP_GRAPH, direction: 'right' });
      await withSheet(page);
      await heard(page);
      expect(await page.locator('[tabindex="0"]').count()).toBe(1);
      await node(page, 'Shoppers').focus();
      const visited: (string | null)[] = [];
      for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft']) {
        await page.keyboard.press(key);
        visited.push(await page.evaluate(() => document.activeElement?.querySelector('.title')?.textContent ?? null));
      }
      expect(visited).toEqual(['shop.example', 'Entry', 'Storefront', 'Shop API', 'Storefront']);
      await page.keyboard.press('Enter');
      expect(await heard(page)).toEqual([{ type: 'reveal', component: 'web' }]);
      const before = await scale(page);
      await page.keyboard.press('+');
      expect(await scale(page)).toBeCloseTo(before * 1.25, 5);
      await page.keyboard.press('-');
      expect(await scale(page)).toBeCloseTo(before, 5);
      await page.keyboard.press('+');
      await page.keyboard.press('0');
      expect(await scale(page)).toBeCloseTo(before, 5);
      expect(await page.locator('[tabindex="0"]').count()).toBe(1);
    },
  );

  test('is panned by dragging and zoomed by the wheel, and a drag does not count as a click', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await withSheet(page);
    await heard(page);
    // The bounding box of a card can differ by half of its stroke between two paints. Its origin has no stroke.
    const origin = (): Promise<{ x: number; y: number }> =>
      node(page, 'Shop API').evaluate((card) => {
        const matrix = (card as SVGGElement).getScreenCTM();
        return { x: matrix?.e ?? NaN, y: matrix?.f ?? NaN };
      });
    const before = await origin();
    // A drag that starts on a card moves that card.
    await page.mouse.move(4, 400);
    await page.mouse.down();
    await page.mouse.move(104, 450, { steps: 4 });
    await page.mouse.up();
    const after = await origin();
    // Chromium stores transforms in 32-bit floats; at these sizes the precision is about 0.00002 px.
    expect(after.x - before.x).toBeCloseTo(100, 3);
    expect(after.y - before.y).toBeCloseTo(50, 3);
    expect(await heard(page)).toEqual([]);
    const zoom = await scale(page);
    await page.mouse.wheel(0, -300);
    await page.waitForFunction((k) => new DOMMatrix(getComputedStyle(sureSheet()).transform).a > k, zoom);
  });
});

describe('a changed architecture', () => {
  test('with only new metrics keeps the layout and the elements', async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await node(page, 'Shop API').focus();
    await page.evaluate(() => {
      for (const each of document.querySelectorAll('[data-node]')) each.setAttribute('data-old', '');
    });
    const before = await page.locator('.nodes > g').evaluateAll((nodes) => nodes.map((each) => each.getAttribute('transform')));
    const calmer = {
      ...SHOP_GRAPH,
      nodes: SHOP_GRAPH.nodes.map((each) =>
        each.id === 'api' ? { ...each, heat: 0.11, badges: each.badges.map((badge) => ({ ...badge, text: '7ms' })) } : each,
      ),
    };
    await tell(page, { type: 'diagram', graph: calmer, stale: false, uri: URI, hash: '2', views: [], view: null });
    await node(page, 'Shop API').locator('.heat').getByText('11%').waitFor();
    expect(await page.locator('.nodes > g').evaluateAll((nodes) => nodes.map((each) => each.getAttribute('transform')))).toEqual(before);
    expect(await page.locator('[data-old]').count()).toBe(SHOP_GRAPH.nodes.length);
    expect(await page.evaluate(() => document.activeElement?.querySelector('.title')?.textContent)).toBe('Shop API');
  });

  test('keeps the focused node at its position on the screen when the user has chosen a view', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await node(page, 'Shop API').click();
    await page.keyboard.press('+');
    const before = await shownBox(page, 'Shop API');
    const bigger = {
      ...SHOP_GRAPH,
      nodes: [...SHOP_GRAPH.nodes, nodeOf('extra', { parent: 'virginia' })],
      edges: [...SHOP_GRAPH.edges, edgeOf('web', 'extra')],
    };
    await draw(page, bigger);
    const after = await shownBox(page, 'Shop API');
    expect(after.x).toBeCloseTo(before.x, 0);
    expect(after.y).toBeCloseTo(before.y, 0);
  });

  test('with errors keeps the last valid diagram and shows a notice', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await draw(page, SHOP_GRAPH, { stale: true });
    await page.locator('.note.stale', { hasText: 'This is the last valid diagram.' }).waitFor();
    await page.locator('[role=status]', { hasText: 'last valid diagram' }).waitFor();
    expect(await page.locator('.card').count()).toBe(10);
    await draw(page, SHOP_GRAPH);
    await page.locator('.note.stale').waitFor({ state: 'detached' });
    await page.locator('[role=status]', { hasText: /\d+ components/ }).waitFor();
    // The result of an edit is announced once and does not hide later announcements.
    await tell(page, { type: 'said', text: 'The picture was copied to the clipboard.', failed: false });
    await page.locator('[role=status]', { hasText: 'clipboard' }).waitFor();
    await tell(page, { type: 'status', errors: [{ message: 'Expected }', file: URI, line: 3, imported: null }], objectives: [] });
    await draw(page, SHOP_GRAPH, { stale: true });
    await page.locator('[role=status]', { hasText: /^1 error in line 3\. This is the last valid diagram/ }).waitFor();
  });

  test('without components shows the reason for the empty panel', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await tell(page, { type: 'empty', message: 'shop.arch has no components to draw yet.' });
    await page.locator('.empty', { hasText: 'shop.arch has no components to draw yet.' }).waitFor();
    expect(await page.locator('.node').count()).toBe(0);
    expect(await page.locator('.stage').isVisible()).toBe(false);
    await draw(page, SHOP_GRAPH);
    expect(await page.locator('.stage').isVisible()).toBe(true);
  });

  test(
    'that exceeds the time limit of the engine keeps the last diagram with a notice, and the next change is drawn',
    { tags: 'release' },
    async () => {
      const page = await open({ worker: '/hanging.js', clock: true });
      await draw(page, SHOP_GRAPH);
      await page.clock.install();
      await tell(page, endless());
      // The limits allow for a busy machine.
      await page.clock.fastForward(20_000);
      await page.locator('.note.working', { hasText: 'Drawing…' }).waitFor();
      expect(await page.locator('.note.notice').count()).toBe(0);
      await page.clock.fastForward(11_000);
      await page.locator('.note.notice', { hasText: 'took too long' }).waitFor();
      expect(await page.locator('.card').count()).toBe(10);
      await draw(page, { ...SHOP_GRAPH, nodes: SHOP_GRAPH.nodes.slice(0, 3), edges: [] });
      expect(await page.locator('.note').count()).toBe(0);
    },
  );

  test('that is undone during its layout leaves the diagram of the current source', { tags: 'release' }, async () => {
    const page = await open({ state: EXPANDED });
    const message = { type: 'diagram', stale: false, uri: URI, views: [], view: null } as const;
    const graph = randomGraph(runs(40, 120), 3);
    await tell(
      page,
      { ...message, graph, hash: '1' },
      { ...message, graph: randomGraph(runs(30, 90), 4), hash: '2' },
      { ...message, graph: { ...graph, title: 'As it was' }, hash: '3' },
    );
    await page.locator('.heading', { hasText: 'As it was' }).waitFor({ state: 'attached' });
  });

  test('with a blocked layout does not delay the next change', { tags: 'release' }, async () => {
    const page = await open({ worker: '/hanging.js', clock: true });
    await draw(page, SHOP_GRAPH);
    await page.clock.install();
    await tell(page, endless());
    await page.clock.runFor(1000);
    await tell(page, { ...endless(), graph: { ...SHOP_GRAPH, nodes: SHOP_GRAPH.nodes.slice(0, 3), edges: [] } });
    await page.clock.runFor(6000);
    await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 3);
    expect(await page.locator('.note').count()).toBe(0);
  });

  test('with a slow first layout is shown in plain rows until then', { tags: 'release' }, async () => {
    const page = await open({ worker: '/hanging.js', clock: true });
    await page.clock.install();
    await tell(page, endless());
    await page.clock.runFor(9000);
    await page.locator('.note.notice', { hasText: 'plain rows until the layout is done' }).waitFor();
    await page.locator('.note.working', { hasText: 'Drawing…' }).waitFor();
    expect(await page.locator('.card').count()).toBe(20);
  });

  test('without a layout engine is shown in plain rows', { tags: 'release' }, async () => {
    const page = await open({ worker: '/nowhere.js' });
    await draw(page, SHOP_GRAPH);
    await page.locator('.note.notice', { hasText: 'plain rows' }).first().waitFor();
    expect(await page.locator('.card').count()).toBe(10);
  });

  test('of another document is fitted into the panel', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    for (let i = 0; i < 5; i++) await page.keyboard.press('+');
    await draw(page, { ...SHOP_GRAPH, title: 'Another shop' }, { uri: 'file:///other.arch' });
    const box = await shownBox(page, 'Shoppers');
    expect(box.x > 0 && box.y > 0 && box.x + box.width < 900).toBe(true);
  });
});

describe('a restored panel', () => {
  test('shows the same part of the diagram', async () => {
    const page = await open({ state: { version: 1, uri: URI, view: { x: -120, y: -40, k: 1.5 } } });
    await draw(page, SHOP_GRAPH);
    await withSheet(page);
    expect(await page.evaluate(() => getComputedStyle(sureSheet()).transform)).toBe('matrix(1.5, 0, 0, 1.5, -120, -40)');
  });

  test('restores the isolated place and the collapsed places, and requests the stored view', { tags: 'release' }, async () => {
    const page = await open({ state: { version: 1, uri: URI, view: null, inside: 'virginia', collapsed: [], shown: 'data_only' } });
    const shop: ToPanel = { type: 'diagram', graph: SHOP_GRAPH, stale: false, uri: URI, hash: '1', views: [], view: null };
    expect(await heard(page)).toContainEqual({ type: 'view', view: 'data_only' });
    await tell(page, shop);
    await page.locator('.crumbs [aria-current]', { hasText: 'us-east-1' }).waitFor();
    expect(await node(page, 'Shoppers').count()).toBe(0);
    await page.getByRole('button', { name: 'Everything' }).click();
    await node(page, 'Shoppers').waitFor();
    await page.waitForFunction(() => (window.kept as { inside: unknown }).inside === null);

    const closed = await open({ state: { version: 1, uri: URI, view: null, collapsed: ['virginia'] } });
    await tell(closed, shop);
    await node(closed, 'us-east-1').waitFor();
    expect(await node(closed, 'Shop API').count()).toBe(0);
  });

  test('stores the document and the view', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await page.waitForFunction(() => window.kept !== undefined);
    expect(await page.evaluate(() => window.kept)).toMatchObject({ version: 1, uri: URI, view: null });
    await choose(page, 'View…', 'Zoom In');
    await page.waitForFunction(() => (window.kept as { view: unknown }).view !== null);
    expect(await page.evaluate(() => window.kept)).toMatchObject({ version: 1, uri: URI, view: { k: expect.any(Number) as number } });
  });

  test.each([
    ['another version', { version: 2, uri: URI, view: { x: 0, y: 0, k: 3 } }],
    ['no numbers', { version: 1, uri: URI, view: { x: 'a', y: null, k: Infinity } }],
    ['no object', '<script>alert(1)</script>'],
    ['another document', { version: 1, uri: 'file:///other.arch', view: { x: 0, y: 0, k: 3 } }],
  ])('with an invalid state (%s) shows the whole diagram', async (_, state) => {
    const page = await open({ state });
    await draw(page, SHOP_GRAPH);
    const visibleCards = await page
      .locator('.card')
      .evaluateAll(
        (cards) =>
          cards
            .map((card) => card.getBoundingClientRect())
            .filter(({ left, top, right, bottom }) => left >= 0 && top >= 0 && right <= window.innerWidth && bottom <= window.innerHeight)
            .length,
      );
    expect(visibleCards).toBe(10);
  });

  test('ignores messages outside the protocol', async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    for (const message of [
      null,
      7,
      'diagram',
      {},
      { type: 'eval' },
      { type: 'diagram', graph: { nodes: 'x' } },
      { type: 'select', component: 5 },
    ]) {
      await page.evaluate((said) => {
        window.postMessage(said, '*');
      }, message);
    }
    // The panel reads its messages in order.
    await tell(page, { type: 'select', component: 'api' });
    await page.locator('.node[aria-current=true]').waitFor();
    expect(await page.locator('.card').count()).toBe(10);
  });
});

describe('a large diagram', () => {
  test(
    'with 300 components has simplified cards outside the viewport, and draws them in full when they become visible',
    { tags: 'release' },
    async () => {
      const page = await open({ state: { version: 1, uri: URI, view: { x: 0, y: 0, k: 1 }, collapsed: [] } });
      const nodes = Array.from({ length: 300 }, (_, i) => nodeOf(`n${i}`));
      const edges = nodes.slice(1).map((each, i) => edgeOf(`n${i >> 1}`, each.id, { label: 'read' }));
      await draw(page, { title: 'Large', direction: 'right', nodes, edges });
      const whole = page.locator('.nodes > .card:not(.bare)');
      await whole.first().waitFor();
      expect(await whole.count()).toBeLessThan(60);
      expect(await page.locator('.label > text').count()).toBeLessThan(60);
      await tell(page, { type: 'select', component: 'n299' });
      await page.locator('[aria-current]:not(.bare) .title').waitFor();
      const box = sure((await page.locator('[aria-current]').boundingBox()) ?? undefined);
      expect(box.x >= 0 && box.x < 900 && box.y >= 0 && box.y < 760).toBe(true);
      // The map has only simplified cards, and all of them have text alternatives.
      await page.getByRole('button', { name: 'Zoom to Fit' }).click();
      await page.locator('[data-detail=map]').waitFor();
      await page.waitForFunction(() => document.querySelectorAll('.nodes > .card:not(.bare)').length === 0);
      expect(await page.locator('.nodes > .card[aria-label]').count()).toBe(300);
    },
  );

  test('with too many components shows the limit', { tags: 'release' }, async () => {
    const page = await open();
    const nodes = Array.from({ length: 5_001 }, (_, i) => nodeOf(`n${i}`));
    await tell(page, {
      type: 'diagram',
      graph: { title: 'Huge', direction: 'right', nodes, edges: [] },
      stale: false,
      uri: URI,
      hash: '1',
      views: [],
      view: null,
    });
    await page.getByText('5,001 components are too many for one diagram').waitFor();
  });
});
