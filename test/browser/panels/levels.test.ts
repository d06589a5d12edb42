import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { graphOf } from '../../../src/features/diagram/index.js';
import { architecture } from '../../language/reading.js';
import { axeViolations } from '../../support/axe.js';
import { choose } from '../../support/diagram-controls.js';
import { heard, node, panelTests, tell, URI } from './panel.js';

const DESIGN = await architecture(`architecture shop "Shop"
  users u { rate: 10/s }
  region eu { zones: 2 }
  system front "Front" { in: eu  web_server web { replicas: 2 } }
  system pay "Pay" { in: eu  app_server charge  sql_database ledger }
  flow buy "Buy" { u -> web -> charge -> ledger: write }
  view data "Data" { include: [ledger] }`);
const results = solveArchitecture(DESIGN);
const { open } = panelTests();

function send(page: Page, view: string | null, system?: string): Promise<void> {
  const graph = graphOf(DESIGN, { results, findings: [], view });
  return tell(page, { type: 'diagram', graph, stale: false, uri: URI, hash: '1', views: [{ name: 'data', title: 'Data' }], view, system });
}

const shows = (page: Page, titles: string): Promise<void> =>
  expect.poll(async () => (await page.locator('.card > .title').allTextContents()).sort().join(' ')).toBe(titles);

test('a click or a key goes into a system, and the breadcrumb leads back', { tags: 'release' }, async () => {
  const page = await open({ width: 1200 });
  await send(page, null);
  await node(page, 'u').focus();
  await page.keyboard.press('1');
  await shows(page, 'Front Pay u');
  await node(page, 'Pay').locator('.open').click();
  await shows(page, 'Front charge ledger');
  await node(page, 'Front').focus();
  await page.keyboard.press('d');
  await shows(page, 'Pay u web');
  expect(await page.evaluate(() => window.kept)).toMatchObject({ level: 'overview', inside: 'front' });
  await page.getByRole('navigation').getByRole('button', { name: 'Overview' }).click();
  await shows(page, 'Front Pay u');
  await page.getByRole('combobox', { name: 'Level' }).selectOption('Deployment');
  await shows(page, 'eu u');
  await page.locator('.contents [data-zone="2"]').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Fail Zone 2' }).waitFor();
  await page.keyboard.press('Escape');

  await choose(page, 'View…', 'Metrics');
  await page.locator('.heat').first().waitFor({ state: 'detached' });
  await choose(page, 'Save As…', '(.svg)');
  const saved = (await heard(page)).flatMap((message) => (message.type === 'save' ? message.data : []));
  expect(saved).toEqual([expect.stringContaining('Zone 2')]);
  expect(saved[0]).not.toMatch(/p99|10\/s/);
});

test('the diagram follows the system of the edited file, and an edit keeps the choice of the user', async () => {
  const page = await open({ width: 1200 });
  await send(page, null, 'pay');
  await shows(page, 'Front charge ledger');
  await node(page, 'Front').locator('.open').click();
  await send(page, null, 'pay');
  await shows(page, 'Pay u web');
  await send(page, null);
  await shows(page, 'charge ledger u web');
});

test('a presentation steps through levels, views, flows and a run, and leaves the text alone', { tags: 'release' }, async () => {
  const page = await open({ width: 1200 });
  await send(page, null);
  const faults = [{ text: 'fail eu.zone(1)', component: 'eu', failedZone: 1, at: 2, duration: null }];
  const components = [{ id: 'web', utilisation: [0.1, 0.1, 0.2, 0.9, 0.2], queue: [] }];
  await tell(page, { type: 'course', course: { title: 'outage', step: 1, points: 5, faults, components, flows: [] } });
  await node(page, 'u').focus();
  await heard(page);
  await page.keyboard.press('p');
  await shows(page, 'Front Pay u');
  expect(await page.getByRole('combobox', { name: 'Slide' }).locator('option').allTextContents()).toEqual([
    'Overview',
    'System: Front',
    'System: Pay',
    'Components',
    'Deployment',
    'View: Data',
    'Flow: Buy',
    'Run: outage, 1s',
    'Run: outage, 2s, fail eu.zone(1)',
    'Run: outage, 3s, worst time, fail eu.zone(1)',
    'Run: outage, 4s, end, fail eu.zone(1)',
  ]);
  expect(await axeViolations(page)).toEqual([]);
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await press('ArrowRight');
  await shows(page, 'Pay u web');
  await node(page, 'web').click();
  await press('Delete', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight');
  expect(await heard(page)).toEqual([
    { type: 'present', isOn: true },
    { type: 'view', view: 'data' },
  ]);
  await send(page, 'data');
  await shows(page, 'ledger');
  await press('ArrowRight');
  await send(page, null);
  await page.locator('.heading', { hasText: 'Shop: Buy' }).waitFor();
  await press('ArrowDown');
  await page.locator('.note', { hasText: '1. u → web' }).waitFor();
  await press('End', 'ArrowUp');
  await node(page, 'web').locator('.heat', { hasText: '90%' }).waitFor();
  await press('Home', 'Escape');
  await shows(page, 'charge ledger u web');
  expect(await heard(page)).toContainEqual({ type: 'present', isOn: false });
  expect(await page.locator('.node:focus').count()).toBe(1);
  await tell(page, { type: 'present' });
  await shows(page, 'Front Pay u');
  expect(await heard(page)).toContainEqual({ type: 'present', isOn: true });
});
