/** The fixes that `check --fix` selects and cannot apply. */
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { EditsOf } from '../../../language/index.js';
import { oneLine } from '../../base/index.js';
import { fixedExpressionText, type Architecture, type Fix } from '../../model/index.js';
import type { ChosenFix, Rounds, Selection } from './rounds.js';
import { inBase, inEnvironment, isInBase } from './scope.js';
import type { Versions } from './versions.js';

export interface SkippedFix extends ChosenFix {
  readonly environment: string | null;
  readonly reason: string;
}

/** The selected fixes that the final text still has, each with its reason. `rounds` has the last pass of each covered variant. */
export async function skippedFixesOf(
  versions: Versions,
  text: string,
  selection: Selection,
  rounds: ReadonlyMap<string | null, Rounds>,
): Promise<SkippedFix[]> {
  const skipped: SkippedFix[] = [];
  const variants = await versions.variantsOf(text);
  for (const { environment, loaded } of variants) {
    const wanted = loaded.findings.flatMap((finding) => {
      const isReported =
        environment === null
          ? inBase(finding, variants, selection.environment).length > 0
          : rounds.has(environment) && !isInBase(finding, variants);
      const fix = isReported && finding.source.file === versions.uri ? selection.choose(finding) : null;
      return fix && (!fix.interactive || fix.sizesDesign) ? [{ finding, fix }] : [];
    });
    if (wanted.length === 0) continue;
    await versions.withEdits(text, environment, (design, editsOf) => {
      if (!design) return;
      for (const { finding, fix } of wanted) {
        const isOutside = environment !== null && inEnvironment(finding, variants, design, editsOf).length === 0;
        const reason =
          rounds.get(environment)?.reasonAgainst({ finding, fix }) ??
          skipReason(fix, design, text, editsOf) ??
          (isOutside && editsOf(fix.changes) ? 'it would change the base design' : null);
        if (reason !== null) skipped.push({ finding, fix, environment, reason });
      }
    });
  }
  return skipped;
}

/** The reason why the text of a design has no place for a fix. Null when it has one. */
function skipReason({ changes }: Fix, design: Architecture, text: string, editsOf: EditsOf): string | null {
  const edits = editsOf(changes, { mayLoseExpressions: true });
  if (!edits) return null;
  if ([...edits.keys()].some((file) => file !== design.file)) return 'it would change an imported file';
  const losing = changes.find((change) => !editsOf([change]));
  const [edit] = (losing && editsOf([losing], { mayLoseExpressions: true })?.get(design.file)) ?? [];
  if (!edit) return null;
  const replaced = oneLine(TextDocument.create(design.file, 'arch', 0, text).getText(edit.range)).trim();
  const isValue = losing?.change === 'set' || design.constants?.some(({ name }) => name === replaced) === true;
  return `it would replace \`${replaced}\`, ${isValue ? fixedExpressionText(replaced, design) : 'which has a constant or a calculation'}`;
}
