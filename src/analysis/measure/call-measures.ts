// Solves a design, and returns the rate and the latency of chosen calls instead of whole components. The details of a flow in the diagram
// and the completion times use it. A site is the index of one compiled call in the queueing network; a call in the text can have several.
import type { Architecture, CallStep } from '../../model/index.js';
import { solveSites, type SiteMeasure } from '../../queueing/solver/index.js';
import { compileDesign } from '../compile/compile.js';
import { BASELINE_EXPERIMENT } from './scenarios/experiment.js';

/** Solves a design at its written load, and measures each group of calls together. Null when the design cannot be solved. */
export function measureCalls(architecture: Architecture, groups: readonly (readonly CallStep[])[]): readonly SiteMeasure[] | null {
  const compiledCalls: CallStep[] = [];
  const { network } = compileDesign(architecture, null, compiledCalls);
  // A kind may compile a changed copy of a call, or add a call of its own at the same position.
  const bySource = Map.groupBy(compiledCalls.entries(), ([, { source }]) => source);
  const sitesOf = ({ source, from, to }: CallStep): number[] =>
    (bySource.get(source) ?? []).flatMap(([site, call]) => (call.from === from && call.to === to ? site : []));
  return solveSites(
    network,
    BASELINE_EXPERIMENT,
    groups.map((calls) => calls.flatMap(sitesOf)),
  );
}
