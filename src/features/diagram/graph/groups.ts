import { communitiesOf } from './communities.js';
import type { DiagramGraph, DiagramNode } from './graph.js';
import { commonStart, groupNamer, wordsOf } from './group-names.js';
import { holdsData } from './summary.js';
import { neighboursOf, twinsIn, type Neighbours } from './twins.js';

/** Kind of the places that the diagram adds. They are not in the source. */
const GROUP = 'group';
/** Start of a group's id. No component has a colon in its id. */
const PREFIX = 'group:';
/** A diagram is crowded when its components plus half of its edges are more than this. It is not readable in a panel beside an editor. */
const MAX_LOAD = 50;
/** Places with more components than this are grouped in a crowded diagram, and at the user's request. */
const MAX_UNGROUPED = { crowded: 20, requested: 5 } as const;
/** Groups by name are divided when they have more members than this, and groups by calls are added while more cards are left. */
const MAX_CARDS = 24;
/** Names are a useful grouping when they leave at most this share of the cards. */
const MAX_NAMED_SHARE = 0.7;
/**
 * Entries and shared stores of a place that keep their cards, and the factor by which the stores may multiply many cards. With more
 * entries, each is the front of its own group.
 */
const MAX_APART = { entries: 4, stores: 8, growth: 1.25 } as const;

export type Grouping = 'name' | 'calls' | 'name and calls';

export interface Grouped {
  readonly graph: DiagramGraph;
  /** Criterion of the groups; null without groups. */
  readonly by: Grouping | null;
}

interface Group {
  readonly name: string;
  /** Tells the group from the others of its place. */
  readonly key: string;
  readonly members: readonly DiagramNode[];
  readonly by: 'name' | 'calls';
}

export function isGroup(id: string): boolean {
  return id.startsWith(PREFIX);
}

/**
 * Puts the components of large places into groups: those with the same first word in their names, those with the same neighbours, and
 * those that call each other. A design with systems has its own groups, so it gets others only on request.
 *
 * @param isRequested - Also groups a diagram that is not crowded.
 */
export function withGroups(graph: DiagramGraph, isRequested = false): Grouped {
  const isCrowded = graph.nodes.length + graph.edges.length / 2 > MAX_LOAD && !graph.nodes.some(({ system }) => system);
  const grouped = isCrowded ? groupedAbove(graph, MAX_UNGROUPED.crowded) : { graph, by: null };
  return grouped.by === null && isRequested ? groupedAbove(graph, MAX_UNGROUPED.requested) : grouped;
}

function groupedAbove(graph: DiagramGraph, limit: number): Grouped {
  const levels = new Map<string | null, DiagramNode[]>();
  const inSystems = new Set<string | null>();
  for (const node of graph.nodes) {
    if (node.system || inSystems.has(node.parent)) inSystems.add(node.id);
    else if (!node.container) push(levels, node.parent, node);
  }
  const groups = [...levels.values()].flatMap((cards) => (cards.length > limit ? groupsOf(graph, cards) : []));
  if (groups.length === 0) return { graph, by: null };

  const places = new Map<string, DiagramNode>();
  for (const group of groups) {
    const place = placeOf(group);
    for (const { id } of group.members) places.set(id, place);
  }
  // A place comes before its contents.
  const nodes = new Set<DiagramNode>();
  for (const node of graph.nodes) {
    const place = places.get(node.id);
    if (place) nodes.add(place);
    nodes.add(place ? { ...node, parent: place.id } : node);
  }
  const [first = 'name', second] = new Set(groups.map(({ by }) => by));
  return { graph: { ...graph, nodes: [...nodes] }, by: second ? 'name and calls' : first };
}

/** Groups the cards of one place, except for users, external services, a few entries and the most widely shared stores. */
function groupsOf(graph: DiagramGraph, cards: readonly DiagramNode[]): Group[] {
  const neighbours = neighboursOf(graph);
  const users = new Set(graph.nodes.flatMap(({ id, icon }) => (icon === 'users' ? id : [])));
  const entries = cards.filter(({ id }) => [...(neighbours.get(id)?.callers ?? [])].some((caller) => users.has(caller)));
  const groupsWithout = (stores: readonly DiagramNode[]): Group[] => {
    const apart = new Set([...(entries.length <= MAX_APART.entries ? entries : []), ...stores]);
    const candidates = cards.filter((node) => !users.has(node.id) && node.family !== 'external' && !apart.has(node));
    return divide(graph, cards, candidates, neighbours);
  };
  let [stores, groups]: [DiagramNode[], Group[]] = [[], groupsWithout([])];
  const maxCards = Math.max(MAX_CARDS, MAX_APART.growth * cardsAfter(cards, groups));
  // A shared store holds unrelated components together, so the rest is grouped again without it.
  while (stores.length < MAX_APART.stores) {
    const [shared] = sharedStores(groups, neighbours);
    const next = shared && groupsWithout([...stores, shared]);
    if (!shared || !next || cardsAfter(cards, next) > maxCards) break;
    [stores, groups] = [[...stores, shared], next];
  }
  return groups;
}

function cardsAfter(cards: readonly DiagramNode[], groups: readonly Group[]): number {
  return groups.reduce((count, { members }) => count - members.length + 1, cards.length);
}

/** The stores and queues in groups that several groups use, the most widely used first. One with the name of its group may have one guest. */
function sharedStores(groups: readonly Group[], neighbours: Neighbours): DiagramNode[] {
  const homes = new Map(groups.flatMap((group) => group.members.map(({ id }) => [id, group] as const)));
  return groups
    .flatMap(({ members, by }) =>
      members.filter(holdsData).flatMap((store) => {
        const { callers = [], callees = [] } = neighbours.get(store.id) ?? {};
        const spread = new Set([...callers, ...callees].map((id) => homes.get(id) ?? id)).size;
        return spread > (by === 'name' ? 2 : 1) ? [{ store, spread }] : [];
      }),
    )
    .sort((a, b) => b.spread - a.spread)
    .map(({ store }) => store);
}

function divide(graph: DiagramGraph, cards: readonly DiagramNode[], candidates: readonly DiagramNode[], neighbours: Neighbours): Group[] {
  const cardsLeft = (groups: readonly Group[]): number => cardsAfter(cards, groups);
  const outside = (groups: readonly Group[]): DiagramNode[] => {
    const taken = new Set(groups.flatMap(({ members }) => members));
    return candidates.filter((node) => !taken.has(node));
  };
  const nameOf = groupNamer(graph, cards);
  const similar = (members: readonly DiagramNode[]): Group => ({ ...nameOf(members, 'and similar'), members, by: 'calls' });
  // Names would divide these programs into groups that all have the same edges.
  const mixed = twinsIn(candidates, neighbours)
    .filter((members) => members.length <= 2 * MAX_CARDS && commonStart(members) === '')
    .map(similar);
  const byPrefix = groupsByName(outside(mixed), 0, Math.min(MAX_CARDS, 0.6 * cards.length));
  const named = cardsLeft([...mixed, ...byPrefix]) <= MAX_NAMED_SHARE * cardsLeft(mixed) ? byPrefix : [];
  if (named.length > 0 && cardsLeft(named) <= MAX_CARDS && mixed.length === 0) return named;

  const found = [...named, ...twinsIn(outside(named), neighbours).map(similar)];
  const rest = outside(found);
  const indices = new Map(rest.map(({ id }, index) => [id, index]));
  const links = graph.edges.flatMap(({ from, to }): [number, number][] => {
    const [a, b] = [indices.get(from), indices.get(to)];
    return a === undefined || b === undefined || a === b ? [] : [[a, b]];
  });
  const called = communitiesOf(rest.length, links, Math.max(5, Math.ceil(rest.length / 15))).flatMap((community): Group[] => {
    const members = community.flatMap((index) => rest[index] ?? []);
    return members.length > 1 ? [{ ...nameOf(members), members, by: 'calls' }] : [];
  });
  return [...found, ...called];
}

/** Groups components by a word of their names. A group that would be too large is divided by the next word. */
function groupsByName(nodes: readonly DiagramNode[], position: number, maxSize: number): Group[] {
  const byPrefix = new Map<string, DiagramNode[]>();
  for (const node of nodes) {
    const words = wordsOf(node.name);
    if (words.length > position) push(byPrefix, words.slice(0, position + 1).join('_'), node);
  }
  return [...byPrefix].flatMap(([name, members]): Group[] => {
    if (members.length > maxSize) return groupsByName(members, position + 1, maxSize);
    return members.length > 1 ? [{ name: commonStart(members), key: name, members, by: 'name' }] : [];
  });
}

function placeOf({ name, key, members, by }: Group): DiagramNode {
  const parent = members[0]?.parent ?? null;
  return {
    id: `${PREFIX}${by}:${parent ?? ''}:${key}`,
    kind: GROUP,
    family: 'place',
    icon: 'system',
    name,
    title: null,
    parent,
    container: true,
    machines: null,
    badges: [],
    heat: null,
    measured: { utilisation: null, latency: null, errors: null, cost: null },
    problem: null,
    description: `${name}, group by ${by}`,
  };
}

function push<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
