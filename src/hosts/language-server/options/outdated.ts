import type { ComparedOption, OptionRow } from '../../../features/options/comparison.js';
import type { Illustrated } from './illustrated.js';

const PENDING = { state: 'pending' } as const;
const NO_NOTES = { errors: [], overloads: [], edits: null, assumed: [], defaults: [], findings: [], moreFindings: 0 } as const;

/** Withdraws everything that rests on some files: their columns, the verdicts on their expectations, the order of each row, and the chart. */
export function withoutResultsOf(files: readonly string[], { comparison, diagrams, sources }: Illustrated): Illustrated {
  const isEdited = comparison.options.map(({ file }) => files.includes(file));
  const without = <Value>(values: readonly Value[]): (Value | null)[] => values.map((value, at) => (isEdited[at] ? null : value));
  const hasEditedLender = ({ cells }: OptionRow): boolean => cells.some((cell, at) => isEdited[at] === true && !isBorrowed(cell));
  const pending = <Row extends OptionRow>(row: Row): Row => ({
    ...row,
    cells: row.cells.map((cell, at) => (isEdited[at] || (isBorrowed(cell) && hasEditedLender(row)) ? PENDING : cell)),
    order: row.order.type === 'none' ? row.order : { type: 'pending' },
  });
  return {
    comparison: {
      ...comparison,
      isComplete: false,
      options: comparison.options.map((option, at): ComparedOption => (isEdited[at] ? { ...option, ...NO_NOTES } : option)),
      loadDifferences: comparison.loadDifferences
        .map(({ flow, loads }) => ({ flow, loads: without(loads) }))
        .filter(({ loads }) => new Set(loads.flatMap((load) => (load ? `${load.mean} ${load.peak}` : []))).size > 1),
      rows: comparison.rows.map(pending),
      costOverLoad: null,
    },
    diagrams: without(diagrams),
    sources: sources.map((each, at) => (isEdited[at] ? { ...each, cells: [] } : each)),
    chart: null,
  };
}

function isBorrowed(cell: OptionRow['cells'][number]): boolean {
  return 'isBorrowed' in cell && cell.isBorrowed;
}
