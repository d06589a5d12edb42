// The step and the tier of each test file that Vitest runs. Every file has one of each, so a new file needs no entry here.
import fs from 'node:fs';
import path from 'node:path';
import { filesBelow } from '../fresh.mjs';
import { root } from '../say.mjs';

/** The steps `host` and `proof` find their own files. The stored projects have the tests of their exports. */
const ELSEWHERE = /^test\/(?:vscode\/suite|export-tools|compatibility\/[^/]+\/project)\//;
const OPENS_PAGES = /\b(?:newPage|panelTests|watchedPage)\b/;
/** Signs of a test that starts a program or a server, runs whole verbs, or simulates. */
const TAKES_TIME =
  /child_process|\/(?:built|bundle|run|repository|shared-server|in-process)\.js'|\b(?:simulate\w*|verdictsOf|agrees?|calibrated|connect)\(|\.cases\.js'/;

/** Tests in process that export whole projects, or solve hundreds of designs. */
const NOT_QUICK = /^test\/features\/(?:export\/(?!.*(?:plan|print|merge)\.test)|calibrate\/fit\/|checks\/rules\.)/;

/** The pass of `npm test` through VS Code, the panels and the pages. The other files of these two steps are slow. */
export const ONE_PASS = [
  'test/vscode/ui/start.ui.ts',
  'test/browser/panels/editing.test.ts',
  'test/browser/panels/results.test.ts',
  'test/browser/panels/scorecard.test.ts',
  'test/browser/panels/what-if.test.ts',
  'test/browser/playground/site.test.ts',
  'test/browser/shared-page/page.test.ts',
  'test/hosts/library/library.test.ts',
];

/** Unit tests that go through many inputs of a feature which other files cover too. */
export const SLOW = [
  'test/accuracy/',
  'test/agents/benchmark.test.ts',
  'test/analysis/unfinished.test.ts',
  'test/api/one-answer.test.ts',
  'test/catalogue/kinds/catalogue.test.ts',
  'test/catalogue/kinds/classic-systems.test.ts',
  'test/catalogue/kinds/engines-agree.test.ts',
  'test/catalogue/kinds/examples.test.ts',
  'test/catalogue/kinds/ignored-values.test.ts',
  'test/catalogue/kinds/rising-load.test.ts',
  'test/catalogue/kinds/size-effects.test.ts',
  'test/compatibility/results.test.ts',
  'test/features/checks/linear.test.ts',
  'test/features/checks/repairs.test.ts',
  'test/features/diagram/layout/generated.test.ts',
  'test/features/diagram/layout/layout.test.ts',
  'test/features/diagram/layout/splines.test.ts',
  'test/features/diagram/layout/properties.test.ts',
  'test/features/diagram/packing/packed.test.ts',
  'test/features/export/edits/table.test.ts',
  'test/features/export/every-value.test.ts',
  'test/features/export/every.test.ts',
  'test/features/export/examples-deployed.test.ts',
  'test/features/export/private.test.ts',
  'test/features/review/base.test.ts',
  'test/features/review/changes.test.ts',
  'test/features/review/jobs.test.ts',
  'test/features/scorecard/agreement.test.ts',
  'test/features/shards/shards.test.ts',
  'test/features/weaknesses/exhaustive.test.ts',
  'test/hosts/cli/every-engine.test.ts',
  'test/hosts/cli/interrupted-writes.test.ts',
  'test/hosts/cli/outage.test.ts',
  'test/hosts/cli/searches.test.ts',
  'test/hosts/language-server/architecture-delta.test.ts',
  'test/language/parser/malformed-input.test.ts',
  'test/package/publisher.test.ts',
  'test/queueing/solver/fingerprint-cache.test.ts',
  'test/queueing/solver/storms.test.ts',
  'test/scripts/benchmarks.test.ts',
];

/** The files of the step `proof` in the slow tier. */
export const SLOW_PROOFS = [
  'account',
  'alert-times',
  'combinations',
  'examples',
  'layout',
  'mutations',
  'names',
  'parts',
  'programs',
  'stand-in',
].map((name) => `test/export-tools/${name}.test.ts`);

/** The step `firefox` repeats these files of the step `browser`. */
const IN_FIREFOX = 'test/browser/playground/';

function placeOf(file) {
  const text = fs.readFileSync(path.join(root, file), 'utf8');
  const paged = [ONE_PASS.includes(file) ? 'main' : 'slow'];
  if (file.endsWith('.ui.ts')) return { step: 'ui', tiers: paged };
  if (OPENS_PAGES.test(text)) return { step: 'browser', tiers: paged };
  if (SLOW.some((start) => file.startsWith(start))) return { step: 'unit', tiers: ['slow'] };
  return { step: 'unit', tiers: TAKES_TIME.test(text) || NOT_QUICK.test(file) ? ['main'] : ['quick', 'main'] };
}

/** The files of some steps in a tier; without a tier, in all. */
export function testFiles(steps, tier) {
  return filesBelow(['test'])
    .map((file) => path.relative(root, file).replaceAll(path.sep, '/'))
    .filter((file) => /\.(?:test|ui)\.ts$/.test(file) && !ELSEWHERE.test(file))
    .filter((file) => {
      if (steps.includes('firefox') && file.startsWith(IN_FIREFOX)) return true;
      const { step, tiers } = placeOf(file);
      return steps.includes(step) && (tier === undefined || tiers.includes(tier));
    });
}
