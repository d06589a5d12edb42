// Fits a report into the lines that a reviewer reads. A line is a row of a terminal with 100 columns, whatever the real width is.
import stringWidth from 'fast-string-width';
import { shortList, sumBy } from '../../../base/index.js';
import type { Terminal } from './terminal.js';

export const MOST_ROWS = 12;
const COLUMNS = 100;

/** The rows that the first item gets, even if a hint then lacks the room. */
const ROWS_OF_FIRST = 6;

export interface Line {
  readonly to: 'line' | 'note' | 'error';
  /** It can have line breaks. */
  readonly text: string;
}

/** The parts of a report, in the order in which they are printed. */
export interface Report {
  /** The most important is first. None is printed after one that lacks the room. */
  readonly items: readonly Line[];
  /** Short lines that get their room after the first item, and before the others. */
  readonly hints: readonly Line[];
  /** Lines that get only the room which all others leave. */
  readonly details?: readonly Line[];
  /** The lines that are always printed. `hidden` counts the items that are left out or cut. */
  readonly end: (hidden: number) => readonly Line[];
}

export function countRows(text: string): number {
  return sumBy(text.split('\n'), (line) => Math.max(1, Math.ceil(stringWidth(line) / COLUMNS)));
}

const rowsOf = (lines: readonly Line[]): number => sumBy(lines, ({ text }) => countRows(text));

/** `rows` is less than the limit if the command has printed before. */
export function printReport({ items, hints, details = [], end }: Report, rows: number, terminal: Terminal): void {
  const fitsWhole = rowsOf([...items, ...hints, ...end(0)]) <= rows;
  let free = rows - rowsOf(end(fitsWhole ? 0 : items.length));
  const take = (line: Line): boolean => {
    const fits = countRows(line.text) <= free;
    if (fits) free -= countRows(line.text);
    return fits;
  };
  const [first, ...others] = items;
  const room = Math.min(free, Math.max(ROWS_OF_FIRST, free - rowsOf(hints)));
  const shown = first ? [{ ...first, text: cutTo(first.text, room) }] : [];
  const isCut = shown[0]?.text !== first?.text;
  free -= rowsOf(shown);
  const shownHints = hints.filter(take);
  for (const item of isCut ? [] : others) {
    if (!take(item)) break;
    shown.push(item);
  }
  const hidden = items.length - shown.length + Number(isCut);
  for (const { to, text } of [...shown, ...details.filter(take), ...shownHints, ...end(hidden)]) terminal[to](text);
}

/** The start of a text that fits into some rows, with an ellipsis if it is cut. */
function cutTo(text: string, rows: number): string {
  if (countRows(text) <= rows) return text;
  // No character is narrower than a column, except for combining marks.
  const characters = Array.from(text).slice(0, rows * COLUMNS);
  while (characters.length > 0 && countRows(`${characters.join('')}…`) > rows) characters.pop();
  return `${characters.join('')}…`;
}

/** A sentence with as many names as fit into some rows, and the number of the others. */
export function withNames(sentence: (names: string) => string, names: readonly string[], rows: number): string {
  for (let most = Math.min(names.length, COLUMNS); most > 1; most--) {
    const text = sentence(shortList(names, most));
    if (countRows(text) <= rows) return text;
  }
  return cutTo(sentence(shortList(names, 1)), rows);
}
