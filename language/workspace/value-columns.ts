import { parseQuantity, UNITS, type Dimension } from '../../src/model/index.js';

/** An error in a file of measured values, as the continuation of a sentence that begins with the file name. */
export interface TableError {
  readonly error: string;
}

/** The column that holds the values. */
export interface Column {
  readonly index: number;
  /** The unit of a number that has none, in base units. */
  readonly unit: number;
  /** True if the table has several columns, and neither the heading nor the values contain a unit. */
  readonly isGuessed: boolean;
}

/** A cell of the first line with values. */
interface Sample {
  readonly cell: string;
  readonly isValue: boolean;
}

/** The size of units of time in seconds, by their usual spellings. */
const TIME_UNITS: ReadonlyMap<string, number> = new Map([
  ...['ns', 'nanos', 'nanosecond', 'nanoseconds'].map((word) => [word, 1e-9] as const),
  ...['us', 'µs', 'μs', 'usec', 'micros', 'microsecond', 'microseconds'].map((word) => [word, 1e-6] as const),
  ...['ms', 'msec', 'msecs', 'millis', 'millisecond', 'milliseconds'].map((word) => [word, 1e-3] as const),
  ...['s', 'sec', 'secs', 'second', 'seconds'].map((word) => [word, 1] as const),
  ...['min', 'mins', 'minute', 'minutes'].map((word) => [word, 60] as const),
  ...['h', 'hour', 'hours'].map((word) => [word, 3600] as const),
]);

/** Headings of durations. */
const DURATION = /latency|elapsed|duration|took|time taken|(?:response|request|service|processing) time/i;
/** Headings of points in time, which are not durations. */
const MOMENT = /stamp|epoch|\b(?:date|start|started|begin|end|ended)\b/i;
/** Headings that identify a column only when no other heading does. */
const PLAIN = /^(?:time|values?)$/i;

/**
 * Selects the column with the values of a dimension: the requested one, or else the only one that the headings allow. Without headings, it
 * is the only column with a value, or the first column.
 */
export function chooseColumn(
  headings: readonly string[] | null,
  dimension: Dimension,
  named?: string,
  sample: readonly Sample[] = [],
): Column | TableError {
  const filled = sample.flatMap(({ cell, isValue }, index) => (isValue ? [{ index, hasUnit: Number.isNaN(Number(cell)) }] : []));
  if (!headings) {
    const [only, ...others] = filled;
    if (named !== undefined) return { error: ` has no headings and therefore no column \`${named}\`` };
    // Two integers can be the parts of a number with a decimal comma. In any other case the first column contains the values, whatever
    // follows.
    const isNumber = only?.index === 0 && (only.hasUnit || !Number.isInteger(Number(sample[0]?.cell)));
    if (only && (others.length === 0 || isNumber)) return { index: only.index, unit: 1, isGuessed: false };
    return {
      error: ` has no headings and several columns that may contain a ${dimension}; separate columns by \`;\` if the decimal separator is a comma`,
    };
  }
  const columns = headings.map((heading, index) => {
    const words = splitWords(heading);
    const unit = unitOf(words, dimension);
    const hasUnit = unit !== undefined || filled.some((each) => each.index === index && each.hasUnit);
    return { heading, index, unit, hasUnit, words };
  });
  const toColumn = ({ index, unit, hasUnit }: (typeof columns)[number]): Column => ({
    index,
    unit: unit ?? 1,
    isGuessed: !hasUnit && headings.length > 1,
  });
  if (named !== undefined) {
    const column = columns.find(({ heading }) => heading.toLowerCase() === named.toLowerCase());
    return column ? toColumn(column) : { error: ` has no column \`${named}\`; it has ${listHeadings(headings)}` };
  }
  const [first] = columns;
  if (first && columns.length === 1) return toColumn(first);
  // Apache JMeter writes milliseconds without a unit. Its column `Latency` ends with the first byte.
  const elapsed = headings.includes('timeStamp') ? headings.indexOf('elapsed') : -1;
  if (dimension === 'duration' && elapsed >= 0) return { index: elapsed, unit: 1e-3, isGuessed: false };
  if (headings.includes('metric_name') && headings.includes('metric_value'))
    return { error: ' is a result of k6, whose latencies include waiting; `spandrel calibrate` fits the service times to it' };

  const usable = dimension === 'duration' ? columns.filter(({ words }) => !MOMENT.test(words)) : columns;
  // `min` beside other columns means minimum and not minutes.
  const measured = usable.filter(({ hasUnit, heading }) => hasUnit && !/^min$/i.test(heading));
  const descriptive = dimension === 'duration' ? usable.filter(({ words }) => DURATION.test(words)) : [];
  const groups = [
    measured.filter((each) => descriptive.includes(each)),
    [...new Set([...measured, ...descriptive])],
    usable.filter(({ words }) => PLAIN.test(words)),
  ];
  const [column, ...others] = groups.find((group) => group.length > 0) ?? [];
  // If several columns match, the first column of the table is used when it has a unit.
  if (column && (others.length === 0 || (column.index === 0 && column.hasUnit))) return toColumn(column);
  const found = column ? [column, ...others].map(({ heading }) => heading) : headings;
  const [example = ''] = found;
  return {
    error: ` has several columns that may contain the ${dimension}: ${listHeadings(found)}; name one after the file, as in \`"….csv#${example}"\``,
  };
}

/** True if a line certainly contains headings: one names a unit or a duration, or is the requested column. */
export function areHeadings(cells: readonly string[], dimension: Dimension, named?: string): boolean {
  return cells.some((cell) => {
    const words = splitWords(cell);
    return cell === named || unitOf(words, dimension) !== undefined || (dimension === 'duration' && DURATION.test(words));
  });
}

/** Writes `latencyMs` and `latency_ms` as `latency ms`. */
function splitWords(heading: string): string {
  return heading.replace(/([a-zµ])([A-Z])/g, '$1 $2').replace(/[_-]+/g, ' ');
}

/** The size of a unit in base units, by any of its usual spellings. */
export function unitOfWord(word: string, dimension: Dimension): number | undefined {
  if (dimension === 'duration') return TIME_UNITS.get(word.toLowerCase());
  const unit = UNITS[dimension].find((each) => each === word) ?? UNITS[dimension].find((each) => each.toLowerCase() === word.toLowerCase());
  const one = parseQuantity(`1${unit ?? ''}`);
  return unit === undefined || 'error' in one ? undefined : one.value;
}

/** The size of the unit at the end of a heading, in base units: `time ms`, `latency (ms)`, `Duration in seconds`. */
function unitOf(words: string, dimension: Dimension): number | undefined {
  return unitOfWord(/(?:^|[^a-zµ])([a-zµ%/]+)[)\]]?$/i.exec(words)?.[1] ?? '', dimension);
}

function listHeadings(headings: readonly string[]): string {
  const shown = headings.slice(0, 8).map((heading) => `\`${heading.slice(0, 40)}\``);
  return shown.join(', ') + (headings.length > shown.length ? ', …' : '');
}
