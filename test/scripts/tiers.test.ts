import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../.config/scripts/fresh.mjs';
import { root } from '../../.config/scripts/say.mjs';
import { SLOW, testFiles } from '../../.config/scripts/test/test-files.mjs';
import { STAGES } from '../../.config/scripts/test/test-steps.mjs';

const ALL = filesBelow(['test'])
  .map((file) => path.relative(root, file).replaceAll(path.sep, '/'))
  .filter((file) => /\.(?:test|ui)\.\w+$/.test(file) && !file.includes('/project/'));

function filesOf(step, tier) {
  if (step === 'proof') return ALL.filter((file) => path.dirname(file) === 'test/export-tools');
  if (step !== 'host') return testFiles([step], tier);
  const index = readFileSync(path.join(root, 'test/vscode/suite/index.ts'), 'utf8');
  return [...index.matchAll(/import\('\.\/(.*)\.js'\)/g)].map(([, name]) => `test/vscode/suite/${name}.ts`);
}

test('`npm test` and `npm run test:slow` together run each test file once, and the playground again in Firefox', () => {
  const run = ['main', 'slow'].flatMap((tier) =>
    STAGES.flat().flatMap(({ name, tiers }) => (tiers.includes(tier) ? filesOf(name, tier) : [])),
  );
  expect(run.sort()).toEqual([...ALL, 'test/browser/playground/site.test.ts'].sort());
});

test('CI runs both tiers, and each step is in one of them', () => {
  for (const file of ['.ci/run', '.github/workflows/test.yml'])
    expect(readFileSync(path.join(root, file), 'utf8')).toMatch(/npm test -- .*npm run test:slow -- /s);
  expect(STAGES.flat().filter(({ tiers }) => !tiers.includes('main') && !tiers.includes('slow'))).toEqual([]);
});

test('`npm test` keeps a file of each part of the source that has unit tests', () => {
  const partsIn = (tier) => new Set(testFiles(['unit'], tier).map((file) => path.dirname(file).split('/').slice(1, 3).join('/')));
  const isSource = (part) => existsSync(path.join(root, part.startsWith('language') ? '' : 'src', part));
  const kept = partsIn('main');
  expect([...partsIn('slow')].filter((part) => isSource(part) && !kept.has(part))).toEqual([]);
});

test('slow-files.txt names unit tests that exist', () => {
  const files = testFiles(['unit']);
  expect(SLOW.filter((start) => !files.some((file) => file.startsWith(start)))).toEqual([]);
});
