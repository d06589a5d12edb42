import type { DiagramEdge, DiagramGraph } from '../graph/graph.js';
import type { LaidOut } from './geometry.js';

/**
 * Finds the neighbour of a card that an edit has added without edges: the card before it in the source, which is the selection for a card
 * that was added in the diagram. The card keeps its neighbour until it has an edge.
 */
export function neighboursOf({ nodes, edges }: DiagramGraph, previous: LaidOut | undefined): ReadonlyMap<string, string> {
  if (!previous) return new Map();
  const connected = new Set(edges.flatMap(({ from, to }) => [from, to]));
  const known = new Set(previous.graph.nodes.map(({ id }) => id));
  const pairs = [...(previous.geometry.neighbours ?? [])];
  const [added, another] = nodes.filter(({ id }) => !known.has(id));
  if (added && !another && !added.container) {
    const before = nodes.slice(0, nodes.indexOf(added)).findLast(({ parent, container }) => parent === added.parent && !container);
    if (before) pairs.push([added.id, before.id]);
  }
  const ids = new Set(nodes.map(({ id }) => id));
  // Cards without edges are in source order anyway, so they need no neighbours among each other.
  const isPacked = previous.geometry.cells !== undefined;
  return new Map(pairs.filter(([card, other]) => ids.has(card) && !connected.has(card) && (isPacked ? ids : connected).has(other)));
}

/** Adds an edge to each card from its neighbour, after the real edges. It puts the card where a call from the neighbour will put it. */
export function withNeighbourEdges(graph: DiagramGraph, neighbours: ReadonlyMap<string, string>): DiagramGraph {
  const plain = { mode: 'reference', label: null, flows: [], rate: null, errors: null } as const;
  const added = [...neighbours].map(([to, from]): DiagramEdge => ({ ...plain, id: JSON.stringify([from, to]), from, to }));
  return added.length === 0 ? graph : { ...graph, edges: [...graph.edges, ...added] };
}
