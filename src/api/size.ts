// The quick fix "Size for this load". It solves many designs, so no rule computes it, and hosts load it on demand.
import type { EditsOf } from '../../language/index.js';
import { decidingLoads, isBeyondExpectedLimit, whiteboardOf } from '../analysis/probe/index.js';
import { solveCandidate, expectationSentence } from '../analysis/judge/index.js';
import { oneLine } from '../base/index.js';
import { SkippedCandidates, skippedSentences } from '../base/skipped-candidates.js';
import type { ExpectationResult, RunResults } from '../catalogue/contracts/metrics/results.js';
import { contextOf } from '../features/checks/context.js';
import { SIZE_FOR_LOAD } from '../features/checks/overload-codes.js';
import {
  enlargementLines,
  limitLines,
  loadLines,
  priceLines,
  reasonLines,
  secondMachineLines,
  singleMachineLines,
  widthLines,
} from '../features/edits/fix-facts.js';
import { priceOfChanges, priceText } from '../features/edits/price.js';
import { editsOfSized, sizedDesigns, type SizedDesign } from '../features/edits/restructured.js';
import { whiteboardLines } from '../features/report/whiteboard-text.js';
import type { Architecture, Change, Fix } from '../model/index.js';

/**
 * The sizes of all components, with the table of their arithmetic in `details`. When another structure is cheaper, the first fix has it and
 * is `interactive`, and a second one has only sizes. When no size of this file helps, one fix without changes names the
 * limits that remain. Empty without any.
 */
export function sizingFixes(architecture: Architecture, editsOf: EditsOf, skipped = new SkippedCandidates()): Fix[] {
  const canEdit = (changes: readonly Change[]): boolean => {
    const edits = editsOf(changes);
    return edits !== null && [...edits.keys()].every((file) => file === architecture.file);
  };
  const [best, plain] = sizedDesigns(architecture, canEdit, skipped);
  if (editsOfSized(best).length === 0) {
    const summary = limitLines(best.draft);
    return summary.length > 0 ? [{ title: SIZE_FOR_LOAD, changes: [], summary }] : [];
  }
  const before = solveCandidate(architecture);
  const failures = skippedSentences(skipped.all);
  if (!plain) return [fixOf(best, before, failures)];
  const priced = (design: SizedDesign): string => priceText({ price: priceOf(design, before) });
  return [
    fixOf(best, before, [`With sizes alone: ${priced(plain)}.`, ...failures]),
    fixOf(plain, before, [`With another structure: ${priced(best)}. ${structureLines(best).join(' ')}`, ...failures]),
  ];
}

function priceOf(design: SizedDesign, before: RunResults): number | null {
  return priceOfChanges(editsOfSized(design), before, design.draft.solved());
}

function structureLines({ structure }: SizedDesign): string[] {
  return structure.map(({ title, condition }) => `${title}, if ${condition}.`);
}

function openLine(result: ExpectationResult, isUnmet: boolean): string {
  if (result.passed === false) return `Still fails: ${expectationSentence(result)}.`;
  return isUnmet ? `May still fail: ${expectationSentence(result)}.` : `Not checked by this preview: ${result.text}.`;
}

function fixOf(design: SizedDesign, before: RunResults, remarks: readonly string[]): Fix {
  const { draft, structure } = design;
  const price = priceOf(design, before);
  const deciding = decidingLoads(
    draft,
    [...draft.changes.map(({ component }) => component), ...structure.flatMap(({ relieves }) => relieves)],
    contextOf,
  );
  const edits = [...Map.groupBy(draft.edits, ({ component }) => component)].map(
    ([id, own]) => `Edit of ${id}: ${own.map(({ property, value }) => `\`${property}: ${value}\``).join(', ')}`,
  );
  const open = draft.solved().expectations.filter(({ passed }) => passed !== true);
  const unmet = draft.solved().expectations.filter((_, index) => isBeyondExpectedLimit(draft, index));
  const failed = new Set(before.expectations.flatMap(({ text, passed }) => (passed === false ? text : [])));
  const broken = open.filter(({ text, passed }) => passed === false && !failed.has(text));
  const summary = [
    ...priceLines(price, before, draft.solved()),
    ...broken.map((each) => `Fails after this edit: ${expectationSentence(each)}.`),
    ...structureLines(design),
    ...loadLines(deciding),
    ...enlargementLines(draft),
    ...limitLines(draft),
    ...secondMachineLines(draft, deciding),
    ...edits,
    ...widthLines(draft),
    ...reasonLines(draft),
    ...singleMachineLines(draft),
    ...open.filter((each) => !broken.includes(each)).map((each) => openLine(each, unmet.includes(each))),
    ...remarks,
  ].map((each) => oneLine(each));
  return {
    title: SIZE_FOR_LOAD,
    changes: editsOfSized(design),
    details: [...whiteboardLines(whiteboardOf(draft, contextOf, deciding)), ...summary],
    summary,
    price,
    sizesDesign: true,
    ...(draft.enlargements.length > 0 && { sizedFor: draft.enlargements }),
    ...(unmet.length > 0 && { unmetExpectations: unmet.map(({ text }) => text) }),
    ...(structure.length > 0 && { interactive: true }),
  };
}
