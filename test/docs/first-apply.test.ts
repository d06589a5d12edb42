// Compares the guide to a first apply with the folder that its design gives. test/bench/emulator/guide.mjs runs its commands.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tutorialSteps } from '../../.config/scripts/docs/tutorial-steps.js';
import { exportDesign } from '../../src/api/export.js';
import { design } from '../features/export/design.js';

const PAGE = readFileSync(new URL('../../docs/guides/first-apply.md', import.meta.url), 'utf8');
const architecture = await design(tutorialSteps('guides/first-apply.md')[0]!.design);
const { files, consequences = [] } = await exportDesign({ architecture }, { target: 'terraform', previous: null });
const textOf = (file: string): string => files.find(({ path }) => path === file)!.text.replace(/ +/g, ' ');

test('the cost of an hour is that of the export', () => {
  const hourly = Number(/\*\*Total\*\* \| \*\*\$([\d.]+)/.exec(textOf('README.md'))![1]) / 730;
  expect(PAGE).toContain(`an hour costs $${hourly.toFixed(2)}**, and a forgotten day $${(24 * hourly).toFixed(1)}0.`);
  expect(consequences.map(({ about }) => about)).toEqual(['cost']);
});

test('the folder needs no input, and each flow has a check', () => {
  expect(textOf('terraform.tfvars.example')).not.toContain('=');
  expect(textOf('outputs.tf')).toContain('output "door_url"');
  const checked = PAGE.match(/(?<=^curl .*output -raw door_url\))[^"]+/gm)!.map((path) => `GET ${path}`);
  expect(checked).toEqual(architecture.flows.map(({ properties }) => properties.route));
});

test('`terraform destroy` removes all but the listed resources', () => {
  const code = files.flatMap(({ path }) => (path.endsWith('.tf') ? textOf(path) : [])).join('');
  expect(code).not.toMatch(/prevent_destroy|skip_destroy/);
  expect(code.match(/(?<=deletion_window_in_days = )\d+/g)).toEqual(['30', '30']);
  expect(code.match(/(?<=recovery_window_in_days = )\d+/g)).toEqual(['30', '30', '30']);
  expect(textOf('main.tf')).toContain('storage_gib = 20');
});
