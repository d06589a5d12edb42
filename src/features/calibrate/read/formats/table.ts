// A table of load against latency, as people type it in a spreadsheet.
import type { Period, Series, SourceNote } from '../../measurements.js';
import { cellsOf, recordSink, trimCell } from '../csv.js';
import { figure, SECONDS } from '../figures.js';
import { present, ReadError, refuseUndecoded, wholeFile, type Content, type Format } from '../format.js';
import { cleanLabel, routeSubject } from '../names.js';
import { columnOf, TIMES, unitOf, type Column, type Meaning } from './table-columns.js';

const MAX_ROWS = 5000;
const EMPTY = /^(?:[-–—?]+|n\/?a|#n\/a|null|nan|none)?$/i;
const LOADS: readonly (Meaning | undefined)[] = ['users', 'rate', 'throughput'];

interface TableRow {
  readonly line: number;
  readonly cells: readonly string[];
}

function isTime(meaning: Meaning | undefined): boolean {
  return TIMES.some((each) => each === meaning);
}

function areHeadings(cells: readonly string[]): boolean {
  const meanings = new Set(cells.map((cell) => columnOf(cell).meaning));
  const loads = LOADS.filter((each) => meanings.has(each)).length;
  return loads > 1 || (loads > 0 && [...meanings].some((each) => isTime(each) || each === 'utilisation' || each === 'hitRatio'));
}

/** Columns that are aligned with spaces become columns with tabs. */
function withTabs(line: string): string {
  return line.trim().replace(/ {2,}/g, '\t');
}

function layoutOf(lines: readonly string[]): { separator: string; convert: (line: string) => string } | undefined {
  const layouts = [
    ...['\t', ';', '|', ','].map((separator) => ({ separator, convert: (line: string) => line })),
    { separator: '\t', convert: withTabs },
    { separator: ' ', convert: (line: string) => line.trim().replace(/\s+/g, ' ') },
  ];
  const first = lines.slice(0, 30).filter((line) => line.length < 4096);
  return layouts.find(({ separator, convert }) =>
    // A sentence can have the same words as headings with single spaces, but no line of numbers follows it.
    first.some(
      (line, index) => areHeadings(cellsOf(convert(line), separator)) && (separator !== ' ' || /^\s*\d/.test(first[index + 1] ?? '')),
    ),
  );
}

/** The digits of a cell with their separators, and the text after them. */
function partsOf(cell: string): { digits: string; rest: string } | undefined {
  const text = cell.replace(/^['~≈+]\s*/, '').replace(/(?<=\d)[\s'’](?=\d{3})/g, '');
  const digits = /^[.,]?\d[\d.,]*(?:e[+-]?\d+)?/i.exec(text)?.[0];
  return digits === undefined ? undefined : { digits, rest: text.slice(digits.length).trim() };
}

/** The decimal separator that a number proves. `1,234` proves none. */
function decimalOf(digits: string): string | undefined {
  const marks = digits.replace(/[^.,]/g, '');
  const last = marks.at(-1);
  if (last === undefined || /^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) return undefined;
  if (marks.length === 1 || marks.at(-2) !== last) return last;
  return last === ',' ? '.' : ',';
}

class Table {
  readonly notes: SourceNote[] = [];
  private readonly columns: readonly Column[];
  private readonly decimal: string | undefined;

  constructor(
    private readonly headings: readonly string[],
    private readonly rows: readonly TableRow[],
    private readonly separator: string,
    units: readonly string[],
  ) {
    this.columns = headings.map(columnOf).map((column, index) => ({ ...column, unit: column.unit || (units[index] ?? '') }));
    const proven = new Set(
      rows.flatMap(({ cells }) => cells.map((cell, index) => this.columns[index]?.meaning && decimalOf(partsOf(cell)?.digits ?? ''))),
    );
    proven.delete(undefined);
    this.decimal = proven.size === 1 ? [...proven][0] : undefined;
    for (const [meaning, same] of Map.groupBy(this.columns, (column) => column.meaning)) {
      if (meaning !== undefined && meaning !== 'utilisation' && meaning !== 'hitRatio' && same.length > 1)
        throw new ReadError(`has ${same.length} columns for ${meaning}; remove or rename all but one`);
    }
  }

  series(): Series[] {
    const route = this.indexOf('route');
    const groups = [...Map.groupBy(this.rows, ({ cells }) => cells[route] ?? '')];
    const length = Math.max(...groups.map(([, rows]) => rows.length));
    if (groups.some(([, rows]) => rows.length < length))
      throw new ReadError('has more rows for some routes than for others; give each route one row for each load level');
    const routes = groups.map(([name, rows]): Series => ({
      subject: /^(?:total|all|aggregated)?$/i.test(name) ? { type: 'total' } : routeSubject(name),
      periods: rows.map((row) => this.period(row)),
    }));
    const rows = groups[0]?.[1] ?? [];
    const components = this.columns.flatMap(({ meaning, words }, index): Series[] => {
      if (meaning !== 'utilisation' && meaning !== 'hitRatio') return [];
      const name = cleanLabel(words.replace(/ ?(?:hit \w+|\w+)$/, '')).replaceAll(' ', '_');
      const periods = rows.map((row) => present({ [meaning]: figure(this.share(row, index)) }));
      return [{ subject: name === '' ? { type: 'component' } : { type: 'component', name }, periods }];
    });
    return [...routes, ...components];
  }

  private indexOf(meaning: Meaning): number {
    return this.columns.findIndex((column) => column.meaning === meaning);
  }

  private fault({ line }: TableRow, index: number, text: string): ReadError {
    return new ReadError(`has in line ${line}, column \`${this.headings[index]?.replace(/\s+/g, ' ').slice(0, 40) ?? ''}\`, ${text}`);
  }

  private numberOf(digits: string): number | undefined {
    const decimal = decimalOf(digits) ?? this.decimal ?? (digits.includes(',') || this.separator === ';' ? undefined : '.');
    if (decimal === undefined) return /[.,]/.test(digits) ? undefined : Number(digits);
    return Number(digits.replace(decimal === '.' ? /,(?=\d{3}(?!\d))/g : /\.(?=\d{3}(?!\d))/g, '').replace(',', '.'));
  }

  private quantity(row: TableRow, index: number): { value: number; unit: string } | undefined {
    const cell = row.cells[index] ?? '';
    if (EMPTY.test(cell)) return undefined;
    const parts = partsOf(cell);
    const [, thousands, rest = ''] = /^(k\b)? ?(.*)$/is.exec(parts?.rest ?? '') ?? [];
    const unit = rest === '' || /^(?:users?|vus?)$/i.test(rest) ? this.columns[index]?.unit : unitOf(rest);
    const value = parts ? this.numberOf(parts.digits) : NaN;
    if (value === undefined)
      throw this.fault(
        row,
        index,
        `the number ${parts?.digits ?? ''}, whose separator can be decimal or not; write it without separators of thousands, or with four decimals`,
      );
    if (!(value < 1e15) || unit === undefined) throw this.fault(row, index, 'a cell that is not a number of 0 or more with a known unit');
    return { value: thousands ? value * 1000 : value, unit };
  }

  private seconds(row: TableRow, meaning: Meaning): number | undefined {
    const index = this.indexOf(meaning);
    const quantity = this.quantity(row, index);
    if (!quantity) return undefined;
    const size = SECONDS.get(quantity.unit || (isTime(meaning) ? this.commonUnit() : 's'));
    if (size === undefined) throw this.fault(row, index, 'a time without a unit; write one in the heading or the cell, such as `p99 (ms)`');
    return quantity.value * size;
  }

  /** The unit of the other columns of times, if they agree. */
  private commonUnit(): string {
    const [unit = '', ...others] = new Set(this.columns.filter((each) => isTime(each.meaning) && each.unit).map((each) => each.unit));
    if (unit === '' || others.length > 0) return '';
    if (!this.notes.some(({ code }) => code === 'assumed-unit'))
      this.notes.push({ code: 'assumed-unit', message: `Times without a unit are read in ${unit}, as in the other columns.` });
    return unit;
  }

  private perSecond(row: TableRow, meaning: Meaning): number | undefined {
    const index = this.indexOf(meaning);
    const quantity = this.quantity(row, index);
    if (!quantity) return undefined;
    const size = /^$|^\//.test(quantity.unit) ? SECONDS.get(quantity.unit.slice(1) || 's') : undefined;
    if (size === undefined) throw this.fault(row, index, 'a unit that is not a rate');
    return quantity.value / size;
  }

  private share(row: TableRow, index: number, requests?: number, rate?: number): number | undefined {
    const quantity = this.quantity(row, index);
    if (!quantity) return undefined;
    const { value, unit } = quantity;
    const isRatio = /rat[ei]|share|util/.test(this.columns[index]?.words ?? '') || (value < 1 && unit === '');
    const perSecond = unit === '/s' ? rate : undefined;
    const share = value / (unit === '%' ? 100 : (perSecond ?? (isRatio ? 1 : (requests ?? NaN))));
    if (!(share <= 1)) throw this.fault(row, index, 'a value that is not a share; write it in percent, such as `2%`');
    return share;
  }

  private period(row: TableRow): Period {
    const [offered, throughput] = [this.perSecond(row, 'rate'), this.perSecond(row, 'throughput')];
    const users = this.quantity(row, this.indexOf('users'))?.value;
    const [all, successes, failures] = (['requests', 'successes', 'errors'] as const).map((each) => this.quantity(row, this.indexOf(each)));
    const requests = all?.value ?? (successes && failures?.unit === '' ? successes.value + failures.value : undefined);
    const rate = offered ?? throughput;
    if (users === undefined && rate === undefined) throw new ReadError(`has neither users nor a rate in line ${row.line}`);
    const latency = present(Object.fromEntries(TIMES.map((time) => [time, figure(this.seconds(row, time))])));
    const settings = this.columns.flatMap(({ meaning, words, unit }, index): [string, string][] => {
      const cell = row.cells[index] ?? '';
      if (meaning !== undefined || words === '' || EMPTY.test(cell)) return [];
      const parts = partsOf(cell);
      const value = parts && /^[\p{L}%/]*$/u.test(parts.rest) ? this.numberOf(parts.digits) : undefined;
      const text = Number.isFinite(value) && parts ? `${value ?? 0}${unitOf(parts.rest) ?? (parts.rest || unit)}` : cleanLabel(cell);
      return [[cleanLabel(words).replaceAll(' ', '_'), text]];
    });
    return present({
      users,
      requests,
      duration: this.seconds(row, 'duration'),
      rate: figure(rate),
      throughput: offered === undefined ? undefined : figure(throughput),
      errors: figure(this.share(row, this.indexOf('errors'), requests, rate)),
      latency: Object.keys(latency).length > 0 ? latency : undefined,
      settings: settings.length > 0 ? Object.fromEntries(settings) : undefined,
    });
  }
}

function readTable(text: string): Content {
  refuseUndecoded(text);
  const lines = text.normalize('NFKC').split(/\r*\n|\r/);
  const { separator, convert } = layoutOf(lines.filter((line) => line.trim() !== '')) ?? { separator: ',', convert: String };
  const records: TableRow[] = [];
  const sink = recordSink(separator, (cells, line) => records.push({ line, cells: cells.map(trimCell) }));
  sink.write(lines.map(convert).join('\n'));
  sink.end();
  if (records.length > MAX_ROWS) throw new ReadError(`has more than ${MAX_ROWS} rows, the limit for a table of load levels`);
  const start = records.findIndex(({ cells }) => areHeadings(cells));
  const headings = records[start]?.cells ?? [];
  const below = records.slice(start + 1).filter(({ cells }) => cells.some((cell) => /[\p{L}\d%]/u.test(cell)) && !areHeadings(cells));
  const units = below[0]?.cells.map((cell) => unitOf(cell.replace(/[()[\]]/g, '')) ?? (/\d/.test(cell) ? undefined : '')) ?? [];
  const hasUnits = units.every((unit) => unit !== undefined);
  const loads = headings.flatMap((heading, index) => (LOADS.includes(columnOf(heading).meaning) ? [index] : []));
  const hasRoutes = headings.some((heading) => columnOf(heading).meaning === 'route');
  const isRemark = ({ cells }: TableRow): boolean =>
    cells[0]?.startsWith('#') === true ||
    (!hasRoutes && cells.some((cell) => /^(?:(?:grand |sub)?total|sum|average|mean):?$/i.test(cell))) ||
    (cells.filter((cell) => cell !== '').length <= 2 && loads.every((index) => !partsOf(cells[index] ?? '')) && !cells.some(partsOf));
  const content = below.slice(hasUnits ? 1 : 0);
  const rows = content.filter((row) => !isRemark(row));
  if (rows.length === 0) throw new ReadError('has headings, but no row with numbers');
  const wide = rows.find(({ cells }) => cells.slice(headings.length).some((cell) => cell !== ''));
  if (wide) throw new ReadError(`has more cells in line ${wide.line} than headings; with decimal commas, separate the columns by \`;\``);
  const table = new Table(headings, rows, separator, hasUnits ? units : []);
  const series = table.series();
  const remarks = content.filter(isRemark).map(({ line }) => line);
  if (remarks.length > 0)
    table.notes.push({ code: 'skipped-lines', message: `Remarks and totals are left out, the first in line ${remarks[0] ?? 0}.` });
  return { series, notes: table.notes };
}

export const TABLE: Format = {
  name: 'table',
  load: 'test',
  detects: ({ lines }) => layoutOf(lines) !== undefined,
  reader: wholeFile(readTable),
};
