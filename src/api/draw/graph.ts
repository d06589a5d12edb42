import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { graphOf, onlyFlow, type DiagramGraph } from '../../features/diagram/index.js';
import type { Architecture, Finding } from '../../model/index.js';

interface Drawable {
  readonly architecture: Architecture;
  /** Null gives a graph without metrics. */
  readonly results: Results | null;
  readonly findings: readonly Finding[];
}

/** All components of a design, of a view or of a flow, before a level is chosen. */
export function wholeGraph(
  { architecture, results, findings }: Drawable,
  { view = null, flow }: { readonly view?: string | null | undefined; readonly flow?: string | undefined },
): DiagramGraph {
  return onlyFlow(graphOf(architecture, { results, findings, view }), flow, architecture, results);
}
