import { describe, expect, test } from 'vitest';
import { choose } from '../../support/diagram-controls.js';
import { heard, panelTests, SHOP_GRAPH } from './panel.js';
import { THEMES } from './themes.js';

const { open, draw } = panelTests();

describe('a saved picture', () => {
  test('has the colours of the panel as constants, and no CSS variables or panel attributes', { tags: 'release' }, async () => {
    const page = await open({ theme: 'dark' });
    await draw(page, SHOP_GRAPH);
    await heard(page);
    await choose(page, 'Save As…', '(.svg)');
    const [saved] = await heard(page);
    expect(saved).toMatchObject({ type: 'save', format: 'svg' });
    const text = saved?.type === 'save' ? saved.data : '';
    expect(text).toContain(`class="canvas" width="100%" height="100%" fill="${THEMES.dark.variables['--vscode-editor-background']}"`);
    expect(text).not.toMatch(/var\(|tabindex|color-mix|vscode/);
    expect(text).toContain('>Shop API<');
  });

  test('asks for the text of the design only with the item that says so', async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await heard(page);
    await choose(page, 'Save As…', '(.svg)');
    await choose(page, 'Save As…', 'SVG with the whole text of the design');
    const saved = { type: 'save', format: 'svg', data: expect.stringMatching(/^<svg /) as string };
    expect(await heard(page)).toEqual([saved, { ...saved, embedsSource: true }]);
  });

  test('can be a file for another program or a page for printing', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    const begins = {
      html: '<!doctype html>',
      drawio: '<mxfile>',
      mmd: 'flowchart LR',
      d2: 'direction: right',
      dsl: 'workspace "Online shop" {',
    };
    for (const [format, begin] of Object.entries(begins)) {
      await heard(page);
      await choose(page, 'Save As…', `(.${format})`);
      const [saved] = await heard(page);
      expect(saved).toMatchObject({ type: 'save', format });
      expect(saved?.type === 'save' ? saved.data.slice(0, begin.length) : '').toBe(begin);
    }
  });

  test('can be a PNG of twice the size', { tags: 'release' }, async () => {
    const page = await open();
    await draw(page, SHOP_GRAPH);
    await heard(page);
    await choose(page, 'Save As…', '(.svg)');
    const [drawn] = await heard(page);
    await choose(page, 'Save As…', 'PNG');
    await page.waitForFunction(() => window.said.length > 0);
    const [saved] = await heard(page);
    const bytes = Buffer.from(saved?.type === 'save' ? saved.data : '', 'base64');
    expect(bytes.subarray(1, 4).toString()).toBe('PNG');
    const [, width] = /^<svg[^>]* width="(\d+)"/.exec(drawn?.type === 'save' ? drawn.data : '') ?? [];
    expect(bytes.readUInt32BE(16)).toBe(2 * Number(width));
  });
});
