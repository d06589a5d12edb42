import { firstIndex } from '../../../base/index.js';
import type { Box, Point } from '../layout/geometry.js';

/** The directions of a route, clockwise from the right. */
export const HEADINGS = [
  { x: 1, y: 0 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
  { x: 0, y: -1 },
] as const;

/** A possible end of a route: a crossing of lanes, the direction that leads away from its card, and its cost. */
export interface Terminal {
  readonly outside: Point;
  readonly heading: number;
  readonly cost: number;
}

/** A search that overestimates the remaining distance takes far fewer steps, and finds a route that is at most this much dearer. */
const HASTE = 1.3;

interface Step {
  /** The index of a crossing. */
  readonly at: number;
  readonly heading: number;
  readonly cost: number;
  readonly estimate: number;
  readonly previous: Step | null;
  readonly isLast: boolean;
}

/** Horizontal and vertical lanes, with a cost for each stretch between two crossings. A stretch starts with its length as its cost. */
export class LaneGrid {
  /** For each crossing, the added cost of the stretch to its right and of the one below. */
  readonly #costs: Float32Array;

  /** The coordinates are sorted. */
  constructor(
    private readonly xs: readonly number[],
    private readonly ys: readonly number[],
  ) {
    this.#costs = new Float32Array(2 * xs.length * ys.length);
  }

  /** Adds a cost to the horizontal or the vertical stretches that enter a box: `each`, and `perPixel` for their length inside it. */
  charge({ x, y, width, height }: Box, isLevel: boolean, each: number, perPixel: number): void {
    const [along, across] = isLevel ? [this.xs, this.ys] : [this.ys, this.xs];
    const [start, end, near, far] = isLevel ? [x, x + width, y, y + height] : [y, y + height, x, x + width];
    const first = Math.max(0, firstAbove(along, start) - 1);
    for (let lane = firstAbove(across, near); (across[lane] ?? Infinity) < far; lane++) {
      for (let at = first; (along[at] ?? Infinity) <= end && at + 1 < along.length; at++) {
        const length = Math.min(end, along[at + 1] ?? 0) - Math.max(start, along[at] ?? 0);
        const index = isLevel ? 2 * (lane * this.xs.length + at) : 2 * (at * this.xs.length + lane) + 1;
        this.#costs[index] = (this.#costs[index] ?? 0) + each + perPixel * length;
      }
    }
  }

  /** The cheapest route by A*, with the crossings on it. Null when there is none. */
  search<T extends Terminal>(
    starts: readonly T[],
    ends: readonly T[],
    target: Box,
    bend: number,
  ): { readonly start: T; readonly points: Point[]; readonly end: T } | null {
    const { xs, ys } = this;
    const columns = xs.length;
    const indexOf = ({ outside }: T): number => ys.indexOf(outside.y) * columns + xs.indexOf(outside.x);
    const pointOf = (at: number): Point => ({ x: xs[at % columns] ?? 0, y: ys[Math.floor(at / columns)] ?? 0 });
    const endsAt = new Map(ends.map((end) => [indexOf(end), end]));
    const done = new Uint8Array(columns * ys.length);
    const open = new Queue();
    const push = (at: number, heading: number, cost: number, previous: Step | null, isLast = false): void => {
      const { x, y } = pointOf(at);
      const remaining = Math.max(0, target.x - x, x - target.x - target.width) + Math.max(0, target.y - y, y - target.y - target.height);
      open.push({ at, heading, cost, estimate: cost + HASTE * remaining, previous, isLast });
    };
    for (const start of starts) push(indexOf(start), start.heading, start.cost, null);
    for (let step = open.pop(); step; step = open.pop()) {
      const { at, heading, cost } = step;
      const end = endsAt.get(at);
      if (step.isLast && end) {
        const path: Step[] = [];
        for (let each = step.previous; each; each = each.previous) path.push(each);
        const start = starts.find((each) => indexOf(each) === path.at(-1)?.at && each.heading === path.at(-1)?.heading);
        return start ? { start, end, points: path.reverse().map((each) => pointOf(each.at)) } : null;
      }
      if ((done[at] ?? 0) & (1 << heading)) continue;
      done[at] = (done[at] ?? 0) | (1 << heading);
      if (end && end.heading !== heading) push(at, heading, cost + end.cost + (end.heading % 2 === heading % 2 ? 0 : bend), step, true);
      for (let turn = 3; turn <= 5; turn++) {
        const next = (heading + turn) % 4;
        const isLevel = next % 2 === 0;
        const lanes = isLevel ? xs : ys;
        const lane = isLevel ? at % columns : Math.floor(at / columns);
        const sign = next < 2 ? 1 : -1;
        if (lane + sign < 0 || lane + sign >= lanes.length) continue;
        const to = at + sign * (isLevel ? 1 : columns);
        const price = Math.abs((lanes[lane + sign] ?? 0) - (lanes[lane] ?? 0)) + (this.#costs[2 * Math.min(at, to) + (next % 2)] ?? 0);
        if (price < Infinity && !((done[to] ?? 0) & (1 << next))) push(to, next, cost + price + (next === heading ? 0 : bend), step);
      }
    }
    return null;
  }
}

function firstAbove(sorted: readonly number[], value: number): number {
  return firstIndex(0, sorted.length, (index) => (sorted[index] ?? 0) > value);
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
