import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../.config/scripts/fresh.mjs';
import { root } from '../../.config/scripts/say.mjs';
import { countVitest } from '../../.config/scripts/test/test-counts.mjs';
import { pathFromRoot } from '../../.config/scripts/test/test-files.mjs';
import { stepsOfTier } from '../../.config/scripts/test/test-steps.mjs';

const ALL = filesBelow(['test'])
  .map(pathFromRoot)
  .filter((file) => /\.(?:test|ui)\.\w+$/.test(file));

const textOf = (file) => readFileSync(path.join(root, file), 'utf8');

const API_SUITE = [...textOf('test/vscode/suite/index.ts').matchAll(/import\('\.\/(.*)\.js'\)/g)].map(
  ([, name]) => `test/vscode/suite/${name}.ts`,
);

const filesIn = (tier) => stepsOfTier(tier).flatMap(({ name, files = [] }) => (name === 'api' ? API_SUITE : files));
const stepsIn = (...tiers) => new Set(tiers.flatMap((tier) => stepsOfTier(tier)).map(({ name }) => name));

test('`npm test` and `npm run test:slow` together run each test file once, except those of the release', () => {
  const ofCi = ALL.filter((file) => !file.includes('.release.') && !API_SUITE.includes(file));
  expect(['main', 'slow'].flatMap(filesIn).sort()).toEqual(ofCi.sort());
});

test('`npm run test:release` runs each test file, and the playground again in Firefox', () => {
  expect(filesIn('release').sort()).toEqual([...ALL, ...ALL.filter((file) => file.startsWith('test/browser/playground/'))].sort());
});

test('CI runs two tiers with all steps but two, and a schedule runs the third', () => {
  for (const file of ['.ci/run', '.github/workflows/test.yml']) expect(textOf(file)).toMatch(/npm test -- .*npm run test:slow -- /s);
  expect(stepsIn('release').difference(stepsIn('main', 'slow'))).toEqual(new Set(['api', 'firefox']));
  expect(textOf('.github/workflows/release-tests.yml')).toMatch(/schedule:.*npm run test:release -- --strict/s);
});

test('a named step runs as in its own tier, and an unknown name is refused', () => {
  expect(stepsOfTier('main', ['ui', 'unit', 'api']).map(({ name, tier }) => `${name} ${tier}`)).toEqual([
    'unit main',
    'ui slow',
    'api release',
  ]);
  expect(() => stepsOfTier('main', ['units'])).toThrow('There is no step units');
});

test('a skipped test with the tag `release` does not count in CI, and fails in the other tiers', () => {
  const report = { testResults: [{ assertionResults: [{ status: 'skipped', tags: ['release'] }] }] };
  expect(['main', 'slow', 'affected', 'release'].map((tier) => countVitest(report, tier).failed)).toEqual([0, 0, 1, 1]);
});

test('each property test awaits its assertion, which could not fail otherwise', () => {
  const files = filesBelow(['test']).filter((file) => file.endsWith('.ts'));
  expect(files.filter((file) => /(?<!await )\bfc\.assert\(/.test(readFileSync(file, 'utf8')))).toEqual([]);
});
