import { describe, expect, test } from 'vitest';
import type { DiagramGraph } from '../../../src/features/diagram/index.js';
import { drawable } from '../../../src/features/diagram/drawing/text.js';
import { HOSTILE } from '../../features/diagram/hostile.js';
import { edgeOf, nodeOf, sure } from '../../features/diagram/random.js';
import { choose } from '../../support/diagram-controls.js';
import { EXPANDED, heard, panelTests } from './panel.js';

const { open, draw } = panelTests();

/** A chain of components in which all names, kinds and labels are hostile. */
function graphOf(title: string, labels: readonly string[]): DiagramGraph {
  return {
    title,
    direction: 'right',
    nodes: labels.map((label) =>
      nodeOf(label, {
        title: label,
        kind: label,
        icon: label,
        family: label,
        description: label,
        badges: [{ text: label, title: label, level: 'bad' }],
      }),
    ),
    edges: labels.slice(1).map((label, i) => edgeOf(labels[i] ?? '', label, { id: label, label, flows: [label] })),
  };
}

describe('hostile labels', () => {
  const graph = graphOf('<img src=x onerror=alert(1)> & friends', HOSTILE);

  test('are text in the panel: they run no script, load no resource and add no element', async () => {
    const page = await open({ state: EXPANDED });
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await draw(page, graph);
    const labels = await page.locator('.node').evaluateAll((nodes) => nodes.map((each) => each.getAttribute('aria-label')));
    expect(labels).toEqual(HOSTILE);
    const tags = await page.evaluate(() =>
      [...new Set([...document.querySelectorAll('.sheet > .diagram, .sheet > .diagram *')].map((each) => each.tagName))].sort(),
    );
    expect(tags).toEqual(['circle', 'g', 'path', 'polygon', 'rect', 'svg', 'text', 'title'].filter((tag) => tags.includes(tag)));
    // The layout worker of the tests asks the test server for layouts.
    const own = new URL('/layout', page.url()).href;
    expect(asked.filter((url) => !url.startsWith('blob:') && url !== own)).toEqual([]);
  });

  test('appear unchanged in the titles of the cards, shortened if necessary', async () => {
    const page = await open({ state: EXPANDED });
    await draw(page, graph);
    const titles = await page
      .locator('.node')
      .evaluateAll((nodes) => nodes.map((each) => [...each.querySelectorAll('text.title')].map((line) => line.textContent).join('')));
    for (const [index, label] of HOSTILE.map((each) => drawable(each).replaceAll(' ', '')).entries()) {
      // A line break takes the place of a space.
      const title = sure(titles[index]).replaceAll(' ', '');
      const cut = title.endsWith('…') ? title.slice(0, -1) : title;
      expect(cut).not.toBe('');
      expect(title === label || (cut !== title && label.startsWith(cut)), `${title} is drawn for ${label}`).toBe(true);
    }
  });

  test('are text in the hover card', async () => {
    const page = await open({ state: EXPANDED });
    const card = page.locator('.hover-card');
    const shown = async (of: DiagramGraph, index: number): Promise<readonly string[]> => {
      await draw(page, of);
      await page.mouse.move(1, 1);
      await card.waitFor({ state: 'detached' });
      await page.locator('[data-node]').nth(index).hover({ force: true });
      await card.locator('strong', { hasText: of.nodes[index]?.name ?? '' }).waitFor();
      expect(await card.locator('strong').textContent()).toBe(of.nodes[index]?.title);
      return card.locator('*').evaluateAll((all) => all.map((each) => `${each.tagName} ${each.getAttributeNames().sort().join(' ')}`));
    };
    const few = (labels: readonly string[]): readonly string[] => [
      ...labels.filter((label) => /^[<&"'$]/.test(label)).slice(0, 6),
      'other',
    ];
    const usual = await shown(graphOf('Usual', ['one', 'two']), 0);
    for (const [index, label] of few(HOSTILE).entries()) {
      expect(await shown(graphOf(`Hostile ${index}`, [label, 'two']), 0)).toEqual(usual);
    }
  });

  test('are text in a saved SVG, which is valid XML and loads no resources', async () => {
    const page = await open({ theme: 'light', state: EXPANDED });
    await draw(page, graph);
    await heard(page);
    await choose(page, 'Save As…', '(.svg)');
    const [saved] = await heard(page);
    const text = saved?.type === 'save' ? saved.data : '';
    const read = await page.evaluate((xml) => {
      const parsed = new DOMParser().parseFromString(xml, 'image/svg+xml');
      return {
        errors: parsed.querySelectorAll('parsererror').length,
        labels: [...parsed.querySelectorAll('.node > title')].map((each) => each.textContent),
        attributes: [...parsed.querySelectorAll('*')]
          .flatMap((each) => each.getAttributeNames())
          .filter((name) => /^on|href|^style$/.test(name)),
      };
    }, text);
    expect(read).toEqual({ errors: 0, labels: HOSTILE.map(drawable), attributes: [] });

    const other = await sure(page.context().browser() ?? undefined).newPage();
    const asked: string[] = [];
    other.on('request', (request) => asked.push(request.url()));
    other.on('dialog', () => asked.push('a dialog'));
    // The load event follows the scripts of a picture, and the requests of its images and styles.
    await other.goto(`data:image/svg+xml;base64,${Buffer.from(text).toString('base64')}`);
    expect(await other.evaluate(() => document.documentElement.tagName)).toBe('svg');
    expect(asked.filter((url) => !url.startsWith('data:image/svg'))).toEqual([]);
    await other.close();
  });
});
