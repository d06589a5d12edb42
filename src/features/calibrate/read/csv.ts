import { lineSink, type Head, type Sink } from './format.js';

const SEPARATORS = ['\t', ';', ',', '|'];
/** A quote that stays open for more characters is plain text. */
const MAX_RECORD = 65_536;

/** The cells of a record. Null while a quoted cell is open. */
function split(record: string, separator: string): string[] | null {
  if (!record.includes('"')) return record.split(separator);
  const cells: string[] = [];
  for (let from = 0; from <= record.length;) {
    let start = from;
    while (record[start] === ' ') start++;
    let close = -1;
    if (record[start] === '"') {
      close = record.indexOf('"', start + 1);
      while (close >= 0 && record[close + 1] === '"') close = record.indexOf('"', close + 2);
      if (close < 0) return null;
    }
    const next = record.indexOf(separator, Math.max(from, close));
    const to = next < 0 ? record.length : next;
    cells.push(close < 0 ? record.slice(from, to) : record.slice(start + 1, close).replaceAll('""', '"'));
    from = to + 1;
  }
  return cells;
}

export function cellsOf(line: string, separator: string): string[] {
  return (split(line, separator) ?? line.split(separator)).map((cell) => cell.trim());
}

/** A heading in the form for comparisons: `Request Count` and `request_count` are `requestcount`. */
export function headingKey(heading: string): string {
  return heading.toLowerCase().replace(/[\s_-]+/g, '');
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

/** Passes on the cells of each record. A quoted cell can have several lines. */
export function recordSink(file: Head, separator: string, onRecord: (cells: string[], line: number) => void, onEnd?: () => void): Sink {
  let open: { text: string; number: number }[] = [];
  let length = 0;
  const giveUp = (): void => {
    for (const { text, number } of open) onRecord(split(text, separator) ?? text.split(separator), number);
    open = [];
  };
  const onLine = (text: string, number: number): void => {
    const first = open[0];
    const cells = !first
      ? split(text, separator)
      : text.replaceAll('""', '').includes('"')
        ? split([...open.map((each) => each.text), text].join('\n'), separator)
        : null;
    if (cells) {
      if (first) open = [];
      onRecord(cells, first?.number ?? number);
      return;
    }
    length = (first ? length : 0) + text.length;
    open.push({ text, number });
    if (length > MAX_RECORD || open.length > 500) giveUp();
  };
  return lineSink(file, onLine, () => {
    giveUp();
    onEnd?.();
  });
}

/** The cell under a heading, which is in the form of `headingKey`. Empty for a missing column. */
export type Row = (heading: string) => string;

/** Passes on the rows below the line with these headings. That line can occur again, as in files that were joined. */
export function rowSink(file: Head, headings: readonly string[], onRow: (row: Row) => void, onEnd?: () => void): Sink {
  let columns: Map<string, number> | undefined;
  let firstHeading: string | undefined;
  let cells: readonly string[] = [];
  const row: Row = (heading) => cells[columns?.get(heading) ?? cells.length]?.trim() ?? '';
  const onRecord = (record: string[]): void => {
    cells = record;
    if ((!columns || record[0] === firstHeading) && hasAll(record, headings)) {
      columns = new Map(record.map((cell, index) => [headingKey(cell), index]));
      firstHeading = record[0];
    } else if (columns && record.some((cell) => cell.trim() !== '')) onRow(row);
  };
  return recordSink(file, separatorOf(file, headings) ?? ',', onRecord, onEnd);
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
