// The scenarios that replay all harmful cells of a row of the table.
import { isHarmfulCell, type FaultCell } from '../../table/fault-table.js';

function isExpectation(line: string): boolean {
  return line.trimStart().startsWith('expect ');
}

/** Cells with the same events share one scenario, which has the expectations of all. A flow of a schedule has events of its own. */
export function scenariosOfCells(cells: readonly FaultCell[]): string[] {
  const all = cells.filter(isHarmfulCell).map(({ scenario }) => scenario.trimEnd().split('\n'));
  const eventsOf = (lines: readonly string[]): string[] => lines.filter((line) => !isExpectation(line));
  return [...Map.groupBy(all, (lines) => eventsOf(lines).slice(1).join('\n')).values()].map((same) => {
    const events = eventsOf(same[0] ?? []);
    return [...events.slice(0, -1), ...new Set(same.flat().filter(isExpectation)), ...events.slice(-1)].join('\n');
  });
}
