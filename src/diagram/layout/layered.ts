import { near, type Box, type Geometry, type LaidOut, type Orientation, type Point, type Route } from './geometry.js';
import type { DiagramGraph } from '../graph/graph.js';
import { reversedEdges } from '../order/reversed-edges.js';
import { orderOf } from '../order/order.js';
import { layoutLevel, type Elk, type Level, type LevelCache } from './level.js';
import { levelsOf, OUTERMOST, type Levels, type Piece } from './levels.js';
import { cardSize, placeSize, type Size } from './sizes.js';

/** Largest step in a line that is straightened, in pixels. */
const MAX_JOG = 12;

interface Settings {
  readonly elk: Elk;
  readonly cache: LevelCache;
  readonly frame: Size;
  readonly isTrial?: boolean;
  /** An earlier layout whose layers and order are kept. */
  readonly anchor?: LaidOut;
}

/**
 * Lays out each place as a separate flat graph, innermost first. Edges that continue outside end at gates in the border. A finished place
 * is a node of fixed size with fixed gates in the next outer graph. Laying out nested graphs in one run crashes the engine when it keeps
 * the source order (https://github.com/eclipse-elk/elk/issues/1173), and moves everything when one component is added.
 */
export async function layeredGeometry(
  original: DiagramGraph,
  course: Orientation,
  { elk, cache, frame, isTrial = false, anchor }: Settings,
): Promise<Geometry> {
  const reversed = reversedEdges(levelsOf(original));
  await elk.pause?.();
  const graph = withReversedEdges(original, reversed);
  const levels = levelsOf(graph);
  // With alternating directions, the gates are on the sides across the inner direction, so the engine derives their order from the layers.
  const order = course.alternating ? null : await orderOf(graph, levels, elk.pause?.bind(elk));
  // Few different values keep the cache valid when the frame changes a little.
  const aspect = Math.max(0.5, Math.round((4 * frame.width) / frame.height) / 4);
  const earlier = new Map(anchor?.graph.nodes.map(({ id }, index) => [id, anchor.geometry.nodes[index]]));
  const anchors = anchor ? graph.nodes.map(({ id }) => earlier.get(id)).map((box) => box && { x: box.x + 1, y: box.y + 1 }) : null;
  const done = new Map<number, Level>();
  const sizes: Size[] = graph.nodes.map((node) => (node.container ? placeSize(node) : cardSize(node)));

  // Places come before their contents, so this loop starts with the innermost ones.
  for (let place = graph.nodes.length - 1; place >= OUTERMOST; place--) {
    if (!levels.children.has(place)) continue;
    await elk.pause?.();
    const level = await layoutLevel(graph, levels, place, {
      aspect,
      isTrial,
      anchors,
      sizes,
      done,
      orientation: course,
      elk,
      cache,
      order,
    });
    done.set(place, level);
    if (place !== OUTERMOST) sizes[place] = { width: level.width, height: level.height };
  }
  return { ...restoreDirections(assemble(graph, levels, sizes, done), reversed), orientation: course };
}

/** Swaps source and target of the given edges. */
function withReversedEdges(graph: DiagramGraph, reversed: ReadonlySet<number>): DiagramGraph {
  return { ...graph, edges: graph.edges.map((edge, i) => (reversed.has(i) ? { ...edge, from: edge.to, to: edge.from } : edge)) };
}

function restoreDirections(geometry: Geometry, reversed: ReadonlySet<number>): Geometry {
  const edges = geometry.edges.map((route, i) => (reversed.has(i) ? { ...route, points: [...route.points].reverse() } : route));
  return { ...geometry, edges };
}

/** Moves every level to the position of its place, and joins the parts of each edge at the gates. */
function assemble(graph: DiagramGraph, levels: Levels, sizes: readonly Size[], done: ReadonlyMap<number, Level>): Geometry {
  const outermost = done.get(OUTERMOST);
  const boxes: Box[] = [];
  graph.nodes.forEach((_, node) => {
    const place = levels.parents[node] ?? OUTERMOST;
    const from = boxes[place] ?? { x: 0, y: 0 };
    const position = done.get(place)?.nodes.get(node) ?? { x: 0, y: 0 };
    boxes.push({ x: from.x + position.x, y: from.y + position.y, ...(sizes[node] ?? { width: 0, height: 0 }) });
  });

  const parts: { readonly step: number; readonly route: Route }[][] = graph.edges.map(() => []);
  for (const [place, level] of done) {
    const offset = boxes[place] ?? { x: 0, y: 0 };
    for (const { piece, route } of level.pieces)
      parts[piece.edge]?.push({ step: stepOf(piece, place, levels), route: translated(route, offset) });
  }
  const edges = parts.map((pieces): Route => {
    const routes = pieces.sort((a, b) => a.step - b.step).map((part) => part.route);
    return {
      points: withoutCollinearPoints(routes.flatMap((route) => route.points)),
      label: routes.find((route) => route.label)?.label ?? null,
    };
  });
  return { width: outermost?.width ?? 0, height: outermost?.height ?? 0, nodes: boxes, edges: withoutJogs(graph, edges) };
}

/** Straightens the lines that have one small step, and are alone at the card where they end. The end moves along the side of that card. */
function withoutJogs({ nodes, edges }: DiagramGraph, routes: readonly Route[]): Route[] {
  const degrees = new Map(nodes.flatMap(({ id, container }) => (container ? [] : [[id, 0]])));
  for (const { from, to } of edges) for (const id of [from, to]) degrees.set(id, (degrees.get(id) ?? NaN) + 1);
  return routes.map((route, index) => {
    const [start, first, second, end, further] = route.points;
    if (!start || !first || !second || !end || further || route.label || degrees.get(edges[index]?.to ?? '') !== 1) return route;
    const [x, y] = [second.x - first.x, second.y - first.y];
    return Math.abs(x + y) > MAX_JOG ? route : { ...route, points: [start, { x: end.x - x, y: end.y - y }] };
  });
}

/** Sort key of a part within its edge: the parts that leave places come first, innermost first, then those that enter places. */
function stepOf(piece: Piece, place: number, levels: Levels): number {
  if (piece.labelled) return 0;
  let depth = 0;
  for (let at = place; at !== OUTERMOST; at = levels.parents[at] ?? OUTERMOST) depth++;
  const leaving = piece.to.gate && piece.to.node === place;
  return leaving ? -depth : depth;
}

function translated({ points, label }: Route, offset: Point): Route {
  return {
    points: points.map(({ x, y }) => ({ x: x + offset.x, y: y + offset.y })),
    label: label && { ...label, x: label.x + offset.x, y: label.y + offset.y },
  };
}

/** Removes points on a straight line between their neighbours. */
function withoutCollinearPoints(points: readonly Point[]): Point[] {
  const result: Point[] = [];
  for (const point of points) {
    const last = result[result.length - 1];
    if (last && near(last.x, point.x) && near(last.y, point.y)) continue;
    const before = result[result.length - 2];
    if (last && before && ((near(before.x, last.x) && near(last.x, point.x)) || (near(before.y, last.y) && near(last.y, point.y))))
      result.pop();
    result.push(point);
  }
  return result;
}
