// The core uses of the packaged extension. The export is with its safeguards.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { sharedWindow } from './shared-window.js';
import { STARTING, type Workbench } from './workbench.js';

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
  code = await sharedWindow();
  writeFileSync(path.join(code.folder, 'site.arch'), DESIGN);
  await code.open('site.arch');
});

test('edit: a third replica lowers the utilisation in the hint', async () => {
  // 60 requests of 10 ms in a second occupy 0.6 replicas.
  const line = code.text.locator('.view-line', { hasText: 'web_server' });
  await line.filter({ hasText: '30%' }).waitFor(STARTING);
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
  await code.row(/^fails outage availability/).waitFor();
  await code.list
    .getByRole('region', { name: 'Answer' })
    .getByRole('heading', { name: /availability/ })
    .waitFor();
  await code.list.locator('figure').getByRole('img').first().waitFor();
});

test('fix: the row of a failing scenario shows the curve of its first fix, Apply turns it green, and undo takes that back', async () => {
  // The surge sends 30 requests of 50 ms in a second to one worker.
  const text = `users u { rate: 10/s }
app_server till { replicas: 1  workers: 1  time: 50ms }
flow pay { u -> till }
scenario crowd { duration: 30s  at 5s: surge u to 3x  expect p99(pay) < 2s }
`;
  writeFileSync(path.join(code.folder, 'till.arch'), text);
  await code.open('till.arch');
  await code.page.getByRole('button', { name: 'Show Diagram to the Side' }).click();
  await code.row('crowd').click();
  await code.row(/^fails crowd/).waitFor();
  await code.list.getByRole('button', { name: 'with the fix' }).waitFor();
  await code.list
    .getByRole('button', { name: /^Apply \((?:\+\$[\d.,]+\/mo|same cost)\)$/ })
    .first()
    .click();
  await code.row(/^holds crowd/).waitFor();
  await code.list.getByRole('heading', { name: 'p99(pay) < 2s holds' }).waitFor();
  expect(await code.page.locator('.monaco-dialog-box, .monaco-diff-editor').count()).toBe(0);
  await code.page.keyboard.press('ControlOrMeta+z');
  await code.row(/^fails crowd/).waitFor();
  await code.list.getByRole('heading', { name: 'p99(pay) < 2s fails' }).waitFor();
  expect(await code.visibleText()).toContain('{ replicas: 1  workers: 1  time: 50ms }');
});
