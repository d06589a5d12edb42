// The steps of the tests. `tiers` names the tiers of CI that run a step: `main` for `npm test`, and `slow`. The release tier runs all.
import path from 'node:path';
import { root, Stop } from '../say.mjs';
import { countVitest } from './test-counts.mjs';
import { startsPrograms, testFiles } from './test-files.mjs';

export const REPORTS = path.join(root, 'out', 'test');
export const reportOf = (name) => path.join(REPORTS, `${name}.json`);

const TIMES = './.config/scripts/test/test-times.mjs';

const script = (name, inPackage = name) => ({ name, command: ['npm', 'run', '--silent', inPackage] });

function vitest(name, config = '.config/vitest.config.ts', ...options) {
  const reporters = [
    '--reporter=default',
    '--hideSkippedTests',
    '--reporter=json',
    `--reporter=${TIMES}`,
    `--outputFile.json=${reportOf(name)}`,
  ];
  const command = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', '-c', config, ...reporters, ...options];
  return { name, command, count: countVitest, takesFiles: true };
}

/** The corpus with every case of some suites. Only `npm run test:affected` has this step: the release tier has the same cases in `unit`. */
export const corpusStep = (suites) => ({
  name: 'corpus',
  title: `Suites of the corpus: ${suites.join(', ')}`,
  command: ['npm', 'run', '--silent', 'corpus', '--', '--suites', suites.join(',')],
});

/** The unit tests with every case, for the files nearest to a change. */
export const CASES_STEP = { ...vitest('cases'), title: 'Unit tests with every case' };

/**
 * The steps in the order of their start. `needs` names entries of test-needs.mjs, and `after` a step that must have ended. A step without
 * `count` counts as one test.
 */
export const STEPS = [
  { ...script('lint'), title: 'Rules for the source, and its format', tiers: ['main'] },
  { ...script('types'), title: 'TypeScript', tiers: ['main'] },
  { ...vitest('unit'), title: 'Unit tests', tiers: ['main', 'slow'] },
  { ...script('imports', 'lint:imports'), title: 'Imports between layers', tiers: ['slow'] },
  { ...script('unused', 'lint:unused'), title: 'Unused code', tiers: ['slow'] },
  { ...script('package'), title: 'The contents of both packages', tiers: ['slow'], needs: ['build'] },
  {
    ...vitest('ui', '.config/vitest.ui.config.ts'),
    title: 'The packaged extension in a real VS Code',
    tiers: ['slow'],
    needs: ['build', 'browser', 'host'],
    after: 'package',
    secondRun: true,
  },
  { ...script('exports', 'test:exports'), title: 'Exports against the real tools', tiers: ['slow'], count: countVitest, takesFiles: true },
  // The files of one worker share a browser.
  {
    ...vitest('browser', undefined, '--maxWorkers=1'),
    title: 'Panels and pages in a browser',
    tiers: ['slow'],
    needs: ['build', 'browser'],
  },
  {
    ...script('api', 'test:vscode-api'),
    title: 'The API in a real VS Code',
    tiers: [],
    needs: ['build', 'browser', 'host'],
    count: (counts) => counts,
  },
  { ...vitest('firefox'), title: 'The playground in Firefox', tiers: [], needs: ['build', 'firefox'] },
];

/** The steps with these names, or all without a name. */
export function namedSteps(steps, names) {
  const known = [...new Set([...STEPS, ...steps].map(({ name }) => name))];
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new Stop(`There is no step ${unknown.join(', ')}; there are ${known.join(', ')}.`);
  return steps.filter(({ name }) => names.length === 0 || names.includes(name));
}

/** A step with its files. Unit tests that start a program need the build. */
export function withFiles(step, tier, files) {
  const needs = files.some(startsPrograms) ? [...(step.needs ?? []), 'build'] : step.needs;
  return { ...step, tier, files, needs };
}

/** The steps of a tier, each with its files. A named step of another tier runs as in that tier. */
export function stepsOfTier(tier, names = []) {
  const isInTier = (step) => tier === 'release' || step.tiers.includes(tier);
  return namedSteps(STEPS, names)
    .filter((step) => names.length > 0 || isInTier(step))
    .map((step) => {
      const own = isInTier(step) ? tier : (step.tiers[0] ?? 'release');
      return step.takesFiles ? withFiles(step, own, testFiles([step.name], own)) : { ...step, tier: own };
    });
}
