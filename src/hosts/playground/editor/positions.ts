import type { ChangeSpec, Text } from '@codemirror/state';
import type { Position, Range } from '../../../model/index.js';

export interface TextEdit {
  readonly range: Range;
  readonly newText: string;
}

/** The edits of several files, by URI. */
export interface WorkspaceEdit {
  readonly changes?: Readonly<Record<string, readonly TextEdit[]>> | undefined;
}

/** The offset of a position. A position outside of the text gets the nearest offset. */
export function offsetOf(text: Text, { line, character }: Position): number {
  if (line >= text.lines) return text.length;
  const { from, to } = text.line(line + 1);
  return Math.min(to, from + character);
}

export function spanOf(text: Text, { start, end }: Range): { readonly from: number; readonly to: number } {
  return { from: offsetOf(text, start), to: offsetOf(text, end) };
}

export function changesOf(text: Text, edits: readonly TextEdit[]): ChangeSpec {
  return edits.map(({ range, newText }) => ({ ...spanOf(text, range), insert: newText }));
}
