import { around, centre, overlap, type Box, type Point } from '../layout/geometry.js';
import { OccupiedCells } from '../layout/occupied-cells.js';
import { HEADINGS, LaneGrid, type Terminal } from './lane-grid.js';
import { grown } from './placement.js';

/** Distance of a line from a card, of the first corner from the card at its end, and between two lines. */
const CLEARANCE = { card: 6, end: 14, line: 10 } as const;
/** Costs in pixels of length: of a corner, of a crossing, of a port beside the middle of a side, and of each pixel in a bad position. */
const COST = { bend: 40, crossing: 30, offCentre: 1.4, onLine: 6, avoided: 8 } as const;
/** Distance around both ends within which a route stays. */
const REACH = 160;
/** Lanes on one axis of a search. More of them are thinned out, which bounds its time. */
const MAX_LANES = 120;

/** An end of a route, with its point on the border of the card. */
interface Port extends Terminal {
  readonly at: Point;
}

/** Finds routes with right angles around cards: A* on the grid of the lanes beside them. */
export class Router {
  readonly #cards = new OccupiedCells();
  readonly #lines = new OccupiedCells();

  /** @param frames - Their borders count as lines. */
  constructor(cards: readonly Box[], frames: readonly Box[]) {
    for (const card of cards) this.#cards.add(card, null);
    for (const { x, y, width, height } of frames) {
      const [right, bottom] = [x + width, y + height];
      this.add([
        { x, y },
        { x: right, y },
        { x: right, y: bottom },
        { x, y: bottom },
        { x, y },
      ]);
    }
  }

  /** Adds a line that later routes keep away from. */
  add(points: readonly Point[]): void {
    for (const segment of segmentsOf(points)) this.#lines.add(segment, null);
  }

  /** True when a box covers no card. A line may touch one. */
  isFree(box: Box): boolean {
    return this.#cards.isFree(box);
  }

  /** True when a box covers a line. */
  hasLine(box: Box): boolean {
    return !this.#lines.isFree(box);
  }

  /** @param avoided - Areas that the route enters only to save a long detour: other frames, and headers. */
  route(from: Box, to: Box, avoided: readonly Box[]): Point[] {
    const area = grown(around([from, to]), REACH);
    const near = avoided.filter((box) => overlap(box, area));
    const [starts, ends] = [this.#portsOf(from, to), this.#portsOf(to, from)];
    // A call of a card to itself leaves on the right, and enters from above.
    const [first, last] =
      from === to ? [starts.filter(({ heading }) => heading === 0), ends.filter(({ heading }) => heading === 3)] : [starts, ends];
    const ports = [...first, ...last].map(({ outside }) => outside);
    const obstacles = [...new Set(this.#cards.overlapping(area, null)), ...near];
    const [xs, ys] = [lanesOf('x', obstacles, ports, area), lanesOf('y', obstacles, ports, area)];
    const grid = new LaneGrid(xs, ys);
    const bounds = grown(area, CLEARANCE.line);
    const half = CLEARANCE.line / 2;
    for (const card of new Set(this.#cards.overlapping(bounds, null)))
      for (const isLevel of [true, false]) grid.charge(grown(card, CLEARANCE.card - 1), isLevel, Infinity, 0);
    for (const box of near) for (const isLevel of [true, false]) grid.charge(box, isLevel, 0, COST.avoided);
    for (const line of new Set(this.#lines.overlapping(bounds, null))) {
      grid.charge(grown(line, half), line.width > line.height, 0, COST.onLine);
      grid.charge(line, line.width <= line.height, COST.crossing, 0);
    }
    const found = grid.search(first, last, to, COST.bend);
    return withoutStraightCorners(found ? [found.start.at, ...found.points, found.end.at] : directRoute(from, to));
  }

  #portsOf(box: Box, other: Box): Port[] {
    const middle = centre(box);
    return HEADINGS.flatMap(({ x, y }, heading) => {
      const [along, length] = x === 0 ? (['x', box.width] as const) : (['y', box.height] as const);
      const offsets = [0, 1.2, -1.2, 2.4, -2.4].map((lanes) => lanes * CLEARANCE.line);
      return [...offsets, centre(other)[along] - middle[along]].flatMap((offset) => {
        if (Math.abs(offset) > length / 2 - CLEARANCE.line) return [];
        const at = { x: middle.x + (x * box.width) / 2, y: middle.y + (y * box.height) / 2, [along]: middle[along] + offset };
        const outside = { x: at.x + x * CLEARANCE.end, y: at.y + y * CLEARANCE.end };
        if (!this.#cards.isFree(grown({ ...outside, width: 0, height: 0 }, CLEARANCE.card - 1))) return [];
        // Two edges at one port cannot be told apart.
        const isTaken = this.hasLine(grown({ x: (at.x + outside.x) / 2, y: (at.y + outside.y) / 2, width: 0, height: 0 }, 4));
        return [{ at, outside, heading, cost: Math.abs(offset) * COST.offCentre + (isTaken ? 4 * COST.bend : 0) }];
      });
    });
  }
}

/** The coordinates on one axis at which a route can turn: those of its ports, and lanes beside the obstacles, the nearest ones first. */
function lanesOf(axis: 'x' | 'y', obstacles: readonly Box[], ports: readonly Point[], area: Box): number[] {
  const extent = axis === 'x' ? 'width' : 'height';
  const [start, end] = [area[axis], area[axis] + area[extent]];
  const values = new Set([start, end, ...ports.map((port) => port[axis])]);
  const spacing = Math.max(CLEARANCE.card, area[extent] / MAX_LANES);
  const taken = new Set([...values].map((value) => Math.round(value / spacing)));
  for (const distance of [CLEARANCE.end, CLEARANCE.end + CLEARANCE.line, CLEARANCE.end + 2 * CLEARANCE.line]) {
    for (const value of obstacles.flatMap((box) => [box[axis] - distance, box[axis] + box[extent] + distance])) {
      if (value > start && value < end && !taken.has(Math.round(value / spacing))) values.add(value);
      taken.add(Math.round(value / spacing));
    }
  }
  return [...values].sort((a, b) => a - b);
}

/** A route between the facing sides of two boxes, which ignores obstacles. */
function directRoute(from: Box, to: Box): Point[] {
  const [a, b] = [centre(from), centre(to)];
  const isLevel = Math.abs(b.x - a.x) - (from.width + to.width) / 2 > Math.abs(b.y - a.y) - (from.height + to.height) / 2;
  const [axis, extent] = isLevel ? (['x', 'width'] as const) : (['y', 'height'] as const);
  const sign = b[axis] < a[axis] ? -1 : 1;
  const [start, end] = [a[axis] + (sign * from[extent]) / 2, b[axis] - (sign * to[extent]) / 2];
  const middle = (start + end) / 2;
  return [
    { ...a, [axis]: start },
    { ...a, [axis]: middle },
    { ...b, [axis]: middle },
    { ...b, [axis]: end },
  ];
}

function withoutStraightCorners(points: readonly Point[]): Point[] {
  const kept: Point[] = [];
  for (const point of points) {
    const [before, last] = [kept.at(-2), kept.at(-1)];
    if (before && last && ((before.x === last.x && last.x === point.x) || (before.y === last.y && last.y === point.y))) kept.pop();
    kept.push(point);
  }
  return kept;
}

export function segmentsOf(points: readonly Point[]): Box[] {
  return points.slice(1).map((to, index) => segmentOf(points[index] ?? to, to));
}

function segmentOf(from: Point, to: Point): Box {
  return { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y), width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) };
}
