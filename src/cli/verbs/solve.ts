import { oldPriceNotes } from '../../report/cost.js';
import { EXIT, type Host } from '../host.js';
import { resultsJson } from '../output/json.js';
import { withLabels, loadSolved } from '../load.js';
import type { SolveOptions } from '../options.js';
import { printFailures } from '../output/expectations.js';
import { printResults } from '../output/results.js';
import type { Terminal } from '../output/terminal.js';

/** `spandrel solve FILE`: computes metrics with queueing theory. */
export async function solve(file: string, options: SolveOptions, host: Host, terminal: Terminal): Promise<number> {
  const { results, findings, label } = await loadSolved(file, host, terminal);
  const notes = [...results.notes, ...oldPriceNotes(results, host.today)];
  if (options.format === 'json') terminal.raw(resultsJson(withLabels(results, label)));
  else printResults({ ...results, notes }, findings, label, options.details === true, terminal);
  if (results.error !== undefined) return EXIT.usage;
  return printFailures(results.expectations, terminal) && options.fail ? EXIT.expectation : EXIT.fine;
}
