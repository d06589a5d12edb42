/** The fixes that `check --fix` selects and cannot apply. */
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { EditsOf } from '../../../language/index.js';
import { oneLine } from '../../base/index.js';
import { fixedExpressionText, type Architecture, type Fix } from '../../model/index.js';
import type { AppliedFix } from './fix.js';

export interface SkippedFix extends AppliedFix {
  readonly environment: string | null;
  readonly reason: string;
}

/** The reason why the text of a design has no place for a fix. Null when it has one. */
export function skipReason({ changes }: Fix, design: Architecture, text: string, editsOf: EditsOf): string | null {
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
