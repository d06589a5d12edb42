import { withoutCollinearPoints, type Box, type Geometry, type LaidOut, type Orientation, type Point, type Route } from './geometry.js';
import type { DiagramGraph, DiagramNode } from '../graph/graph.js';
import { reversedEdges } from '../order/reversed-edges.js';
import { orderOf } from '../order/order.js';
import { copiedLevel } from './copied-level.js';
import { missingHeaderWidth } from './headers.js';
import { JUNCTION, splitBetweenPeers } from './junctions.js';
import { peersOf, type Peers } from './peers.js';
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
  const peers = peersOf(original);
  const split = splitBetweenPeers(original, peers);
  const reversed = reversedEdges(levelsOf(split.graph));
  await elk.pause?.();
  const graph = withReversedEdges(split.graph, reversed);
  const levels = levelsOf(graph);
  // With alternating directions, the gates are on the sides across the inner direction, so the engine derives their order from the layers.
  const order = course.alternating ? null : await orderOf(graph, levels, elk.pause?.bind(elk), peers.sets[0]);
  // Few different values keep the cache valid when the frame changes a little.
  const aspect = Math.max(0.5, Math.round((4 * frame.width) / frame.height) / 4);
  const earlier = new Map(anchor?.graph.nodes.map(({ id }, index) => [id, anchor.geometry.nodes[index]]));
  const anchors = anchor ? graph.nodes.map(({ id }) => earlier.get(id)).map((box) => box && { x: box.x + 1, y: box.y + 1 }) : null;
  const done = new Map<number, Level>();
  const sizes = sizesOf(graph, peers);
  const context = { aspect, isTrial, anchors, sizes, done, orientation: course, elk, cache, order, peers };

  // The innermost places come first. Those of equal regions wait for their counterparts.
  const places = [...levels.children.keys()].sort(
    (a, b) => depthOf(b, levels) - depthOf(a, levels) || +peers.models.has(a) - +peers.models.has(b),
  );
  for (const place of places) {
    await elk.pause?.();
    const plain = copiedLevel(graph, levels, place, context) ?? (await layoutLevel(graph, levels, place, context));
    const level = withRoomForHeader(plain, graph.nodes[place]);
    done.set(place, level);
    if (place !== OUTERMOST) sizes[place] = { width: level.width, height: level.height };
  }
  return { ...split.join(restoreDirections(assemble(graph, levels, sizes, done), reversed)), orientation: course };
}

/** Size of each card, and minimum size of each place. Counterparts in equal regions have the same size. */
function sizesOf({ nodes }: DiagramGraph, { sets, models }: Peers): Size[] {
  // Regions side by side would be as wide as their headers.
  const narrow = new Set(sets.flat());
  const sizes = nodes.map((node, index) =>
    node.kind === JUNCTION ? { width: 0, height: 0 } : node.container ? placeSize(node, !narrow.has(index)) : cardSize(node),
  );
  for (const [twin, model] of models) {
    const [one, other] = [sizes[twin], sizes[model]];
    if (one && other) sizes[model] = { width: Math.max(one.width, other.width), height: Math.max(one.height, other.height) };
  }
  return sizes.map((size, node) => sizes[models.get(node) ?? node] ?? size);
}

/** Widens a place on its left when the edges that enter from above leave no room for its title. */
function withRoomForHeader(level: Level, place: DiagramNode | undefined): Level {
  const routes = level.pieces.map(({ route }) => route);
  const x = place ? missingHeaderWidth(place, { x: 0, y: 0, ...level }, routes) : 0;
  if (x === 0) return level;
  // A gate in the left border stays there.
  const moved = (point: Point): Point => (point.x <= 0 ? point : { ...point, x: point.x + x });
  const movedAll = (points: Level['nodes']): Level['nodes'] => new Map([...points].map(([key, point]) => [key, moved(point)]));
  const pieces = level.pieces.map(({ piece, route }) => ({
    piece,
    route: { ...translated(route, { x, y: 0 }), points: route.points.map(moved) },
  }));
  return { width: level.width + x, height: level.height, nodes: movedAll(level.nodes), gates: movedAll(level.gates), pieces };
}

function depthOf(place: number, { parents }: Levels): number {
  let depth = 0;
  for (let at = place; at !== OUTERMOST; at = parents[at] ?? OUTERMOST) depth++;
  return depth;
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
  const depth = depthOf(place, levels);
  const leaving = piece.to.gate && piece.to.node === place;
  return leaving ? -depth : depth;
}

function translated({ points, label }: Route, offset: Point): Route {
  return {
    points: points.map(({ x, y }) => ({ x: x + offset.x, y: y + offset.y })),
    label: label && { ...label, x: label.x + offset.x, y: label.y + offset.y },
  };
}
