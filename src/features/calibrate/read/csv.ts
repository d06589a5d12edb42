import { BROKEN_QUOTE, splitCsv } from '../../../base/csv.js';
import { ReadError, refuseUndecoded, type Head, type Sink } from './format.js';

const SEPARATORS = ['\t', ';', ',', '|'];
/** The most characters of one record. */
const MAX_RECORD = 2 ** 20;
/** A line end other than LF. A CR at the end of a piece waits for the next one. */
const LINE_END = /\r\r?\n|\r(?!\r?$)/g;

export function cellsOf(line: string, separator: string): string[] {
  const cells: string[] = [];
  splitCsv(line, separator, (record) => cells.push(...record.cells.map(trimCell)));
  return cells;
}

/** Removes the spaces around a cell, and the quotes that follow such spaces. */
export function trimCell(cell: string): string {
  return cell.startsWith(' ') ? cell.trim().replace(/^"(.*)"$/, '$1') : cell.trim();
}

/** A heading in the form for comparisons: `Request Count` and `request_count` are `requestcount`. */
export function headingKey(heading: string): string {
  return heading.toLowerCase().replace(/[\s"_-]+/g, '');
}

/** The separator of the first line that has all these headings, which are in the form of `headingKey`. */
export function separatorOf({ lines }: Head, headings: readonly string[]): string | undefined {
  const first = lines.slice(0, 12).filter((line) => line.length < 4096);
  return SEPARATORS.find((separator) => first.some((line) => hasAll(cellsOf(line, separator), headings)));
}

function hasAll(cells: readonly string[], headings: readonly string[]): boolean {
  const keys = cells.map(headingKey);
  return headings.every((heading) => keys.includes(heading));
}

/** Passes on the cells of each record that is not an empty line. A quoted cell can have several lines. */
export function recordSink(separator: string, onRecord: (cells: string[], line: number) => void, onEnd?: () => void): Sink {
  let rest = '';
  let restLine = 1;
  const read = (text: string, isLast: boolean): void => {
    const linesBefore = restLine - 1;
    let done = 0;
    let isWaiting = false;
    splitCsv(text, separator, ({ cells, line, end, isBroken }) => {
      if (isWaiting) return;
      restLine = linesBefore + line;
      // The next piece may continue the last record.
      isWaiting = end === text.length && !isLast;
      if (isWaiting) return;
      if (isBroken) throw new ReadError(`is not valid CSV in line ${restLine}: ${BROKEN_QUOTE}`);
      if (cells.length > 1 || cells[0]?.trim()) onRecord(cells, restLine);
      done = end;
    });
    rest = text.slice(done);
  };
  return {
    write(piece) {
      if (rest.length > MAX_RECORD)
        throw new ReadError(`has a row of more than 1 MiB in line ${restLine}; close an open quote, or remove the row`);
      read((rest + piece).replace(LINE_END, '\n'), false);
    },
    end() {
      read(rest.replace(/\r+$/, ''), true);
      onEnd?.();
    },
  };
}

/** The cell under a heading, which is in the form of `headingKey`. Empty for a missing column. */
export type Row = (heading: string) => string;

/** Passes on the rows below the line with these headings. That line can occur again, as in files that were joined. */
export function rowSink(file: Head, headings: readonly string[], onRow: (row: Row) => void, onEnd?: () => void): Sink {
  let columns: Map<string, number> | undefined;
  let firstHeading: string | undefined;
  let cells: readonly string[] = [];
  const row: Row = (heading) => {
    const cell = trimCell(cells[columns?.get(heading) ?? cells.length] ?? '');
    refuseUndecoded(cell);
    return cell;
  };
  const onRecord = (record: string[]): void => {
    cells = record;
    if ((!columns || record[0] === firstHeading) && hasAll(record, headings)) {
      columns = new Map(record.map((cell, index) => [headingKey(cell), index]));
      firstHeading = record[0];
    } else if (columns && record.some((cell) => cell.trim() !== '')) onRow(row);
  };
  return recordSink(separatorOf(file, headings) ?? ',', onRecord, onEnd);
}

/** A number that a tool wrote, also after a spreadsheet gave it a decimal comma or separators of thousands. NaN for anything else. */
export function numberOf(cell: string): number {
  const plain = cell === '' ? NaN : Number(cell);
  if (Number.isFinite(plain)) return plain;
  const digits = cell.replace(/[\s'’]/g, '');
  if (/^[1-9]\d{0,2}(?:(?:,\d{3})+\.\d+|(?:,\d{3}){2,})$/.test(digits)) return Number(digits.replaceAll(',', ''));
  const isDecimal = /^(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,\d+(?:e-\d+)?)?$/i.test(digits) && !/^[1-9]\d{0,2},\d{3}$/.test(digits);
  return isDecimal ? Number(digits.replaceAll('.', '').replace(',', '.')) : NaN;
}

/** A whole number, in which a point or a comma before three digits can only separate thousands. */
export function countOf(cell: string): number {
  return /^[1-9]\d{0,2}(?:[.,]\d{3})+$/.test(cell) ? Number(cell.replace(/[.,]/g, '')) : numberOf(cell);
}
