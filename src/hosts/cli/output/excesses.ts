// The warning of `--strict` about demands above their limits. Only verdicts decide the exit code, so it can be 0 beside such a demand.
import { shortList } from '../../../base/index.js';
import type { CapacityRow } from '../../../catalogue/contracts/capacity/capacity-row.js';
import { capacityCells } from '../../../features/report/capacity-cells.js';
import { scenarioOfRow } from '../../../features/report/capacity-problems.js';
import type { NotRun } from './not-run.js';
import type { Terminal } from './terminal.js';

const MOST_NAMES = 3;

/** Prints one line for each environment and each scenario with an excess, also with `--quiet`. */
export function printExcesses(rows: readonly CapacityRow[], notRun: NotRun | null, terminal: Terminal): void {
  const excesses = rows.filter(({ state }) => state === 'exceeded' || state === 'question');
  for (const [place, own] of Map.groupBy(excesses, (row) => placeText(row, notRun))) {
    const names = new Set(own.map((row) => capacityCells(row).resource));
    const isCertain = own.every(({ state }) => state === 'exceeded');
    const verb = isCertain ? 'exceeds' : 'may exceed';
    terminal.error(`! the demand on ${shortList(names, MOST_NAMES)} ${verb} the limit${place}`);
  }
}

function placeText(row: CapacityRow, notRun: NotRun | null): string {
  if (row.environment !== undefined) return ` in the environment ${row.environment}, which was not run`;
  const scenario = scenarioOfRow(row);
  if (scenario === null) return '';
  return ` in the scenario ${scenario}${notRun?.scenarios.includes(scenario) ? ', which was not run' : ''}`;
}
