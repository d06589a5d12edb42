// The record of the sentences that the search for guesses adds to solved verdicts. That search takes most of the time of `solve`.
import { verdictSentence, verdictWording } from '../../src/analysis/judge/index.js';
import { open } from '../../src/api/open.js';
import { solveWithoutRules, verdictsOfRuns } from '../../src/api/verdicts-of-runs.js';
import type { ExpectationResult } from '../../src/catalogue/contracts/metrics/results.js';
import { mark } from '../../src/features/report/metric-text.js';
import { DISK, sourceOf, type RecordedDesign } from './designs.js';
import { recordText } from './lines.js';

export async function conditionText(designs: readonly RecordedDesign[]): Promise<string> {
  const parts: string[][] = [];
  for (const design of designs) {
    const lines = await conditionLines(design);
    parts.push([design.name, ...(lines.length > 0 ? lines : ['  No conditions'])]);
  }
  return recordText(parts);
}

async function conditionLines(design: RecordedDesign): Promise<string[]> {
  const { architecture } = await open(sourceOf(design), DISK);
  if (!architecture) return [];
  const solved = solveWithoutRules(architecture);
  const [{ expectations }] = await verdictsOfRuns(solved, { subject: design.name, simulate: 'never', ranges: false });
  return expectations.flatMap((verdict, index) => {
    const known = sentencesOf(solved.results.expectations[index]);
    const added = sentencesOf(verdict).filter((each) => !known.includes(each));
    return added.length > 0 ? [`  ${mark(verdict)} ${verdict.text}`, ...added.map((each) => `      ${each}`)] : [];
  });
}

const sentencesOf = (verdict: ExpectationResult): string[] => [verdictSentence(verdict), ...verdictWording(verdict).details];
