// The load that a design states.
import { groupBy, type Architecture, type Component, type Flow } from '../../model/index.js';
import { flowShares } from '../../modelling/primitives/traffic-source.js';
import { componentAt } from '../../modelling/view.js';

/** A source of requests with its flows. */
export interface Origin {
  readonly component: Component;
  /** Null for a closed load. */
  readonly rate: number | null;
  readonly flows: readonly { readonly flow: Flow; readonly share: number }[];
}

export function originsIn(architecture: Architecture): Origin[] {
  return [...groupBy(architecture.flows, ({ origin }) => origin)].flatMap(([id, flows]) => {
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
