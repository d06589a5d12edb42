import type { DiagramGraph } from '../graph/graph.js';
import type { Point } from '../layout/geometry.js';
import type { Net } from '../packing/items.js';
import { routesOf, type Wire } from '../packing/routing.js';
import { tracksOf, type Run } from '../packing/tracks.js';
import { lineOf, type Axes } from './axes.js';
import type { Board, Link, Tile } from './board.js';

/** Costs of a step on the lattice, as integers. A crossing costs 24. */
const COST = {
  bend: 19,
  toCell: { horizontal: 6, vertical: 4 },
  betweenLanes: 1,
  /** The side on which a line leaves its card, and the side on which it arrives. */
  start: { front: 0, side: 7, back: 18 },
  end: { back: 0, side: 12, front: 18 },
  /** A step inside a frame that holds neither end, or outside one that holds both. */
  astray: 14,
  border: 3,
  /** A step through the title of a frame, which then moves aside. */
  title: 12,
  /** A step along the inner side of a border. */
  padding: 2,
} as const;
/** The busiest path makes no detour for a crossing. */
const MAIN_WEIGHT = 6;

/** The route of a link on the lattice. */
export interface Wiring {
  readonly link: Link;
  readonly net: Net;
  readonly runs: readonly Run[];
}

/** Routes the links between the cards. Calls of one mode that leave or reach a card together are one line that branches. */
export async function wired(graph: DiagramGraph, board: Board, axes: Axes, pause: () => Promise<void>): Promise<Wiring[]> {
  const at = (tile: Tile): Point => ({ x: lineOf(axes.x, tile), y: lineOf(axes.y, tile) });
  const nets = netsOf(graph, board);
  const wires = board.links.map((placed): Wire & { readonly link: Link } => {
    const link = withNearestEnds(placed, board);
    const [from, to] = [at(link.from), at(link.to)];
    return {
      link,
      from,
      to,
      net: nets.get(link) ?? { root: 'from', size: 1 },
      bend: COST.bend,
      costOf: stepCosts(link, from, to, board, axes),
    };
  });
  const routes = await routesOf(wires, { width: axes.x.length, height: axes.y.length, cards: board.tiles.map(at) }, pause);
  const runs = await tracksOf(wires, routes, pause);
  return wires.map(({ link, net }, index) => ({ link, net, runs: runs[index] ?? [] }));
}

/** Aims a link that stops at a frame at the nearest tile inside, preferably in a straight line. */
function withNearestEnds(link: Link, { tiles }: Board): Link {
  if (link.stops.from + link.stops.to === 0) return link;
  const endsOf = (end: 'from' | 'to'): Tile[] =>
    link.stops[end] === 0 ? [link[end]] : tiles.filter((tile) => tile.frames & link.stops[end]);
  const lengthOf = ({ from, to }: Link): number => {
    const [along, across] = [Math.abs(from.along - to.along), Math.abs(from.across - to.across)];
    return along + across + (along > 0 && across > 0 ? 1.5 : 0);
  };
  const all = endsOf('from').flatMap((from) => endsOf('to').map((to) => ({ ...link, from, to })));
  return all.reduce((best, each) => (lengthOf(each) < lengthOf(best) ? each : best));
}

/** Net of each bundled link, largest nets first. A link is in one net only: where two nets meet, their edges cannot be told apart. */
function netsOf({ edges }: DiagramGraph, { links }: Board): ReadonlyMap<Link, Net> {
  const modes = new Map(links.map((link, index) => [link, edges[index]?.mode]));
  // Edges between one pair would be the same line.
  const isParallel = ({ index, from, to }: Link): boolean =>
    from.links.some((other) => other.index < index && other.to === to && edges[other.index]?.mode === edges[index]?.mode);
  const needsOwnLine = (link: Link): boolean => link.stops.from + link.stops.to > 0 || !!edges[link.index]?.isTwoWay || isParallel(link);
  const bundled = links.filter((link) => (link.to.along > link.from.along || !link.isCall) && !needsOwnLine(link));
  let candidates = (['from', 'to'] as const).flatMap((root) =>
    [...Map.groupBy(bundled, (link) => `${modes.get(link) ?? ''} ${link[root].node.id}`).values()].map((members) => ({ root, members })),
  );
  const nets = new Map<Link, Net>();
  for (;;) {
    const [largest] = candidates.sort((a, b) => b.members.length - a.members.length);
    if (!largest || largest.members.length < 2) return nets;
    const net = { root: largest.root, size: largest.members.length };
    for (const link of largest.members) nets.set(link, net);
    candidates = candidates.map(({ root, members }) => ({ root, members: members.filter((link) => !nets.has(link)) }));
  }
}

function stepCosts(link: Link, start: Point, end: Point, { direction }: Board, { x: columns, y: rows }: Axes): Wire['costOf'] {
  const [either, both] = [link.from.frames | link.to.frames, link.from.frames & link.to.frames];
  const forwards = link.to.along < link.from.along ? -1 : 1;
  const sideOf = (card: Point, other: Point): 'front' | 'side' | 'back' => {
    const ahead = forwards * (direction === 'right' ? other.x - card.x : other.y - card.y);
    return ahead === 0 ? 'side' : ahead > 0 ? 'front' : 'back';
  };
  const endCost = (at: Point, other: Point): number => {
    if (at.x === start.x && at.y === start.y) return COST.start[sideOf(at, other)];
    return at.x === end.x && at.y === end.y ? COST.end[sideOf(at, other)] : 0;
  };
  const framesAt = ({ x, y }: Point): number => (columns[x]?.frames ?? 0) & (rows[y]?.frames ?? 0);
  /** The title of a frame is as wide as its first column of cards. */
  const titles = columns.map(({ frames }, x) =>
    columns.slice(0, x).reduce((bits, before) => (before.tiles.length > 0 ? bits & ~before.frames : bits), frames),
  );
  return (from, to) => {
    const isVertical = from.x === to.x;
    const isToCell = isVertical ? (rows[from.y]?.tiles[0] ?? rows[to.y]?.tiles[0]) : (columns[from.x]?.tiles[0] ?? columns[to.x]?.tiles[0]);
    let cost: number = isToCell ? COST.toCell[isVertical ? 'vertical' : 'horizontal'] : COST.betweenLanes;
    const [left, entered] = [framesAt(from), framesAt(to)];
    if ((entered & ~either) !== 0 || (entered & both) !== both) cost += COST.astray;
    if (left !== entered) cost += COST.border;
    if (isVertical && !link.isMain && ((to.y > from.y ? entered & ~left : left & ~entered) & (titles[to.x] ?? 0)) !== 0) cost += COST.title;
    if ((isVertical ? columns[to.x] : rows[to.y])?.isPadding) cost += COST.padding;
    return (cost + endCost(from, to) + endCost(to, from)) * (link.isMain ? MAIN_WEIGHT : 1);
  };
}
