// Opens the address that `npm start` prints, and follows the comments of the design that opens.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { endTree, invocation, OWN_GROUP } from '../../../.config/scripts/processes.mjs';
import { root } from '../../../.config/scripts/say.mjs';
import { TEST_SETTINGS } from '../../../.config/scripts/vscode/test-profile.mjs';
import { chooseAction } from './action-menu.js';
import { STARTING, Workbench } from './workbench.js';

let code: Workbench;
let address: string;
let output = '';

beforeAll(async () => {
  const copy = mkdtempSync(path.join(os.tmpdir(), 'my prøjects & co '));
  const args = ['start', '--', '--no-browser', '--port', '0', '--home', copy];
  const child = spawn(...invocation('npm', args, { cwd: root, ...OWN_GROUP }));
  const closed = once(child, 'close');
  address = await new Promise<string>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => {
        const printed = /^ +(http:\S+)\n/m.exec((output += text))?.[1];
        if (printed) resolve(printed);
      });
    void closed.then(() => reject(new Error(output)));
  });
  const stop = async () => {
    endTree(child, 'SIGINT');
    await closed;
  };
  // No step needs the background simulation, or an animation.
  const settings = path.join(copy, 'user-data/User/settings.json');
  writeFileSync(settings, JSON.stringify({ ...TEST_SETTINGS, ...JSON.parse(readFileSync(settings, 'utf8')) }));
  code = await Workbench.on({ stop }, path.join(copy, 'examples'), copy);
});
afterAll(() => code.stop());

const editor = () => code.page.locator('.editor-instance .monaco-editor[data-uri$="/start.arch"]');
const line = (text: string | RegExp) => editor().locator('.view-line', { hasText: text }).first();
const lenses = () => editor().locator('.codelens-decoration a');

test('it prints its address and little else', () => {
  expect(output.split('\n').filter((each) => /\S/.test(each) && !/^>|…$|: done in /.test(each)).length).toBeLessThanOrEqual(3);
});

test('a file that is opened at once keeps the focus', async () => {
  const { page } = await code.elsewhere(address);
  page.setDefaultTimeout(STARTING.timeout);
  await page.getByRole('treeitem', { name: 'first.arch' }).first().dblclick();
  // The hint shows that the extensions have started.
  await page.locator('.monaco-editor[data-uri$="first.arch"] .view-line', { hasText: 'cpu' }).first().waitFor();
  expect(await page.locator('.monaco-editor.focused').getAttribute('data-uri')).toMatch(/first\.arch$/);
  await page.close();
});

test('the design of the README opens beside its diagram', async () => {
  await code.page.goto(address);
  // Each stage has a wait of its own, so that a failure names it.
  await code.page.getByRole('treeitem', { name: 'first.arch' }).first().waitFor(STARTING);
  await editor().waitFor(STARTING);
  await line(/stock.*cpu\s60%/).waitFor(STARTING);
  await (await code.pageWith('g.node')).locator('g.node', { hasText: 'stock' }).waitFor();
  expect(await code.page.locator('.editor-group-container').count()).toBe(2);
});

test('Simulate fails the scenario, and the first fix of Fix makes it hold', async () => {
  await lenses().filter({ hasText: 'Simulate' }).click();
  await line(/recovery_time.*✗/).waitFor();
  await expect.poll(async () => (await lenses().allTextContents()).map((text) => text.trim())).toEqual(['Simulate', 'Fix']);
  await lenses().filter({ hasText: 'Fix' }).click();
  await code.page.locator('.quick-input-widget input[placeholder="Select a fix to apply"]').waitFor();
  await code.page.locator('.quick-input-list .monaco-list-row', { hasText: 'retry_budget' }).click();
  await line('retry_budget').waitFor();
  await lenses().filter({ hasText: 'Simulate' }).click();
  await line(/recovery_time.*✓/).waitFor();
});

test('a quick fix that costs money applies at once, tells its price, and is undone', async () => {
  await code.toText('start.arch');
  await code.type('users shoppers { rate: 120/s }\napp_server stock { replicas: 4  time: 40ms  cores: 1 }\nshoppers -> stock\n');
  await editor().locator('.squiggly-error').first().waitFor();
  await line('app_server').getByText('stock', { exact: true }).click({ force: true });
  const size = code.page.locator('.action-widget .monaco-list-row', { hasText: 'Size for this load' });
  // VS Code shows no menu when the findings change during its request.
  await expect
    .poll(async () => (await size.isVisible()) || void (await code.page.keyboard.press('ControlOrMeta+.')), { interval: 1500 })
    .toBe(true);
  await chooseAction(size);
  await code.page.locator('.notification-toast', { hasText: 'Price: +$' }).waitFor();
  await line(/replicas:\s[5-9]/).waitFor();
  expect(await code.page.locator('.monaco-dialog-box').count()).toBe(0);
  await code.toText('start.arch');
  await code.page.keyboard.press('ControlOrMeta+z');
  await line(/replicas:\s4/).waitFor();
});

test('a new architecture opens with metrics', async () => {
  await code.command('Spandrel: New Architecture');
  const input = code.page.locator('.quick-input-widget input[placeholder*="example"]');
  // The list opens before its entries arrive, and ignores Enter until then.
  await input.waitFor();
  await code.page.locator('.quick-input-widget .monaco-list-row.focused').waitFor();
  await input.press('Enter');
  await code.page.locator('.monaco-editor[data-uri^="untitled:"] .view-line', { hasText: /\d%/ }).first().waitFor();
  expect([code.complaints, code.strangers]).toEqual([[], []]);
});
