// The one splitter of CSV. The index of `base` leaves it out, so that only its users load the library.
import Papa from 'papaparse';

export interface CsvRecord {
  readonly cells: string[];
  /** The number of its first line in the text, from 1. */
  readonly line: number;
  /** The offset in the text after its line end. */
  readonly end: number;
  /** True when a quote that does not enclose a cell has joined several lines, or a space before a quote has split a cell. */
  readonly isBroken: boolean;
}

/** Continues a sentence about the line of a broken record. */
export const BROKEN_QUOTE = 'a cell starts with a quote and does not end with one; close the quote, or remove it or the space before it';

/** Passes on each record of a text whose lines end with LF. Lines that start with `comments` are left out. */
export function splitCsv(text: string, separator: string, onRecord: (record: CsvRecord) => void, comments?: string): void {
  let start = 0;
  let nextLine = 1;
  // Papa Parse drops one byte-order mark, and counts its offsets without it.
  const skipped = text.startsWith('\uFEFF') ? 1 : 0;
  Papa.parse<string[]>(text, {
    delimiter: separator,
    newline: '\n',
    comments: comments ?? false,
    step: ({ data: cells, errors, meta }) => {
      const end = meta.cursor + skipped;
      const lines = countLineEnds(text, start, end - 1) + 1;
      const ownLines = lines === 1 ? 1 : cells.join().split('\n').length - (isOpenAtEnd(errors, text) ? 1 : 0);
      const isSplit = cells.some((cell) => opensLateQuote(cell) && text.slice(start, end).includes(separator + cell + separator));
      nextLine += lines;
      start = end;
      onRecord({ cells, line: nextLine - ownLines, end, isBroken: (errors.length > 0 && ownLines > 1) || isSplit });
    },
  });
}

/** A quote after a space encloses nothing, so a separator in its cell would move the later columns. */
function opensLateQuote(cell: string): boolean {
  return cell.startsWith(' ') && /^ +"[^"]*$/.test(cell);
}

/** True when the last cell contains the final line end of the text. */
function isOpenAtEnd(errors: readonly Papa.ParseError[], text: string): boolean {
  return errors.some(({ code }) => code === 'MissingQuotes') && text.endsWith('\n');
}

function countLineEnds(text: string, from: number, to: number): number {
  let count = 0;
  for (let at = text.indexOf('\n', from); at >= 0 && at < to; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
