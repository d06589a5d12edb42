import { needsTraces, wantsSimulation, type SimulationMode } from '../../../analysis/verdict/wanted.js';
import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { constantsField } from '../../../features/report/constants.js';
import { oldPriceNotes } from '../../../features/report/cost.js';
import { EXIT, type Host } from '../host.js';
import { resultsJson } from '../output/json.js';
import { withLabels, loadSolved, type SolvedDesign } from '../load.js';
import type { SolveOptions } from '../options.js';
import { printFailures } from '../output/expectations.js';
import { printResults } from '../output/results.js';
import type { Terminal } from '../output/terminal.js';

/** `spandrel solve FILE`: computes metrics with queueing theory, and simulates the expectations that it does not settle. */
export async function solve(file: string, options: SolveOptions, host: Host, terminal: Terminal): Promise<number> {
  const design = await loadSolved(file, host, terminal);
  const { findings, label } = design;
  const results = await judged(design, options.confirm === true ? 'all' : options.simulate ? 'undecided' : 'never', terminal);
  const { constants } = design.architecture;
  const notes = [...results.notes, ...oldPriceNotes(results, host.today)];
  if (options.format === 'json') terminal.raw(resultsJson({ ...withLabels(results, label), ...constantsField(constants) }));
  else printResults({ ...results, notes }, findings, label, options.details === true, terminal, constants);
  if (results.error !== undefined) return EXIT.usage;
  return printFailures(results.expectations, terminal) && options.fail ? EXIT.expectation : EXIT.fine;
}

/** Loads the simulator only for a design that needs it. */
async function judged({ architecture, results: solved }: SolvedDesign, simulate: SimulationMode, terminal: Terminal): Promise<Results> {
  if (!solved.expectations.some((each) => wantsSimulation(each, simulate) || (simulate !== 'never' && needsTraces(each)))) return solved;
  const { verdictsOf } = await import('../../../analysis/verdict/index.js');
  const onProgress = (ratio: number): void => {
    terminal.progress(`simulating ${architecture.name}`, ratio);
  };
  const results = verdictsOf(architecture, { simulate, solved, onProgress, explains: true });
  terminal.progress(null);
  return results;
}
