import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { EVERY_STEP, solvedFlow } from '../../features/diagram/flow/designs.js';
import { axeViolations } from '../../support/axe.js';
import { choose, chooseFlow } from '../../support/diagram-controls.js';
import { heard, node, panelTests, tell, URI } from './panel.js';
import { wear } from './webview.js';

const { open, draw } = panelTests();
const { graph, detail } = await solvedFlow(EVERY_STEP, 'checkout');

const positions = (page: Page): Promise<unknown[]> =>
  page.locator('.card').evaluateAll((cards) => cards.map((card) => card.getAttribute('transform')));

describe('flows in the panel', () => {
  test('the list has p99 and verdict, and a chosen flow is highlighted in place with its own rates', { tags: 'release' }, async () => {
    const page = await open({ width: 1400, height: 1100 });
    await draw(page, graph);
    await heard(page);
    const before = await positions(page);
    await page.getByRole('button', { name: 'Flows', exact: true }).press('Enter');
    const rows = await page.locator('.flow-list .choice').allTextContents();
    expect(rows).toEqual([expect.stringMatching(/^Browse184\/sp99 .*✓ holds$/), expect.stringMatching(/^Place an order.*16\/s.*✗ fails$/)]);
    expect(await axeViolations(page)).toEqual([]);
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect.poll(() => node(page, 'search').evaluate((card) => getComputedStyle(card).opacity)).toBe('0.25');
    expect(await positions(page)).toEqual(before);
    expect(await heard(page)).toEqual([{ type: 'flow', flow: 'checkout' }]);
    expect(await page.locator('.labels').textContent()).not.toContain('/s');
    await tell(page, { type: 'flow', detail });
    await page.locator('.label', { hasText: /^Submit the basket[^…]*16\/s/ }).waitFor({ state: 'attached' });
    await page.getByRole('button', { name: 'Next Call' }).click();
    expect(await page.locator('.note.working').textContent()).toContain('voucher of the customer');
    await page.getByRole('button', { name: 'Previous Call' }).click();

    await page.getByRole('button', { name: 'Previous Call' }).click();
    expect(await page.locator('.steps').textContent()).toBe('12 / 12');
    expect(await page.locator('.note.working').textContent()).toMatch(/^12\. Shop API → /);
    await page.getByRole('button', { name: 'Flows', exact: true }).click();
    await page.getByRole('button', { name: 'Explain the Latency of Browse' }).click();
    expect(await heard(page)).toEqual([{ type: 'explain', flow: 'browse' }]);

    // An edit removes the flow.
    const edges = graph.edges.filter(({ flows }) => flows.includes('browse')).map((edge) => ({ ...edge, flows: ['browse'] }));
    await draw(page, { ...graph, edges });
    expect(await heard(page)).toEqual([{ type: 'flow', flow: null }]);
  });

  test('every slide fits and keeps the arrangement of the first, also after zooming in', { tags: 'release' }, async () => {
    const page = await open({ width: 470, height: 360 });
    await draw(page, graph);
    const inPanel = await positions(page);
    let first: unknown[] | undefined;
    const isCutOff = (): Promise<boolean> =>
      page.locator('.sheet .canvas').evaluate((canvas) => {
        const { left, top, right, bottom } = canvas.getBoundingClientRect();
        return Math.min(left, top, window.innerWidth - right, window.innerHeight - bottom) < -1;
      });
    await node(page, 'Shop API').focus();
    for (const [key, heading] of [
      ['p', graph.title],
      ['ArrowRight', 'Browse'],
      ['End', 'Place an order'],
    ] as const) {
      for (let step = 0; step < 3; step++) await page.keyboard.press('+');
      await expect.poll(isCutOff).toBe(true);
      await page.keyboard.press(key);
      await page.locator('.sheet', { hasText: heading }).waitFor({ state: 'attached' });
      await expect.poll(() => positions(page)).not.toEqual(inPanel);
      await expect.poll(isCutOff).toBe(false);
      first ??= await positions(page);
      expect(await positions(page)).toEqual(first);
    }
  });

  test('a flow opens collapsed places, which close again after it', async () => {
    const placed = await solvedFlow('region r\nusers u { rate: 1/s }\napp_server a { in: r }\nflow f { u -> a }', 'f');
    const page = await open({ state: { version: 1, uri: URI, view: null, collapsed: ['r'] } });
    await tell(page, { type: 'diagram', graph: placed.graph, stale: false, uri: URI, hash: '1', views: [], view: null });
    await chooseFlow(page, 'f');
    await node(page, 'a').waitFor();
    expect(await page.evaluate(() => window.kept)).toMatchObject({ collapsed: ['r'] });
    await page.getByRole('button', { name: 'Show All Flows' }).click();
    await node(page, 'a').waitFor({ state: 'detached' });
  });

  test('the sequence works by keyboard, leads to the source and is saved', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, graph);
    await page.getByRole('button', { name: 'Flows', exact: true }).click();
    await page.getByRole('button', { name: 'Sequence Diagram of Place an order' }).click();
    await tell(page, { type: 'flow', detail });
    await page.getByRole('link', { name: /^1\. Shoppers calls Shop API: Submit/ }).focus();
    await heard(page);
    for (const key of ['End', 'Home', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
    await page.locator('[data-call="3"]:focus').waitFor();
    await page.keyboard.press('Enter');
    expect(await page.locator('.area:focus').getAttribute('aria-label')).toMatch(/^3\. Shop API calls Orders: read, .* in on miss/);
    expect(await page.locator('.steps').textContent()).toBe('3 / 12');
    const line = EVERY_STEP.split('\n').findIndex((text) => text.includes('on miss')) + 1;
    expect(await heard(page)).toMatchObject([{ type: 'line', line }]);
    expect(await axeViolations(page)).toEqual([]);
    await wear(page, 'light');
    expect(await axeViolations(page, 'colours')).toEqual([]);
    await choose(page, 'Save As…', 'Mermaid');
    expect(await heard(page)).toEqual([{ type: 'save', format: 'mmd', data: expect.stringMatching(/^sequenceDiagram/) as string }]);
  });
});
