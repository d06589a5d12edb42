// Finds faults in a layout and describes them.
import { overlap } from '../../../src/features/diagram/layout/geometry.js';
import type { Box, LaidOut, Point } from '../../../src/features/diagram/index.js';
import { sure } from './random.js';

export const boxes = ({ graph, geometry }: LaidOut): Map<string, Box> =>
  new Map(graph.nodes.map((node, i) => [node.id, sure(geometry.nodes[i])]));
const inside = (inner: Box, outer: Box): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height;

/** Lists overlapping siblings and nodes outside their place. */
export function misplaced(laidOut: LaidOut): string[] {
  const all = boxes(laidOut);
  const faults: string[] = [];
  const { nodes } = laidOut.graph;
  const children = Map.groupBy(nodes, ({ parent }) => parent);
  for (const node of nodes) {
    const siblings = sure(children.get(node.parent));
    const box = sure(all.get(node.id));
    const place = node.parent === null ? undefined : all.get(node.parent);
    if (place && !inside(box, place)) faults.push(`${node.id} is not inside ${node.parent ?? ''}`);
    for (const other of siblings.slice(siblings.indexOf(node) + 1)) {
      if (overlap(box, sure(all.get(other.id)))) faults.push(`${node.id} overlaps ${other.id}`);
    }
  }
  return faults;
}

/** Lists edges that run through the card of another component, and labels that cover cards. */
export function crossing(laidOut: LaidOut): string[] {
  const all = boxes(laidOut);
  const cards = laidOut.graph.nodes.filter((node) => !node.container);
  const faults: string[] = [];
  laidOut.geometry.edges.forEach(({ points, label }, i) => {
    const edge = laidOut.graph.edges[i];
    if (!edge) return;
    for (const card of cards) {
      const box = sure(all.get(card.id));
      if (label && overlap(label, box)) faults.push(`the label of ${edge.id} covers ${card.id}`);
      if (card.id === edge.from || card.id === edge.to) continue;
      points.forEach((point, j) => {
        const next = points[j + 1];
        if (next && overlap(around(point, next), box)) faults.push(`${edge.id} runs through ${card.id}`);
      });
    }
  });
  return faults;
}

const around = (a: Point, b: Point): Box => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
});

/** Lists edges that do not start and end at the borders of their nodes, and edges that are neither horizontal nor vertical. */
export function crooked({ graph, geometry }: LaidOut, all: Map<string, Box>): string[] {
  const on = ({ x, y }: Point, box: Box): boolean => {
    const near = (a: number, b: number): boolean => Math.abs(a - b) < 1;
    const within = x >= box.x - 1 && x <= box.x + box.width + 1 && y >= box.y - 1 && y <= box.y + box.height + 1;
    return within && (near(x, box.x) || near(x, box.x + box.width) || near(y, box.y) || near(y, box.y + box.height));
  };
  return graph.edges.flatMap((edge, i) => {
    const points = geometry.edges[i]?.points ?? [];
    const [first, last] = [points[0], points.at(-1)];
    const joined = first && last && on(first, sure(all.get(edge.from))) && on(last, sure(all.get(edge.to)));
    const angled = points.some(
      (point, j) => j > 0 && Math.min(Math.abs(point.x - (points[j - 1]?.x ?? 0)), Math.abs(point.y - (points[j - 1]?.y ?? 0))) > 0.5,
    );
    return [...(joined ? [] : [`${edge.id} does not touch both ends`]), ...(angled ? [`${edge.id} has a slanted segment`] : [])];
  });
}

/** Lists the edges that lie on top of each other without a common end. */
export function confusable({ graph, geometry }: LaidOut): string[] {
  const segments = geometry.edges.flatMap(({ points }, index) =>
    points.slice(1).map((to, at) => ({ edge: sure(graph.edges[index]), from: sure(points[at]), to })),
  );
  const shared = (a: (typeof segments)[number], b: typeof a, axis: keyof Point): number =>
    Math.min(Math.max(a.from[axis], a.to[axis]), Math.max(b.from[axis], b.to[axis])) -
    Math.max(Math.min(a.from[axis], a.to[axis]), Math.min(b.from[axis], b.to[axis]));
  return segments.flatMap((a, index) =>
    segments
      .slice(index + 1)
      .filter((b) => a.edge.from !== b.edge.from && a.edge.to !== b.edge.to)
      .filter((b) => Math.min(shared(a, b, 'x'), shared(a, b, 'y')) > -1 && Math.max(shared(a, b, 'x'), shared(a, b, 'y')) > 0)
      .map((b) => `${a.edge.id} lies on ${b.edge.id}`),
  );
}
