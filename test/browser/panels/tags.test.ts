import { expect, test } from 'vitest';
import { graphOf } from '../../../src/features/diagram/index.js';
import { architecture } from '../../language/reading.js';
import { panelTests } from './panel.js';
import { wear } from './webview.js';
import { THEMES, type ThemeName } from './themes.js';

const { open, draw } = panelTests();

async function graphIn(color: string): Promise<ReturnType<typeof graphOf>> {
  const text = `tag a { color: "${color}" }\nusers u { rate: 1/s }\ncache c { tagged: [a] }\nu -> c { tagged: [a] }`;
  return graphOf(await architecture(text), { results: null, findings: [], view: null });
}

/** WCAG 2.2, "contrast ratio", of two colours from 0 to 255. */
function contrast(...colours: readonly (readonly number[])[]): number {
  const [dark = 0, light = 0] = colours
    .map((channels) => channels.map((each) => (each / 255 <= 0.04045 ? each / 255 / 12.92 : ((each / 255 + 0.055) / 1.055) ** 2.4)))
    .map(([red = 0, green = 0, blue = 0]) => 0.2126 * red + 0.7152 * green + 0.0722 * blue)
    .sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

test('a chip follows an edit of its colour, and is readable in every theme', async () => {
  const page = await open();
  for (const color of ['#ffffff', '#000000']) {
    await draw(page, await graphIn(color));
    await expect.poll(() => page.locator(`.chips rect[fill="${color}"]`).count()).toBe(2);
    for (const theme of Object.keys(THEMES) as ThemeName[]) {
      await wear(page, theme);
      const [fill = [], text = [], outline = [], canvas = []] = await page.locator('.card .tag-chip').evaluate((chip) => {
        const pixel = new window.OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
        const [shape, label] = [...chip.children].map((each) => getComputedStyle(each));
        return [shape?.fill, label?.fill, shape?.stroke, getComputedStyle(document.body).backgroundColor].map((colour = '') => {
          Object.assign(pixel ?? {}, { fillStyle: colour });
          pixel?.fillRect(0, 0, 1, 1);
          return [...(pixel?.getImageData(0, 0, 1, 1).data ?? [])];
        });
      });
      expect(contrast(fill, text), theme).toBeGreaterThanOrEqual(4.5);
      expect(contrast(outline, canvas), theme).toBeGreaterThanOrEqual(3);
    }
  }
});
