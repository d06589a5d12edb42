import { around, centre, overlap, type Box, type Point } from '../layout/geometry.js';
import { OccupiedCells } from '../layout/occupied-cells.js';
import { grown } from './placement.js';

/** Distance of a line from a card, of the first corner from the card at its end, and between two lines. */
const CLEARANCE = { card: 6, end: 14, line: 10 } as const;
/** Costs in pixels of length: of a corner, of a crossing, of a port beside the middle of a side, and of each pixel in a bad position. */
const COST = { bend: 40, crossing: 30, offCentre: 1.4, onLine: 6, avoided: 8 } as const;
/** Distance around both ends within which obstacles add lanes. */
const REACH = 120;
/** Steps of one search, and of all searches for one diagram. They bound the time for a large one. */
const MAX_STEPS = { edge: 20_000, diagram: 400_000 } as const;
/** A search that overestimates the remaining distance takes far fewer steps, and finds a route that is at most this much dearer. */
const HASTE = 1.3;

const HEADINGS = [
  { x: 1, y: 0 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
  { x: 0, y: -1 },
] as const;

/** A point on the border of a box. `outside` is in front of it, in the direction `heading`. */
interface Port {
  readonly at: Point;
  readonly outside: Point;
  readonly heading: number;
  readonly cost: number;
}

interface Step {
  readonly at: Point;
  readonly heading: number;
  readonly cost: number;
  readonly estimate: number;
  readonly previous: Step | null;
  /** True for the step onto the target. */
  readonly isLast?: boolean;
}

/** Finds routes with right angles around cards: A* on the grid of the lanes beside them. */
export class Router {
  readonly #cards = new OccupiedCells();
  readonly #lines = new OccupiedCells();
  #steps: number = MAX_STEPS.diagram;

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
    const obstacles = [...new Set(this.#cards.overlapping(area, null)), ...near];
    const found = this.#search(first, last, obstacles, near, to);
    return withoutStraightCorners(found ?? directRoute(from, to));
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

  #search(starts: readonly Port[], ends: readonly Port[], obstacles: readonly Box[], avoided: readonly Box[], to: Box): Point[] | null {
    const ports = [...starts, ...ends].map(({ outside }) => outside);
    const lanes = [new Lanes('x', 'width', obstacles, ports), new Lanes('y', 'height', obstacles, ports)] as const;
    const remaining = ({ x, y }: Point): number => Math.max(0, to.x - x, x - to.x - to.width) + Math.max(0, to.y - y, y - to.y - to.height);
    const open = new Queue();
    const push = (at: Point, heading: number, cost: number, previous: Step | null): void => {
      open.push({ at, heading, cost, previous, estimate: cost + HASTE * remaining(at) });
    };
    for (const { at, outside, heading, cost } of starts) push(outside, heading, cost, { at, heading, cost, estimate: 0, previous: null });
    const done = new Set<string>();
    for (let step = open.pop(); step && done.size < MAX_STEPS.edge && this.#steps > 0; step = open.pop()) {
      if (step.isLast) return pathOf(step);
      const { at, heading, cost } = step;
      const key = `${at.x} ${at.y} ${heading}`;
      if (done.has(key)) continue;
      done.add(key);
      this.#steps--;
      for (const end of ends) {
        if (end.outside.x !== at.x || end.outside.y !== at.y || end.heading === heading) continue;
        const total = cost + end.cost + (end.heading % 2 === heading % 2 ? 0 : COST.bend);
        open.push({ at: end.at, heading, cost: total, estimate: total + HASTE * CLEARANCE.end, previous: step, isLast: true });
      }
      for (const next of [heading, (heading + 1) % 4, (heading + 3) % 4]) {
        const target = lanes[next % 2]?.after(at, next < 2 ? 1 : -1);
        const price = target && this.#priceOf(at, target, avoided);
        if (target && price !== undefined) push(target, next, cost + price + (next === heading ? 0 : COST.bend), step);
      }
    }
    return null;
  }

  /** Undefined when a card is in the way. */
  #priceOf(from: Point, to: Point, avoided: readonly Box[]): number | undefined {
    const segment = segmentOf(from, to);
    if (!this.#cards.isFree(grown(segment, CLEARANCE.card - 1))) return undefined;
    const isLevel = from.y === to.y;
    const length = segment.width + segment.height;
    let price = length * (avoided.some((box) => overlap(box, segment)) ? 1 + COST.avoided : 1);
    const half = CLEARANCE.line / 2;
    const band = isLevel
      ? { x: segment.x - 0.01, y: from.y - half, width: length, height: 2 * half }
      : { x: from.x - half, y: segment.y - 0.01, width: 2 * half, height: length };
    for (const line of new Set(this.#lines.overlapping(band, null)))
      price += line.width > line.height === isLevel ? length * COST.onLine : COST.crossing;
    return price;
  }
}

/** The coordinates on one axis at which a route can turn. */
class Lanes {
  readonly #values: readonly number[];
  readonly #indices: ReadonlyMap<number, number>;

  constructor(
    private readonly axis: 'x' | 'y',
    extent: 'width' | 'height',
    obstacles: readonly Box[],
    ports: readonly Point[],
  ) {
    const values = new Set(ports.map((port) => port[axis]));
    const rounded = new Set([...values].map((value) => Math.round(value / CLEARANCE.card)));
    for (const distance of [CLEARANCE.end, CLEARANCE.end + CLEARANCE.line, CLEARANCE.end + 2 * CLEARANCE.line]) {
      for (const value of obstacles.flatMap((box) => [box[axis] - distance, box[axis] + box[extent] + distance])) {
        if (!rounded.has(Math.round(value / CLEARANCE.card))) values.add(value);
        rounded.add(Math.round(value / CLEARANCE.card));
      }
    }
    this.#values = [...values].sort((a, b) => a - b);
    this.#indices = new Map(this.#values.map((value, index) => [value, index]));
  }

  /** The next crossing of lanes along this axis. */
  after(point: Point, sign: number): Point | undefined {
    const value = this.#values[(this.#indices.get(point[this.axis]) ?? NaN) + sign];
    if (value === undefined) return undefined;
    return this.axis === 'x' ? { x: value, y: point.y } : { x: point.x, y: value };
  }
}

/** A binary heap with the lowest estimate first. */
class Queue {
  readonly #steps: Step[] = [];

  push(step: Step): void {
    let at = this.#steps.length;
    for (let parent = this.#steps[(at - 1) >> 1]; parent && parent.estimate > step.estimate; parent = this.#steps[(at - 1) >> 1]) {
      this.#steps[at] = parent;
      at = (at - 1) >> 1;
    }
    this.#steps[at] = step;
  }

  pop(): Step | undefined {
    const [first, last] = [this.#steps[0], this.#steps.pop()];
    if (!last || this.#steps.length === 0) return first;
    const estimateAt = (index: number): number => this.#steps[index]?.estimate ?? Infinity;
    let at = 0;
    for (;;) {
      const child = 2 * at + (estimateAt(2 * at + 2) < estimateAt(2 * at + 1) ? 2 : 1);
      const step = this.#steps[child];
      if (!step || step.estimate >= last.estimate) break;
      this.#steps[at] = step;
      at = child;
    }
    this.#steps[at] = last;
    return first;
  }
}

function pathOf(last: Step): Point[] {
  const points: Point[] = [];
  for (let step: Step | null = last; step; step = step.previous) points.push(step.at);
  return points.reverse();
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
