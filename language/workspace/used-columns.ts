import type { Dimension } from '../../src/model/index.js';
import { tableIn, type Table } from './measured-values.js';
import { overlapOf } from './overlap.js';

/** One way in which a design reads a file of measured values. */
export interface ColumnUse {
  readonly dimension: Dimension;
  /** The name after `#`. */
  readonly column: string | undefined;
}

/** A file of measured values with only the cells that a design reads, and the names of their columns. Null when it reads none. */
export function usedColumns(text: string, uses: readonly ColumnUse[]): { readonly text: string; readonly columns: string[] } | null {
  const tables = uses.flatMap((use) => {
    const table = tableIn(text, use.dimension, use.column);
    return 'error' in table ? [] : [{ ...use, ...table }];
  });
  if (!tables[0]) return null;
  const { headings } = tables[0];
  const used = [...new Set(tables.flatMap(({ columns }) => columns))].sort((a, b) => a - b);
  const rows = [...new Map(tables.flatMap((table) => [...table.rows]))].sort(([a], [b]) => a - b).map(([, cells]) => cells);
  const withColumns = (kept: readonly number[]): string =>
    (headings ? lineOf(kept.map((index) => headings[index])) : '') +
    rows.map((cells) => lineOf(kept.map((index) => (used.includes(index) ? cells[index] : '')))).join('');
  // Another heading can decide the unit, as `timeStamp` of JMeter does. Then the other columns stay, without their cells.
  const reduced = [used, ...(headings ? [[...headings.keys()]] : [])].map(withColumns).find((candidate) =>
    tables.every((table) => {
      const again = tableIn(candidate, table.dimension, table.column);
      return !('error' in again) && hasSameValues(table, again);
    }),
  );
  return reduced === undefined ? null : { text: reduced, columns: used.map((index) => headings?.[index] ?? String(index + 1)) };
}

function lineOf(cells: readonly (string | undefined)[]): string {
  return `${cells.map((cell = '') => (/[,;\t]/.test(cell) ? `"${cell}"` : cell)).join(',')}\n`;
}

function hasSameValues({ values: one }: Table, { values: other }: Table): boolean {
  return one.length === other.length && one.every((value, index) => value === other[index]) && overlapOf(one) === overlapOf(other);
}
