// Runs the rows of the scorecard, the recovery comparison and the latency with the real bundle and content security policy.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { explainLatency } from '../../../src/analysis/judge/explain/index.js';
import { withSourceLines } from '../../../src/analysis/judge/explain/source-lines.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { scorecard as measure, solvedScorecard } from '../../../src/api/scorecard.js';
import { solve } from '../../../src/api/solve.js';
import { comparePlans, titlesOf } from '../../../src/features/report/index.js';
import { systemSummaryOf } from '../../../src/features/report/systems.js';
import type { ReportContent, ReportState } from '../../../src/protocol/reports.js';
import { design } from '../../catalogue/kinds/design.js';
import { LOST_UPDATE } from '../../features/risks/weaknesses/designs.js';
import { axeViolations } from '../../support/axe.js';
import { newPage } from '../../support/browser.js';
import { rowHead } from '../../support/list-rows.js';
import { measureScorecard } from './measured-scorecard.js';
import { heardFrom, listTests, showReport, stateOf } from './report-page.js';
import { sharedPage } from './shared-page.js';
import { THEMES, type ThemeName } from './themes.js';
import { wear } from './webview.js';

const TITLE = '<img src=x onerror=alert(1)> `db`';
const TEXT = `users u { rate: 50/s }
app_server api "${TITLE}" { time: exponential(10ms)  mtbf: 99h  mttr: 1h }
sql_database db "Orders"
flow order "Place an order" { u -> api -> db: write }
expect p99(order) < 200ms`;
const SLOW = `users u { rate: 20/s }
app_server api { time: constant(10ms)  concurrency: 50 }
app_server pay { time: exponential(90ms)  concurrency: 50 }
flow look { u -> api }
flow order "${TITLE}" { u -> api
  api -> pay { timeout: 200ms  retries: 1 } }
scenario rush { duration: 20s }`;

const WHOLE = { extent: 'whole', hash: 'h' } as const;

const open = listTests({ width: 320 });
let page: Page;
let scorecard: ReportContent;
let recovery: ReportContent;
let latency: ReportContent;

beforeAll(async () => {
  const architecture = await design(TEXT);
  const card = await measureScorecard(architecture);
  scorecard = { about: 'scorecard', name: 'shop', title: TITLE, titles: titlesOf(architecture), card, ...WHOLE };
  const ledger = await design(readFileSync('examples/recovery.arch', 'utf8'));
  const plans = comparePlans(ledger, solveArchitecture(ledger).strategies ?? []);
  recovery = { about: 'recovery', name: 'ledger', title: null, titles: titlesOf(ledger), plans };
  const slow = await design(SLOW);
  const explanation = withSourceLines(explainLatency(slow, { duration: 60, replications: 1 }), slow, () => 'file:///shop/slow.arch');
  latency = { about: 'latency', name: 'slow', title: null, titles: titlesOf(slow), explanation, firstFlow: 'order' };
});

async function show(content: ReportContent, change: Partial<ReportState> = {}): Promise<void> {
  page = await open();
  await showReport(page, { ...stateOf(content), ...change });
  await unfold(page);
}

async function unfold(list: Page): Promise<void> {
  for (const summary of await list.getByText('Details', { exact: true }).all()) await summary.click();
}

const lastMessage = async (): Promise<unknown> => (await heardFrom(page)).at(-1);
const row = (title: string) => page.locator('.row', { has: page.getByRole('heading', { level: 3, name: title }) });

async function openAll(): Promise<void> {
  for (const button of await page.locator('h3 button').all()) await button.dispatchEvent('click');
}

test('the scorecard has a verdict for each quality, links to components by title and id, and details on demand', async () => {
  await show(scorecard);
  expect(await page.locator('.row').count()).toBe(7);
  const faults = row('Fault tolerance');
  expect(await faults.getByRole('img').getAttribute('aria-label')).toBe('Fails');
  expect(await faults.locator('.entries').count()).toBe(0);
  await faults.getByRole('button', { expanded: false }).press('Enter');
  expect(await faults.locator('.reason').textContent()).toContain(`The loss of one machine of ${TITLE} (api) stops a flow`);
  await faults.getByRole('button', { name: 'Orders (db)' }).click();
  expect(await lastMessage()).toEqual({ type: 'reveal', component: 'db' });
  expect(await page.locator('img').count()).toBe(0);
});

test('a measured design has the table of its faults', { tags: 'release' }, async () => {
  await show(scorecard);
  expect(await page.getByRole('columnheader').allTextContents()).toEqual(['Fault', 'Place an order (order) ']);
  // The design does not state the replicas of api.
  const lost = page.getByRole('row', { name: /^machine lost .*\(api\)/ });
  expect(await lost.getByRole('cell').innerText()).toBe('down?');
});

test('the details have a year only for a written availability', { tags: 'release' }, async () => {
  await show(scorecard);
  expect(await page.locator('.year').count()).toBe(0);
  const architecture = await design(`${TEXT}\nexpect availability(order) > 99.9%`);
  await show({ ...scorecard, about: 'scorecard', card: await measureScorecard(architecture), ...WHOLE });
  expect(await page.locator('details .year').textContent()).toMatch(/Place an order.*misses.*99\.9% allows 526 min/);
  expect(await page.locator('.risks > .part', { hasText: 'allows' }).count()).toBe(0);
});

test('the solved rows stand below the progress, and the runs that a budget leaves out are named', { tags: 'release' }, async () => {
  if (scorecard.about !== 'scorecard') throw new Error('no scorecard');
  const solved = solve(await design(TEXT));
  await show({ ...scorecard, card: await solvedScorecard(solved) }, { ratio: 0.1, source: { uri: '', version: '', measured: null } });
  expect(await row('Scalability').textContent()).toContain('50% busy');
  expect(await page.locator('.grade.unrated').count()).toBeGreaterThan(3);
  expect(await page.locator('main').textContent()).not.toMatch(/Good|Copy as Markdown|reaches/);
  await show({ ...scorecard, card: await measure(solved, {}, { budget: 1 }) });
  expect(await page.getByText(/The budget of/).textContent()).toContain('fail db.primary');
});

test('an anomaly is a sequence diagram, whose arrows end at the lifelines', { tags: 'release' }, async () => {
  const architecture = await design(LOST_UPDATE.replace('app_server api', `app_server api "${TITLE}"`));
  await show({
    about: 'scorecard',
    name: 'bank',
    title: null,
    titles: titlesOf(architecture),
    card: await measureScorecard(architecture),
    ...WHOLE,
  });
  await row('Consistency').getByRole('button', { expanded: false }).click();
  const diagram = page.getByRole('img', { name: /Request 1, .*reads.*Request 2, .*reads.*writes.*writes/ });
  const boxes = (selector: string) =>
    diagram.locator(selector).evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON() as DOMRect));
  await diagram.waitFor();
  const lifelines = (await boxes('i')).map(({ left }) => left);
  expect((await boxes('p')).map(({ left, right }) => [left, right])).toEqual([lifelines, lifelines, lifelines, lifelines]);
  expect(await page.locator('img').count()).toBe(0);
  expect(await axeViolations(page)).toEqual([]);
});

test('the recovery comparison marks the current and the cheapest strategy, and writes another one into the plan', async () => {
  await show(recovery);
  expect(await page.locator('.conclusion .subject').allTextContents()).toEqual(['Warm standby', 'Pilot light']);
  expect(await page.locator('.row .beside').allTextContents()).toEqual(['', 'best price', 'in the design', '']);
  expect(await row('Backup and restore').locator('.gauge.bad .note').allTextContents()).toEqual(['Recovery time', 'Data loss']);
  await row('Pilot light').getByRole('button', { expanded: false }).click();
  await page.getByRole('button', { name: 'Use This Strategy' }).click();
  expect(await lastMessage()).toEqual({ type: 'strategy', plan: 'plan', strategy: 'pilot_light' });
  await show({ ...recovery, about: 'recovery', plans: [] });
  await page.getByText('The design has no recovery plan').waitFor();
  expect(await page.getByText('The line on a bar').count()).toBe(0);
});

test('a measurement can be stopped, and a report says when it is outdated or has failed', { tags: 'release' }, async () => {
  await show(scorecard, { content: null, ratio: 0.4 });
  await page.getByRole('button', { name: 'Stop' }).click();
  expect(await lastMessage()).toEqual({ type: 'stop' });
  await show(scorecard, { isOutdated: true, error: 'The file has 1 error' });
  expect(await page.getByRole('alert').textContent()).toBe('The file has 1 error');
  await page.getByRole('status').getByRole('button', { name: 'Measure Again' }).click();
  expect(await lastMessage()).toEqual({ type: 'again' });
});

test('the panel stores its report for the next session', async () => {
  const source = { uri: 'file:///shop.arch', version: '1.0.0', measured: { hash: 'a', markdown: '# shop' } };
  await show(recovery, { source });
  expect(await page.evaluate(() => window.kept)).toMatchObject({ reports: { recovery: { content: { name: 'ledger' }, source } } });
});

test('a shared report has the rows and details of the panel, and no actions, links or folders', async () => {
  const shared = await newPage({});
  for (const content of [scorecard, recovery]) {
    await show(content);
    const data = stateOf(content);
    const html = sharedPage({ title: TITLE, data });
    expect(html).not.toContain('file:///');
    await shared.goto('about:blank');
    await shared.setContent(html);
    await unfold(shared);
    expect(await shared.locator('.row').allTextContents()).toEqual(await page.locator('.row').allTextContents());
    await shared.locator('h3 button').first().click();
    await shared.getByRole('heading', { name: /^(?:Limited by|Metrics)$/ }).waitFor();
    expect(await shared.locator('button:not([aria-expanded]), img').count()).toBe(0);
  }
  await shared.close();
});

test('the latency report has the parts and three requests of a flow, and each bar leads to its line', async () => {
  await show(latency);
  expect(await page.locator('.story').textContent()).toMatch(/the mean: work of pay, .*the slowest 1%: timeouts of api -> pay, 200ms of/);
  const slow = page.getByRole('toolbar', { name: 'A slow request' }).getByRole('button');
  expect(await slow.locator('.label').allInnerTexts()).toEqual(['u', 'api', 'pay timeout', 'pay, try 2']);
  const [whole, first, second] = await Promise.all([0, 2, 3].map((index) => slow.nth(index).locator('.use').first().boundingBox()));
  expect(second?.x).toBeGreaterThanOrEqual((first?.x ?? NaN) + (first?.width ?? NaN) - 0.1);
  expect(first?.width).toBeGreaterThan((whole?.width ?? NaN) / 3);
  await slow.nth(1).click();
  expect(await lastMessage()).toEqual({ type: 'line', file: 'file:///shop/slow.arch', line: 5 });
  for (const key of ['End', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
  expect(await lastMessage()).toMatchObject({ line: 6 });
  expect(await page.locator(':focus .own').textContent()).toMatch(/^starts at .*work of pay: /);
  await page.keyboard.press('Tab');
  expect(await page.getByRole('toolbar', { name: 'A failed request' }).locator(':focus').count()).toBe(1);
  expect(await page.locator('img').count()).toBe(0);
});

test('the latency report shows another flow at once', async () => {
  await show(latency, { choice: { flow: 'left_out', scenario: null } });
  expect(await page.getByLabel('Flow').inputValue()).toBe('order');
  await page.getByLabel('Flow').selectOption('look');
  await page.locator('.story', { hasText: 'the mean: work of api' }).waitFor();
  expect(await lastMessage()).toEqual({ type: 'choose', flow: 'look', scenario: null });
  expect(sharedPage({ title: TITLE, data: stateOf(latency) })).not.toContain('file:///shop/');
});

test('all reports fit into 320 pixels and have no axe violations in any theme', { tags: 'release' }, async () => {
  for (const content of [scorecard, recovery, latency]) {
    await show(content);
    await openAll();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
    for (const theme of Object.keys(THEMES) as ThemeName[]) {
      await wear(page, theme);
      expect(await axeViolations(page, theme === 'light' ? undefined : 'colours'), theme).toEqual([]);
    }
  }
});

test('the scorecard lists systems with their cost, and the cost by owner', { tags: 'release' }, async () => {
  const text = 'users u { rate: 1/s }  system shop { owner: "red"  system pay { app_server api { cost: $10/mo } } }\nu -> api';
  const summary = systemSummaryOf(solveArchitecture(await design(text)));
  await show(scorecard.about === 'scorecard' ? { ...scorecard, card: { ...scorecard.card, ...summary } } : scorecard);
  await page.getByText('Systems', { exact: true }).click();
  const rows = await page.locator('details[open] details[open] li').allTextContents();
  expect(rows).toEqual(['shop$10/moavailability 100% · red', 'shop › pay$10/moavailability 100% · red', 'red$10/mo']);
});

test('the scorecard lists a failing scenario of the design with its cause', { tags: 'release' }, async () => {
  // Without a backup, lost data would lead.
  const text = TEXT.replace('db "Orders"', 'db "Orders" { backup: on }');
  const architecture = await design(`${text}\nscenario dies "${TITLE}" { duration: 20s  at 5s: fail db  expect errors(order) < 1% }`);
  const card = await measure(solve(architecture));
  await show({ about: 'scorecard', name: 'shop', title: null, titles: titlesOf(architecture), card, ...WHOLE });
  expect(await page.locator('.scenarios').textContent()).toMatch(/<img.*fails.*errors\(order\).*fail at db/);
  expect(await rowHead(page, 'Find risks').textContent()).toContain('fails the scenario dies');
  expect(await page.locator('.headline.good, img').count()).toBe(0);
});
