import type { Direction } from './graph/graph.js';
import { centre, type LaidOut, type Point } from './layout/geometry.js';

/**
 * Finds the node that an arrow key selects next. A node connected by an edge comes first, then the nearest node in that direction. Returns
 * null when no node lies in that direction. Nodes are given by their index in the graph.
 */
export function nodeBeside({ graph, geometry }: LaidOut, from: number, direction: Direction): number | null {
  const indices = new Map(graph.nodes.map((node, index) => [node.id, index]));
  const id = graph.nodes[from]?.id;
  const connected = new Set<number>();
  for (const edge of graph.edges) {
    const other = edge.from === id ? edge.to : edge.to === id ? edge.from : null;
    const index = other === null ? undefined : indices.get(other);
    if (index !== undefined && index !== from) connected.add(index);
  }
  const points = graph.nodes.map((node, index): Point => {
    const box = geometry.nodes[index] ?? { x: 0, y: 0, width: 0, height: 0 };
    // A place is represented by the position of its name.
    return node.container ? { x: box.x + 60, y: box.y + 24 } : centre(box);
  });
  return nearest(points, from, direction, connected) ?? nearest(points, from, direction, points.keys());
}

/** Finds the nearest point in a direction. Sideways distance counts twice. */
function nearest(points: readonly Point[], from: number, direction: Direction, candidates: Iterable<number>): number | null {
  const start = points[from];
  if (!start) return null;
  let best: number | null = null;
  let shortest = Infinity;
  for (const candidate of candidates) {
    const point = points[candidate];
    if (!point || candidate === from) continue;
    const [dx, dy] = [point.x - start.x, point.y - start.y];
    const [along, across] =
      direction === 'right' ? [dx, dy] : direction === 'left' ? [-dx, dy] : direction === 'down' ? [dy, dx] : [-dy, dx];
    const distance = along + 2 * Math.abs(across);
    // The point must lie within 63 degrees of the direction.
    if (along <= 1 || Math.abs(across) > 2 * along || distance >= shortest) continue;
    shortest = distance;
    best = candidate;
  }
  return best;
}
