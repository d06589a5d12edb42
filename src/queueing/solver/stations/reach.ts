import { children, type Network, type Step } from '../../network/index.js';

/** The flows of some sources and those that share a queue or a limit with them, with everything that these flows visit. All by index. */
export type Reach = Readonly<Record<'flows' | 'stations' | 'owners' | 'stores', ReadonlySet<number>>>;

/** A part that a flow visits, by its list and index. Flows compete at all of them except owners. */
type Visit = readonly [list: keyof Reach | 'pools' | 'limiters', index: number];

/** The parts of a network whose results depend on the rates of some sources. */
export function reachOf({ flows, sources }: Network, from: readonly number[]): Reach {
  const visited = flows.map(({ body }) => visitsOf(body));
  const shared = visited.map((visits) => new Set(visits.filter(([list]) => list !== 'owners').map(String)));
  const reached = new Set(from.flatMap((source) => sources[source]?.mix.map(({ flow }) => flow) ?? []));
  const users = new Map<string, number[]>();
  for (const [flow, places] of shared.entries()) for (const place of places) users.set(place, [...(users.get(place) ?? []), flow]);
  // The loop also visits the flows that it adds.
  for (const flow of reached)
    for (const place of shared[flow] ?? []) {
      for (const other of users.get(place) ?? []) reached.add(other);
      users.delete(place);
    }
  const visits = [...reached].flatMap((flow) => visited[flow] ?? []);
  const all = (part: keyof Reach): Set<number> => new Set(visits.filter(([list]) => list === part).map(([, index]) => index));
  return { flows: reached, stations: all('stations'), owners: all('owners'), stores: all('stores') };
}

function visitsOf(step: Step, found: Visit[] = []): Visit[] {
  if (step.do === 'serve') found.push(['stations', step.station]);
  if (step.do === 'call') found.push(['owners', step.owner]);
  if (step.do === 'call' && step.pool !== undefined) found.push(['pools', step.pool]);
  if (step.do === 'lookup' || step.do === 'put') found.push(['stores', step.store]);
  if (step.do === 'limit') found.push(['limiters', step.limiter]);
  for (const child of children(step)) visitsOf(child, found);
  return found;
}
