import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { graphOf } from '../../../src/features/diagram/index.js';
import type { Details, PaletteKind } from '../../../src/protocol/designs.js';
import { HOSTILE } from '../../features/diagram/hostile.js';
import { nodeOf, sure } from '../../features/diagram/random.js';
import { SHOP, SHOP_RESULTS } from '../../features/diagram/shop.js';
import { axeViolations } from '../../support/axe.js';
import { choose } from '../../support/diagram-controls.js';
import { heard, node, panelTests, tell } from './panel.js';
import { REDO } from '../../support/keys.js';

const SHOP_GRAPH = graphOf(SHOP, { results: SHOP_RESULTS, findings: [], view: null });
const { open, draw } = panelTests();

const KINDS: readonly PaletteKind[] = [
  { name: 'load_balancer', family: 'edge', icon: 'load_balancer', doc: 'Spreads requests.' },
  { name: 'cache', family: 'data', icon: 'cache', doc: 'Keeps answers.' },
  { name: 'sql_database', family: 'data', icon: 'sql_database', doc: 'Keeps records.' },
  { name: 'shopfront', family: '', icon: 'component', doc: '' },
];
const DETAILS: Details = {
  component: 'api',
  name: 'api',
  title: 'Shop API',
  kind: 'app_server',
  doc: '',
  partOf: null,
  properties: [
    { name: 'replicas', type: 'integer', doc: 'How many.', written: '20', default: '1' },
    { name: 'timeout', type: 'duration', doc: 'How long.', written: null, default: '30s' },
  ],
  metrics: [
    { name: 'utilisation', text: '61%', from: 'M/M/c', isNothing: false },
    { name: 'timed_out', text: '0%', from: 'M/M/c', isNothing: true },
  ],
};

async function shop(width = 900): Promise<Page> {
  const page = await open({ width });
  await draw(page, SHOP_GRAPH);
  await heard(page);
  return page;
}
const edits = async (page: Page) => (await heard(page)).flatMap((message) => (message.type === 'edit' ? [message.change] : []));

describe('adding a component', () => {
  test('by keyboard (A, a search text, Enter) inserts it after the focused component', async () => {
    const page = await shop();
    await node(page, 'Product cache').focus();
    await page.keyboard.press('a');
    expect(await heard(page)).toContainEqual({ type: 'palette' });
    await tell(page, { type: 'palette', kinds: KINDS });
    const palette = page.getByRole('dialog', { name: 'Add a component to virginia' });
    await palette.getByRole('option').first().waitFor();
    expect(await palette.getByRole('group').count()).toBe(3);
    await page.keyboard.type('data');
    expect(await palette.getByRole('option').allTextContents()).toEqual(['SQL database']);
    await page.keyboard.press('Enter');
    expect(await edits(page)).toEqual([{ edit: 'add', kind: 'sql_database', place: 'virginia', after: 'sessions' }]);
    expect(await palette.count()).toBe(0);
  });

  test('works with arrow keys and the mouse, and Escape cancels', { tags: 'release' }, async () => {
    const page = await shop();
    await choose(page, 'Add Component…');
    await tell(page, { type: 'palette', kinds: KINDS });
    await page.locator('.palette [role=option]').first().waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    expect(await page.locator('[role=option][aria-selected=true]').textContent()).toBe('SQL database');
    await page.keyboard.press('Escape');
    expect(await page.getByRole('dialog').count()).toBe(0);
    expect(await edits(page)).toEqual([]);
    await node(page, 'us-east-1').locator('.title').click();
    await page.keyboard.press('a');
    await page.getByRole('dialog').getByRole('option', { name: 'cache' }).click();
    expect(await edits(page)).toEqual([{ edit: 'add', kind: 'cache', place: 'virginia', after: sure(SHOP_GRAPH.nodes.at(-1)).id }]);
  });

  test('works by dragging a kind onto the diagram', { tags: 'release' }, async () => {
    const page = await shop();
    await choose(page, 'Add Component…');
    await tell(page, { type: 'palette', kinds: KINDS });
    await page.getByRole('dialog').getByRole('option', { name: 'cache' }).dragTo(node(page, 'Shop API'));
    expect(await edits(page)).toEqual([{ edit: 'add', kind: 'cache', place: 'virginia', after: 'api' }]);
    // On the background of a place it belongs to the place.
    await choose(page, 'Add Component…');
    const ground = page.locator('.ground').first();
    const { height = 0 } = (await ground.boundingBox()) ?? {};
    await page
      .getByRole('dialog')
      .getByRole('option', { name: 'cache' })
      .dragTo(ground, { targetPosition: { x: 20, y: height - 6 } });
    expect(await edits(page)).toEqual([{ edit: 'add', kind: 'cache', place: 'virginia', after: sure(SHOP_GRAPH.nodes.at(-1)).id }]);
  });

  test('moves the focus to it as soon as it is drawn', { tags: 'release' }, async () => {
    const page = await shop();
    await tell(page, { type: 'made', component: 'new_cache' });
    await draw(page, { ...SHOP_GRAPH, nodes: [...SHOP_GRAPH.nodes, nodeOf('new_cache', { parent: 'virginia' })] });
    await page.waitForFunction(() => document.activeElement?.getAttribute('aria-label') === 'new_cache');
    expect(await node(page, 'new_cache').getAttribute('aria-current')).toBe('true');
  });
});

describe('connecting two components', () => {
  test('works by keyboard (L, a target, Enter), and Escape cancels', async () => {
    const page = await shop();
    await node(page, 'Storefront').focus();
    await page.keyboard.press('l');
    await page.getByText('Connect Storefront to…').waitFor();
    await node(page, 'Product cache').focus();
    await page.keyboard.press('Enter');
    expect(await edits(page)).toEqual([{ edit: 'connect', from: 'web', to: 'sessions', mode: 'sync', flow: null }]);
    expect(await page.getByText('Connect Storefront to…').count()).toBe(0);
    await page.keyboard.press('l');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Enter');
    expect(await heard(page)).toEqual([{ type: 'reveal', component: 'sessions' }]);
  });

  test(
    'works by dragging the handle onto another component; a drop elsewhere does nothing, and the diagram is not panned',
    { tags: 'release' },
    async () => {
      const page = await shop();
      const pull = async (to: { x: number; y: number }): Promise<void> => {
        await node(page, 'Storefront').hover();
        const handle = sure((await page.locator('.handle').boundingBox()) ?? undefined);
        await page.mouse.move(handle.x + 6, handle.y + 6);
        await page.mouse.down();
        await page.mouse.move(to.x - 5, to.y, { steps: 3 });
        expect(await page.locator('.rubber path').getAttribute('d')).toMatch(/^M/);
        await page.mouse.move(to.x, to.y);
        await page.mouse.up();
      };
      const orders = sure((await node(page, 'Order events').boundingBox()) ?? undefined);
      const view = await page.locator('.sheet').getAttribute('style');
      await pull({ x: orders.x + 20, y: orders.y + 20 });
      expect(await edits(page)).toEqual([{ edit: 'connect', from: 'web', to: 'queue', mode: expect.any(String) as string, flow: null }]);
      await pull({ x: 5, y: 700 });
      expect(await edits(page)).toEqual([]);
      expect(await page.locator('.sheet').getAttribute('style')).toBe(view);
    },
  );
});

describe('changing a component', () => {
  test('edits the title in place (F2, Enter); Escape and an unchanged title do nothing', { tags: 'release' }, async () => {
    const page = await shop();
    await node(page, 'Storefront').focus();
    await page.keyboard.press('F2');
    const input = page.getByRole('textbox', { name: 'Title' });
    expect(await input.inputValue()).toBe('Storefront');
    await page.keyboard.type('Fro');
    // A redraw must not interrupt typing.
    await draw(page, { ...SHOP_GRAPH, title: 'Another shop' });
    await page.keyboard.type('nt');
    await page.keyboard.press('Enter');
    expect(await edits(page)).toEqual([{ edit: 'title', component: 'web', title: 'Front' }]);
    await page.waitForFunction(() => document.activeElement?.matches('.node'));
    for (const key of ['Escape', 'Enter']) {
      await page.keyboard.press('F2');
      await page.keyboard.press(key);
    }
    expect(await edits(page)).toEqual([]);
  });

  test('deletes it, and supports undo and redo', async () => {
    const page = await shop();
    await node(page, 'Storefront').focus();
    for (const key of ['Delete', 'ControlOrMeta+z', 'ControlOrMeta+Shift+z', REDO]) await page.keyboard.press(key);
    expect(await heard(page)).toEqual([
      { type: 'edit', change: { edit: 'delete', component: 'web' } },
      { type: 'undo' },
      { type: 'redo' },
      { type: 'redo' },
    ]);
    await tell(page, { type: 'said', text: 'The file has 1 error; see the Problems view.', failed: true });
    await page.getByText('The file has 1 error').first().waitFor();
  });

  test('edits properties in the details panel, which follows the selection', async () => {
    const page = await shop();
    await node(page, 'Shop API').focus();
    await page.keyboard.press('i');
    expect(await heard(page)).toEqual([{ type: 'details', component: 'api' }]);
    await tell(page, { type: 'details', details: DETAILS });
    const details = page.getByRole('complementary', { name: 'Details' });
    expect(await details.getByRole('row', { name: 'utilisation' }).textContent()).toContain('61%');
    // Metrics with the value 0 are collapsed, so that the properties are visible.
    expect(await details.getByText('timed out').isVisible()).toBe(false);
    await details.getByText('1 more with value 0').click();
    expect(await details.getByText('timed out').isVisible()).toBe(true);
    const replicas = details.getByRole('textbox', { name: 'replicas' });
    expect(await replicas.inputValue()).toBe('20');
    await replicas.fill('24');
    await replicas.press('Enter');
    expect(await edits(page)).toEqual([{ edit: 'set', component: 'api', property: 'replicas', value: '24' }]);
    await replicas.fill('99');
    await replicas.press('Escape');
    expect(await replicas.inputValue()).toBe('20');
    // A field without typed text passes undo on to the source.
    await replicas.press('ControlOrMeta+z');
    expect(await heard(page)).toEqual([{ type: 'undo' }]);
    await replicas.press('Tab');
    expect(await edits(page)).toEqual([]);
    // New metrics keep the typed text; a changed source replaces it.
    await replicas.fill('2');
    await tell(page, {
      type: 'details',
      details: { ...DETAILS, metrics: [{ name: 'utilisation', text: '62%', from: 'M/M/c', isNothing: false }] },
    });
    await details.getByText('62%').waitFor();
    expect(await replicas.inputValue()).toBe('2');
    const properties = DETAILS.properties.map((property) => ({ ...property, written: '30' }));
    await tell(page, { type: 'details', details: { ...DETAILS, properties } });
    await expect.poll(() => replicas.inputValue()).toBe('30');
    // Documentation is text, and only web addresses are links.
    const links = ['https://wiki.example/a', 'command:quit', 'javascript:alert(1)'].map((address, index) => ({
      name: `l${index}`,
      address,
    }));
    await tell(page, { type: 'details', details: { ...DETAILS, about: { description: '<b>Orders</b>', links } } });
    await details.getByText('<b>Orders</b>').waitFor();
    expect(await details.locator('a').evaluateAll((all) => all.map((each) => each.getAttribute('href')))).toEqual([
      'https://wiki.example/a',
    ]);
    await details.getByRole('button', { name: 'Rename…' }).click();
    expect(await heard(page)).toEqual([{ type: 'rename', component: 'api' }]);
    await node(page, 'Product cache').click();
    expect(await heard(page)).toContainEqual({ type: 'details', component: 'sessions' });
    await page.keyboard.press('i');
    expect(await details.count()).toBe(0);
    expect(await heard(page)).toContainEqual({ type: 'details', component: null });
  });
});

describe('while the source changes', () => {
  const without = (id: string): typeof SHOP_GRAPH => ({
    ...SHOP_GRAPH,
    nodes: SHOP_GRAPH.nodes.filter((each) => each.id !== id),
    edges: SHOP_GRAPH.edges.filter(({ from, to }) => from !== id && to !== id),
  });

  test('holding or repeating Delete removes only the selected component', async () => {
    const page = await shop();
    await node(page, 'Storefront').focus();
    await page.keyboard.down('Delete');
    await page.keyboard.down('Delete');
    await page.keyboard.up('Delete');
    expect(await edits(page)).toEqual([{ edit: 'delete', component: 'web' }]);
    await draw(page, without('web'));
    await page.keyboard.press('Delete');
    expect(await edits(page)).toEqual([]);
    await node(page, 'Product cache').focus();
    await page.keyboard.press('Delete');
    expect(await edits(page)).toEqual([{ edit: 'delete', component: 'sessions' }]);
  });

  test('a menu never acts on another component than its own', async () => {
    const page = await shop();
    await node(page, 'Storefront').click({ button: 'right' });
    const remove = page.getByRole('menuitem', { name: 'Delete' });
    await remove.waitFor();
    await draw(page, without('web'));
    await remove.click();
    expect(await edits(page)).toEqual([]);
  });

  test('the focus stays in an input field when an edit completes', async () => {
    const page = await shop();
    await node(page, 'Shop API').focus();
    await page.keyboard.press('i');
    await tell(page, { type: 'details', details: DETAILS });
    const timeout = page.getByRole('textbox', { name: 'timeout' });
    // Only the properties of the source have a field at first.
    await page.getByRole('textbox', { name: 'replicas' }).waitFor();
    expect(await timeout.count()).toBe(0);
    // The details follow the card in the tab order.
    await page.keyboard.press('Tab');
    expect(await page.locator('.details :focus').count()).toBe(1);
    await page.getByRole('combobox', { name: 'Add Property' }).selectOption('timeout');
    expect(await timeout.evaluate((field) => field === document.activeElement)).toBe(true);
    await page.getByRole('textbox', { name: 'replicas' }).fill('24');
    await page.keyboard.press('Tab');
    await page.keyboard.type('1');
    expect(await edits(page)).toEqual([{ edit: 'set', component: 'api', property: 'replicas', value: '24' }]);
    await tell(page, { type: 'made', component: 'api' });
    await page.locator('g.node.selected, g.node[aria-current=true]').first().waitFor();
    await page.keyboard.type('5s');
    expect(await timeout.inputValue()).toBe('15s');
    expect(await edits(page)).toEqual([]);
  });
});

describe('the context menu', () => {
  const menu = (page: Page) => page.getByRole('menu', { name: 'Actions' });

  test('of a component runs its actions with the mouse and the keyboard', { tags: 'release' }, async () => {
    const page = await shop();
    await node(page, 'Storefront').click({ button: 'right' });
    await menu(page).getByRole('menuitem', { name: 'Delete' }).click();
    expect(await edits(page)).toEqual([{ edit: 'delete', component: 'web' }]);
    expect(await menu(page).count()).toBe(0);

    await node(page, 'Storefront').click({ button: 'right' });
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await page.locator('.title-input').waitFor();
    await page.keyboard.press('Escape');

    await node(page, 'Storefront').click({ button: 'right' });
    await page.keyboard.press('Escape');
    expect(await menu(page).count()).toBe(0);
    expect(await node(page, 'Storefront').evaluate((element) => element === document.activeElement)).toBe(true);
    expect(await edits(page)).toEqual([]);
  });

  test('of a place collapses, expands and isolates it; the background has its own menu', { tags: 'release' }, async () => {
    const page = await shop();
    const place = node(page, 'us-east-1').locator('.title');
    for (const [words, count] of [
      ['Collapse', 0],
      ['Expand', 1],
    ] as const) {
      await place.click({ button: 'right' });
      await menu(page).getByRole('menuitem', { name: words, exact: true }).click();
      await expect.poll(() => node(page, 'Shop API').count()).toBe(count);
    }
    await place.click({ button: 'right' });
    await menu(page).getByRole('menuitem', { name: 'Show Only This' }).click();
    await page.getByRole('navigation', { name: 'Shown part' }).waitFor();
    await page.mouse.click(3, 70, { button: 'right' });
    await menu(page).getByRole('menuitem', { name: 'Add Component…' }).click();
    await page.getByRole('dialog', { name: /^Add a component/ }).waitFor();
    expect(await menu(page).count()).toBe(0);
  });
});

test.each([540, 800])('the details never cover the selected component in a panel of %d pixels', { tags: 'release' }, async (width) => {
  const page = await shop(width);
  const orders = node(page, 'Orders');
  for (const zoomed of [false, true]) {
    if (zoomed) for (let i = 0; i < 4; i++) await choose(page, 'View…', 'Zoom In');
    await orders.focus();
    await page.keyboard.press('i');
    await tell(page, { type: 'details', details: DETAILS });
    const details = await page.getByRole('complementary', { name: 'Details' }).boundingBox();
    const end = async (): Promise<number> => {
      const box = await orders.locator('.frame').first().boundingBox();
      return box ? (width < 760 ? box.y + box.height : box.x + box.width) : Infinity;
    };
    await expect.poll(end).toBeLessThan((width < 760 ? details?.y : details?.x) ?? 0);
    await orders.focus();
    await page.keyboard.press('i');
  }
});

describe('the palette and the details panel', () => {
  test('have no axe violations', { tags: 'release' }, async () => {
    const page = await shop(1200);
    await node(page, 'Shop API').focus();
    await page.keyboard.press('i');
    await tell(page, { type: 'details', details: DETAILS });
    await page.keyboard.press('a');
    await tell(page, { type: 'palette', kinds: KINDS });
    await page.locator('.palette [role=option]').first().waitFor();
    expect(await axeViolations(page)).toEqual([]);
  });

  test('show hostile names as text', async () => {
    const page = await shop(1200);
    const text = HOSTILE.join(' ');
    await tell(page, { type: 'palette', kinds: HOSTILE.map((name) => ({ name, family: name, icon: name, doc: name })) });
    await page.keyboard.press('Tab');
    await node(page, 'Shop API').focus();
    await page.keyboard.press('i');
    const row = { name: text, type: text, doc: text, written: text, default: text };
    await tell(page, {
      type: 'details',
      details: {
        ...DETAILS,
        name: text,
        title: text,
        kind: text,
        partOf: text,
        properties: [row],
        metrics: [{ name: text, text, from: text, isNothing: false }],
      },
    });
    await page.locator('.details h2', { hasText: 'script' }).waitFor();
    await page.keyboard.press('a');
    await page.locator('.palette [role=option]').first().waitFor();
    expect(await page.locator('main :is(script, img, iframe, a, style)').count()).toBe(0);
  });
});
