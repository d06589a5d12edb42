import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { workspace } from './run.js';

const design = (rate: number) => `users people { rate: ${rate}/s }\napp_server api\nflow use { people -> api }\n`;

test('an export keeps an edit in UTF-16, and leaves a file in Windows-1252 as it is', async () => {
  const { cwd, spandrel } = workspace({ 'a.arch': design(10) });
  const exportAt = (rate: number) => {
    writeFileSync(path.join(cwd, 'a.arch'), design(rate));
    return spandrel('export k6 a.arch -o load');
  };
  await exportAt(10);
  const file = path.join(cwd, 'load', 'load-test.js');
  const exported = readFileSync(file, 'utf8');
  const legacy = Buffer.concat([Buffer.from(exported), Buffer.from('// Geprüft\n', 'latin1')]);
  writeFileSync(file, legacy);
  expect(await exportAt(77)).toMatchObject({ exit: 3, err: expect.stringContaining('load-test.js is not a text file in UTF-8; save it') });
  expect(readFileSync(file)).toEqual(legacy);
  writeFileSync(file, `\uFEFF${exported}// Geprüft\n`, 'utf16le');
  expect((await exportAt(77)).exit).toBe(0);
  expect(readFileSync(file, 'utf8')).toMatch(/\b77\b[\s\S]*\/\/ Geprüft\n$/);
});
