// The test files and the suites of the corpus that some changed files can affect.
import path from 'node:path';
import { areasOf, isInside } from './areas.mjs';
import { withImporters } from './import-graph.mjs';

/** These files decide how everything is built or tested. */
const OF_ALL = /^(?:\.config\/(?:vitest|scripts\/(?:build|generate|kernel|test)\/)|(?:package(?:-lock)?|tsconfig|langium-config)\.json$)/;
const OF_PRODUCT = /^(?:src|language)\//;
/** A test that imports this module runs a built program, and so any part of the product. */
const BUILT = 'test/support/built.ts';
/** Most tests in this folder write whole exports, so they are beside each part of the export. */
const EXPORT_TESTS = 'test/features/export';

/** The folders around a file, the nearest first. */
function foldersOf(file) {
  const folder = path.posix.dirname(file);
  return folder === '.' ? [] : [folder, ...foldersOf(folder)];
}

/**
 * The modules that read a changed file. A grammar, a template or a fixture belongs to the modules of its nearest folder that has any. An
 * example or a page belongs to the tests and scripts with a path into its folder.
 */
function readersOf(file, graph, textOf) {
  if (graph.has(file)) return [file];
  const modules = [...graph.keys()];
  const [top] = file.split('/');
  if (!['src', 'language', 'test'].includes(top)) {
    const startOfPath = new RegExp(`(?:['"]|\\.\\./)${RegExp.escape(top)}['"/]`);
    return modules.filter((module) => !OF_PRODUCT.test(module) && startOfPath.test(textOf(module)));
  }
  if (file.endsWith('.md') && top !== 'test') return [];
  const nearest = foldersOf(file).find((folder) => modules.some((module) => isInside(module, folder)));
  return modules.filter((module) => isInside(module, nearest));
}

/** The tests in the folder that mirrors a source file, or in the nearest such folder above it. */
function testsBeside(file, tests) {
  const folders = foldersOf(`test/${file.replace(/^src\//, '')}`).slice(0, -1);
  if (folders.includes(EXPORT_TESTS)) return tests.filter((test) => isInside(test, EXPORT_TESTS));
  const nearest = folders.find((folder) => tests.some((test) => isInside(test, folder)));
  return tests.filter((test) => nearest !== undefined && isInside(test, nearest));
}

/**
 * `nearest` has the unit tests that run with every case: the changed ones, and those beside a changed source. `others` has the remaining
 * affected files, which run with their long tests and their samples.
 */
export function selectTests(changed, { graph, tests, stepOf, textOf }) {
  const areas = areasOf(changed);
  const sources = changed.filter((file) => OF_PRODUCT.test(file) && !file.endsWith('.md'));
  const readers = changed.flatMap((file) => readersOf(file, graph, textOf));
  const importers = withImporters(graph, readers);
  const ofPrograms = withImporters(graph, sources.length > 0 ? [BUILT] : []);
  const isAffected = (test) => {
    if (areas.tests.some((folder) => isInside(test, folder))) return true;
    return importers.has(test) || (stepOf(test) === 'unit' && ofPrograms.has(test));
  };
  const isAll = changed.some((file) => OF_ALL.test(file));
  const beside = new Set([...changed, ...sources.flatMap((file) => testsBeside(file, tests))]);
  // The whole corpus takes hours, so its suites are chosen one by one.
  const isNearest = (test) => beside.has(test) && stepOf(test) === 'unit' && !isInside(test, 'test/corpus');
  return {
    nearest: tests.filter(isNearest),
    others: tests.filter((test) => !isNearest(test) && (isAll || isAffected(test))),
    suites: areas.suites,
  };
}
