import { isDeepEqual } from '../../../base/deep-equal.js';
import type { DiagramGraph } from '../graph/graph.js';
import type { Point } from './geometry.js';
import type { Level, LevelContext } from './level.js';
import type { End, Levels, Piece } from './levels.js';
import { edgeLabel } from './sizes.js';

/** Gives a place the finished layout of its counterpart in an equal region. Null when it has a node or an edge that the other lacks. */
export function copiedLevel({ edges }: DiagramGraph, levels: Levels, place: number, { peers, sizes, done }: LevelContext): Level | null {
  const modelOf = (node: number): number => peers.models.get(node) ?? node;
  const model = done.get(modelOf(place));
  if (!model || (sizes[place]?.width ?? 0) > model.width) return null;
  const nodes = new Map<number, Point>();
  for (const node of levels.children.get(place) ?? []) {
    const position = model.nodes.get(modelOf(node));
    if (!position || !isDeepEqual(sizes[node], sizes[modelOf(node)])) return null;
    nodes.set(node, position);
  }
  const keyOf = ({ edge: index, from, to, labelled }: Piece, level: number): string => {
    const edge = edges[index];
    const endOf = ({ node, gate }: End): unknown => [modelOf(node), gate && node !== level && done.get(node)?.gates.get(index)];
    return JSON.stringify([endOf(from), endOf(to), edge?.mode, labelled && edge && edgeLabel(edge)]);
  };
  const unused = new Map<string, Level['pieces'][number][]>();
  for (const each of model.pieces) {
    const key = keyOf(each.piece, modelOf(place));
    unused.set(key, [...(unused.get(key) ?? []), each]);
  }
  const gates = new Map<number, Point>();
  const pieces: Level['pieces'][number][] = [];
  for (const piece of levels.pieces.get(place) ?? []) {
    const original = unused.get(keyOf(piece, place))?.shift();
    if (!original) return null;
    const gate = model.gates.get(original.piece.edge);
    if (gate) gates.set(piece.edge, gate);
    pieces.push({ piece, route: original.route });
  }
  return { width: model.width, height: model.height, nodes, gates, pieces };
}
