import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { graphOf, READABLE_ZOOM, type RunPlayback } from '../../../src/features/diagram/index.js';
import type { DiagramSpace } from '../../../src/ui/controllers/workbench-messages.js';
import { PUBLISHING } from '../../features/diagram/publishing.js';
import { architecture } from '../../language/reading.js';
import { node, panelTests, tell, URI } from './panel.js';

const DESIGN = await architecture(PUBLISHING);
const GRAPH = graphOf(DESIGN, { results: solveArchitecture(DESIGN), findings: [], view: null });
const RESTING = { width: 690, height: 640 };
const { open } = panelTests();

/** Opens or closes a row as the workbench does: the frame changes its height, and a message follows. */
async function setRow(page: Page, row: DiagramSpace['row']): Promise<void> {
  await page.setViewportSize({ ...RESTING, height: row ? 300 : RESTING.height });
  await page.evaluate((space) => window.postMessage({ space }, '*'), { resting: RESTING, row });
}

async function shown(): Promise<Page> {
  const page = await open(RESTING);
  await setRow(page, null);
  await tell(page, { type: 'diagram', graph: GRAPH, stale: false, uri: URI, hash: '1', views: [], view: null });
  await node(page, 'mailer').waitFor();
  return page;
}

const zoomOf = (page: Page): Promise<number> => page.locator('.sheet').evaluate((sheet) => new DOMMatrix(sheet.style.transform).a);
const positions = (page: Page): Promise<unknown[]> =>
  page.locator('.card').evaluateAll((cards) => cards.map((card) => card.getAttribute('transform')));

async function isInView(page: Page, name: string): Promise<boolean> {
  const [card, stage] = [await node(page, name).boundingBox(), await page.locator('.stage').boundingBox()];
  return card !== null && stage !== null && card.y >= stage.y && card.y + card.height <= stage.y + stage.height;
}

function run(component: string, passed: boolean): RunPlayback {
  const components = [{ id: component, utilisation: [0.2, 1, 0.2, 0.2], queue: [0, 9, 0, 0] }];
  const faults = [{ text: `pause ${component}`, component, at: 10, duration: 10 }];
  return { title: 'pause', step: 10, points: 4, faults, components, flows: [], verdict: { passed, subject: null } };
}

test('an open row moves no card, and its component stays in view at the earlier size', async () => {
  const page = await shown();
  const [before, zoom] = [await positions(page), await zoomOf(page)];
  for (const component of ['mailer', 'readers']) {
    await setRow(page, { component });
    await expect.poll(() => isInView(page, component)).toBe(true);
    await expect.poll(() => zoomOf(page)).toBeCloseTo(zoom);
  }
  expect(await isInView(page, 'mailer')).toBe(false);
  await node(page, 'readers').press('0');
  await expect.poll(() => isInView(page, 'mailer')).toBe(true);
  await setRow(page, null);
  await expect.poll(() => zoomOf(page)).toBeCloseTo(zoom);
  expect(await positions(page)).toEqual(before);
});

test('a run shows its fault at a readable size, and a run that holds opens at its end', { tags: 'release' }, async () => {
  const page = await shown();
  await setRow(page, { component: null });
  await tell(page, { type: 'course', course: run('mailer', false), isNew: true });
  await page.locator('.time', { hasText: '10s' }).waitFor();
  await expect.poll(() => isInView(page, 'mailer')).toBe(true);
  expect(await zoomOf(page)).toBeGreaterThanOrEqual(READABLE_ZOOM);
  expect(await node(page, 'mailer').locator('.mark.error').count()).toBe(1);
  await tell(page, { type: 'course', course: run('mailer', true), isNew: true });
  await page.locator('.time', { hasText: '30s' }).waitFor();
  await expect.poll(() => node(page, 'mailer').locator('.mark.error').count()).toBe(0);
});
