// Divides a design into groups of flows and components that have no effect on each other.
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { kindNamed } from '../../../catalogue/contracts/metrics/units.js';
import { pushesIn } from '../../../catalogue/contracts/pushes.js';
import { isKind, type Architecture, type Component } from '../../../model/index.js';
import type { Network } from '../../../queueing/network/index.js';
import { socketsOf } from '../../callers/open-sockets.js';
import { passagesOf } from './passages.js';
import { controllersOf, stateUsedBy, type StateKey } from './references.js';

/** Components of these families and kinds act only through their calls, and on the components that they name. */
const FAMILIES = ['edge', 'compute', 'data', 'messaging', 'storage', 'search', 'external'];
const KINDS = ['region', 'backup'];

const NETWORK_FIELDS: ReadonlySet<string> = new Set<keyof Network>([
  'sources',
  'stations',
  'routers',
  'stores',
  'limiters',
  'replicaSets',
  'logs',
  'scalers',
  'windows',
  'breakers',
  'pools',
  'retryBudgets',
  'shedders',
  'processes',
  'buffers',
  'flows',
  'owners',
  'boundaries',
]);

/** The number of the group of each flow, component and primitive. Regions and passages belong to no group. */
export type IndependentGroups = ReadonlyMap<StateKey, number>;

export function flowKey(name: string): StateKey {
  return `flow ${name}`;
}

/** Flows that share a component, a primitive or a dataset are in one group. A design with anything that is not supported has no groups. */
export function independentGroups(design: Architecture, network: Network): IndependentGroups {
  if (!isSupported(design, network)) return new Map();
  const components = design.components.filter((each) => !isKind(each, 'region'));
  const ids = new Set(components.map(({ id }) => id));
  const idsIn = (value: unknown): string[] => wordsIn(value).filter((word) => ids.has(word));
  const named = new Map(components.map((each) => [each.id, idsIn([Object.values(each.properties), each.parent, each.container])]));
  const passages = passagesOf(design, network, (id) => named.get(id) ?? []);
  const neutral = new Set([
    ...passages,
    ...(['stations', 'limiters'] as const).flatMap((list) =>
      network[list].flatMap(({ owner }, index) => (passages.has(owner) ? `${list} ${index}` : [])),
    ),
  ]);
  const links = [
    ...design.flows.map((flow, index) => [
      flowKey(flow.name),
      ...stateUsedBy(network, network.flows[index] ?? {}),
      ...idsIn([flow.origin, Object.values(flow.properties), callsIn(flow).map(({ from, to, options }) => [from, to, options])]),
    ]),
    ...controllersOf(network).map((each) => [...stateUsedBy(network, each)]),
    ...(['stations', 'stores', 'replicaSets', 'logs'] as const).flatMap((list) =>
      (network[list] ?? []).map((each, index) => [`${list} ${index}`, ...stateUsedBy(network, each)]),
    ),
    ...[...named].map(([id, others]) => [id, ...others]),
  ];
  return connected(links.map((keys) => keys.filter((key) => !neutral.has(key))));
}

function isSupported(design: Architecture, network: Network): boolean {
  const composites = new Set(design.components.map(({ parent }) => parent));
  const isLocal = (component: Component): boolean =>
    composites.has(component.id) ||
    FAMILIES.includes(kindNamed(design, component.kind)?.family ?? '') ||
    KINDS.some((kind) => isKind(component, kind));
  return (
    design.components.every(isLocal) &&
    Object.keys(network).every((field) => NETWORK_FIELDS.has(field)) &&
    socketsOf(design).size === 0 &&
    pushesIn(design).length === 0
  );
}

/** The texts in a value, and the keys of its records. */
function wordsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return (Array.isArray(value) ? value : Object.entries(value)).flatMap(wordsIn);
}

/** Numbers the connected components of a graph, in which the keys of each link are neighbours. */
function connected(links: readonly (readonly StateKey[])[]): IndependentGroups {
  const linksAt = new Map<StateKey, (readonly StateKey[])[]>(links.flat().map((key) => [key, []]));
  for (const link of links) for (const key of link) linksAt.get(key)?.push(link);
  const groups = new Map<StateKey, number>();
  for (const [group, first] of links.entries()) {
    const reached = new Set([first]);
    for (const link of reached)
      for (const key of link) {
        if (groups.has(key)) continue;
        groups.set(key, group);
        for (const next of linksAt.get(key) ?? []) reached.add(next);
      }
  }
  return groups;
}
