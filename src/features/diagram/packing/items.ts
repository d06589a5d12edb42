import { isStore, type DiagramGraph, type DiagramNode } from '../graph/graph.js';
import { levelsOf } from '../layout/levels.js';
import { tiersOf } from '../layout/tiers.js';
import { cardSize, edgeLabel, placeSize, type Size } from '../layout/sizes.js';

/** A rectangle of cells, by its first and last column and row. */
export interface Span {
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/** A card in its cell, or a place around the cells of its contents. An empty place counts as a card. */
export interface Item extends Span {
  readonly id: string;
  readonly node: DiagramNode;
  /** Size of a card, or the minimum size of a place. */
  readonly size: Size;
  readonly parent: Item | null;
  readonly children: Item[];
  /** The links whose length depends on the cell of this card. */
  readonly links: Link[];
  /** True for users, where the requests start. */
  readonly isSource: boolean;
  /** Position of a card along the calls, from 0 for users to 1 for stores, external services and unconnected cards. */
  readonly tier: number;
  /** True for a store or an external service that calls nothing. */
  readonly isLast: boolean;
  /** The role of the region around the item. */
  readonly role: DiagramNode['role'];
}

/** An edge between two items. */
export interface Link {
  readonly from: Item;
  readonly to: Item;
  /** The ends as cards: the first card of a place stands for the place. */
  readonly cards: readonly [from: Item, to: Item];
  readonly isCall: boolean;
  readonly hasWords: boolean;
  /** Links of one net share an end, and are drawn as one line that branches. */
  readonly net: Net;
}

export interface Net {
  readonly root: 'from' | 'to';
  /** Number of links. */
  readonly size: number;
}

/** A graph as items, in the order of its nodes and edges. */
export interface Items {
  readonly all: readonly Item[];
  readonly cards: readonly Item[];
  /** Inner places come before the places around them. */
  readonly places: readonly Item[];
  readonly outermost: readonly Item[];
  readonly links: readonly Link[];
}

/** Minimum number of edges of one mode that form a net at their common end. */
const MIN_NET = 2;

/** Returns null for a graph with an edge that cannot be routed between cells: a loop, or an edge between a place and its contents. */
export function itemsOf(graph: DiagramGraph): Items | null {
  const { parents, siblings } = levelsOf(graph);
  if (siblings.some((ends) => ends === null || ends.from === ends.to)) return null;
  const all: Item[] = [];
  const tiers = tiersOf(graph);
  graph.nodes.forEach((node, index) => {
    const parent = all[parents[index] ?? -1] ?? null;
    const size = node.container ? placeSize(node, false) : cardSize(node);
    const cell = { left: 0, right: 0, top: 0, bottom: 0 };
    const tier = tiers[index] ?? 1;
    const isLast = tier === 1 && (isStore(node) || node.family === 'external');
    const item: Item = {
      node,
      tier,
      isLast,
      role: node.role ?? parent?.role,
      id: node.id,
      size,
      parent,
      children: [],
      links: [],
      isSource: node.icon === 'users',
      ...cell,
    };
    parent?.children.push(item);
    all.push(item);
  });
  const byId = new Map(all.map((item) => [item.id, item]));
  const nets = netsOf(graph);
  const links = graph.edges.flatMap((edge, index): Link[] => {
    const [from, to, net = { root: 'from', size: 1 }] = [byId.get(edge.from), byId.get(edge.to), nets.get(index)];
    if (!from || !to) return [];
    const isCall = edge.mode === 'sync' || edge.mode === 'async';
    return [{ from, to, cards: [firstCard(from), firstCard(to)], isCall, hasWords: Boolean(edgeLabel(edge)), net }];
  });
  for (const link of links) for (const card of link.cards) card.links.push(link);
  return {
    all,
    cards: all.filter(({ children }) => children.length === 0),
    places: all.filter(({ children }) => children.length > 0).reverse(),
    outermost: all.filter(({ parent }) => parent === null),
    links,
  };
}

function firstCard(item: Item): Item {
  return item.children[0] ? firstCard(item.children[0]) : item;
}

/** Net of each bundled edge, largest nets first. An edge is in one net only: where two nets meet, their edges cannot be told apart. */
function netsOf({ edges }: DiagramGraph): ReadonlyMap<number, Net> {
  const candidates = new Map<string, { readonly root: Net['root']; readonly members: number[] }>();
  for (const root of ['from', 'to'] as const) {
    edges.forEach((edge, index) => {
      // A label needs a line of its own.
      if (edgeLabel(edge)) return;
      const key = JSON.stringify([root, edge[root], edge.mode]);
      const candidate = candidates.get(key) ?? { root, members: [] };
      candidate.members.push(index);
      candidates.set(key, candidate);
    });
  }
  const nets = new Map<number, Net>();
  for (const { root, members } of [...candidates.values()].sort((a, b) => b.members.length - a.members.length)) {
    const free = members.filter((index) => !nets.has(index));
    const net = { root, size: free.length };
    if (free.length >= MIN_NET) for (const index of free) nets.set(index, net);
  }
  return nets;
}

export function putAt(card: Span, column: number, row: number): void {
  card.left = card.right = column;
  card.top = card.bottom = row;
}

/** Sets the span of each place to the cells of its contents. */
export function fitPlaces({ places }: Items): void {
  for (const place of places) {
    place.left = place.top = Infinity;
    place.right = place.bottom = -Infinity;
    for (const { left, right, top, bottom } of place.children) {
      if (left < place.left) place.left = left;
      if (right > place.right) place.right = right;
      if (top < place.top) place.top = top;
      if (bottom > place.bottom) place.bottom = bottom;
    }
  }
}

/** Number of cells of places that their siblings also occupy. A valid placement has none. */
export function intrusions(items: Items): number {
  fitPlaces(items);
  let cells = 0;
  for (const place of items.places) {
    for (const other of place.parent?.children ?? items.outermost) {
      const columns = Math.min(place.right, other.right) - Math.max(place.left, other.left) + 1;
      const rows = Math.min(place.bottom, other.bottom) - Math.max(place.top, other.top) + 1;
      if (other !== place && columns > 0 && rows > 0) cells += columns * rows;
    }
  }
  return cells;
}

export interface Shape {
  readonly columns: number;
  readonly rows: number;
}

/** Removes the empty columns and rows, and returns the numbers of the others. */
export function compact(items: Items): Shape {
  const used = (side: 'left' | 'top'): number[] => [...new Set(items.cards.map((card) => card[side]))].sort((a, b) => a - b);
  const [columns, rows] = [used('left'), used('top')];
  for (const card of items.cards) putAt(card, columns.indexOf(card.left), rows.indexOf(card.top));
  fitPlaces(items);
  return { columns: columns.length, rows: rows.length };
}
