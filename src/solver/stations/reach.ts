import { children, type Network, type Step } from '../../network/index.js';

/** The flows of some sources and those that share a queue or a limit with them, with everything that these flows visit. All by index. */
export type Reach = Readonly<Record<'flows' | 'stations' | 'owners' | 'stores', ReadonlySet<number>>>;

/** The parts that one flow visits. `shared` names the places where it competes with other flows. */
interface Visited {
  readonly stations: number[];
  readonly owners: number[];
  readonly stores: number[];
  readonly shared: string[];
}

/** The parts of a network whose results depend on the rates of some sources. */
export function reachOf({ flows, sources }: Network, from: readonly number[]): Reach {
  const visited = flows.map(({ body }) => visit(body, { stations: [], owners: [], stores: [], shared: [] }));
  const reached = new Set(from.flatMap((source) => sources[source]?.mix.map(({ flow }) => flow) ?? []));
  const users = new Map<string, number[]>();
  visited.forEach(({ shared }, flow) => {
    for (const place of new Set(shared)) users.set(place, [...(users.get(place) ?? []), flow]);
  });
  // The loop also visits the flows that it adds.
  for (const flow of reached)
    for (const place of visited[flow]?.shared ?? []) {
      for (const other of users.get(place) ?? []) reached.add(other);
      users.delete(place);
    }
  const all = (part: 'stations' | 'owners' | 'stores'): Set<number> => new Set([...reached].flatMap((flow) => visited[flow]?.[part] ?? []));
  return { flows: reached, stations: all('stations'), owners: all('owners'), stores: all('stores') };
}

function visit(step: Step, found: Visited): Visited {
  if (step.do === 'serve') {
    found.stations.push(step.station);
    found.shared.push(`station ${step.station}`);
  } else if (step.do === 'call') {
    found.owners.push(step.owner);
    if (step.pool !== undefined) found.shared.push(`pool ${step.pool}`);
  } else if (step.do === 'lookup' || step.do === 'put') {
    found.stores.push(step.store);
    found.shared.push(`store ${step.store}`);
  } else if (step.do === 'limit') found.shared.push(`limiter ${step.limiter}`);
  for (const child of children(step)) visit(child, found);
  return found;
}
