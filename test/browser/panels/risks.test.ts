// Runs the sections and the table of "Find risks" with constructed scorecards.
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Scorecard } from '../../../src/features/risks/scorecard/card.js';
import { riskRow } from '../../../src/features/risks/scorecard/rows/ranked-risk.js';
import { reportView } from '../../../src/features/risks/scorecard/view/index.js';
import type { ReportState } from '../../../src/protocol/reports.js';
import { simulated } from '../../catalogue/kinds/design.js';
import { axeViolations } from '../../support/axe.js';
import { newPage } from '../../support/browser.js';
import { rowHead } from '../../support/list-rows.js';
import { cellScenario, NFS_TEXT, tableCard, withNfsFix } from '../../support/table-card.js';
import { heardFrom, listTests, post, showReport, stateOf } from './report-page.js';
import { sharedPage } from './shared-page.js';
import { THEMES, type ThemeName } from './themes.js';
import { wear } from './webview.js';

const HALF_WIDTH = 560;
const SOURCE = { uri: '', version: '', measured: { hash: 'h', markdown: '' } };
const SEARCHED = { ...SOURCE, searched: { 'machine/nfs': { uri: '', text: NFS_TEXT } } };
const RUNNING = { ratio: 0.5, source: { ...SOURCE, measured: null } };
const RUN = `users u { rate: 50/s }  app_server nfs { time: exponential(5ms) }  flow upload { u -> nfs }
scenario s { duration: 30s  at 10s: fail nfs  expect errors(upload) < 1% }`;

const open = listTests({});
let page: Page;

async function show(state: ReportState, width = HALF_WIDTH): Promise<void> {
  page = await open({ width });
  await showReport(page, state);
}

function risks(card: Scorecard, change: Partial<ReportState> = {}): ReportState {
  const titles = { components: ['proxy', 'web', 'nfs', 'db'].map((id) => [id, null] as const), flows: [], scenarios: [] };
  return {
    ...stateOf({ about: 'scorecard', name: 'files', title: null, titles, card, extent: 'summary', hash: 'h' }),
    source: SOURCE,
    ...change,
  };
}

const cell = (trial: string, flow: string, within = page): Locator =>
  within.getByRole('button', { name: new RegExp(`: ${trial}\\. .* ${flow} `) });
const head = (name: string): Locator => page.getByRole('rowheader', { name }).getByRole('button');
const heard = async (type: string): Promise<Record<string, unknown>[]> => (await heardFrom(page)).filter((each) => each.type === type);
const tops = (): Promise<number[]> => page.locator('.trial').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
const cellTexts = (within = page): Promise<string[][]> =>
  within.locator('.trial').evaluateAll((all) => all.map((row) => [...row.querySelectorAll('td')].map(({ innerText }) => innerText.trim())));

async function answerTrial(subject: object): Promise<void> {
  await expect.poll(async () => (await heard('trial')).at(-1)).toMatchObject({ subject });
  const results = await simulated(RUN, { scenario: 's', replications: 1 });
  await post(page, { type: 'trial', id: (await heard('trial')).at(-1)?.id, result: { ok: true, results } });
}

test('the row has the sections and the cells of the view, each outcome in words, and starts no further work', async () => {
  await show(risks(tableCard()));
  const { sections, headline } = reportView(tableCard());
  const table = sections.find(({ id }) => id === 'faults')?.table;
  expect(await rowHead(page, 'Find risks').textContent()).toContain(headline.text.replaceAll('`', ''));
  const titles = await page.getByRole('heading', { level: 3 }).allTextContents();
  expect(titles.map((title) => title.replace(/ (?:nothing found)?$/, ''))).toEqual(sections.slice(0, -1).map(({ title }) => title));
  expect(await cellTexts()).toEqual(table?.rows.map(({ cells }) => cells.map(({ text }) => text)));
  expect(await cellTexts()).toContainEqual(['ok', 'down', 'down', 'not measured']);
  expect(await page.locator('.faults ~ p').last().textContent()).toMatch(/ok after.*web/);
  expect((await heardFrom(page)).map(({ type }) => type)).toEqual(['ready']);
});

test.each([HALF_WIDTH, 1100])(
  'cells fill in and no row moves, also under a new line above the table: %i pixels',
  { tags: 'release' },
  async (width) => {
    await show(risks(tableCard(0), RUNNING), width);
    const places = await tops();
    expect(places).toHaveLength(5);
    await post(page, risks(tableCard(3), RUNNING));
    expect((await cellTexts()).map(([, second]) => second)).toEqual(['down', 'ok', 'down', '…', '…']);
    expect(await tops()).toEqual(places);
    await cell('machine lost, proxy', 'sync').focus();
    await post(page, risks(tableCard()));
    await page.getByRole('button', { name: 'loses 12 writes' }).waitFor();
    for (const [index, top] of (await tops()).entries()) expect(Math.abs(top - (places[index] ?? NaN))).toBeLessThan(1);
  },
);

test('a stopped measurement has no headline, and its open cells are not measured', async () => {
  await show(risks(tableCard(1), RUNNING));
  await page.getByRole('button', { name: 'Stop' }).click();
  expect(await heard('stop')).toHaveLength(1);
  await post(page, risks(tableCard(1), { ...RUNNING, ratio: null }));
  expect((await cellTexts()).map(([first]) => first)).toEqual(['down', ...Array<string>(4).fill('not measured')]);
  expect(await page.locator('.risks').innerText()).toMatch(/has not ended.*Lost data and work incomplete/s);
});

test('a cell replays its own scenario, and its row searches a fix, draws it and applies it', async () => {
  await show(risks(tableCard()));
  await cell('machine lost, nfs', 'upload').click();
  const risk = 'machine/nfs';
  const subject = { risk, cell: { trial: risk, flow: 'upload' } };
  await answerTrial({ ...subject, isFixed: false });
  await page.locator('.risk .plot').waitFor();
  expect(await page.locator('.cause').textContent()).toMatch(
    /fail nfs.*upload fail.*signin is not measured: it has too few.*nfs has one machine/,
  );
  expect(await heard('findFix')).toEqual([{ type: 'findFix', risk }]);
  await post(page, risks(tableCard(), { fixSearch: { risk, ratio: 0.4 } }));
  await page.getByText('Searching for a fix, 40 %').waitFor();
  expect(await page.getByRole('button', { name: 'Apply' }).count()).toBe(0);
  await post(page, risks(withNfsFix(tableCard()), { source: SEARCHED }));
  await answerTrial({ ...subject, isFixed: true });
  await page.getByRole('button', { name: 'with the fix' }).waitFor();
  expect(await page.locator('.risk pre').allTextContents()).toEqual([
    `- ${NFS_TEXT}+ ${NFS_TEXT} { replicas: 2 }`,
    cellScenario(risk, 'upload'),
  ]);
  await page.getByRole('button', { name: 'Keep as Scenario' }).click();
  await page.getByRole('button', { name: 'Apply' }).click();
  expect((await heardFrom(page)).slice(-2)).toEqual([
    { type: 'replay', ...subject },
    { type: 'apply', risk },
  ]);
});

test('the search waits for the measurement, ends with its row, and can be stopped and repeated', { tags: 'release' }, async () => {
  const searched = async (): Promise<unknown[]> => (await heard('findFix')).map(({ risk }) => risk);
  const [nfs, loss] = ['machine/nfs', 'data/lost_writes/db'];
  await show(risks(tableCard(3), RUNNING));
  await head('machine lost nfs').click();
  await page.getByText('A fix is searched when the measurement has ended').waitFor();
  expect(await searched()).toEqual([]);
  await post(page, risks(tableCard()));
  await expect.poll(searched).toEqual([nfs]);
  expect(await heard('trial')).toHaveLength(1);
  await page.getByRole('button', { name: 'loses 12 writes' }).click();
  await expect.poll(searched).toEqual([nfs, null, loss]);
  await post(page, risks(tableCard(), { fixSearch: { risk: loss, ratio: 0 } }));
  await page.getByRole('button', { name: 'Stop' }).click();
  await post(page, risks(tableCard(), { fixSearch: { risk: loss, error: 'The search failed.' } }));
  expect(await page.getByRole('alert').textContent()).toContain('The search failed.');
  await page.getByRole('button', { name: 'Find a Fix' }).click();
  await post(page, risks(tableCard(), { isOutdated: true }));
  await expect.poll(searched).toEqual([nfs, null, loss, null, loss, null]);
});

test('a changed design is neither replayed nor searched', async () => {
  await show(risks(tableCard(), { isOutdated: true }));
  await cell('machine lost, nfs', 'upload').click();
  await page.locator('.risk').getByRole('button', { name: 'Measure Again' }).click();
  expect((await heardFrom(page)).map(({ type }) => type)).toEqual(['ready', 'again']);
});

test('the table is one tab stop, and the arrow keys reach every button and bring it into sight', { tags: 'release' }, async () => {
  await show(risks(tableCard()), 360);
  await page.getByRole('button', { name: 'loses 12 writes' }).focus();
  for (const [key, target] of [
    ['Tab', head('machine lost proxy')],
    ['End', cell('machine lost, proxy', 'signin')],
    ['ArrowDown', cell('machine lost, nfs', 'upload')],
    ['ArrowLeft', cell('machine lost, nfs', 'download')],
    ['ArrowUp', cell('machine lost, proxy', 'download')],
    ['ArrowLeft', cell('machine lost, proxy', 'sync')],
    ['Home', head('machine lost proxy')],
    ['ArrowRight', cell('machine lost, proxy', 'sync')],
    ['Enter', cell('machine lost, proxy', 'sync')],
  ] as const) {
    await page.keyboard.press(key);
    const isShown = await target.evaluate((button) => {
      const { left, right, top } = button.getBoundingClientRect();
      return button.matches(':focus') && [left + 3, right - 3].every((x) => button.contains(document.elementFromPoint(x, top + 8)));
    });
    expect(isShown, key).toBe(true);
  }
  expect(await page.locator(':focus').getAttribute('aria-expanded')).toBe('true');
  await page.keyboard.press('Space');
  await page.locator('.risk').waitFor({ state: 'detached' });
  await page.keyboard.press('Tab');
  expect(await page.locator('.faults :focus').count()).toBe(0);
});

test('the details ask for the further trials only while they are open', async () => {
  await show(risks(tableCard()));
  await page.getByText('Details', { exact: true }).click();
  await expect.poll(() => heard('details')).toEqual([{ type: 'details', isOpen: true }]);
  await post(page, risks(tableCard(), { ratio: 0.2 }));
  await page.locator('details').getByText('Measuring the details, 20 %').waitFor();
  await rowHead(page, 'Find risks').click();
  await expect.poll(async () => (await heard('details')).at(-1)).toEqual({ type: 'details', isOpen: false });
});

test('four flows and an opened cell fit into half a window, without axe violations in any theme', { tags: 'release' }, async () => {
  await show(risks(withNfsFix(tableCard()), { source: SEARCHED }));
  await cell('machine lost, nfs', 'upload').click();
  await answerTrial({ isFixed: false });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(HALF_WIDTH);
  const overflowing = (all: Element[]): number =>
    all.filter((each) => each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight).length;
  expect(await page.locator('.faults, .harm button').evaluateAll(overflowing)).toBe(0);
  for (const theme of Object.keys(THEMES) as ThemeName[]) {
    await wear(page, theme);
    expect(await axeViolations(page, theme === 'light' ? undefined : 'colours'), theme).toEqual([]);
  }
});

test('a shared page has the table, and a cell opens its scenario and the fix that was found', async () => {
  const { source: _, ...data } = risks(withNfsFix(tableCard()));
  await show(data);
  const shared = await newPage({});
  await shared.setContent(sharedPage({ title: 'Risks', data }));
  await cell('machine lost, nfs', 'upload', shared).click();
  expect(await cellTexts(shared)).toEqual(await cellTexts());
  expect(await shared.locator('.risk').textContent()).toMatch(/replicas: 2.*scenario machine_nfs_upload/);
  expect(await shared.locator('button:not([aria-expanded])').count()).toBe(0);
  await shared.close();
});

test('the details repeat no row of the checklist, and a search without a fix says how to go on', { tags: 'release' }, async () => {
  const card = tableCard();
  const advice = (id: string, title: string) => riskRow({ id, title, class: 'advice', harm: 'advice', file: '', line: 1 });
  const rows = [advice('finding/sql/no-backup/0', 'db has no backup'), advice('aspect/efficiency', 'The machines are idle')];
  await show(risks({ ...card, risks: [...card.risks, ...rows] }, { source: SEARCHED }));
  await page.getByText('Details', { exact: true }).click();
  await page.getByText('The machines are idle').waitFor();
  expect(await page.getByText('db has no backup').count()).toBe(0);
  await cell('machine lost, nfs', 'upload').click();
  await page.getByText('No tested fix. Keep the fault as a scenario').waitFor();
});
