// The comments that name the source of a calibrated value.
import { plain } from '../../report/text.js';

export interface SourceComment {
  /** The value, such as `api.time` or `api.time in staging`. It identifies the comment in a later calibration. */
  readonly key: string;
  readonly text: string;
  /** The line of the value, from 0. */
  readonly line: number;
}

/** The name of a file without the parts that can be private: the query string of a download, addresses, and long random words. */
export function publicName(source: string): string {
  return plain(source)
    .replace(/(?:\?|%3F)[^\s,]*/gi, '')
    .replace(
      /(?<!\d)\d{1,3}(?:\.\d{1,3}){3}(?!\d)|(?:[\da-f]{0,4}:){3,7}[\da-f]{1,4}|[\da-f]{1,4}::[\da-f:]*|(?=[a-z]*\d)[\da-z]{24,}/gi,
      '…',
    );
}

/** Puts each comment above the line of its value, and removes that of an earlier calibration. */
export function withComments(text: string, comments: readonly SourceComment[]): string {
  const lines = text.split(/(?<=\n)/);
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const above = new Map<number, string>();
  for (const comment of comments) {
    const line = startOfNotes(lines, comment.line);
    const indent = /^[ \t]*/.exec(lines[comment.line] ?? '')?.[0] ?? '';
    // The line can begin inside a block comment.
    const content = plain(comment.text).replaceAll('*/', '* /');
    above.set(line, `${above.get(line) ?? ''}${indent}${opening(comment)} ${content}${lineEnd}`);
  }
  const isOutdated = (line: string): boolean => comments.some((comment) => line.trimStart().startsWith(opening(comment)));
  return lines.map((line, index) => (above.get(index) ?? '') + (isOutdated(line) ? '' : line)).join('');
}

function opening({ key }: SourceComment): string {
  return `// calibrated ${key}:`;
}

/** The first line of the suppressions and documentation comments before a line. They must stay next to it. */
function startOfNotes(lines: readonly string[], line: number): number {
  let start = line;
  while (start > 0 && /^\s*(?:\/\/\s*arch-ignore|\/\*\*|\*)/.test(lines[start - 1] ?? '')) start--;
  return start;
}
