// The four core uses of the packaged extension, on one design.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { Workbench } from './workbench.js';

const DESIGN = `users visitors { rate: 60/s }
load_balancer entry { tls: terminate }
web_server web {
  time: 10ms
  concurrency: 1
  replicas: 2
}
sql_database db
visitors -> entry -> web -> db

scenario outage {
  duration: 60s
  at 20s: fail db for 10s
  expect availability(default) > 99.9%
  expect utilisation(db) < 90%
}
`;

let code: Workbench;

beforeAll(async () => {
  code = await Workbench.start();
  writeFileSync(path.join(code.folder, 'site.arch'), DESIGN);
  await code.open('site.arch');
});
afterEach(() => expect([code.complaints, code.strangers]).toEqual([[], []]));
afterAll(() => code.stop());

test('edit: a third replica lowers the utilisation in the hint', async () => {
  // 60 requests of 10 ms in a second occupy 0.6 replicas.
  const line = code.text.locator('.view-line', { hasText: 'web_server' });
  await line.filter({ hasText: '30%' }).waitFor();
  await code.clickText('replicas: 2');
  for (const key of ['End', 'Backspace', '3', 'ControlOrMeta+s']) await code.page.keyboard.press(key);
  await line.filter({ hasText: '20%' }).waitFor();
});

test('diagram: each component has a card, with its utilisation', async () => {
  await code.page.getByRole('button', { name: 'Show Diagram to the Side' }).click();
  await code.panel.locator('g.node[aria-label^="web,"]', { hasText: '20%' }).waitFor();
  expect(await code.panel.locator('g.node').count()).toBe(4);
});

test('simulate: an outage fails the availability, and has a chart', async () => {
  await code.toText('site.arch');
  await code.command('Spandrel: Simulate…');
  await code.entry('outage').click();
  await code.panel.getByRole('heading', { name: /outage.* 1 of 2 expectations fails/ }).waitFor();
  await code.panel
    .getByRole('region', { name: 'Answer' })
    .getByRole('heading', { name: /availability/ })
    .waitFor();
  await code.panel.locator('figure').getByRole('img').first().waitFor();
});

test('export: Terraform has the three replicas', async () => {
  await code.toText('site.arch');
  await code.command('Spandrel: Export to Terraform…');
  await code.entry('infra/terraform').click();
  await code.page.locator('.notification-toast', { hasText: 'written to infra/terraform' }).waitFor();
  expect(readFileSync(path.join(code.folder, 'infra/terraform/main.tf'), 'utf8')).toContain('? 1 : 3\n');
});
