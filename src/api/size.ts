// The quick fix "Size for this load". It solves many designs, so no rule computes it, and hosts load it on demand.
import type { EditsOf } from '../../language/index.js';
import { demandText, overloadsOf } from '../analysis/capacity/index.js';
import { needsOf } from '../analysis/capacity/needs.js';
import { atPeak } from '../analysis/sizer/demand.js';
import { whiteboardOf } from '../analysis/sizer/whiteboard.js';
import { groupBy, oneLine } from '../base/index.js';
import { expectationSentence } from '../catalogue/contracts/scenarios/expectation-text.js';
import { contextOf } from '../features/checks/context.js';
import { SIZE_FOR_LOAD } from '../features/checks/overload-codes.js';
import { sized } from '../features/edits/sized.js';
import { WHITEBOARD_TITLE, whiteboardLines } from '../features/report/whiteboard-text.js';
import { declarationAt, settingText, type Architecture, type Change, type Fix } from '../model/index.js';
import { unservedUsage } from '../features/edits/unserved-usage.js';
import { solveCandidate } from '../analysis/solve.js';
import { SkippedCandidates, skippedSentences } from '../base/skipped-candidates.js';

/** The sizes of all components, with the table of their arithmetic in `details`. Null when no size of this file helps. */
export function sizingFix(architecture: Architecture, editsOf: EditsOf, skipped = new SkippedCandidates()): Fix | null {
  const draft = sized(
    architecture,
    (change) => {
      const edits = editsOf([change]);
      return edits !== null && [...edits.keys()].every((file) => file === architecture.file);
    },
    skipped,
  );
  if (draft.edits.length === 0) return null;
  const overloads = overloadsOf(needsOf(atPeak(draft, contextOf)));
  const open = draft.solved().expectations.filter(({ passed }) => passed !== true);
  const edits = [...groupBy(draft.edits, ({ component }) => component)].map(
    ([id, own]) =>
      `Edit of ${id}: ${own.map(({ property, value }) => settingText(declarationAt(architecture, id), property, value)).join(', ')}`,
  );
  const usage = unservedUsage(solveCandidate(architecture), draft.solved());
  const remarks = [
    ...edits,
    ...(usage ? [`${usage.text}.`] : []),
    ...overloads.map((each) => `Still overloaded: ${each.name} ${demandText(each)}.`),
    ...open.map((each) =>
      each.passed === false ? `Still fails: ${expectationSentence(each)}.` : `Not known from formulas: ${each.text}.`,
    ),
    ...skippedSentences(skipped.all),
  ];
  const details = [...whiteboardLines(whiteboardOf(draft, contextOf)), ...remarks.map((each) => oneLine(each))];
  return { title: SIZE_FOR_LOAD, changes: draft.edits, details, sizesDesign: true };
}

/** The change that puts the table of a fix into a comment at the end of the text, or in the place of an earlier one. */
export function tableComment({ details = [] }: Fix, { file, environment }: Architecture, text: string): Change {
  const heading = `// ${WHITEBOARD_TITLE}${environment === undefined ? '' : ` of ${environment}`}, when "${SIZE_FOR_LOAD}" was applied:`;
  const margin = '// | ';
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  const comment = [heading, ...details.map((line) => margin + line)].join(newline);
  const lines = text.split(/\r?\n/);
  const first = lines.indexOf(heading);
  let last = first < 0 ? lines.length - 1 : first;
  while (lines[last + 1]?.startsWith(margin)) last++;
  const end = { line: last, character: lines[last]?.length ?? 0 };
  if (first >= 0) return { change: 'replace', source: { file, start: { line: first, character: 0 }, end }, text: comment };
  return { change: 'replace', source: { file, start: end, end }, text: newline.repeat(end.character === 0 ? 1 : 2) + comment + newline };
}
