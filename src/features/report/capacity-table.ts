// The capacity table of a report: the rows that it shows, for a terminal and for a document.
import type { CapacityRow } from '../../catalogue/contracts/capacity/capacity-row.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { CAPACITY_TITLES, capacityCells } from './capacity-cells.js';
import { capacityLines } from './capacity-lines.js';
import { capacityNotes } from './capacity-notes.js';
import { capacityEntries, isAboveLimit, scenarioOfRow, type CapacityEntry, type Problem } from './capacity-problems.js';
import type { Section } from './sections.js';
import type { TextFormat } from './text.js';

const TITLE = 'Capacity';
const INDENT = '  ';
/** Rows with room are added until the table has so many. */
const USUAL_ROWS = 5;
/** A row with a smaller use tells a reader nothing. */
const LEAST_USE = 0.01;

/** The capacity table of an answer with one or more runs. */
interface AnswerCapacity {
  /** The fullest first. */
  readonly rows: readonly CapacityRow[];
  /** The rows that each run prints. */
  readonly shown: readonly (readonly CapacityRow[])[];
  /** The problems that stand below rows. */
  readonly problems: readonly Problem[];
}

/** All rows, those of `mainCapacityRows`, or those above their limits. */
type CapacityExtent = 'all' | 'main' | 'excesses';

/** The rows of a short answer: each one with a mark, and then the fullest other row of each resource. */
export function mainCapacityRows(rows: readonly CapacityRow[]): CapacityRow[] {
  const others = rows.filter((row, index) => !isMarked(row) && (index === 0 || (row.use ?? 0) >= LEAST_USE));
  const fullest = [...Map.groupBy(others, ({ component, name }) => `${component} ${name}`).values()].map(([first]) => first);
  const added = fullest.slice(0, Math.max(0, USUAL_ROWS - rows.filter(isMarked).length));
  return rows.filter((row) => isMarked(row) || added.includes(row));
}

function isMarked({ state }: CapacityRow): boolean {
  return state !== 'within';
}

/** Divides a table among the runs of some scenarios. A run has the rows of its scenario, and the first one also has all other rows. */
export function answerCapacity(
  rows: readonly CapacityRow[],
  scenarios: readonly (string | null)[],
  problems: readonly Problem[],
  extent: CapacityExtent,
): AnswerCapacity {
  const runOf = (row: CapacityRow): number => (row.environment === undefined ? Math.max(0, scenarios.indexOf(scenarioOfRow(row))) : 0);
  const shown = scenarios.map((_, index) => {
    const own = rows.filter((row) => runOf(row) === index);
    if (extent === 'all') return own;
    if (extent === 'excesses') return own.filter(isAboveLimit);
    return index === 0 ? mainCapacityRows(own) : own.filter(isMarked);
  });
  const entries = capacityEntries(rows, { expectations: [], scenario: null }, problems);
  return { rows, shown, problems: entries.flatMap((entry) => entry.problems) };
}

/** The entries that one run prints. It repeats the row of another run when that explains one of its failures. */
export function entriesOfRun({ rows, shown, problems }: AnswerCapacity, results: RunResults, index: number): CapacityEntry[] {
  return capacityEntries(rows, results, problems).flatMap((entry) => {
    if (shown[index]?.includes(entry.row)) return entry;
    return entry.broken.length > 0 ? { ...entry, problems: [] } : [];
  });
}

/** The table for a terminal, after an empty line. Each problem stands below its row. */
export function capacityTableLines(entries: readonly CapacityEntry[], details: boolean, { width, style }: Required<TextFormat>): string[] {
  if (entries.length === 0) return [];
  const rows = entries.map((entry) => ({ row: entry.row, notes: capacityNotes(entry, details) }));
  return ['', style.heading(TITLE), ...capacityLines(rows, { width: width - INDENT.length, style }).map((line) => INDENT + line)];
}

/** The table for a document. */
export function capacitySection(rows: readonly CapacityRow[]): Section {
  return {
    title: TITLE,
    head: ['', ...Object.values(CAPACITY_TITLES)],
    align: ['left', 'left', 'left', 'left', 'left', 'right', 'left'],
    rows: rows
      .map(capacityCells)
      .map(({ mark, resource, when, demand, limit, use, fullAt }) => [mark, resource, when, demand, limit, use, fullAt]),
  };
}
