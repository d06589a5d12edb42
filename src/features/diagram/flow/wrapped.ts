import { drawable, widthOf, type Weight } from '../drawing/text.js';

/** A word is broken only when it is this many times as wide as a line. */
const LONG_WORD = 2;

/** Breaks a text into lines of about a width, after spaces and separators. The whole text stays. An empty text has no line. */
export function wrapped(text: string, width: number, size: number, weight: Weight = 'regular'): string[] {
  const pieces = drawable(text)
    .split(/(?<=[ _/-])/)
    .flatMap((word) => (widthOf(word, size, weight) > LONG_WORD * width ? (word.match(/\P{M}\p{M}*|\p{M}+/gu) ?? []) : word));
  const lines: string[] = [];
  let line = '';
  for (const piece of pieces) {
    if (line !== '' && widthOf((line + piece).trimEnd(), size, weight) > width) {
      lines.push(line.trimEnd());
      line = '';
    }
    line += piece;
  }
  return line === '' ? lines : [...lines, line];
}
