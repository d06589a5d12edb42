// Builds a copy of a design with only some of its flows and components, so that an independent part can be solved or simulated alone. The
// rates of the users and the shares of the flows are adjusted, so that each remaining flow keeps its rate.
import { sum } from '../../../../base/index.js';
import { copyTable, isKind, flowShares, type Architecture, type Component, type Flow } from '../../../../model/index.js';

/** Users send only the requests of their remaining flows. The result has no expectations and no scenarios. */
export function subDesign(design: Architecture, hasFlow: (flow: Flow) => boolean, hasComponent: (id: string) => boolean): Architecture {
  const loads = new Map<string, number>();
  const shares = new Map<Flow, number>();
  for (const [origin, flows] of Map.groupBy(design.flows, (flow) => flow.origin)) {
    if (flows.every(hasFlow)) continue;
    const written = flowShares(flows);
    const load = sum(flows.map((flow, index) => (hasFlow(flow) ? (written[index] ?? 0) : 0)));
    loads.set(origin, load);
    for (const [index, flow] of flows.entries()) shares.set(flow, (written[index] ?? 0) / (load || 1));
  }
  const flows = design.flows.filter(hasFlow).map((flow) => ({ ...flow, share: shares.get(flow) ?? flow.share }));
  const isIdle = (component: Component): boolean => isKind(component, 'users') && !flows.some(({ origin }) => origin === component.id);
  const components = design.components.filter((each) => hasComponent(each.id) && !isIdle(each));
  const ids = new Set(components.map(({ id }) => id));
  const systems = design.systems?.map((system) => ({
    ...system,
    members: system.members.filter((id) => ids.has(id)),
    services: system.services.filter((id) => ids.has(id)),
    joins: system.joins.filter(({ component }) => ids.has(component)),
  }));
  return {
    ...design,
    components: components.map((each) => withLoad(each, loads.get(each.id))),
    ...(systems && { systems: systems.filter(({ members, services }) => members.length + services.length > 0) }),
    connections: design.connections.filter(({ from, to }) => ids.has(from) && ids.has(to)),
    flows,
    expectations: [],
    scenarios: [],
    views: [],
  };
}

function withLoad(users: Component, factor: number | undefined): Component {
  const { rate } = users.properties;
  if (factor === undefined || typeof rate !== 'number') return users;
  return { ...users, properties: Object.assign(copyTable(users.properties), { rate: rate * factor }) };
}
