import { withVariant } from '../../model/index.js';
import { withInterval } from '../report/metric-text.js';
import { NO_STYLE, plain, tableLines, type Cell, type TextFormat } from '../report/text.js';
import type { Point, Sweep } from './sweep.js';

export function cellText(metric: Point['metrics'][number] | undefined, name?: string): string {
  return metric ? withInterval({ ...metric, method: '' }, name) : '–';
}

/** The engine of a sweep, in words. */
export function engineText({ simulation }: Sweep): string {
  if (!simulation) return 'solved';
  const { scenario, seed, replications } = simulation;
  return `simulated${scenario === null ? '' : ` with the scenario ${scenario}`}, seed ${seed}, ${replications} replication${replications === 1 ? '' : 's'}`;
}

/** A sweep as a table with a row for each design. */
export function sweepText(sweep: Sweep, format: TextFormat): string[] {
  const { architecture, axes, columns, points } = sweep;
  const { style = NO_STYLE } = format;
  const hasVerdicts = points.some((point) => verdictOf(point) !== '');
  const head = [...[...axes, ...columns].map(({ name }) => name), ...(hasVerdicts ? ['Expectations'] : [])];
  const rows = points.map((point) => [
    ...point.values,
    ...point.metrics.map((each, at) => cellText(each, columns[at]?.metric)),
    ...(hasVerdicts ? [verdictOf(point)] : []),
  ]);
  const unmeasured = points.filter(({ error }) => error !== null).length;
  const gaps = unmeasured === 0 ? '' : `; ${unmeasured.toLocaleString('en-US')} without a result`;
  const isEmpty = (column: number): boolean => points.every(({ metrics }) => metrics[column] && cellText(metrics[column]) === '–');
  const align = [...axes, ...columns].map(() => 'right' as const);
  return [
    `${style.heading(plain(withVariant(architecture, sweep)))}  ${points.length.toLocaleString('en-US')} design${points.length === 1 ? '' : 's'}, ${plain(engineText(sweep))}${gaps}`,
    '',
    ...tableLines([head.map((text): Cell => ({ text, tone: 'heading' })), ...rows], { ...format, align }),
    ...columns
      .filter((_, at) => isEmpty(at))
      .map(({ name }) =>
        style.detail(
          `${plain(name)} has no value in these runs. \`spandrel ${sweep.simulation ? 'simulate' : 'solve'} --details\` gives the reason.`,
        ),
      ),
  ];
}

function verdictOf({ held, failed, unknown, error }: Point): Cell {
  const first = (texts: readonly string[]): string => `${texts[0] ?? ''}${texts.length > 1 ? ` and ${texts.length - 1} more` : ''}`;
  if (error !== null) return { text: `error: ${error}`, tone: 'bad' };
  if (failed.length > 0) return { text: `✗ ${first(failed)}`, tone: 'bad' };
  if (unknown.length > 0) return { text: `? ${first(unknown)}`, tone: 'warning' };
  return held === 0 ? '' : { text: '✓', tone: 'good' };
}

/** A sweep as CSV (RFC 4180). Metrics are in base units; a simulated one has two more columns for its 95 % confidence interval. */
export function sweepCsv({ axes, columns, points, simulation }: Sweep): string {
  const ends = simulation ? [' low', ' high'] : [];
  const head = [
    ...axes.map(({ name }) => name),
    ...columns.flatMap(({ name, unit }) => ['', ...ends].map((end) => `${name}${end} [${unit}]`)),
    ...['held', 'failed', 'unknown', 'error'],
  ];
  const rows = points.map(({ values, metrics, held, failed, unknown, error }) => [
    ...values,
    ...metrics.flatMap((metric) => [metric?.unbounded ? 'Inf' : (metric?.value ?? ''), ...ends.map((_, end) => metric?.ci?.[end] ?? '')]),
    ...[held, failed.length, unknown.length, error ?? ''],
  ]);
  return [head, ...rows].map((row) => `${row.map(fieldOf).join(',')}\r\n`).join('');
}

function fieldOf(value: string | number): string {
  if (typeof value === 'number') return String(value);
  // A spreadsheet would run a text that starts like a formula.
  const text = /^[=+\-@\t]/.test(value) ? `'${value}` : value;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
