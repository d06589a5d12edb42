// The order of the list, its steadiness while results are pending, and its keys.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { DesignRows, FindingRow } from '../../../src/protocol/list.js';
import { simulated } from '../../catalogue/kinds/design.js';
import { axeViolations } from '../../support/axe.js';
import { rowHead } from '../../support/list-rows.js';
import { NO_ROWS, rowsOf } from './design-rows.js';
import { heardFrom, listTests, post } from './report-page.js';
import { wear } from './webview.js';

const verdict = { subject: 'order', value: '12ms' };
const finding = (type: FindingRow['type'], title: string): FindingRow => ({
  id: title,
  type,
  title,
  message: title,
  code: 'a/b',
  file: 'file:///order.arch',
  line: 3,
  ...(type === 'error' && { isError: true }),
});
const ROWS: DesignRows = {
  ...NO_ROWS,
  expectations: [
    { ...verdict, text: 'mean(order) < 1s', state: 'holds' },
    { ...verdict, text: 'p99(order) < 5ms', state: 'fails' },
  ],
  scenarios: [
    { name: 'rush', title: null, expectations: [{ ...verdict, text: 'p50(order) < 9s', state: 'not known', value: null }] },
    { name: 'dead', title: 'No database', expectations: [{ ...verdict, text: 'errors(order) < 1%', state: 'fails', value: '25%' }] },
  ],
  findings: [
    finding('reminder', 'db has no backup'),
    finding('note', 'A setting has no effect'),
    finding('warning', 'api calls sms without a timeout'),
    finding('question', 'How many threads has api?'),
    finding('error', 'api gets 120/s and can serve 50/s'),
  ],
};
const ORDER = [
  'api gets 120/s and can serve 50/s',
  'How many threads has api?',
  'mean(order) < 1s',
  'p99(order) < 5ms',
  'rush',
  'No database (dead)',
  'api calls sms without a timeout',
  'Find risks',
  'Steady state',
  'A setting has no effect',
  'db has no backup',
];

// The closed list has this size in half of a window of 1440 × 900 pixels.
const open = listTests({ width: 690, height: 225 });
let page: Page;

async function show(rows: DesignRows): Promise<void> {
  page = await open();
  await post(page, { type: 'rows', rows });
}
const titles = (): Promise<string[]> => page.locator('.item:not(.in-export) > h2 .title').allTextContents();
const opened = (): Promise<string[]> => page.locator('[aria-expanded=true] .title').allTextContents();
/** True when no edge and no other row hides the middle of a row. */
const isInSight = (element: Element): boolean => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
};

test('leads from errors to risks, and starts work only for a row that the keyboard opens', async () => {
  await show(ROWS);
  expect(await titles()).toEqual(ORDER);
  const edges = await page.locator('.item > h2 .title').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().x));
  expect(new Set(edges).size).toBe(1);
  for (const key of ['Tab', 'End', 'Home']) await page.keyboard.press(key);
  for (let row = 0; row < 5; row++) await page.keyboard.press('ArrowDown');
  expect(await heardFrom(page)).not.toContainEqual(expect.objectContaining({ type: 'simulate' }));
  await page.keyboard.press('Enter');
  await rowHead(page, 'fails No database (dead) errors(order) < 1% 25%').and(page.locator('[aria-expanded=true]:focus')).waitFor();
  expect(await heardFrom(page)).toContainEqual({ type: 'simulate', scenario: 'dead' });
  for (const key of ['Tab', 'Escape', 'ArrowLeft']) await page.keyboard.press(key);
  await page.locator('.body').waitFor({ state: 'detached' });
  for (const key of ['Home', 'ArrowRight']) await page.keyboard.press(key);
  await expect.poll(() => heardFrom(page)).toContainEqual({ type: 'findFixes', subject: { finding: ORDER[0] } });
  await rowHead(page, 'Find risks').press('Space');
  await expect.poll(() => heardFrom(page)).toContainEqual({ type: 'open' });
});

test('the keyboard stays in the list when a fix removes its row', async () => {
  await show(ROWS);
  const fix = { title: 'More', steps: ['More'], gain: '', price: '', holds: null, remarks: [], files: [] };
  await rowHead(page, ORDER[0]).press('Enter');
  await post(page, { type: 'fixes', subject: { finding: ORDER[0] }, state: 'done', fixes: [fix], advice: null });
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  expect(await heardFrom(page)).toContainEqual({ type: 'applyFix', title: 'More' });
  await post(page, { type: 'rows', rows: { ...ROWS, findings: ROWS.findings.slice(0, -1) } });
  expect(await page.locator(':focus .title').allTextContents()).toEqual([ORDER[1]]);
});

test('a low list shows "Find risks" and its last row, which cover no row that has the focus', { tags: 'release' }, async () => {
  await show(ROWS);
  await wear(page, 'light');
  await post(page, { type: 'obstacles', state: { type: 'checked', obstacles: [] }, isCurrent: true });
  for (const title of ['Find risks', 'Ready to export']) expect(await rowHead(page, title).evaluate(isInSight)).toBe(true);
  await page.keyboard.press('Tab');
  for (const title of [...ORDER.slice(1), 'Ready to export']) {
    await page.keyboard.press('ArrowDown');
    expect([title, await page.locator(':focus').evaluate(isInSight)]).toEqual([title, true]);
  }
  expect(await axeViolations(page)).toEqual([]);
});

test('no row moves while results are pending or arrive, and an answered question leaves with them', async () => {
  await show(ROWS);
  const findings = ROWS.findings.filter(({ type }) => type !== 'question');
  const expectations = ROWS.expectations.map((each) => ({ ...each, state: 'pending' as const, value: null }));
  await post(page, { type: 'rows', rows: { ...ROWS, findings, expectations, isPending: true } });
  expect(await titles()).toEqual(ORDER);
  await rowHead(page, 'pending p99(order) < 5ms pending, was 12ms').waitFor();
  await rowHead(page, 'pending How many threads has api? pending').waitFor();
  await post(page, { type: 'rows', rows: { ...ROWS, expectations: expectations.map((each) => ({ ...each, state: 'holds' })) } });
  expect(await titles()).toEqual(ORDER);
  await post(page, { type: 'rows', rows: { ...ROWS, findings } });
  expect(await titles()).toEqual(ORDER.toSpliced(1, 1));
});

test('the errors of the text come first, above the rows of the last text without errors', async () => {
  await show(ROWS);
  await post(page, { type: 'rows', rows: null, errors: [finding('error', 'Unknown name')] });
  await page.locator('.list.stale').waitFor();
  expect(await titles()).toEqual(['Unknown name', ...ORDER]);
});

test('a sketch has only its next step, with the fix of its invitation', async () => {
  const nextStep = { title: 'Give u a load', text: 'It is a sketch.', example: 'users u { rate: 50/s }', finding: 'load' };
  await show({ ...NO_ROWS, isSketch: true, nextStep });
  expect(await titles()).toEqual([nextStep.title]);
  await rowHead(page, nextStep.title).click();
  await page.getByText(nextStep.example).waitFor();
  expect(await heardFrom(page)).toContainEqual({ type: 'findFixes', subject: { finding: 'load' } });
});

test('a command opens its row, and a run keeps the verdict of its head and leaves with its scenario', { tags: 'release' }, async () => {
  await show(ROWS);
  await post(page, { type: 'open', target: { row: 'checklist' } });
  expect(await opened()).toEqual(['db has no backup']);
  await post(page, { type: 'open', target: { row: 'run', scenario: null } });
  expect(await opened()).toEqual(['p99(order) < 5ms']);
  await post(page, { type: 'open', target: { row: 'latency', scenario: 'rush', flow: null } });
  await page.locator('details[open]', { hasText: 'Latency' }).waitFor();
  expect(await opened()).toEqual(['rush']);

  const text =
    'users u { rate: 5/s } app_server api { cores: 1  time: constant(160ms) } flow order { u -> api } scenario rush { duration: 90s  expect p50(order) < 9s }';
  const run = { id: '1', title: 'rush', uri: 'file:///order.arch', results: await simulated(text, { scenario: 'rush', replications: 2 }) };
  await post(page, { type: 'run', run, base: null, others: [], runs: [] });
  expect(await page.locator('.reading').innerText()).toMatch(/p50\(order\) < 9s\s+not known\s+this run alone: holds/);
  expect(await page.locator('.cause').innerText()).toMatch(/^No expectation fails, but: api /);
  await post(page, { type: 'rows', rows: rowsOf(run.results) });
  expect(await page.locator('.reading').innerText()).not.toContain('alone');
  await post(page, { type: 'rows', rows: NO_ROWS });
  expect(await titles()).toEqual(['Find risks', 'Steady state']);

  const runs = [{ id: '1', label: 'rush (run.json)', scenario: 'rush', isSaved: true, passed: true }];
  await post(
    page,
    { type: 'run', run: { ...run, uri: '' }, base: null, others: [], runs },
    { type: 'open', target: { row: 'saved', id: '1' } },
  );
  await page.locator('.reading').waitFor();
  expect(await opened()).toEqual(['rush (run.json)']);
});
