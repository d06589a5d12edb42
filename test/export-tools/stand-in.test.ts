import path from 'node:path';
import { expect, test } from 'vitest';
import { run } from './terraform/run.js';

test('The clients of the stand-in compile against their libraries', { tags: 'release' }, async () => {
  expect((await run(process.execPath, ['test/export-tools/install.mjs', 'stand-in'], process.cwd())).code).toBe(0);
  const compiler = path.resolve('node_modules/typescript/bin/tsc');
  const project = 'src/features/export/programs/stand-in/program/clients';
  expect(await run(process.execPath, [compiler, '-p', project, '--pretty', 'false'], process.cwd())).toMatchObject({ code: 0, stdout: '' });
});
