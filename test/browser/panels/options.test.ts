// Runs the panel of Compare Designs with its real bundle and content security policy.
import type { Page } from 'playwright-core';
import { beforeEach, expect, test } from 'vitest';
import type { ShownOptions, ToOptions } from '../../../src/protocol/options.js';
import { axeViolations } from '../../support/axe.js';
import { webviewTests } from './webview.js';

const TEXT = '<b>x</b> `y`';
const address = `data:image/svg+xml,${encodeURIComponent('<svg xmlns="http://www.w3.org/2000/svg" width="900" height="300"/>')}`;
const names = [TEXT, 'disk', 'diskless', 'kafka'];
const SHOWN: ShownOptions = {
  isComplete: true,
  sources: [],
  chart: { address, alt: 'Chart' },
  diagrams: [{ address, alt: 'Diagram' }, 'Too large.', null, null],
  words: {
    title: 'Options',
    names,
    preface: [TEXT],
    rows: [
      {
        criterion: TEXT,
        isCode: true,
        detail: TEXT,
        note: 1,
        cells: names.map((_, at) => ({ text: `$${at}`, details: [TEXT], isBest: false })),
      },
    ],
    legend: '',
    notes: [TEXT],
    cost: { title: 'Cost', sentences: [TEXT], head: [], rows: [] },
    facts: [[TEXT]],
    sharedFactsTitle: 'All options',
    sharedFacts: [],
    assumptionsTitle: 'Assumptions',
    assumptions: [TEXT],
  },
};

const open = webviewTests();
let page: Page;

beforeEach(async () => {
  page = await open('/options.html', { theme: 'light', width: 360, height: 900 });
});

async function show(change: Partial<ToOptions> = {}): Promise<void> {
  await page.evaluate(
    (data) => {
      window.said = [];
      window.dispatchEvent(new MessageEvent('message', { data }));
    },
    { type: 'options', size: false, shown: SHOWN, error: null, ...change },
  );
}

test('all texts stay text, and only the table scrolls sideways in a narrow panel', async () => {
  await show();
  await page.getByRole('img', { name: 'Diagram' }).evaluate((image: HTMLImageElement) => image.decode());
  expect((await page.locator('main').innerText()).split(TEXT).length - 1).toBe(13);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  expect(await axeViolations(page)).toEqual([]);
});

test('the content keeps a margin to the edge of the panel', async () => {
  await show();
  expect((await page.locator('header').boundingBox())?.x).toBeGreaterThanOrEqual(12);
});

test('headings, cells, the switch and the buttons send their messages', { tags: 'release' }, async () => {
  await show();
  for (const name of ['kafka', '$1', 'Copy Markdown', 'Save Markdown…', 'Save HTML…']) await page.getByRole('button', { name }).click();
  await page.getByRole('switch').click();
  expect(await page.evaluate(() => window.said)).toEqual([
    { type: 'source', option: 3 },
    { type: 'source', option: 1, row: 0 },
    { type: 'copy' },
    { type: 'save', format: 'markdown' },
    { type: 'save', format: 'html' },
    { type: 'size', size: true },
  ]);
});

test('an incomplete comparison hides withdrawn pictures, keeps the focus and cannot be copied', async () => {
  await show();
  await page.getByRole('button', { name: 'Copy Markdown' }).focus();
  await show({ shown: { ...SHOWN, isComplete: false, chart: null, diagrams: [null, null, null, null] } });
  await page.getByText('Computing…').waitFor();
  await page.keyboard.press('Enter');
  expect(await page.getByRole('img').count()).toBe(0);
  expect(await page.evaluate(() => [window.said, document.activeElement?.textContent])).toEqual([[], 'Copy Markdown']);
  await show({ shown: null, error: TEXT });
  expect([await page.getByRole('alert').innerText(), await page.getByRole('table').count()]).toEqual([TEXT, 0]);
});
