import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { llmsText, MISTAKE_CONTEXT, MISTAKES, SKILL_PAGE } from '../../.config/scripts/docs/skill.js';
import { standardCatalogue } from '../../language/index.js';
import { LIBRARY } from '../../src/catalogue/contracts/generated/library.js';
import { read } from '../language/reading.js';
import { ROOT } from '../support/bundle.js';

const textOf = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8').replaceAll('\r\n', '\n');

test('llms.txt is up to date (if not: `npm run docs`)', async () => {
  expect(textOf('llms.txt')).toBe(await llmsText((await standardCatalogue(LIBRARY)).kinds));
});

test('the skill has the name of its folder, and fits on two pages', () => {
  const skill = textOf(`docs/${SKILL_PAGE}`);
  expect(skill).toMatch(new RegExp(`^---\nname: ${path.basename(path.dirname(SKILL_PAGE))}\ndescription: [^\n:]{1,1024}\n---\n`));
  expect(skill.length).toBeLessThan(11_000);
});

test('the designs in the skill have no errors', async () => {
  const designs = [...textOf(`docs/${SKILL_PAGE}`).matchAll(/^```arch\n([^`]*)/gm)].map(([, text = '']) => text);
  expect(designs).toHaveLength(2);
  for (const text of designs) expect((await read(text)).findings).toEqual([]);
});

test.each(MISTAKES)('the skill’s mistake `%s` is an error, and its correction is none', async (wrong, right) => {
  expect((await read(`${MISTAKE_CONTEXT}${wrong}\n`)).architecture).toBeNull();
  expect((await read(`${MISTAKE_CONTEXT}${right}\n`)).architecture).not.toBeNull();
});
