// The steps of `npm run test:affected`.
import fs from 'node:fs';
import path from 'node:path';
import { root, say } from '../../say.mjs';
import { allTestFiles, stepOf } from '../test-files.mjs';
import { CASES_STEP, corpusStep, namedSteps, STEPS, withFiles } from '../test-steps.mjs';
import { areasOf } from './areas.mjs';
import { filesChangedSince } from './changed-files.mjs';
import { readImportGraph } from './import-graph.mjs';
import { selectTests } from './selection.mjs';

const textOf = (file) => fs.readFileSync(path.join(root, file), 'utf8');

/** The checks of the source, and the steps with a test that the diff from a revision can affect. */
export async function stepsOfDiff(revision, names) {
  const changed = filesChangedSince(revision);
  say(`Files that differ from ${revision}: ${changed.length}`);
  if (changed.length === 0) return [];
  const { nearest, others, suites } = selectTests(changed, { graph: await readImportGraph(), tests: allTestFiles(), stepOf, textOf });
  const changesExports = areasOf(changed).suites.includes('exports');
  const filesByStep = Map.groupBy(others, stepOf);
  const steps = STEPS.flatMap((step) => {
    const files = filesByStep.get(step.name);
    if (step.count && !files) return [];
    // Terraform applies every export only in the release tier.
    const tier = step.name === 'exports' && changesExports ? 'release' : 'affected';
    return step.takesFiles ? withFiles(step, tier, files) : { ...step, tier };
  });
  if (nearest.length > 0) steps.push(withFiles(CASES_STEP, 'release', nearest));
  if (suites.length > 0) steps.push({ ...corpusStep(suites), tier: 'affected' });
  return namedSteps(steps, names);
}
