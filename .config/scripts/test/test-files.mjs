// The step and the tier of each test file that Vitest runs. Both follow from the path and the text of a file, so a new file needs no entry.
import fs from 'node:fs';
import path from 'node:path';
import { filesBelow } from '../fresh.mjs';
import { root } from '../say.mjs';

/** Mocha runs these files inside VS Code. */
const OF_API_SUITE = 'test/vscode/suite/';
/** The step `firefox` repeats these files of the step `browser`. */
const IN_FIREFOX = 'test/browser/playground/';
const RELEASE_ONLY = /\.release\.(?:test|ui)\.ts$/;

/** The tests of the layers below the features, and the recorded answers and exports. */
const OF_CORE = /^test\/(?:base|model|language|queueing|catalogue|analysis|recorded(?!\/(?:conditions|reports)))\//;
const OPENS_PAGES = /\b(?:newPage|panelTests|watchedPage)\b/;
const STARTS_PROGRAMS = /child_process|\/(?:built|repository)\.js'|\bbundle\(/;
/** Signs of a test that uses a host, runs whole verbs, or simulates. */
const TAKES_TIME = /\/(?:run|shared-server|in-process)\.js'|\b(?:simulate\w*|verdictsOf|agrees?|calibrated|connect)\(|\.cases\.js'/;

const textOf = (file) => fs.readFileSync(path.resolve(root, file), 'utf8');

export const startsPrograms = (file) => STARTS_PROGRAMS.test(textOf(file));

/** The path of a file from the root of the checkout, as Git prints it. */
export const pathFromRoot = (file) => path.relative(root, file).replaceAll(path.sep, '/');

export function allTestFiles() {
  return filesBelow(['test'])
    .map(pathFromRoot)
    .filter((file) => /\.(?:test|ui)\.ts$/.test(file));
}

export function stepOf(file) {
  if (file.startsWith(OF_API_SUITE)) return 'api';
  if (file.startsWith('test/export-tools/')) return 'exports';
  if (file.endsWith('.ui.ts')) return 'ui';
  return file.startsWith('test/browser/') || OPENS_PAGES.test(textOf(file)) ? 'browser' : 'unit';
}

/** True for the two tiers of CI, which leave out the tests with the tag `release`. */
export const isTierOfCi = (tier) => tier === 'main' || tier === 'slow';

/** The first tier that runs a file. */
export function tierOf(file) {
  if (RELEASE_ONLY.test(file)) return 'release';
  const isShort = OF_CORE.test(file) && stepOf(file) === 'unit' && !startsPrograms(file) && !TAKES_TIME.test(textOf(file));
  return isShort ? 'main' : 'slow';
}

/** The files of some steps in a tier. The tier `release` has all. */
export function testFiles(steps, tier = 'release') {
  return allTestFiles().filter((file) => {
    if (steps.includes('firefox') && file.startsWith(IN_FIREFOX)) return true;
    return steps.includes(stepOf(file)) && (tier === 'release' || tierOf(file) === tier);
  });
}

/** The option `include` of Vitest: the files that `npm test` chose for its step, or else all files of some steps. */
export function includedFiles(steps) {
  const { SPANDREL_FILES: list } = process.env;
  return list ? JSON.parse(fs.readFileSync(list, 'utf8')) : testFiles(steps);
}
