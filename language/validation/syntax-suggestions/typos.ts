import type { Hints } from './other-languages.js';
import { MISTAKES } from './common-mistakes.js';

/** A mistake that makes a line invalid: its position and the correct text. */
export interface Typo {
  readonly start: number;
  readonly end: number;
  readonly message: string;
  /** Null when the correct text depends on more than the line. */
  readonly replacement: string | null;
}

/** Maximum length of a line, in characters. Longer lines are not written by hand. */
export const MAX_LENGTH = 200;

/** Finds the mistake on a line that explains a syntax error at a column. Null when there is no known one. */
export function findTypo(line: string, column: number, hints: Hints): Typo | null {
  if (line.length > MAX_LENGTH) return null;
  for (const { pattern, explain } of MISTAKES) {
    const match = pattern.exec(line);
    if (!match) continue;
    const end = match.index + match[0].length;
    // A match elsewhere on the line does not explain this error.
    if (column < match.index - 2 || column > end + 2) continue;
    const correction = explain(match[0], hints, match);
    if (correction) return { start: match.index, end, ...correction };
  }
  return null;
}
