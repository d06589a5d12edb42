// A merge only compares the lines of the last export with those of the two newer texts. So a digest of each line can replace a copy of a file.
import { memoise } from '../../../../base/index.js';
import { hash } from '../../../../catalogue/plan-parts/names.js';

const WIDTH = hash('').length;

/** Stands for a line that the user and the export have both changed. It appears only between conflict markers. */
const UNKNOWN_LINE = '(this line is not stored; version control has it)';

/**
 * Returns the digests of all lines as one word. They depend on `sha256`, the digest of the text, so those of another text match no line. Each
 * comparison with a folder asks for all files of the library.
 */
export const lineDigestsOf = memoise(
  (text: string, sha256: string) => sha256 + text,
  (text, sha256) =>
    linesOf(text)
      .map((line) => digestOf(line, sha256))
      .join(''),
  256,
);

/** Returns the text with these line digests, from the lines of other texts. A line that none of them has gets a substitute. */
export function restoreLines(lineDigests: string, sha256: string, texts: readonly string[]): string {
  const lines = new Map(texts.flatMap(linesOf).map((line) => [digestOf(line, sha256), line]));
  const digests = lineDigests.match(new RegExp(`.{${WIDTH}}`, 'g')) ?? [];
  return digests.map((each) => `${lines.get(each) ?? UNKNOWN_LINE}\n`).join('');
}

function digestOf(line: string, sha256: string): string {
  return hash(sha256.slice(0, 8) + line);
}

function linesOf(text: string): string[] {
  return text.replace(/\r?\n$/, '').split(/\r?\n/);
}
