import { expect, test } from 'vitest';
import type { Objective } from '../../../src/features/diagram/index.js';
import type { ShownReview } from '../../../src/protocol/designs.js';
import { objectivesText } from '../../../src/features/diagram/graph/objectives.js';
import { errorsText } from '../../../src/ui/panels/details/status.js';
import { heard, node, panelTests, SHOP_GRAPH, tell, URI } from './panel.js';

const { open, draw } = panelTests();

const objective = (verdict: Objective['verdict'], line = 1): Objective => ({
  text: 'p99(browse) < 1s',
  verdict,
  flow: 'browse',
  component: 'shoppers',
  file: URI,
  line,
});
const ERROR = { message: 'frankfrut is not declared', file: URI, line: 39, imported: null };

test.each([
  [[], null],
  [['holds'], null],
  [['fails'], '1 of 1 expectation fails'],
  [['holds', 'fails'], '1 of 2 expectations fails'],
  [['holds', 'unknown'], '1 of 2 expectations is not known'],
  [['fails', 'fails', 'unknown', 'unknown'], '2 of 4 expectations fail, 2 are not known'],
] as const)('the expectations %j are counted as %s', (verdicts, text) => {
  expect(objectivesText(verdicts.map((verdict) => objective(verdict)))).toBe(text);
});

test('several errors name the first one, with its file when that is imported', () => {
  expect(errorsText([{ ...ERROR, imported: 'base.arch' }, ERROR])).toBe('2 errors, the first in line 39 of base.arch');
});

test('the count of expectations leads to each failing or unknown one, and shows its flow', async () => {
  const page = await open();
  await draw(page, SHOP_GRAPH);
  await tell(page, { type: 'status', errors: [], objectives: [objective('unknown', 5), objective('holds', 6), objective('fails', 7)] });
  await heard(page);
  const count = page.getByRole('button', { name: '1 of 3 expectations fails, 1 is not known' });
  await count.click({ clickCount: 3 });
  const lines = [7, 5, 7].map((line) => ({ type: 'line', file: URI, line }));
  expect(await heard(page)).toEqual([{ type: 'flow', flow: 'browse' }, ...lines]);
  await page.locator('.heading', { hasText: /: browse/i }).waitFor();
  await tell(page, { type: 'status', errors: [], objectives: [objective('holds')] });
  await page.locator('.objectives').waitFor({ state: 'detached' });
});

test('an error is a link to its line, in an empty panel and on the valid part', { tags: 'release' }, async () => {
  const page = await open();
  await tell(page, { type: 'status', errors: [ERROR], objectives: [] });
  await tell(page, { type: 'empty', message: 'shop.arch cannot be drawn.' });
  await heard(page);
  await page.locator('.empty').getByRole('button', { name: '1 error in line 39' }).click();
  await draw(page, SHOP_GRAPH);
  await page.locator('.note', { hasText: 'This is the valid part.' }).getByRole('button', { name: '1 error in line 39' }).click();
  expect(await heard(page)).toEqual([39, 39].map((line) => ({ type: 'line', file: URI, line })));
});

test('a comparison of runs replaces that with a commit, and ends with either × or with Escape', { tags: 'release' }, async () => {
  const page = await open();
  await draw(page, SHOP_GRAPH);
  const shown: ShownReview = { against: 'HEAD', review: { outcome: 'neutral', verdict: 'Nothing breaks', consequence: null, tables: [] } };
  await tell(page, { type: 'review', shown });
  await page.locator('.review').waitFor();
  const run = { title: 'run', step: 1, points: 2, faults: [], components: [], flows: [] };
  await tell(page, { type: 'differences', against: 'Run 1', differences: [], runs: [run, run] });
  await page.locator('.review').waitFor({ state: 'detached' });
  await heard(page);
  for (const bar of ['.context', '.scrubber']) await page.locator(bar).getByRole('button', { name: 'End Comparison' }).click();
  await page.getByRole('slider').press('Escape');
  const card = node(page, 'Shop API');
  await card.press('Escape');
  expect(await heard(page)).toEqual(Array.from({ length: 4 }, () => ({ type: 'endComparison' })));
  // Here Escape has another meaning.
  await card.press('l');
  await card.press('Escape');
  await page.getByRole('searchbox').press('Escape');
  expect(await heard(page)).toEqual([]);
});
