// The table of the short text: equal rows are joined, and the rows and the columns without room are folded.
import { counted, sumBy } from '../../../../base/index.js';
import type { Block } from '../../../report/document/blocks.js';
import { shortenedName } from '../../../report/shortened-name.js';
import { isHarmfulCell } from '../../table/fault-table.js';
import { codeNames, durationText } from '../rows/cell-words.js';
import { isExpected } from '../rows/fault-rows.js';
import { cellSpan } from './blocks.js';
import type { ViewCell, ViewRow, ViewTable } from './report-view.js';
import { trialNames } from './table-view.js';

/** Characters of the name of a row, and of that of a flow. */
const WIDTHS = { label: 40, flow: 18 };
const GAP = 2;
/** The multiple of its load below which the first limit of a flow is named. */
const NEAR_LIMIT = 2.5;
/** The faults with lasting harm that are named at any length. */
const LEAST_NAMED = 4;

/** Rows with consecutive numbers and the same cells. */
export type JoinedRows = readonly [ViewRow, ...ViewRow[]];

function isHarmful({ trial }: ViewRow): boolean {
  return trial.cells.some(isHarmfulCell);
}

/** The seconds until all flows have recovered. */
function recoveryOf({ trial }: ViewRow): number {
  return Math.max(0, ...trial.cells.filter(isHarmfulCell).map(({ seconds }) => seconds ?? Infinity));
}

function labelOf(rows: JoinedRows): string {
  return `${rows[0].kind}: ${rows.map(({ subject }) => subject).join(', ')}`;
}

/** The rows that the short table can show, the last to fold first. A question stands for its rows. */
export function joinedRows({ rows }: ViewTable): JoinedRows[] {
  const all: [ViewRow, ...ViewRow[]][] = [];
  const keyOf = ({ kind, cells }: ViewRow): string => [kind, ...cells.map(({ text }) => text)].join('|');
  for (const row of rows.filter(
    (each) => isHarmful(each) && !isExpected(each.trial, each.isExplained) && each.risk?.row.section === 'faults',
  )) {
    const last = all.at(-1);
    const follows = last && keyOf(last[0]) === keyOf(row) && (last.at(-1)?.risk?.number ?? 0) + 1 === row.risk?.number;
    if (follows && labelOf([...last, row]).length <= WIDTHS.label) last.push(row);
    else all.push([row]);
  }
  const needOf = ([row]: JoinedRows): number => Math.min(recoveryOf(row), Number.MAX_VALUE);
  return all.toSorted((a, b) => needOf(b) - needOf(a));
}

export function shortTable({ columns }: ViewTable, shown: readonly JoinedRows[], width: number): Block {
  const rows = shown.toSorted(([a], [b]) => (a.risk?.number ?? 0) - (b.risk?.number ?? 0));
  const starts = rows.map((same) => {
    const numbers = [...new Set([same[0], same.at(-1)].map((each) => each?.risk?.number))];
    return [numbers.join('-'), shortenedName(labelOf(same), WIDTHS.label)];
  });
  const all = columns.map(({ flow, share }, at) => ({
    head: `${shortenedName(flow, WIDTHS.flow)} ${share}`.trim(),
    cells: rows.flatMap(([{ cells }]) => cells[at] ?? []),
  }));
  type Column = (typeof all)[number];
  const withRest = (rest: readonly Column[]): { head: string; cells: Pick<ViewCell, 'text' | 'grade'>[] }[] => [
    ...all.filter((each) => !rest.includes(each)),
    ...(rest.length > 0
      ? [{ head: `${rest.length} more`, cells: rows.map((_, at) => restCell(rest.flatMap(({ cells }) => cells[at] ?? []))) }]
      : []),
  ];
  const widthOf = (texts: readonly string[]): number => GAP + Math.max(...texts.map(({ length }) => length));
  const room = width - sumBy([0, 1], (at) => widthOf(starts.map((start) => start[at] ?? '')));
  const fits = (rest: readonly Column[]): boolean =>
    sumBy(withRest(rest), ({ head, cells }) => widthOf([head, ...cells.map(({ text }) => text)])) <= room;
  const hasHarm = ({ cells }: Column): number => Number(cells.some(({ cell }) => isHarmfulCell(cell)));
  const spare = all.toReversed().toSorted((a, b) => hasHarm(a) - hasHarm(b));
  const folded = spare.findIndex((_, count) => fits(spare.slice(0, count)));
  const kept = withRest(folded < 0 ? spare.slice(0, -1) : spare.slice(0, folded));
  return {
    type: 'table',
    head: ['', '', ...kept.map(({ head }) => head)],
    align: ['right'],
    rows: starts.map((start, at) => [...start, ...kept.flatMap(({ cells }) => cells.slice(at, at + 1).map(cellSpan))]),
  };
}

function restCell(cells: readonly ViewCell[]): Pick<ViewCell, 'text' | 'grade'> {
  const [first] = cells;
  if (first && cells.every(({ text }) => text === first.text)) return first;
  const harmed = cells.filter(({ cell }) => isHarmfulCell(cell));
  if (harmed.length === 0) return { text: `${cells.filter(({ grade }) => grade === 'good').length} ok`, grade: 'unrated' };
  const mark = harmed.some(({ text }) => text.endsWith('?')) ? '?' : '';
  return { text: `${harmed.length} harmed${mark}`, grade: harmed.some(({ grade }) => grade === 'bad') ? 'bad' : 'warning' };
}

/** The sentences about the trials without a row. The worst ones are named while the text has at most `length` characters. */
export function foldedText({ rows, unharmed, columns }: ViewTable, shown: readonly JoinedRows[], length: number): string {
  const visible = new Set(shown.flat());
  const rest = Map.groupBy(
    rows.filter((row) => !visible.has(row) && row.risk?.row.section !== 'questions'),
    (row) => {
      if (!isHarmful(row)) return row.risk ? 'listed' : 'unmeasured';
      if (isExpected(row.trial, row.isExplained)) return 'expected';
      return recoveryOf(row) === Infinity ? 'lasting' : 'ending';
    },
  );
  const ending = rest.get('ending') ?? [];
  const isOpen = ending.some(({ trial }) => trial.cells.filter(isHarmfulCell).some(({ isAtLeast }) => isAtLeast));
  const unmeasured = rest.get('unmeasured') ?? [];
  const flows = unmeasured.flatMap(({ trial }) => trial.cells.flatMap(({ flow, outcome }) => (outcome === 'ok' ? [] : flow)));
  const groups = [
    { start: 'Lasting harm too', rows: rest.get('lasting') ?? [] },
    { start: isOpen ? 'Harm for a time too' : `Recovered within ${durationText(Math.max(0, ...ending.map(recoveryOf)))}`, rows: ending },
    { start: `Not measured ${new Set(flows).size === 1 && columns.length > 1 ? `for ${codeNames(flows)}` : 'in full'}`, rows: unmeasured },
    { start: 'All flows ok', rows: unharmed },
  ].filter((group) => group.rows.length > 0);
  const textWith = (named: number): string =>
    groups
      .map(({ start, rows: own }, at) => {
        const count = Math.max(
          named - sumBy(groups.slice(0, at), (group) => group.rows.length),
          own === rest.get('lasting') ? LEAST_NAMED : 0,
        );
        if (count >= own.length) return `${start}: ${trialNames(own)}.`;
        return `${start}: ${own === rest.get('lasting') ? `${trialNames(own.slice(0, count))} and ${own.length - count} more` : counted(own.length, 'fault')}.`;
      })
      .join(' ');
  const texts = Array.from({ length: Math.min(rows.length + unharmed.length, length) + 1 }, (_, named) => textWith(named));
  return texts.findLast((text) => text.replaceAll('`', '').length <= length) ?? textWith(0);
}

/** The flows that fill a resource soon, or before every surge that has a line. No other line names one that harms only itself. */
export function limitsText({ rows, unharmed }: ViewTable): string {
  const surges = [...rows, ...unharmed].flatMap((row) => (row.trial.fills ? { ...row, ...row.trial.fills } : []));
  const [first] = surges.sort((a, b) => a.factor - b.factor);
  const isNear = (each: (typeof surges)[number]): boolean =>
    each.factor < NEAR_LIMIT || (each === first && surges.some((one) => one.isExplained));
  const near = surges.filter((each) => isNear(each) && !each.isExplained && each.risk?.row.guess === undefined);
  return [...Map.groupBy(near, ({ resource }) => resource).values()]
    .flatMap((same) => same.slice(0, 1))
    .slice(0, 2)
    .map(({ subject, resource, factor }) => `\`${subject}\` fills ${resource} at ${Number(factor.toPrecision(2))}× its load.`)
    .join(' ');
}
