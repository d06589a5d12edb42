import { applyEdits, compatibleFixes, type EditsOf } from '../../../language/index.js';
import type { Finding, Fix } from '../../model/index.js';

/** Maximum number of rounds. A round applies all compatible fixes, so few are needed. */
const MAX_ROUNDS = 50;

/** The findings in a version of the text. */
export interface CheckedText {
  readonly findings: readonly Finding[];
  /** False when the text has errors. */
  readonly isValid: boolean;
}

export interface AppliedFix {
  readonly finding: Finding;
  readonly fix: Fix;
}

export interface FixedText {
  readonly text: string;
  /** In order of application. The positions refer to the version of the text that the fix changed. */
  readonly appliedFixes: readonly AppliedFix[];
}

/**
 * Applies the fixes that `choose` selects, round after round, until there are none left. It also ends when a text repeats, and after a maximum number of
 * rounds. A fix that adds errors to a valid text is undone, and fixes of the same rule are not tried again.
 * @param file URI of the file. Fixes that change other files are skipped.
 * @param check checks a text, and calls `use` while fixes can be translated into edits
 */
export async function applyFixes(
  file: string,
  text: string,
  check: <T>(text: string, use: (checked: CheckedText, editsOf: EditsOf) => T) => Promise<T>,
  choose: (finding: Finding) => Fix | null,
): Promise<FixedText> {
  const appliedFixes: AppliedFix[] = [];
  const seen = new Set([text]);
  const rejectedRules = new Set<string>();
  let current = text;
  let wasValid = false;
  let isSingle = false;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const next = await check(current, ({ findings, isValid }, editsOf) => {
      const chosen = findings.flatMap((finding) => {
        const fix = finding.source.file === file && !rejectedRules.has(finding.code) ? choose(finding) : null;
        return fix && !fix.interactive && changesOnly(file, fix, editsOf) ? [{ finding, fix }] : [];
      });
      const compatible = new Set(
        compatibleFixes(
          chosen.map(({ fix }) => fix),
          editsOf,
        ),
      );
      const applied = chosen.filter(({ fix }) => compatible.has(fix)).slice(0, isSingle ? 1 : undefined);
      const edits = editsOf(applied.flatMap(({ fix }) => fix.changes))?.get(file) ?? [];
      return { isValid, applied, text: applyEdits(current, edits) };
    });
    wasValid ||= next.isValid;
    if (next.applied.length === 0 || seen.has(next.text)) break;
    const isAccepted = !wasValid || (await check(next.text, ({ isValid }) => isValid));
    if (!isAccepted && !isSingle) {
      // From now on one fix per round, to find the one that adds errors.
      isSingle = true;
      continue;
    }
    if (!isAccepted) {
      for (const { finding } of next.applied) rejectedRules.add(finding.code);
      continue;
    }
    seen.add(next.text);
    appliedFixes.push(...next.applied);
    current = next.text;
  }
  return { text: current, appliedFixes };
}

function changesOnly(file: string, fix: Fix, editsOf: EditsOf): boolean {
  const edits = editsOf(fix.changes);
  return edits !== null && [...edits.keys()].every((each) => each === file);
}
