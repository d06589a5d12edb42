import type { DiagramGraph } from '../graph/graph.js';
import type { End, Piece } from './levels.js';

/** Minimum number of edges of one mode that share an end at a card. Fewer edges are as easy to follow separately, and cross less. */
const MIN_BUNDLED = 8;
/** A level with this many edges, and this many per node, is dense: separate lines cannot be followed there, so all are bundled. */
const DENSE = { edges: 30, perNode: 1.6 } as const;

/** A shared end of several edges: they leave or reach the card as one line that branches. */
export interface Trunk {
  readonly node: number;
  /** Name that is unique at its card and stable between versions of the graph. */
  readonly name: string;
}

/**
 * Finds the shared ends in one level. An edge shares at most one of its ends: where two trunks meet, the edges cannot be told apart. An
 * edge with a text label is never bundled.
 *
 * @param isFree - True for a card whose edges can end anywhere on its sides; false for an open place.
 * @param hasWords - True when the layout reserves room for a label on the part of an edge.
 */
export function trunksOf(
  { edges }: DiagramGraph,
  pieces: readonly Piece[],
  isFree: (node: number) => boolean,
  hasWords: (piece: Piece) => boolean,
): ReadonlyMap<End, Trunk> {
  const trunks = new Map<End, Trunk>();
  const nodes = new Set(pieces.flatMap(({ from, to }) => [from.node, to.node]));
  const minimum = pieces.length >= Math.max(DENSE.edges, DENSE.perNode * nodes.size) ? 2 : MIN_BUNDLED;
  for (const end of ['from', 'to'] as const) {
    const groups = new Map<string, { readonly trunk: Trunk; readonly ends: End[] }>();
    for (const piece of pieces) {
      const { node, gate } = piece[end];
      if (gate || !isFree(node) || piece.from.node === piece.to.node || trunks.has(piece.from) || hasWords(piece)) continue;
      const name = `${end} ${edges[piece.edge]?.mode ?? ''}`;
      const key = `${node} ${name}`;
      const { trunk, ends } = groups.get(key) ?? { trunk: { node, name }, ends: [] };
      ends.push(piece[end]);
      groups.set(key, { trunk, ends });
    }
    for (const { trunk, ends } of groups.values()) if (ends.length >= minimum) for (const each of ends) trunks.set(each, trunk);
  }
  return trunks;
}
