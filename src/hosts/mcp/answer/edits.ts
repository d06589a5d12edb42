import { diffArrays } from 'diff';
import type { LineEdit } from '../schemas.js';

const WORDS = /[\w$%./]+|\s|[^\w\s$%./]+/gu;

/**
 * The difference of two texts as replacements of short pieces of text, the last one first. Language models copy text reliably and miscount
 * columns. `old` is empty only for an empty text.
 */
export function lineEdits(before: string, after: string): LineEdit[] {
  const lines = linesOf(before);
  const hunks: { start: number; end: number; text: string }[] = [];
  let line = 0;
  for (const { added, removed, value } of diffArrays(lines, linesOf(after))) {
    if (added || removed) {
      const last = hunks.at(-1);
      const hunk = last?.end === line ? last : { start: line, end: line, text: '' };
      if (hunk !== last) hunks.push(hunk);
      if (added) hunk.text += value.join('');
      else hunk.end += value.length;
    }
    if (!added) line += value.length;
  }
  return hunks.toReversed().map(({ start, end, text }) => {
    if (start < end) return narrowed(start, lines.slice(start, end).join(''), text);
    // New lines are attached to the line before them, or to the first line.
    const anchor = lines[Math.max(0, start - 1)] ?? '';
    return narrowed(Math.max(0, start - 1), anchor, start === 0 ? text + anchor : anchor + text);
  });
}

function linesOf(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

/** Leaves out the words that both texts start and end with, as far as `old` still identifies the place. */
function narrowed(line: number, before: string, after: string): LineEdit {
  const [a, b] = [before.match(WORDS) ?? [], after.match(WORDS) ?? []];
  const shortest = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shortest && a[head] === b[head]) head++;
  while (head + tail < shortest && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  for (;;) {
    const prefix = a.slice(0, head).join('');
    const old = a.slice(head, a.length - tail).join('');
    const lineStart = prefix.lastIndexOf('\n') + 1;
    const isClear = old.trim() !== '' && before.indexOf(old, lineStart) === prefix.length;
    if (isClear || head + tail === 0) return { line: line + prefix.split('\n').length, old, new: b.slice(head, b.length - tail).join('') };
    if (head > 0) head--;
    else tail--;
  }
}
