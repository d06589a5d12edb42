import type { Architecture, Component } from '../../model/index.js';
import { callGraph } from '../contracts/call-graph.js';
import { componentAt, viewOf } from '../contracts/view.js';
import { ownShare } from '../kinds/observability/sampling.js';
import { isOwnProgram } from '../kinds/registry.js';

/** Head sampling. As in the model, a component's own sampler overrides the decision of its caller. */
export function samplerVariables(component: Component, architecture: Architecture): Record<string, string> {
  const own = ownShare(component);
  const share = own ?? inheritedShare(component, architecture);
  const prefix = own === null ? 'parentbased_' : '';
  if (share === 1) return { OTEL_TRACES_SAMPLER: `${prefix}always_on` };
  return { OTEL_TRACES_SAMPLER: `${prefix}traceidratio`, OTEL_TRACES_SAMPLER_ARG: String(Number(share.toPrecision(12))) };
}

/** The largest share of the callers that start no trace in an export, such as load balancers. */
function inheritedShare(component: Component, architecture: Architecture): number {
  const graph = callGraph(architecture);
  const callers = new Set(graph.callers(component.id));
  const shares: number[] = [];
  for (const id of callers) {
    const caller = componentAt(architecture, id);
    if (!caller || (isOwnProgram(caller) && viewOf<'placed'>(caller).instrument?.includes('traces'))) continue;
    const share = ownShare(caller);
    if (share === null) for (const next of graph.callers(id)) callers.add(next);
    else shares.push(share);
  }
  return shares.length > 0 ? Math.max(...shares) : 1;
}
