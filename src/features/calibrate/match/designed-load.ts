// The load that a design states.
import { flowShares, type Architecture, type Component, type Flow } from '../../../model/index.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { MatchedSource } from './index.js';
import { meanRate } from './periods.js';

/** A source of requests with its flows. */
export interface Origin {
  readonly component: Component;
  /** Null for a closed load. */
  readonly rate: number | null;
  readonly flows: readonly { readonly flow: Flow; readonly share: number }[];
}

export function originsIn(architecture: Architecture): Origin[] {
  return [...Map.groupBy(architecture.flows, ({ origin }) => origin)].flatMap(([id, flows]) => {
    const component = componentAt(architecture, id);
    if (!component) return [];
    const { rate, count } = component.properties;
    const shares = flowShares(flows);
    return {
      component,
      rate: typeof rate === 'number' && count === undefined ? rate : null,
      flows: flows.map((flow, index) => ({ flow, share: shares[index] ?? 0 })),
    };
  });
}

/** The design with the shares that other sources have measured. A source without routes then gets the right mix of flows. */
export function withMeasuredShares(architecture: Architecture, sources: readonly MatchedSource[]): Architecture {
  const shares = new Map<Flow, number>();
  for (const { flows } of originsIn(architecture)) {
    const source = sources.findLast((each) => flows.every(({ flow }) => each.flows.has(flow.name)));
    const rates = flows.map(({ flow }) => meanRate(source?.flows.get(flow.name)?.periods ?? [])?.value ?? 0);
    const total = rates.reduce((sum, rate) => sum + rate, 0);
    if (total > 0) for (const [index, { flow }] of flows.entries()) shares.set(flow, (rates[index] ?? 0) / total);
  }
  if (shares.size === 0) return architecture;
  return { ...architecture, flows: architecture.flows.map((flow) => ({ ...flow, share: shares.get(flow) ?? flow.share })) };
}
