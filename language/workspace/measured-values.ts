import { BROKEN_QUOTE, splitCsv, type CsvRecord } from '../../src/base/csv.js';
import { parseQuantity, type Dimension } from '../../src/model/index.js';
import { overlapOf, recordOverlap, secondsOf, TIME_HEADING } from './overlap.js';
import { areHeadings, chooseColumn, unitOfWord, type TableError } from './value-columns.js';

/** Maximum number of values in a file. More values do not describe the distribution better. */
const MAX_VALUES = 100_000;

/** 30 years in seconds. A larger number is a timestamp and not a duration. */
const MAX_DURATION = 1e9;

/** Values in base units. */
export interface Values {
  readonly values: readonly number[];
}

/** The values with the cells that they come from. */
export interface Table extends Values {
  readonly headings: readonly string[] | null;
  /** The cells of each row with a value, by the number of its line. */
  readonly rows: ReadonlyMap<number, readonly string[]>;
  /** The column of the values, and that of their times if these give an overlap. */
  readonly columns: readonly number[];
}

/** A row of a table that is neither empty nor a comment. A quoted cell can continue it in the next lines. */
interface Line {
  readonly cells: readonly string[];
  readonly number: number;
  /** True when a separator stands outside all quotes. */
  readonly isSeparated: boolean;
  readonly isBroken: boolean;
}

/** A table as one separator splits it. */
interface Layout {
  readonly lines: readonly Line[];
  /** The index of the first line with a value; -1 without one. */
  readonly start: number;
  /** The index of the headings, or of the first line. */
  readonly top: number;
}

/**
 * Reads the measured values of a table. The column is `named`, or else the one whose heading identifies it. A value without a unit has the
 * unit of the heading (`time_ms`), or else the base unit. Columns are separated by commas, tabs or semicolons. Except between commas, a
 * comma is the decimal separator. Empty lines, comments (`# …`), a title above the headings and the line `sep=;` of spreadsheets are
 * skipped, and so is a row whose value is empty. An error continues a sentence that begins with the name of the file.
 */
export function valuesIn(text: string, dimension: Dimension, named?: string): Values | TableError {
  const table = tableIn(text, dimension, named);
  return 'error' in table ? table : { values: table.values };
}

/** Like `valuesIn`, with the cells. */
export function tableIn(text: string, dimension: Dimension, named?: string): Table | TableError {
  const isValue = (cell: string): boolean => valueOf(cell, 1, dimension) !== undefined;
  const { lines, start, top } = chooseLayout(text, isValue, (cells) => areHeadings(cells, dimension, named));
  const broken = lines.find(({ isBroken }) => isBroken);
  if (broken) return { error: `, line ${broken.number}: ${BROKEN_QUOTE}` };
  const heading = lines[top];
  if (!heading) return { error: ' contains no values' };
  const headings = start === 0 ? null : heading.cells;
  const sample = lines[Math.max(start, 0)]?.cells.map((cell) => ({ cell, isValue: isValue(cell) }));
  const column = chooseColumn(headings, dimension, named, sample);
  if ('error' in column) return column;

  const values: number[] = [];
  const rows = new Map<number, readonly string[]>();
  const times: number[] = [];
  const timeColumn = (headings ?? []).findIndex((each, index) => index !== column.index && TIME_HEADING.test(each));
  const width = heading.cells.length;
  let last = heading;
  for (const line of lines.slice(headings ? top + 1 : 0)) {
    const { cells } = line;
    if (cells.every((each) => each === '')) continue;
    const cell = cells[column.index];
    if (cell === undefined) return { error: `, line ${line.number}: the line ends before the column with the ${dimension}` };
    // In a row with too many or too few cells, the empty one may belong to another column.
    if (cell === '' && cells.length === width) continue;
    const value = valueOf(cell, column.unit, dimension);
    if (value === undefined) return { error: `, line ${line.number}: expected a ${dimension}, found ${shown(cell)}` };
    if (headings && cells.length > headings.length) {
      return { error: `, line ${line.number}: more columns than headings; separate columns by \`;\` if the decimal separator is a comma` };
    }
    if (dimension === 'duration' && value >= MAX_DURATION) {
      return { error: `, line ${line.number}: \`${cell.slice(0, 40)}\` is a timestamp, not a duration` };
    }
    values.push(value);
    rows.set(line.number, cells);
    if (timeColumn >= 0) times.push(secondsOf(cells[timeColumn] ?? ''));
    last = line;
    if (values.length > MAX_VALUES) return { error: ` contains more than ${MAX_VALUES} values: use a sample` };
  }
  if (last.cells.some((cell) => TOTAL.test(cell)) && isSumOfOthers(values)) {
    return { error: `, line ${last.number}: this is the total of the lines above and not a measured value; remove the line` };
  }
  if (column.isGuessed && values.every((value) => Number.isInteger(value) && value > 0)) {
    return { error: ` has no unit for \`${headings?.[column.index] ?? ''}\`; add it to the heading, as in \`latency_ms\`` };
  }
  if (dimension === 'duration' && times.length > 0) recordOverlap(values, times);
  const columns = overlapOf(values) === undefined ? [column.index] : [column.index, timeColumn];
  return values.length > 0 ? { values, headings, rows, columns } : { error: ' contains no values' };
}

function shown(cell: string): string {
  return cell === '' ? 'an empty cell' : `\`${cell.slice(0, 40)}\``;
}

const TOTAL = /^(?:grand |sub)?total:?$|^sum:?$/i;

/** True if the last value is the sum of the others, within the rounding of a spreadsheet. */
function isSumOfOthers(values: readonly number[]): boolean {
  const last = values.at(-1) ?? 0;
  const sum = values.reduce((all, value) => all + value, 0) - last;
  return values.length > 2 && Math.abs(sum - last) <= last / 1000;
}

const DECLARED_SEPARATOR = /^(\s*)"?sep=([^#\r\n]).*/i;

/** An error of a spreadsheet, such as `#N/A`, is no comment. */
const SPREADSHEET_ERROR = /^#(?:N\/A|[A-Z\d/]+[!?])(?=[,;\t]|$)/gm;

/** Splits a table at the separator of its headings. A semicolon in another line can be part of a text. */
function chooseLayout(written: string, isValue: (cell: string) => boolean, isHeading: (cells: readonly string[]) => boolean): Layout {
  const declared = DECLARED_SEPARATOR.exec(written)?.[2];
  const text = written.replace(DECLARED_SEPARATOR, '$1').replace(/\r\n?/g, '\n').replace(SPREADSHEET_ERROR, ' $&');
  const layoutWith = (separator: string): Layout => {
    const lines = linesOf(text, separator);
    const start = lines.findIndex(({ cells }) => cells.some(isValue));
    // The headings are in the first line. Below a title, they are in the line before the values, if that line identifies a column.
    const isTitled = start > 1 && isHeading(lines[start - 1]?.cells ?? []);
    return { lines, start, top: isTitled ? start - 1 : 0 };
  };
  if (declared !== undefined) return layoutWith(declared);
  const layouts = [';', '\t']
    .filter((separator) => text.includes(separator))
    .map(layoutWith)
    .filter(({ lines, top }) => lines[top]?.isSeparated);
  const withValues = layouts.find(({ start }) => start >= 0);
  if (withValues) return withValues;
  const withCommas = layoutWith(',');
  return withCommas.start >= 0 ? withCommas : (layouts[0] ?? withCommas);
}

function linesOf(text: string, separator: string): Line[] {
  const lines: Line[] = [];
  const onRecord = ({ cells: written, line, isBroken }: CsvRecord): void => {
    const cells = written.map((cell) => normaliseCell(cell, separator));
    const [first = ''] = cells;
    const isComment = first.startsWith('#') && first.search(SPREADSHEET_ERROR) !== 0;
    if (!isBroken && (isComment || written.join(separator).trim() === '')) return;
    const isSeparated =
      written.length > 1 &&
      written
        .join(separator)
        .replace(/"[^"]*"/g, '')
        .includes(separator);
    lines.push({ cells, number: line, isSeparated, isBroken });
  };
  splitCsv(text, separator, onRecord, '#');
  return lines;
}

/** A cell in one line, without quotes, and with its number in the notation of the language. */
function normaliseCell(cell: string, separator: string): string {
  const plain = removeThousandsSeparators(cell.replaceAll('"', '').replaceAll('\n', ' ').trim());
  return separator === ',' ? plain : plain.replace(/^(\d+),(\d+)/, '$1.$2');
}

/** Removes the thousands separators of `1,234.25` and `1.234,25`. `1,234` is ambiguous and stays as it is. */
function removeThousandsSeparators(cell: string): string {
  return cell.replace(/^\d{1,3}(?:(?:,\d{3})+(?=\.\d)|(?:[.\s]\d{3})+(?=,\d))/, (groups) => groups.replace(/\D/g, ''));
}

function valueOf(cell: string, unit: number, dimension: Dimension): number | undefined {
  const number = cell === '' ? NaN : Number(cell);
  if (Number.isFinite(number)) return number < 0 ? undefined : number * unit;
  // Many tools write a space before the unit, and some use a longer name for it: `5.51 ms`, `12 msec`.
  const [, digits, word = ''] = /^(\d+(?:\.\d+)?)\s*([^\d\s.,]+)$/.exec(cell) ?? [];
  const unitSize = digits === undefined ? undefined : unitOfWord(word, dimension);
  if (unitSize !== undefined) return Number(digits) * unitSize;
  const read = parseQuantity(cell);
  return !('error' in read) && read.dimension === dimension ? read.value : undefined;
}
