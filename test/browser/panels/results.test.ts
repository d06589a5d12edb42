// Runs the list as in VS Code: the real bundle with its real content security policy. Also tests the shared file.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { verdictWithout } from '../../../src/catalogue/contracts/scenarios/verdict.js';
import type { StoredRun } from '../../../src/protocol/designs.js';
import type { FixOffer, FromList, ListedCapacityRow, OfferedFix, ToList } from '../../../src/protocol/list.js';
import { rowHead } from '../../support/list-rows.js';
import { NO_ROWS, rowsOf } from './design-rows.js';
import { HOSTILE } from '../../features/diagram/hostile.js';
import { withLikelyRanges } from '../../../src/analysis/probe/ranges/solve-ranges.js';
import { design, simulated } from '../../catalogue/kinds/design.js';
import { viewOf } from '../../../src/features/rehearsal/panel/view.js';
import { constructedRehearsal } from '../../features/rehearsal/panel-fixture.js';
import { axeViolations } from '../../support/axe.js';
import { watchedPage } from '../shared-page/open-page.js';
import { listTests } from './report-page.js';
import { sharedPage } from './shared-page.js';
import { THEMES, type ThemeName } from './themes.js';
import { send } from './webview.js';
import { build } from '../../support/built.js';
import { sampled } from '../../support/sample.js';

const TEXT =
  'users u { rate: 50/s }\napp_server api "<img src=x onerror=alert(1)>" { time: 5ms }\nsql_database db { time: 1ms }\nflow order { u -> api -> db }\n' +
  'scenario dead {\n  duration: 40s\n  at 10s: fail db for 10s\n  expect availability(order) > 99%\n  expect p50(order) < 1s\n}\n';

const openList = listTests({ width: 1000 });
let run: StoredRun;
let other: StoredRun;

beforeAll(async () => {
  const settings = { scenario: 'dead', replications: 8 };
  run = { id: '1', title: 'order, dead', uri: 'file:///order.arch', results: await simulated(TEXT, settings) };
  other = { ...run, id: '2', title: 'order, slower', results: await simulated(TEXT.replace('5ms', '9ms'), settings) };
});

const open = (theme: ThemeName = 'dark', state?: unknown): Promise<Page> => openList({ theme, state });
const tell = (page: Page, message: ToList): Promise<void> => send(page, [message]);

async function heard(page: Page): Promise<FromList[]> {
  return page.evaluate(() => window.said.splice(0) as unknown as FromList[]);
}

/** Shows a run in its row. */
async function showRun(
  page: Page,
  own: StoredRun,
  base: StoredRun | null = null,
  others: { id: string; title: string }[] = [],
): Promise<void> {
  await tell(page, { type: 'rows', rows: rowsOf(own.results) });
  await tell(page, { type: 'run', run: own, base, others, runs: [] });
  await tell(page, { type: 'open', target: { row: 'run', scenario: own.results.scenario } });
  await page.locator('.body .actions').waitFor();
}

async function show(page: Page, base: StoredRun | null = null): Promise<void> {
  await showRun(page, run, base, [{ id: '2', title: 'order, slower' }]);
  await unfold(page);
}

async function unfold(page: Page): Promise<void> {
  await page.locator('.fold').first().waitFor();
  await page.locator('.fold').evaluateAll((folds) => {
    for (const fold of folds) fold.setAttribute('open', '');
  });
}

const SO_FAR = [{ flow: 'order', throughput: 80, p99: 0.2, errors: null }];

const REPAIR: OfferedFix = {
  title: 'Set three sizes',
  steps: ['Set `replicas: 7` on seats', 'Set `replicas: 5` on orders', 'Set `concurrency: 16` on the_issuer_of_tickets'],
  gain: 'holds, availability(buy) from 71% to about 99.9%',
  price: '+$504/mo',
  holds: true,
  remarks: ['breaks cost() < $500/mo'],
  files: ['team.arch'],
};

async function offer(page: Page, changes: Partial<FixOffer>): Promise<void> {
  await tell(page, { type: 'fixes', subject: { run: '1', expectation: 0 }, state: 'done', fixes: [REPAIR], advice: null, ...changes });
}

describe('the answer', () => {
  let surge: StoredRun;
  beforeAll(async () => {
    const text = `users fans { rate: 10/s } app_server orders { replicas: 2  time: 100ms } app_server seats { time: 80ms }
      flow buy_tickets { fans -> orders { timeout: 20s }  orders -> seats }
      scenario on_sale { duration: 60s  at 10s: surge fans to 5x for 30s  expect availability(buy_tickets) >= 99%  expect p99(buy_tickets) < 3s
        expect utilisation(orders) < 70% after 20s  expect recovery_time(buy_tickets) < 20s  expect cost() < $5000/mo }`;
    surge = { ...run, results: await simulated(text, { scenario: 'on_sale', replications: 2 }) };
  });

  test.each(sampled('themes of the answer', Object.keys(THEMES) as ThemeName[], 1))(
    'has the verdict, one chart, the cause and the fix under a diagram in half a window: %s',
    async (theme) => {
      const page = await open(theme);
      await page.setViewportSize({ width: 540, height: 720 });
      await showRun(page, surge, null, [{ id: '2', title: 'Run 1' }]);
      await offer(page, { state: 'searching' });
      await page.getByText('Edits and opens team.arch').waitFor();
      expect(await page.locator('.reading').innerText()).toMatch(
        /^\d+(\.\d)?%\s+availability.+>= 99%\s+fails\s+outage of at least 50s · all requests of the whole run$/,
      );
      expect(await page.locator('.cause').innerText()).toMatch(
        /orders is overloaded.*seats is overloaded|seats is overloaded.*orders is overloaded/,
      );
      expect(await page.locator('.answer :is(.fault, .limit, .event-mark) text').allTextContents()).toEqual([
        'surge fans',
        '1',
        '2',
        '3',
        'limit 99%',
      ]);
      expect([await page.getByRole('figure').count(), await page.getByRole('table').count()]).toEqual([1, 0]);
      const bottom = await page.getByRole('region', { name: 'Answer' }).evaluate((answer) => answer.getBoundingClientRect().bottom);
      expect(bottom).toBeLessThanOrEqual(720);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(540);
      // The list has this size in half of a window of 1440 × 900 pixels.
      await page.setViewportSize({ width: 690, height: 498 });
      const apply = await page.getByRole('button', { name: 'Apply' }).boundingBox();
      expect((apply?.y ?? NaN) + (apply?.height ?? NaN)).toBeLessThanOrEqual(498);
    },
  );

  test('draws the curve of the selected fix over the failing one, and applies a fix with its price in the title', async () => {
    const page = await open();
    await showRun(page, run);
    const fixes = page.getByRole('group', { name: 'Fixes' });
    await expect.poll(() => heard(page)).toContainEqual({ type: 'findFixes', subject: { run: '1', expectation: 0 } });
    expect(await fixes.innerText()).toBe('Searching for a fix…');
    await offer(page, { fixes: [{ ...REPAIR, title: 'Cheaper', steps: ['Cheaper'], price: '+$9/mo' }, REPAIR] });
    await expect.poll(() => heard(page)).toEqual([{ type: 'trial', id: '1 Cheaper', subject: { fix: 'Cheaper' } }]);
    await fixes.getByRole('radio', { checked: true }).press('ArrowDown');
    await expect
      .poll(async () => (await heard(page)).at(-1))
      .toEqual({ type: 'trial', id: `1 ${REPAIR.title}`, subject: { fix: REPAIR.title } });
    const timeline = { step: 20, series: { 'flows.order.errors': [0, 0] } };
    await tell(page, { type: 'trial', id: `1 ${REPAIR.title}`, result: { ok: true, results: { ...run.results, timeline } } });
    await page.getByRole('img', { name: /order: between 0% and 100%\. with the fix: between 100% and 100%/ }).waitFor();
    const apply = fixes.getByRole('button', { name: 'Apply (+$9/mo)' });
    expect(await apply.getAttribute('title')).toBe('Cheaper (+$9/mo)');
    await apply.press('Enter');
    await page.keyboard.press('Control+z');
    expect(await heard(page)).toEqual([{ type: 'applyFix', title: 'Cheaper' }, { type: 'undo' }]);
    await offer(page, { fixes: [], advice: 'Raise the limit.' });
    await expect.poll(() => fixes.innerText()).toBe('No fix found. Raise the limit.');
    await tell(page, { type: 'outdated', isOutdated: true });
    await fixes.waitFor({ state: 'detached' });
    expect(await heard(page)).toEqual([{ type: 'findFixes', subject: null }]);
  });
});

describe('the marks and the actions of an answer', () => {
  const withVerdict = (changes: Partial<RunResults['expectations'][number]>, more: Partial<RunResults> = {}): StoredRun => ({
    ...run,
    results: { ...run.results, ...more, expectations: [{ ...run.results.expectations[0]!, ...changes }] },
  });

  test(
    'a verdict that is not known offers its edits and more replications, and simulates no edit in advance',
    { tags: 'release' },
    async () => {
      const page = await open();
      await showRun(page, withVerdict({ passed: null, withinInterval: true }));
      await expect.poll(() => heard(page)).toContainEqual({ type: 'findFixes', subject: { run: '1', expectation: 0 } });
      expect(await page.locator('.fixes').count()).toBe(0);
      await offer(page, { fixes: [{ ...REPAIR, holds: null, price: '' }] });
      await page.getByRole('group', { name: 'Ways to a verdict' }).getByRole('button', { name: 'Apply' }).click();
      await page.getByRole('button', { name: 'Simulate 32 Replications' }).click();
      expect(await heard(page)).toEqual([{ type: 'applyFix', title: REPAIR.title }, { type: 'more' }]);
    },
  );

  test('a failure without a known cause says nothing about one', async () => {
    const page = await open();
    await showRun(page, { ...run, results: { ...run.results, expectations: [verdictWithout(run.results.expectations[0]!, 'why')] } });
    expect(await page.locator('.answer').innerText()).not.toContain('Cause');
  });

  test('a flush is a line, a failure without an end is shaded to the end, and no event is cut off', async () => {
    const page = await open();
    await page.setViewportSize({ width: 400, height: 720 });
    const faults = ['flush db', 'fail db'].map((text) => ({ text, component: 'db', at: 10, duration: null }));
    await showRun(page, withVerdict({}, { faults }));
    const widths = await page.locator('.answer .fault rect').evaluateAll((all) => all.map((each) => Number(each.getAttribute('width'))));
    expect(widths[0]).toBe(2);
    expect(widths[1]).toBeGreaterThan(150);
    await page.locator('.fixes').waitFor();
    const hidden = await page.locator('.answer .marks li').evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
    expect(new Set(hidden)).toEqual(new Set([0]));
  });

  test('the bar of a failing value has another colour than that of its fix', async () => {
    const page = await open();
    const own = withVerdict({ text: 'duplicates(db) < 1', metric: 'duplicates', subject: 'db', value: 92, limit: 1, unit: '1' });
    await showRun(page, own);
    await offer(page, {});
    const results = { ...own.results, expectations: [{ ...own.results.expectations[0]!, value: 0.5, passed: true }] };
    await tell(page, { type: 'trial', id: `1 ${REPAIR.title}`, result: { ok: true, results } });
    const fills = () =>
      page.locator('.answer .bar .now').evaluateAll((all) => new Set(all.map((each) => getComputedStyle(each).fill)).size);
    await expect.poll(fills).toBe(3);
  });
});

describe('the capacity table', () => {
  const rowOf = (component: string, share: number, index: number): ListedCapacityRow => ({
    component,
    state: share > 1 ? 'exceeded' : 'within',
    share,
    cells: {
      ...(share > 1 ? { mark: '✗', tone: 'bad' } : { mark: '', tone: null }),
      resource: `${component} connections`,
      when: 'illustrated_decks runs',
      demand: `150 instances + 8/s × 1.5s + 1,200/s × 29% × 20ms = ${100 * share} (assumed)`,
      limit: '100 (documented)',
      use: `${100 * share}%`,
      fullAt: '680/s',
    },
    fullAtLabel: 'full at ',
    isFirst: index < 2,
  });
  const tableOf = (...shares: number[]) => shares.map((share, index) => rowOf(['db', '<b>web</b>', 'cache'][index] ?? '', share, index));
  const names = (page: Page): Promise<string[]> => page.locator('.capacity tbody button').allTextContents();
  async function opened(theme: ThemeName, width: number): Promise<Page> {
    const page = await open(theme);
    await page.setViewportSize({ width, height: 600 });
    await tell(page, { type: 'rows', rows: NO_ROWS });
    await tell(page, { type: 'capacity', table: tableOf(1.5, 0.5, 0.25) });
    await rowHead(page, 'above its limit Capacity db connections · illustrated_decks runs 150%').click();
    await expect.poll(() => page.evaluate(() => window.said.length)).toBe(2);
    return page;
  }

  test('has its first rows, leads from each to its component, and follows an edit', async () => {
    const page = await opened('dark', 1000);
    expect(await heard(page)).toEqual([{ type: 'ready' }, { type: 'capacity', isOpen: true }]);
    expect(await names(page)).toEqual(['db connections', '<b>web</b> connections']);
    expect(await page.locator('.capacity .now').evaluateAll((bars) => bars.map((bar) => bar.getAttribute('width')))).toEqual([
      '100%',
      '50%',
    ]);
    expect(await page.locator('.capacity').getByRole('img', { name: 'above its limit' }).count()).toBe(1);
    for (const key of ['Tab', 'ArrowDown', 'Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
    await page.locator('.capacity tbody tr').nth(2).getByText('100 (documented)').click();
    expect(await heard(page)).toEqual(['<b>web</b>', 'cache'].map((component) => ({ type: 'reveal', component })));
    await tell(page, { type: 'capacity', table: tableOf(0.75) });
    await rowHead(page, 'report Capacity db connections · illustrated_decks runs 75%').click();
    await expect.poll(() => heard(page)).toEqual([{ type: 'capacity', isOpen: false }]);
  });

  test('is followed by the line of the assumed structure, which opens all entries', async () => {
    const page = await open();
    const entry = (id: string, text: string) => ({ components: [id], text, properties: ['engine'] });
    const assumedStructure = [entry('jobs', 'is Kafka with three brokers and one partition'), entry('db', `is ${'long '.repeat(10)}`)];
    await tell(page, { type: 'rows', rows: { ...NO_ROWS, assumedStructure } });
    await rowHead(page, /Assumed: jobs is Kafka with three brokers and one partition 1 more assumption/).click();
    await page.getByText(/^db is long .*Stated by engine/).waitFor();
  });

  test('of a large design waits until it is opened, and a design without resources has none', async () => {
    const page = await open();
    await tell(page, { type: 'rows', rows: NO_ROWS });
    await tell(page, { type: 'capacity', table: 'deferred' });
    await rowHead(page, 'Capacity').click();
    await page.getByText('Computing the table').waitFor();
    await tell(page, { type: 'capacity', table: [] });
    await rowHead(page, 'Capacity').waitFor({ state: 'detached' });
  });

  test.each([
    ['light', 450],
    ['dark', 1000],
    ['high-contrast', 320],
    ['high-contrast-light', 860],
  ] as const)('is accessible in the theme %s, and fits %d pixels', { tags: 'release' }, async (theme, width) => {
    const page = await opened(theme, width);
    expect(await axeViolations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
  });
});

describe('the row of a run', () => {
  test('shows the story of the fault', async () => {
    const page = await open();
    await show(page);
    const rows = await page.getByRole('table', { name: 'Story of fail db' }).locator('tbody tr').allInnerTexts();
    expect(rows.map((row) => row.trim().split(/\s+/).join(' '))).toEqual([
      '10s fail db',
      '20s +10s End of fail db',
      '20s +10s The primary of db is back after 10s, without a failover',
      '20s +10s order has recovered',
    ]);
  });

  test('shows the load, the timeouts and the period of a verdict, and the recovery', { tags: 'release' }, async () => {
    const results = await simulated(
      `users u { rate: 10/s  shape: diurnal(peak: 20:00, ratio: 4) } app_server api flow order { u -> api { timeout: 1s } }
      scenario dead { duration: 40s  at 10s: pause api for 10s  expect p99(order) < 100ms  expect errors(order) < 1% after 25s
        expect recovery_time(order) < 15s }`,
      { scenario: 'dead' },
    );
    const page = await open();
    await showRun(page, { ...run, results });
    await unfold(page);
    await page.getByRole('row', { name: /^p99.+ 1s .*fails at the peak load includes timed-out requests/ }).waitFor();
    expect(await page.getByRole('row', { name: /after 25s .*holds|^recovery_time.+holds|^order with timeouts 1s/ }).count()).toBe(3);
    expect(await page.getByRole('list', { name: 'Summary' }).textContent()).toMatch(/it recovered at 2[01]s/);
  });

  test('reports the failures and links to their source', { tags: 'release' }, async () => {
    const page = await open();
    await show(page);
    expect(await rowHead(page, /^fails dead availability\(order\) > 99% 7\d/).count()).toBe(1);
    await page
      .getByRole('list', { name: 'Summary' })
      .getByText(/^.*availability\(order\) is 7\d.*, below 99%/)
      .waitFor();
    // Source code in the sentences is marked as code.
    await page
      .getByRole('list', { name: 'Summary' })
      .locator('code', { hasText: /^fail db$/ })
      .first()
      .waitFor();
    await heard(page);
    await page.getByRole('button', { name: 'Show db' }).first().click();
    await page.getByRole('heading', { level: 3 }).getByRole('button', { name: 'availability(order) > 99%' }).click();
    const [reveal, line] = (await heard(page)).slice(-2);
    expect(reveal).toEqual({ type: 'reveal', component: 'db' });
    expect(line).toMatchObject({ type: 'line', line: 8 });
  });

  test('sorts the components by a column when its header is clicked', { tags: 'release' }, async () => {
    const page = await open();
    await show(page);
    const table = page.getByRole('table', { name: 'Components' });
    const names = (): Promise<string[]> =>
      table.locator('tbody th').evaluateAll((all) => all.map((each) => each.textContent.split(' ')[0] ?? ''));
    const written = await names();
    await table.getByRole('button', { name: 'utilisation' }).click();
    expect(await table.getByRole('columnheader', { name: 'utilisation' }).getAttribute('aria-sort')).toBe('descending');
    expect((await names())[0]).toBe('api');
    await table.getByRole('button', { name: 'utilisation' }).click();
    expect((await names()).at(-1)).toBe('api');
    await table.getByRole('button', { name: 'utilisation' }).click();
    expect(await names()).toEqual(written);
  });

  test('reads chart values at a time with the mouse and the keyboard, and hides a line', { tags: 'release' }, async () => {
    const page = await open();
    await show(page);
    const chart = page.getByRole('figure', { name: 'Failed requests' });
    const plot = chart.getByRole('img');
    expect(await plot.getAttribute('aria-label')).toMatch(/order: between 0% and 100%/);
    // The axis of a ratio ends at 100 %, and the time axis starts at 0s.
    expect(await chart.locator('.tick text').allTextContents()).toEqual(['0%', '25%', '50%', '75%', '100%']);
    expect(await chart.locator('text.time').first().textContent()).toBe('0s');
    await plot.scrollIntoViewIfNeeded();
    const box = await plot.boundingBox();
    await page.mouse.move((box?.x ?? 0) + 52 + ((box?.width ?? 0) - 62) * 0.35, (box?.y ?? 0) + 80);
    expect(await chart.locator('.moment').textContent()).toMatch(/^1[345](\.\d+)?s$/);
    expect(await chart.locator('.legend b').first().textContent()).toBe('100%');
    await page.mouse.move(0, 0);
    await plot.focus();
    await page.keyboard.press('ArrowRight');
    expect(await chart.locator('.moment').textContent()).toMatch(/^0/);
    await chart.getByRole('button', { name: 'order' }).click();
    expect(await chart.locator('.series').count()).toBe(0);
  });

  test('starts with the chart of the failed expectation, and explains the latency of its flow', async () => {
    const page = await open();
    const expectations = [...run.results.expectations].reverse();
    await showRun(page, { ...run, results: { ...run.results, expectations } });
    expect(await page.getByRole('figure').textContent()).toMatch(/^Availability in each 1s · lowest 0% at 10s/);
    await page.getByRole('button', { name: 'holds p50(order)' }).click();
    expect(await page.getByRole('figure').textContent()).toMatch(/^p99 of the answered.*limit 1s/);
    await page.getByText('Latency', { exact: true }).press('Enter');
    expect((await heard(page)).at(-1)).toEqual({
      type: 'report',
      about: 'latency',
      message: { type: 'choose', flow: 'order', scenario: 'dead' },
    });
  });

  test('compares two runs', { tags: 'release' }, async () => {
    const page = await open();
    await show(page);
    await heard(page);
    await page.getByRole('combobox', { name: 'Compare with' }).selectOption('order, slower');
    expect(await heard(page)).toEqual([{ type: 'compare', id: '2' }]);
    await show(page, other);
    await page.getByRole('columnheader', { name: 'before' }).waitFor();
    // The mean latency of the other run is twice as high, so the change is significant and an improvement.
    const row = page.getByRole('table', { name: 'Components' }).getByRole('row', { name: /^api/ });
    expect(await row.locator('.change.better').first().textContent()).toMatch(/^−/);
    expect(await page.locator('.series .base').count()).toBeGreaterThan(3);
    expect(await page.getByRole('list', { name: 'Lines of the charts' }).textContent()).toContain('before · order, slower');
    expect(await page.locator('.fault.of-base').count()).toBe(0);
  });

  test('shows the faults and the lines of a compared run with other faults and another time step', { tags: 'release' }, async () => {
    const page = await open();
    const faults = other.results.faults.map((fault) => ({ ...fault, text: 'fail api', at: 25 }));
    await show(page, {
      ...other,
      results: { ...other.results, faults, timeline: { step: 20, series: { 'flows.order.errors': [0, 0.5] } } },
    });
    const chart = page.getByRole('figure', { name: 'Failed requests' });
    expect(await chart.locator('.fault text').allTextContents()).toEqual(['fail db', 'before: fail api']);
    await chart.getByRole('img').press('ArrowLeft');
    expect(await chart.locator('.was').textContent()).toBe('before 50%');
  });

  test('shows the progress with a stop button, and the reason for a failure', async () => {
    const page = await open();
    await tell(page, { type: 'rows', rows: rowsOf(run.results) });
    await rowHead(page, 'dead').click();
    await tell(page, { type: 'running', scenario: 'dead', title: 'order, dead', ratio: 0.42, flows: SO_FAR, titles: [['order', 'Buy']] });
    await page.getByRole('status').getByText('Simulating order, dead, 42 %').waitFor();
    const partial = page.getByRole('table', { name: 'Preliminary results' });
    expect(await partial.getByRole('row', { name: /^Buy/ }).allTextContents()).toEqual(['Buy (order)80/s200ms–']);
    await page.getByRole('button', { name: 'Stop' }).click();
    expect((await heard(page)).at(-1)).toEqual({ type: 'stop' });
    await tell(page, { type: 'ended', error: 'The simulator failed: no memory' });
    await page.getByRole('alert').getByText('The simulator failed: no memory').waitFor();
    expect(await page.getByRole('status').count()).toBe(0);
    expect(await partial.count()).toBe(0);
  });

  test('marks a run as outdated until another one is shown, and offers to run again', { tags: 'release' }, async () => {
    const page = await open();
    await show(page);
    await tell(page, { type: 'outdated', isOutdated: true });
    const notice = page.getByRole('status').filter({ hasText: 'The design has changed since this run.' });
    await notice.getByRole('button', { name: 'Simulate Again' }).click();
    expect((await heard(page)).at(-1)).toEqual({ type: 'again' });
    await tell(page, { type: 'run', run: other, base: null, others: [], runs: [] });
    await notice.waitFor({ state: 'detached' });
  });

  test('shows hostile names as text', async () => {
    const hostile = HOSTILE.filter((text) => text.trim() !== '');
    const page = await open();
    const { results } = run;
    const [api, expectation] = [results.components.api, results.expectations[0]];
    if (!api || !expectation) throw new Error('the run has no api');
    const named: StoredRun = {
      ...run,
      title: hostile.join(' '),
      results: {
        ...results,
        architecture: hostile.join(' '),
        components: Object.fromEntries(hostile.map((text) => [text, api])),
        flows: Object.fromEntries(hostile.map((text) => [text, { ...results.flows.order }])),
        expectations: hostile.map((text) => ({ ...expectation, text, reason: text })),
        notes: hostile,
      },
    };
    const before = await page.locator('img, script, a, iframe, object').count();
    await showRun(
      page,
      named,
      null,
      hostile.map((text) => ({ id: text, title: text })),
    );
    await unfold(page);
    await offer(page, { fixes: hostile.map((text) => ({ ...REPAIR, title: text, steps: [text], remarks: [text], files: [text] })) });
    await page.getByRole('radio').last().waitFor();
    expect(await page.locator('img, script, a, iframe, object').count()).toBe(before);
    const text = await page.locator('main').evaluate((main) => main.textContent);
    expect(hostile.filter((each) => !text.includes(each))).toEqual([]);
  });

  test('stores its run and its open row, and opens that row after a restart without a simulation', { tags: 'release' }, async () => {
    const page = await open();
    await showRun(page, run);
    const kept = await page.evaluate(() => window.kept);
    expect(kept).toMatchObject({ run: { id: '1' }, open: 'scenario/dead' });
    const restarted = await open('dark', kept);
    await tell(restarted, { type: 'rows', rows: rowsOf(run.results) });
    await restarted.getByRole('button', { name: 'Simulate', exact: true }).waitFor();
    expect(await heard(restarted)).toEqual([{ type: 'ready' }]);
  });

  // Only the light theme gets all rules.
  const recoloured = (Object.keys(THEMES) as ThemeName[]).filter((theme) => theme !== 'light');
  test.each<ThemeName>(['light', ...sampled('themes of the results', recoloured, 1)])(
    'has no axe violations in the %s theme while empty, running, showing or comparing runs',
    { tags: 'release' },
    async (theme) => {
      const page = await open(theme);
      const violations = (): Promise<string[]> => axeViolations(page, theme === 'light' ? undefined : 'colours');
      await tell(page, { type: 'rows', rows: NO_ROWS });
      expect(await violations()).toEqual([]);
      await tell(page, { type: 'running', scenario: 'dead', title: 'order, dead', ratio: 0.42, flows: SO_FAR, titles: [['order', 'Buy']] });
      await page.getByRole('status').waitFor();
      expect(await violations()).toEqual([]);
      await show(page);
      await offer(page, {});
      expect(await violations()).toEqual([]);
      await show(page, other);
      await page.getByRole('columnheader', { name: 'before' }).waitFor();
      expect(await violations()).toEqual([]);
    },
  );
});

describe('a shared page', () => {
  test('shows the run from a file, loads no resources and runs only its own script', async () => {
    await build();
    const { page, incidents } = await watchedPage();
    using folder = mkdtempDisposableSync(path.join(tmpdir(), 'results-'));
    const evil: RunResults = { ...run.results, notes: ['</script><script>alert(1)</script>', '<img src=x onerror=alert(1)>'] };
    const file = path.join(folder.path, 'shared.html');
    writeFileSync(file, sharedPage({ title: 'order, dead', data: evil }));
    await page.goto(pathToFileURL(file).href);
    await page.getByRole('heading', { name: /^fails dead 1 of 2 expectations fails/ }).waitFor();
    await page.getByText('Tables', { exact: true }).click();
    await page.getByRole('table', { name: 'Components' }).getByText('api').waitFor();
    expect(await page.getByRole('button', { name: 'Simulate Again' }).count()).toBe(0);
    await page.getByText('2 notes').click();
    await page.getByText('<img src=x onerror=alert(1)>').waitFor();
    expect(incidents).toEqual([]);
  });
});

test('endpoints have a table, with the likely range of a guess', { tags: 'release' }, async () => {
  const text = `users u { rate: 20/s } app_server api { workload: { show: page }  time: { find: constant(5ms) }  replicas: 50 }
    flow f { u -> api: show  u -> api: find }`;
  const results = withLikelyRanges(await design(text), await simulated(text, { replications: 2, duration: 30 }));
  const page = await open();
  await showRun(page, { ...run, results });
  await unfold(page);
  const rows = page.getByRole('table', { name: 'Endpoints' }).locator('tbody tr');
  expect((await rows.allTextContents()).sort()).toEqual([
    expect.stringMatching(/^api\.find.*5ms/),
    expect.stringMatching(/^api\.show.* to .*with defaults/),
  ]);
  await show(page);
  expect(await page.getByRole('table', { name: 'Endpoints' }).count()).toBe(0);
});

test(
  'a quick answer shows charts, verdicts and the fix in turn, names its method and offers the full run',
  { tags: 'release' },
  async () => {
    const page = await open();
    const shortcut = { scale: 1, sampleEvents: 0, simulatedTime: 1, distortion: 0, faultError: 0, fluid: true } as const;
    const results = { ...run.results, quick: { fullSeconds: 130 }, run: run.results.run && { ...run.results.run, shortcut } };
    const progress = { type: 'running', scenario: 'dead', title: 'dead', ratio: 0.2, flows: [], titles: [] } as const;
    await tell(page, { type: 'rows', rows: rowsOf(results) });
    await tell(page, { type: 'open', target: { row: 'run', scenario: 'dead' } });
    await tell(page, progress);
    await tell(page, { type: 'preview', results: { ...results, expectations: [] } });
    const charts = page.getByRole('region', { name: 'Preliminary charts' });
    await charts.locator('svg').first().waitFor();
    const expectations = results.expectations.map((each) => {
      const { why: _, cause: __, ...verdict } = each;
      return verdict;
    });
    await tell(page, {
      type: 'run',
      run: { ...run, isEarly: true, results: { ...results, expectations } },
      base: null,
      others: [],
      runs: [],
    });
    await tell(page, { ...progress, isExplaining: true });
    await page.getByText('further runs are searching for it').waitFor();
    expect([await charts.count(), await heard(page)]).toEqual([0, [{ type: 'ready' }]]);
    await showRun(page, { ...run, results });
    await page.getByRole('button', { name: 'Simulate in Full' }).click();
    expect(await page.getByRole('note').textContent()).toContain(
      'Quick answer, estimated from rates, without simulating each request. The full run takes about 2 minutes.',
    );
    expect(await heard(page)).toEqual([{ type: 'findFixes', subject: { run: '1', expectation: 0 } }, { type: 'full' }]);
  },
);

test.each(['light', 'dark'] as const)(
  'a rehearsal goes from live charts to both verdicts, and keeps the focus (%s)',
  { tags: 'release' },
  async (theme) => {
    const page = await open(theme);
    await page.setViewportSize({ width: 380, height: 1100 });
    const rehearsal = await constructedRehearsal();
    const state = {
      scenario: 'dead',
      view: viewOf(rehearsal),
      progress: null,
      error: null,
      commands: [],
      isStopped: false,
      isOutdated: false,
    };
    await tell(page, { type: 'rows', rows: NO_ROWS });
    await tell(page, { type: 'open', target: { row: 'rehearsal' } });
    const progress = { phase: 'Measuring', timeLeft: '0:17', ratio: 0.15 };
    await tell(page, { type: 'rehearsal', state: { ...state, progress, view: viewOf({ ...rehearsal, verdicts: [] }) } });
    await page.getByText('0:17 left').waitFor();
    expect(await page.getByRole('status').textContent()).toBe('Measuring');
    expect(await page.locator('.plot path.base').count()).toBe(3);
    await page.getByRole('button', { name: 'Stop' }).press('Enter');
    expect((await heard(page)).at(-1)).toEqual({ type: 'rehearsal', action: 'stop' });
    await tell(page, { type: 'rehearsal', state: { ...state, isOutdated: true } });
    await page.getByRole('row', { name: /availability.* not known .* fails/ }).waitFor();
    expect(await page.locator(':focus').textContent()).toBe('Rehearse Again');
    expect(await page.locator('main').textContent()).toMatch(
      /has changed.*too busy.*pause mailer is not played.*4 attempts seen, 1 written.*Imitatedjobs/,
    );
    expect(await axeViolations(page)).toEqual([]);
    await show(page);
    await rowHead(page, 'Rehearsal of dead').click();
    await page.getByRole('row', { name: /availability.* not known .* fails/ }).waitFor();
  },
);
