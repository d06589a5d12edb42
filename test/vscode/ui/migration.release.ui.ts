// The export of the packaged extension migrates a flat folder of the first release, and keeps its firewall by an edit of the design.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { samplesOf, writeFiles } from '../../compatibility/stored.js';
import { Workbench } from './workbench.js';

let code: Workbench;

beforeAll(async () => {
  code = await Workbench.start();
  const { 'site.arch': design, ...folder } = samplesOf('terraform').find(({ release }) => release === '0.1')!.files;
  writeFiles(code.folder, { 'site.arch': design });
  writeFiles(path.join(code.folder, 'infra'), folder);
});
afterAll(() => code.stop());

const manifest = (): string => readFileSync(path.join(code.folder, 'infra', 'terraform', '.spandrel.json'), 'utf8');

test('a dropped setting is written into the design, and the folder waits for the other consents', async () => {
  const before = manifest();
  await code.open('site.arch');
  await code.command('Spandrel: Export to Terraform…');
  await code.entry('infra/terraform').click();
  const dialog = code.page.locator('.monaco-dialog-box');
  await dialog.getByText('It loses the managed rules of AWS WAF').waitFor();
  await dialog.getByRole('button', { name: 'Keep the Settings in the Design' }).click();
  await code.text.locator('.view-line', { hasText: 'waf entry_waf' }).waitFor();
  await dialog.getByRole('button', { name: 'Accept Change…' }).waitFor();
  expect(await dialog.textContent()).not.toContain('AWS WAF');
  expect(manifest()).toBe(before);
});
