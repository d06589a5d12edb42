// The extension loses no edit or file, runs no text of a design, starts no program without a question, and shares no path.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { designIn } from '../../browser/shared-page/design-in.js';
import { axeViolations } from '../../support/axe.js';
import { choose } from '../../support/diagram-controls.js';
import { drawingIn, HOSTILE_TITLE, showHostileDiagram } from './drawing.js';
import { sharedWindow } from './shared-window.js';
import type { Workbench } from './workbench.js';

let code: Workbench;

beforeAll(async () => {
  code = await sharedWindow();
});

const { node } = drawingIn(() => code);

test('an import asks before it renders a Helm chart, and an update shows its difference before it writes', async () => {
  const design = path.join(code.folder, 'design.arch');
  const deploy = (replicas: number): void =>
    writeFileSync(path.join(code.folder, 'compose.yaml'), `services:\n  api: { image: api, scale: ${replicas} }\n`);
  const askedImport = async (source: string): Promise<void> => {
    await code.command('Spandrel: Import Existing System…');
    await code.pick(source);
    await code.entry('Import Without Rendering').waitFor();
  };
  mkdirSync(path.join(code.folder, 'chart'));
  writeFileSync(path.join(code.folder, 'chart', 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  deploy(2);
  await askedImport(path.basename(code.folder));
  expect(existsSync(design)).toBe(false);
  await code.pick('Import Without Rendering');
  await node('api').waitFor();

  deploy(5);
  await code.toText('design.arch');
  await askedImport('Update design.arch');
  await code.pick('Import Without Rendering');
  await code.page.locator('.tab', { hasText: 'Update of design.arch' }).waitFor();
  await code.entry('Apply').waitFor();
  expect(readFileSync(design, 'utf8')).toContain('replicas: 2');
  await code.pick('Apply');
  await expect.poll(() => readFileSync(design, 'utf8')).toContain('replicas: 5');
  await code.page.locator('.tab.active[data-resource-name="design.arch"]').waitFor();
  await code.command('Notifications: Clear All Notifications');
});

test('a picture does not replace an icon of the design', async () => {
  const [file, icon] = [path.join(code.folder, 'logo.svg'), '<svg xmlns="http://www.w3.org/2000/svg"></svg>'];
  writeFileSync(file, icon);
  writeFileSync(path.join(code.folder, 'icon.arch'), 'web_server branded { icon: "logo.svg" }\n');
  await code.open('icon.arch');
  await code.command('Spandrel: Show Diagram to the Side');
  await node('branded').waitFor();
  await choose(code.panel, 'Save As…', '(.svg)');
  const confirm = async (): Promise<void> => {
    await code.page.locator('.quick-input-widget', { hasText: 'already exists' }).waitFor();
    await code.page.keyboard.press('Enter');
  };
  await Promise.all([code.answer('Save Diagram', file), confirm()]);
  await code.page.locator('.notification-toast', { hasText: 'logo.svg is an input and is not overwritten' }).waitFor();
  expect(readFileSync(file, 'utf8')).toBe(icon);
  await code.command('Notifications: Clear All Notifications');
});

test('a saved SVG has the text of the design only on request', async () => {
  const saved = async (label: string, name: string): Promise<string> => {
    const file = path.join(code.folder, name);
    await choose(code.panel, 'Save As…', label);
    await code.answer('Save Diagram', file);
    await expect.poll(() => existsSync(file) && readFileSync(file, 'utf8').endsWith('</svg>\n')).toBe(true);
    return readFileSync(file, 'utf8');
  };
  const text = readFileSync(path.join(code.folder, 'icon.arch'), 'utf8');
  expect(await saved('(.svg)', 'plain.svg')).not.toMatch(/<metadata|web_server|logo\.svg/);
  expect(await saved('SVG with the whole text of the design', 'whole.svg')).toContain(text);
});

test('a hostile title is shown as text', async () => {
  await showHostileDiagram(code);
  // The title takes several lines.
  const shown = async (): Promise<string> => (await node(HOSTILE_TITLE).locator('.title').allTextContents()).join('').replaceAll(' ', '');
  await expect.poll(shown).toBe(HOSTILE_TITLE.replaceAll(' ', ''));
  await expect.poll(() => code.panel.locator('img').count()).toBe(0);
  await node('constructor').waitFor();
});

test('a shared page with a run does not name the folder of its design', async () => {
  const file = path.join(code.folder, 'shared.html');
  await code.row('calm').click();
  await code.list.getByText('Run 1 ·').waitFor();
  await choose(await code.pageWith('#panel'), 'Share with the Whole Text…');
  await code.answer('Share as a Page', file);
  await expect.poll(() => existsSync(file) && readFileSync(file, 'utf8').includes('</html>')).toBe(true);
  const html = readFileSync(file, 'utf8');
  expect(designIn(html).runs.map(({ results }) => results.scenario)).toEqual(['calm']);
  expect((html + JSON.stringify(designIn(html))).includes(path.basename(path.dirname(code.folder)))).toBe(false);
  await code.command('Notifications: Clear All Notifications');
});

test('the cheapest design leaves deselected sizes, opens its points as designs, and applies through the refactor preview', async () => {
  writeFileSync(path.join(code.folder, 'guests.arch'), 'users guests { rate: 21/s }\n');
  const lavish = `import "guests.arch"
web_server front "Storefront" { replicas: 7  concurrency: 4  time: 2ms }
app_server desk { replicas: 12  time: 100ms }
guests -> front -> desk
expect p99(default) < 2s
`;
  writeFileSync(path.join(code.folder, 'lavish.arch'), lavish);
  await code.open('lavish.arch');
  await code.command('Spandrel: Find the Cheapest Design');
  await code.entry('front.concurrency').click();
  await code.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
  await code.entry('1.5 times the load').click();
  const panel = await code.pageWith('#cheapest');
  await panel.getByText(/^The cheapest design found costs/).waitFor();
  await panel
    .getByRole('table', { name: 'Edits' })
    .getByRole('rowheader', { name: /^Storefront/ })
    .waitFor();
  await panel
    .getByRole('group', { name: /^p99 of default/ })
    .getByRole('button', { name: /proposal$/ })
    .click();
  await code.answer('Save the Design Beside Its Imports', path.join(code.folder, 'lean.arch'));
  await expect.poll(() => code.visibleText()).toMatch(/desk \{ replicas: 4 /);

  await panel.getByRole('button', { name: 'Preview Edits…' }).click();
  await code.page
    .locator('.bulk-edit-panel')
    .getByText(/app_server desk/)
    .waitFor();
  await code.page.locator('.bulk-edit-panel').getByRole('button', { name: 'Apply' }).click();
  await expect.poll(() => code.visibleText()).toMatch(/replicas: 2 {2}concurrency: 4.*\n.*replicas: 4 {2}time/);
  await panel.getByRole('button', { name: 'Preview Edits…' }).click();
  await code.page.getByText('lavish.arch has changed since the search').first().waitFor();
  expect(await axeViolations(panel)).toEqual([]);
  await code.command('Notifications: Clear All Notifications');
});
