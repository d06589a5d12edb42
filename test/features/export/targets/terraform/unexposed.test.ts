import { expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { example } from '../../design.js';
import { manifestOf } from '../../manifest.js';

const architecture = await example('first.arch');
const exported = (expose = [], manifest = null) => exportArchitecture(architecture, 'terraform', manifest, { terraform: { expose } });
const textOf = ({ files }, name) => files.find(({ path }) => path === name)?.text;
const variablesIn = (text) => [...text.matchAll(/^variable "(\w+)"/gm)].map(([, name]) => name);

test('each optional variable is declared once, and is checked unless it is exposed', () => {
  const all = variablesIn(textOf(exported(['*']), 'variables.tf'));
  const short = exported(['tags']);
  const guard = textOf(short, 'unexposed.tf');
  const hidden = variablesIn(guard).filter((name) => name !== 'unexposed');
  expect(hidden).toContain('log_retention_days');
  expect(hidden).not.toContain('tags');
  expect([...variablesIn(textOf(short, 'variables.tf')), ...hidden].sort()).toEqual(all.sort());
  for (const name of hidden) expect(guard).toContain(`${name} = var.${name}`);
});

test('the file is emptied when all variables are exposed, and stays empty', () => {
  const second = exported(['*'], manifestOf(exported()));
  expect(textOf(second, 'unexposed.tf')).toBe('');
  expect(textOf(exported([], manifestOf(second)), 'unexposed.tf')).toBe('');
  expect(textOf(exported(['*']), 'unexposed.tf')).toBeUndefined();
});
