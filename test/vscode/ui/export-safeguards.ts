// The export of the packaged extension loses no edit and no store. Each test continues with the folder of the one before.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { sharedWindow } from './shared-window.js';
import { STARTING, type Workbench } from './workbench.js';

let code: Workbench;

beforeAll(async () => {
  code = await sharedWindow();
});

test('an export writes a separate folder next to the architecture, with its two replicas', async () => {
  await code.open('first.arch');
  await code.command('Spandrel: Export to Terraform…');
  await code.entry('infra/terraform').filter({ hasText: 'a separate folder for this export' }).click();
  await code.page.locator('.tab', { hasText: 'README.md' }).waitFor();
  await code.pageWith('.markdown-body h1');
  await code.page.locator('.notification-toast', { hasText: 'written to infra/terraform' }).waitFor();
  expect(readFileSync(path.join(code.folder, 'infra', 'terraform', 'main.tf'), 'utf8')).toContain('? 1 : 2\n');
});

test('a second export offers the last folder, and merges an edit during its confirmation', async () => {
  const design = path.join(code.folder, 'first.arch');
  const generated = path.join(code.folder, 'infra', 'terraform', 'main.tf');
  writeFileSync(design, readFileSync(design, 'utf8').replace('replicas: 2', 'replicas: 3'));
  await code.open('first.arch');
  await code.text.locator('.view-line', { hasText: 'replicas: 3' }).waitFor();
  await code.command('Spandrel: Export to Terraform…');
  await code.entry('infra/terraform').filter({ hasText: 'the folder of the last export' }).click();
  await code.page.locator('.monaco-dialog-box').getByRole('button', { name: 'Show Changes' }).click();
  const question = code.page.locator('.notification-toast', { hasText: 'to infra/terraform?' });
  await question.waitFor();
  writeFileSync(generated, `${readFileSync(generated, 'utf8')}# Mine\n`);
  await question.getByRole('button', { name: 'Write' }).click();
  await code.page.locator('.notification-toast', { hasText: '1 merged with your edits' }).waitFor();
  await code.pageWith('.markdown-body h1');
  expect(readFileSync(generated, 'utf8')).toMatch(/\? 1 : 3\n[\s\S]*# Mine\n$/);
});

test('the export of a second design gets its own folder, and is refused that of the first', async () => {
  const manifest = (folder: string): string => readFileSync(path.join(code.folder, 'infra', folder, '.spandrel.json'), 'utf8');
  const before = manifest('terraform');
  writeFileSync(path.join(code.folder, 'blog.arch'), 'app_server blog\n');
  await code.open('blog.arch');
  await code.command('Spandrel: Export to Terraform…');
  await code.entry('Another folder').click();
  await code.answer('Export to Terraform: Folder', path.join(code.folder, 'infra', 'terraform'));
  await code.page.locator('.monaco-dialog-box').getByText('This folder belongs to first.arch.').waitFor();
  await code.page.keyboard.press('Enter');
  await code.entry('infra/blog-terraform').waitFor();
  await code.page.keyboard.press('Enter');
  await code.page.locator('.notification-toast', { hasText: 'written to infra/blog-terraform' }).waitFor();
  await code.pageWith('.markdown-body h1');
  expect(manifest('blog-terraform')).toContain('"design": "../../blog.arch"');
  expect(manifest('terraform')).toBe(before);
});

/** Changes first.arch, and exports it up to the first dialog. `shown` is a part of the new text. */
async function exportEdited(edit: (text: string) => string, shown: string): Promise<Locator> {
  const design = path.join(code.folder, 'first.arch');
  writeFileSync(design, edit(readFileSync(design, 'utf8')));
  await code.open('first.arch');
  await code.text.locator('.view-line', { hasText: shown }).waitFor();
  await code.command('Spandrel: Export to Terraform…');
  await code.entry('infra/terraform').click();
  return code.page.locator('.monaco-dialog-box');
}

test('an export announces a loss, and then a conflict', async () => {
  const generated = path.join(code.folder, 'infra', 'terraform', 'main.tf');
  writeFileSync(generated, readFileSync(generated, 'utf8').replace('? 1 : 3', '? 2 : 3'));
  const dialog = await exportEdited(
    (text) => text.replace('replicas: 3', 'replicas: 4').replace('sql_database db', 'sql_database db { engine: mysql }'),
    'replicas: 4',
  );
  await dialog.getByText('would be replaced by an empty MySQL database').waitFor();
  expect(await dialog.locator(':focus').textContent()).toBe('Do Not Export');
  await code.page.keyboard.press('Enter');
  await dialog.waitFor({ state: 'hidden' });
  await exportEdited((text) => text, 'replicas: 4');
  await dialog.getByRole('button', { name: 'Accept Loss…' }).click();
  await code.page.locator('.quick-input-list .monaco-list-row').first().click();
  await code.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
  await dialog.getByText('Both have changed the same lines: main.tf').waitFor();
  await code.page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'hidden' });
});

const onDisk = (): string => readFileSync(path.join(code.folder, 'infra', 'terraform', 'main.tf'), 'utf8');
const keepEdit = (): Locator => code.text.getByText('Accept Current Change', { exact: true });
const BOTH_VERSIONS = /^<{7} your edit\n.*\? 2 : 3\n[\s\S]*?^={7}\n.*\? 1 : 4\n>{7} new export$/m;

test('with auto-save, an export conflict keeps the edited line on disk until the user has chosen', async () => {
  const dialog = await exportEdited((text) => text.replace('{ engine: mysql }', '// unchanged'), 'unchanged');
  await dialog.getByRole('button', { name: 'Merge' }).click();
  await code.page.locator('.notification-toast', { hasText: '1 with conflicts' }).waitFor();
  await keepEdit().waitFor();
  // When a typed comment is on disk, auto-save has written the editor's whole text.
  await code.toText('main.tf');
  await code.page.keyboard.press('ControlOrMeta+End');
  await code.page.keyboard.insertText('# Typed');
  await expect.poll(onDisk).toMatch(/# Mine\n# Typed$/);
  expect(onDisk()).toMatch(BOTH_VERSIONS);
});

// The next test then runs in a new extension host.
test('a reloaded window keeps both versions of a conflict', async () => {
  await code.restore('main.tf');
  await code.page.locator('.tab').first().waitFor(STARTING);
  expect(onDisk()).toMatch(BOTH_VERSIONS);
});

test('an export is refused until the user has chosen, and then keeps the choice', async () => {
  // This closes the file without a choice.
  const dialog = await exportEdited((text) => text, 'unchanged');
  await dialog.getByText('Resolve the conflicts of the last export first: main.tf').waitFor();
  expect(onDisk()).toMatch(BOTH_VERSIONS);

  await dialog.getByRole('button', { name: 'Open Conflicts' }).click();
  // A reopened file first shows the actions from its cache, which ignore a click.
  const chooseEdit = async (): Promise<string> => {
    if (await keepEdit().isVisible())
      await keepEdit()
        .click({ timeout: 3000 })
        .catch(() => undefined);
    return onDisk();
  };
  // The file is empty while it is written.
  await expect.poll(chooseEdit, { interval: 1000 }).toMatch(/^(?![\s\S]*(?:<{7}|\? 1 : [34]))[\s\S]*\? 2 : 3\n[\s\S]*# Typed$/);
  const chosen = onDisk();
  await exportEdited((text) => text, 'unchanged');
  await code.page.locator('.notification-toast', { hasText: '0 files written to infra/terraform' }).waitFor();
  expect(onDisk()).toBe(chosen);
});
