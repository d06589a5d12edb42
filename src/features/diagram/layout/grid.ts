import type { Box, Geometry, Point, Route } from './geometry.js';
import type { DiagramGraph } from '../graph/graph.js';
import { cardSize, type Size } from './sizes.js';

/** Width of the lanes between the cards. */
const GAP = { x: 24, y: 36 } as const;
/** From this number of nodes and of edges per node, layers are several times as large as a grid, and their lines cannot be followed. */
const DENSE = { nodes: 24, edgesPerNode: 2 } as const;

/** True for an overview of many collapsed places that call each other densely. */
export function isDenseOverview({ nodes, edges, direction }: DiagramGraph): boolean {
  const collapsed = nodes.filter(({ contents }) => contents !== undefined).length;
  const isFlat = nodes.every(({ container }) => !container);
  const isDense = nodes.length >= DENSE.nodes && edges.length >= DENSE.edgesPerNode * nodes.length;
  return direction === 'auto' && isFlat && isDense && 2 * collapsed > nodes.length;
}

/**
 * Puts the cards of a flat graph into a grid in the shape of the frame, in source order. Edges share the lanes between the cards, so an
 * edge can be followed only while it is highlighted.
 */
export function gridOf({ nodes, edges }: DiagramGraph, frame: Size): Geometry {
  const sizes = nodes.map(cardSize);
  const card = { width: Math.max(...sizes.map(({ width }) => width)), height: Math.max(...sizes.map(({ height }) => height)) };
  const cell = { width: card.width + GAP.x, height: card.height + GAP.y };
  const columns = Math.max(1, Math.round(Math.sqrt((nodes.length * cell.height * frame.width) / (cell.width * frame.height))));
  const boxes = nodes.map((_, index): Box => ({
    x: GAP.x / 2 + (index % columns) * cell.width,
    y: GAP.y / 2 + Math.floor(index / columns) * cell.height,
    ...card,
  }));
  const boxOf = new Map(nodes.map(({ id }, index) => [id, boxes[index]]));
  return {
    width: columns * cell.width,
    height: Math.ceil(nodes.length / columns) * cell.height,
    nodes: boxes,
    edges: edges.map(({ from, to }) => routeInLanes(boxOf.get(from), boxOf.get(to))),
    sharesLanes: true,
  };
}

/** Route from the bottom of one card to the top of another. */
function routeInLanes(from: Box | undefined, to: Box | undefined): Route {
  if (!from || !to) return { points: [], label: null };
  const start = { x: from.x + from.width / 3, y: from.y + from.height };
  const end = { x: to.x + (2 * to.width) / 3, y: to.y };
  const [below, above] = [start.y + GAP.y / 2, end.y - GAP.y / 2];
  const lane = to.x > from.x ? to.x - GAP.x / 2 : to.x + to.width + GAP.x / 2;
  const between: Point[] = below === above ? [] : [below, above].map((y) => ({ x: lane, y }));
  return { points: [start, { x: start.x, y: below }, ...between, { x: end.x, y: above }, end], label: null };
}
