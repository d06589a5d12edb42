import { verdictsOnDemand } from '../../../api/verdicts-on-demand.js';
import { constantsField } from '../../../features/report/constants.js';
import { oldPriceNotes } from '../../../features/report/cost.js';
import { EXIT, type Host } from '../host.js';
import { resultsJson } from '../output/json.js';
import { withLabels, loadSolved } from '../load.js';
import type { SolveOptions } from '../options.js';
import { printFailures } from '../output/expectations.js';
import { printResults } from '../output/results.js';
import type { Terminal } from '../output/terminal.js';

/** `spandrel solve FILE`: computes metrics with queueing theory, and simulates the expectations that it does not settle. */
export async function solve(file: string, options: SolveOptions, host: Host, terminal: Terminal): Promise<number> {
  const design = await loadSolved(file, host, terminal);
  const { findings, label } = design;
  const simulate = options.confirm === true ? 'all' : options.simulate ? 'undecided' : 'never';
  const onProgress = (ratio: number): void => {
    terminal.progress(`simulating ${design.architecture.name}`, ratio);
  };
  const results = await verdictsOnDemand(design, { simulate, seed: options.seed, onProgress });
  terminal.progress(null);
  const { constants } = design.architecture;
  const notes = [...results.notes, ...oldPriceNotes(results, host.today)];
  if (options.format === 'json') terminal.raw(resultsJson({ ...withLabels(results, label), ...constantsField(constants) }));
  else printResults({ ...results, notes }, findings, label, options.details === true, terminal, constants);
  if (results.error !== undefined) return EXIT.usage;
  return printFailures(results.expectations, terminal) && options.fail ? EXIT.expectation : EXIT.fine;
}
