import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import type { Constant, Finding } from '../../../model/index.js';
import { resultsText, type Problem } from '../../../features/report/run.js';
import type { Label } from '../load.js';
import type { Terminal } from './terminal.js';

/** Prints results with the errors and warnings of the design; `details` as in `resultsText`. */
export function printResults(
  results: Results,
  findings: readonly Finding[],
  label: Label,
  details: boolean,
  terminal: Terminal,
  constants: readonly Constant[] = [],
): void {
  const problems = problemsOf(findings, label);
  const { width, style } = terminal;
  terminal.line(resultsText(results, { problems, constants, details, width, style }).trimEnd());
}

export function problemsOf(findings: readonly Finding[], label: Label): Problem[] {
  return findings.map(({ source, ...finding }) => ({ ...finding, place: `${label(source.file)}:${source.start.line + 1}` }));
}
