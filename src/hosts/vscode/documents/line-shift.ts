interface Point {
  readonly line: number;
  readonly character: number;
}

/** A replacement in a text. Lines count from 0. */
export interface TextChange {
  readonly range: { readonly start: Point; readonly end: Point };
  readonly text: string;
}

/** The position of a line after some changes, each of which refers to the text that the previous one left. */
export function lineAfter(line: number, changes: readonly TextChange[]): number {
  return changes.reduce((at, { range: { start, end }, text }) => {
    const added = text.split('\n').length - 1;
    if (end.line < at || (end.line === at && (end.character === 0 || start.line < at))) return at + added - (end.line - start.line);
    // A replaced line keeps its place within the new text.
    return Math.min(at, start.line + added);
  }, line);
}
