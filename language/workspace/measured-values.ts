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
  readonly text: string;
  readonly number: number;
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
  const [first, ...rest] = linesOf(text);
  if (!first) return { error: ' contains no values' };
  const declared = /^"?sep=(.)/i.exec(first.text)?.[1];
  const lines = declared === undefined ? [first, ...rest] : rest;
  const cellsIn = (line: Line, separator: string): string[] => cellsOf(line.text, declared ?? separator);
  const isValue = (cell: string): boolean => valueOf(cell, 1, dimension) !== undefined;

  // The headings are in the first line. Below a title, they are in the line before the values, if that line identifies a column.
  const start = lines.findIndex((line) => cellsIn(line, separatorIn(line)).some(isValue));
  const below = start > 1 ? lines[start - 1] : undefined;
  const isTitled = below !== undefined && areHeadings(cellsIn(below, separatorIn(below)), dimension, named);
  const top = isTitled ? start - 1 : 0;
  const heading = lines[top];
  if (!heading) return { error: ' contains no values' };
  // The separator in the headings applies to all lines. A semicolon in a later line can be part of a text.
  const separator = separatorIn(heading);
  const headings = start === 0 ? null : cellsIn(heading, separator);
  const sample = lines[Math.max(start, 0)];
  const column = chooseColumn(
    headings,
    dimension,
    named,
    sample && cellsIn(sample, separator).map((cell) => ({ cell, isValue: isValue(cell) })),
  );
  if ('error' in column) return column;

  const values: number[] = [];
  const rows = new Map<number, readonly string[]>();
  const times: number[] = [];
  const timeColumn = (headings ?? []).findIndex((each, index) => index !== column.index && TIME_HEADING.test(each));
  const width = cellsIn(heading, separator).length;
  let last = heading;
  for (const line of lines.slice(headings ? top + 1 : 0)) {
    const cells = cellsIn(line, separator);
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
  if (cellsIn(last, separator).some((cell) => TOTAL.test(cell)) && isSumOfOthers(values)) {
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

const SPREADSHEET_ERROR = /^#(?:N\/A|[A-Z\d/]+[!?])$/;

function linesOf(text: string): Line[] {
  const lines = text.split(/\r\n?|\n/);
  const rows: Line[] = [];
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? '';
    const cell = cellsOf(line, separatorIn({ text: line }))[0] ?? '';
    if (line.trim() === '' || (line.trimStart().startsWith('#') && isComment(cell))) continue;
    const last = lastLineOfRow(lines, index);
    if (!isComment(cell)) rows.push({ text: lines.slice(index, last + 1).join(' '), number: index + 1 });
    index = last;
  }
  return rows;
}

function isComment(cell: string): boolean {
  return cell.startsWith('#') && !SPREADSHEET_ERROR.test(cell);
}

/** A quoted cell that the line does not close, and the end of such a cell. Doubled quotes are removed first. */
const OPENED = /(?:^|[,;\t]) *"[^"]*$/;
const CLOSED = /^[^"]*" *(?=[,;\t]|$)/;

/** The line in which a row ends. Quotes that do not enclose a whole cell (RFC 4180), as in `27" monitor`, join no lines. */
function lastLineOfRow(lines: readonly string[], first: number): number {
  const plain = (index: number): string => (lines[index] ?? '').replaceAll('""', '');
  let last = first;
  let rest = plain(first);
  while (rest.split('"').length % 2 === 0 && OPENED.test(rest)) {
    let next = last + 1;
    while (next < lines.length && !plain(next).includes('"')) next++;
    const end = CLOSED.exec(plain(next))?.[0];
    if (end === undefined) break;
    [last, rest] = [next, plain(next).slice(end.length)];
  }
  return last;
}

function separatorIn({ text }: Pick<Line, 'text'>): string {
  return /[;\t]/.exec(text.replace(/"[^"]*"/g, ''))?.[0] ?? ',';
}

function cellsOf(line: string, separator: string): string[] {
  const cells = [''];
  let isQuoted = false;
  for (const character of line) {
    if (character === '"') isQuoted = !isQuoted;
    else if (character === separator && !isQuoted) cells.push('');
    else cells.push((cells.pop() ?? '') + character);
  }
  return cells.map((cell) => {
    const plain = removeThousandsSeparators(cell.trim());
    return separator === ',' ? plain : plain.replace(/^(\d+),(\d+)/, '$1.$2');
  });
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
