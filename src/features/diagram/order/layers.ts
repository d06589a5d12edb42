import type { DiagramGraph } from '../graph/graph.js';
import { OUTERMOST, type End, type Levels, type Piece } from '../layout/levels.js';

/** An item with a position in a layer: a component, a place, a gate in the border of a place, or an edge that passes through the layer. */
export interface Item {
  /** Stable hash of the item's name: equal for the same item in another version of the graph. */
  readonly hash: number;
  /** Layers inside a place with contents; otherwise null. */
  readonly inside: Level | null;
  readonly before: Link[];
  readonly after: Link[];
  /** Link that continues the edge of a gate outside the border. Null for other items, and for an edge that ends at the border. */
  outside: Link | null;
  /** Position in the layer, from 0. */
  position: number;
}

/** Part of an edge between two adjacent layers. At a place it ends either at a gate or anywhere on the side. */
export interface Link {
  readonly from: Item;
  readonly fromGate: Item | null;
  readonly to: Item;
  readonly toGate: Item | null;
}

/**
 * Contents of one place, divided into layers across the direction of the calls. The first layer holds the gates of entering edges, the last
 * layer those of leaving edges.
 */
export interface Level {
  readonly place: number;
  layers: Item[][];
  readonly links: readonly Link[][];
}

/** Nested layers of a graph. */
export interface Layers {
  /** Levels from the innermost to the outermost. */
  readonly levels: readonly Level[];
  readonly items: ReadonlyMap<number, Item>;
  gate(place: number, edge: number): Item | undefined;
}

/** Divides every level into layers. No part of an edge may point against the direction of the calls. */
export function layersOf(graph: DiagramGraph, levels: Levels): Layers {
  const built = new Map<number, Level>();
  const items = new Map<number, Item>();
  const gates = new Map<number, ReadonlyMap<number, Item>>();
  for (let place = graph.nodes.length - 1; place >= OUTERMOST; place--) if (levels.children.has(place)) built.set(place, levelOf(place));
  return { levels: [...built.values()], items, gate: (place, edge) => gates.get(place)?.get(edge) };

  function levelOf(place: number): Level {
    const children = levels.children.get(place) ?? [];
    const pieces = levels.pieces.get(place) ?? [];
    const placeGates = levels.gates.get(place) ?? [];
    const ranks = ranksOf(children, pieces);
    const last = Math.max(0, ...ranks.values()) + 1;
    const layers: Item[][] = Array.from({ length: last + 1 }, () => []);
    const links: Link[][] = Array.from({ length: last }, () => []);
    const add = (layer: number, name: string, inside: Level | null = null): Item => {
      const item = { hash: hashOf(name), inside, before: [], after: [], outside: null, position: layers[layer]?.length ?? 0 };
      layers[layer]?.push(item);
      return item;
    };

    const borderGates = new Map(
      placeGates.map(({ edge, way }) => [edge, add(way === 'in' ? 0 : last, `gate ${graph.edges[edge]?.id ?? ''}`)]),
    );
    gates.set(place, borderGates);
    for (const child of children) items.set(child, add(ranks.get(child) ?? 1, graph.nodes[child]?.id ?? '', built.get(child)));
    const ways = new Map(placeGates.map(({ edge, way }) => [edge, way]));
    const rankOf = ({ node }: End, edge: number): number => ranks.get(node) ?? (ways.get(edge) === 'in' ? 0 : last);
    const itemOf = ({ node }: End, edge: number): Item | undefined => (node === place ? borderGates.get(edge) : items.get(node));
    const gateOf = ({ node, gate }: End, edge: number): Item | null =>
      gate && node !== place ? (gates.get(node)?.get(edge) ?? null) : null;

    for (const { edge, from, to } of pieces) {
      const end = rankOf(to, edge);
      const [start, target] = [itemOf(from, edge), itemOf(to, edge)];
      if (!start || !target) continue;
      let current = { item: start, gate: gateOf(from, edge) };
      for (let rank = rankOf(from, edge); rank < end; rank++) {
        const arrives = rank + 1 === end;
        const next = arrives
          ? { item: target, gate: gateOf(to, edge) }
          : { item: add(rank + 1, `${rank} ${graph.edges[edge]?.id ?? ''}`), gate: null };
        const link: Link = { from: current.item, fromGate: current.gate, to: next.item, toGate: next.gate };
        links[rank]?.push(link);
        current.item.after.push(link);
        next.item.before.push(link);
        if (current.gate) current.gate.outside = link;
        if (next.gate) next.gate.outside = link;
        current = next;
      }
    }
    return { place, layers, links };
  }
}

/** Assigns a layer to each node of a level, from 1. A node comes after all its predecessors and as close to its successors as possible. */
function ranksOf(children: readonly number[], pieces: readonly Piece[]): ReadonlyMap<number, number> {
  const ranks = new Map(children.map((child) => [child, 1]));
  const successors = new Map<number, number[]>(children.map((child) => [child, []]));
  const incoming = new Map<number, number>();
  for (const { from, to } of pieces) {
    if (from.node === to.node || !ranks.has(from.node) || !ranks.has(to.node)) continue;
    successors.get(from.node)?.push(to.node);
    incoming.set(to.node, (incoming.get(to.node) ?? 0) + 1);
  }
  const remaining = new Map(incoming);
  const ready = children.filter((child) => !incoming.has(child));
  for (const child of ready) {
    for (const next of successors.get(child) ?? []) {
      ranks.set(next, Math.max(ranks.get(next) ?? 1, (ranks.get(child) ?? 1) + 1));
      const left = (remaining.get(next) ?? 0) - 1;
      remaining.set(next, left);
      if (left === 0) ready.push(next);
    }
  }
  for (const child of ready.reverse()) {
    const successorsOfChild = successors.get(child) ?? [];
    if (successorsOfChild.length > (incoming.get(child) ?? 0))
      ranks.set(child, Math.min(...successorsOfChild.map((next) => ranks.get(next) ?? 1)) - 1);
  }
  return ranks;
}

/** FNV-1a hash of a text (http://www.isthe.com/chongo/tech/comp/fnv/). */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
