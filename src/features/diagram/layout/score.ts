import { groupBy } from '../../../base/index.js';
import type { DiagramGraph } from '../graph/graph.js';
import { FRAME, zoomOf } from './fit.js';
import { countBends, countCrossings, type Geometry } from './geometry.js';

/** Bends per edge that halve the score, and the bends that a crossing counts as. */
const BENDS = { halving: 10, perCrossing: 12 } as const;
/** More equal branches than this are too broad for one layer. */
const MAX_IN_ROW = 4;

/** Rates a layout in layers: its zoom, less for bends, crossings and equal branches that do not stand in a row. */
export function scoreOf(graph: DiagramGraph, geometry: Geometry, frame = FRAME): number {
  const { edges } = geometry;
  const bends = (countBends(edges) + BENDS.perCrossing * countCrossings(edges)) / Math.max(1, BENDS.halving * edges.length);
  return zoomOf(geometry, frame) / (1 + bends + countStaggered(graph, geometry) / Math.max(1, graph.nodes.length));
}

/** Counts the cards that start equal branches in different layers. They have the same kind, the same callers and callees of the same kinds. */
function countStaggered({ nodes, edges }: DiagramGraph, { nodes: boxes, orientation }: Geometry): number {
  const isVertical = orientation?.direction === 'down' || orientation?.direction === 'up';
  const [along, length] = isVertical ? (['y', 'height'] as const) : (['x', 'width'] as const);
  const kinds = new Map(nodes.map(({ id, kind }) => [id, kind]));
  const [incoming, outgoing] = [groupBy(edges, ({ to }) => to), groupBy(edges, ({ from }) => from)];
  const starts = nodes.flatMap(({ id, kind, parent }, index) => {
    const callers = incoming.get(id)?.map(({ from }) => from);
    const callees = outgoing.get(id)?.map(({ to }) => kinds.get(to) ?? '');
    const box = boxes[index];
    return box && callers && callees ? { box, key: JSON.stringify([kind, parent, callers.sort(), callees.sort()]) } : [];
  });
  return [...groupBy(starts, ({ key }) => key).values()]
    .filter((row) => row.length <= MAX_IN_ROW && row.some(({ box }) => row.some((other) => other.box[along] > box[along] + box[length])))
    .flat().length;
}
