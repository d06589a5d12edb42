import type { Box, Geometry, Point, Route } from './geometry.js';
import type { DiagramGraph } from '../graph/graph.js';
import { edgeLabel, LABEL, labelSize, PLACE, placeSize, type Size } from './sizes.js';
import { OccupiedCells } from './occupied-cells.js';

/** Distance between a label and its line, enough for an arrowhead. */
const OFFSET = 5;
/** Positions of a label on its line, preferred ones first. */
const POSITIONS = [0.5, 0.3, 0.7] as const;

/**
 * Places the labels that contain only a rate beside their lines, where they cover nothing. The layout reserves no room for them, because
 * that makes a diagram a third wider.
 */
export function withRates(graph: DiagramGraph, geometry: Geometry): Geometry {
  const occupied = new OccupiedCells();
  geometry.nodes.forEach((box, index) => {
    const node = graph.nodes[index];
    // Only the name and the border of a place are obstacles.
    if (node) for (const part of node.container ? outlineOf(box, placeSize(node).width) : [box]) occupied.add(part, null);
  });
  geometry.edges.forEach(({ points, label }, edge) => {
    if (label) occupied.add(label, null);
    for (const { box } of segmentsOf(points)) occupied.add(box, edge);
  });
  const edges = geometry.edges.map((route, index): Route => {
    const edge = graph.edges[index];
    const size = edge && edgeLabel(edge) === '' ? labelSize(edge) : null;
    const label = size && freePosition(route, size, occupied);
    if (!label) return route;
    occupied.add(label, null);
    return { ...route, label };
  });
  return { ...geometry, edges };
}

function outlineOf(box: Box, nameWidth: number): Box[] {
  const [horizontal, vertical] = [
    { ...box, height: 0 },
    { ...box, width: 0 },
  ];
  const name = { ...box, width: nameWidth, height: PLACE.header };
  return [name, horizontal, vertical, { ...horizontal, y: box.y + box.height }, { ...vertical, x: box.x + box.width }];
}

interface Segment {
  readonly from: Point;
  readonly to: Point;
  readonly box: Box;
  readonly length: number;
}

function segmentsOf(points: readonly Point[]): Segment[] {
  return points.slice(1).map((to, index) => {
    const from = points[index] ?? to;
    const width = Math.abs(to.x - from.x);
    const height = Math.abs(to.y - from.y);
    return { from, to, box: { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y), width, height }, length: width + height };
  });
}

function freePosition({ points }: Route, { width, height }: Size, occupied: OccupiedCells): Box | null {
  for (const { from, to, box, length } of segmentsOf(points).sort((a, b) => b.length - a.length)) {
    const isHorizontal = box.width > box.height;
    const needed = (isHorizontal ? width : height) + 2 * LABEL.clear;
    if (length < needed) continue;
    // The last position is for a line that enters a place.
    for (const share of [...POSITIONS, (needed / 2 + OFFSET) / length]) {
      if (length * Math.min(share, 1 - share) < needed / 2) continue;
      const middle = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
      const corners = isHorizontal
        ? [middle.y - OFFSET - height, middle.y + OFFSET].map((y) => ({ x: middle.x - width / 2, y }))
        : [middle.x + OFFSET, middle.x - OFFSET - width].map((x) => ({ x, y: middle.y - height / 2 }));
      const label = corners.map((corner) => ({ ...corner, width, height })).find((each) => occupied.isFree(withClearance(each)));
      if (label) return label;
    }
  }
  return null;
}

/** Adds the clearance around a label. */
function withClearance({ x, y, width, height }: Box): Box {
  return { x: x - LABEL.clear, y: y - LABEL.clear, width: width + 2 * LABEL.clear, height: height + 2 * LABEL.clear };
}
