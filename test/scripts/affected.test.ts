import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { AREAS } from '../../.config/scripts/test/affected/areas.mjs';
import { filesChangedSince } from '../../.config/scripts/test/affected/changed-files.mjs';
import { readImportGraph, withImporters } from '../../.config/scripts/test/affected/import-graph.mjs';
import { selectTests } from '../../.config/scripts/test/affected/selection.mjs';
import { allTestFiles } from '../../.config/scripts/test/test-files.mjs';
import { runCommand } from '../corpus/command.js';
import { GENERATORS } from '../corpus/generators/index.js';
import { firstFixSuite, PROMISES } from '../corpus/promises.js';
import { questionSuite } from '../corpus/questions.js';
import { answerSuites } from '../corpus/suites.js';
import { GIT, needs } from '../support/platform.js';

const IMPORTS = {
  'src/base/sums.ts': [],
  'src/features/risks/rows/row.ts': ['src/base/sums.ts'],
  'src/features/export/print.ts': [],
  'src/ui/panels/panel.ts': [],
  'test/support/built.ts': [],
  'test/support/examples.ts': [],
  'test/base/sums.test.ts': ['src/base/sums.ts'],
  'test/features/risks/row.test.ts': ['src/features/risks/rows/row.ts', 'test/support/examples.ts'],
  'test/features/export/print.test.ts': ['src/features/export/print.ts'],
  'test/features/export/folder/merge.test.ts': [],
  'test/hosts/cli/process.test.ts': ['test/support/built.ts'],
  'test/corpus/gate.test.ts': ['src/features/risks/rows/row.ts'],
  'test/export-tools/apply.test.ts': [],
  'test/browser/panel.test.ts': ['test/support/built.ts'],
};
const TEXTS = {
  'src/base/sums.ts': "help('docs/sums.md')",
  'test/support/examples.ts': "readdirSync('examples') // https://example.com/docs/",
  'test/features/export/print.test.ts': "new URL('../../../docs/')",
};
const TESTS = Object.keys(IMPORTS).filter((file) => file.endsWith('.test.ts'));
const nameOf = (file) => path.basename(file, '.test.ts');

function selected(...changed) {
  const { nearest, others, suites } = selectTests(changed, {
    graph: new Map(Object.entries(IMPORTS)),
    tests: TESTS,
    stepOf: (file) => (/^test\/(?:export-tools|browser)/.test(file) ? 'other' : 'unit'),
    textOf: (file) => TEXTS[file] ?? '',
  });
  return [nearest.map(nameOf), others.map(nameOf), suites];
}

test.each([
  ['src/base/sums.ts', ['sums'], ['row', 'process', 'gate'], []],
  ['src/features/risks/rows/row.ts', ['row'], ['process', 'gate'], ['reports', 'first-fix', 'weaken']],
  ['src/features/risks/rows/deleted.ts', ['row'], ['process', 'gate'], ['reports', 'first-fix', 'weaken']],
  ['src/features/export/library/cache.tf', ['print', 'merge'], ['process', 'apply'], ['exports']],
  ['src/features/export/folder/merge.ts', ['print', 'merge'], ['process', 'apply'], ['exports']],
  ['src/ui/panels/panel.ts', [], ['process', 'panel'], []],
  ['src/features/risks/README.md', [], [], []],
  ['docs/sums.md', [], ['print'], []],
  ['examples/shop.arch', [], ['row'], []],
  ['test/base/sums.test.ts', ['sums'], [], []],
  ['test/corpus/gate.test.ts', [], ['gate'], []],
  ['test/support/built.ts', [], ['process', 'panel'], []],
  ['package-lock.json', [], TESTS.map(nameOf), []],
  ['LICENSE', [], [], []],
])('a change of %s selects its tests with every case, the other affected tests, and the suites', (file, ...expected) => {
  expect(selected(file)).toEqual(expected);
});

test('two changes select each test and suite once', () => {
  expect(selected('src/features/fixes/search.ts', 'src/features/risks/rows/row.ts', 'test/features/risks/row.test.ts')).toEqual([
    ['row', 'print', 'merge'],
    ['process', 'gate'],
    ['promises', 'first-fix', 'weaken', 'reports'],
  ]);
});

test('the graph of this checkout has every test file, and follows an import that waits for its use', { tags: 'release' }, async () => {
  const graph = await readImportGraph();
  expect(allTestFiles().filter((file) => !graph.has(file))).toEqual([]);
  const importers = withImporters(graph, ['src/api/optimize.ts']);
  expect(['src/hosts/cli/main.ts', 'src/base/sums.ts'].filter((file) => importers.has(file))).toEqual(['src/hosts/cli/main.ts']);
});

test('each folder of an area exists, and each suite with listed cases has a change that runs it', () => {
  expect(AREAS.flatMap(({ folders, tests = [] }) => [...folders, ...tests]).filter((folder) => !existsSync(folder))).toEqual([]);
  const all = [...answerSuites(runCommand), questionSuite(runCommand, 'all'), PROMISES, firstFixSuite(runCommand), ...GENERATORS];
  const listed = all.map(({ name }) => name).filter((name) => name !== 'dead-ends');
  expect(new Set(AREAS.flatMap(({ suites = [] }) => suites))).toEqual(new Set(listed));
});

test('the changed files are the committed, edited and new ones of this branch, without those of the other', () => {
  needs(GIT);
  const cwd = mkdtempSync(path.join(os.tmpdir(), 'changes-'));
  const env = { PATH: process.env['PATH'], GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };
  const git = (...args: string[]) => execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@example.com', ...args], { cwd, env });
  const commit = (file: string): void => {
    writeFileSync(path.join(cwd, file), file);
    git('add', '.');
    git('commit', '-q', '-m', file);
  };
  git('init', '-q', '-b', 'main');
  commit('edited');
  git('branch', 'change');
  commit('of main');
  git('switch', '-q', 'change');
  commit('committed');
  writeFileSync(path.join(cwd, 'edited'), 'other text');
  mkdirSync(path.join(cwd, 'new'));
  writeFileSync(path.join(cwd, 'new/file'), '');
  expect(filesChangedSince('main', cwd)).toEqual(['committed', 'edited', 'new/file']);
  expect(() => filesChangedSince('trunk', cwd)).toThrow(/^Git cannot compare with trunk: /);
});
