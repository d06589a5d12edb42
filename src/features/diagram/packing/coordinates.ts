import type { Box, Geometry, Point, Route } from '../layout/geometry.js';
import { missingHeaderWidth } from '../layout/headers.js';
import { CARD, PLACE, type Size } from '../layout/sizes.js';
import type { Item, Items, Link, Shape } from './items.js';
import type { Run } from './tracks.js';

/** Distances in pixels: between two tracks in a channel, between two ends at a card, and from a track to the next card or border. */
const SPACING = { tracks: 8, ports: 16, clearance: 17 } as const;
/** Minimum distance between two cards, and the most that a channel grows to fill the frame. */
const GAP = { minimum: 28, forLabel: 46, maxGrowth: 36 } as const;
/** A wider place can narrow the channels of another one, so the headers are checked several times. */
const MAX_ROUNDS = 4;

interface Axis {
  readonly isX: boolean;
  readonly first: 'left' | 'top';
  readonly last: 'right' | 'bottom';
  readonly length: keyof Size;
  /** Distance from the border of a place to its contents, at the first and the last side. */
  readonly insets: Readonly<Record<'first' | 'last', number>>;
  /** Additional distance of single places at the first side. */
  readonly indents?: ReadonlyMap<Item, number>;
}

const X: Axis = { isX: true, first: 'left', last: 'right', length: 'width', insets: { first: 12, last: 12 } };
const Y: Axis = { isX: false, first: 'top', last: 'bottom', length: 'height', insets: { first: PLACE.header + 4, last: 14 } };

/** A column, a row or a channel. The borders of places lie in `before` and `after`. */
interface Strip {
  before: number;
  size: number;
  after: number;
  start: number;
}

/**
 * Converts cells and tracks to pixels. The cards of a column have the same width. Channels grow along the axis on which the frame has room.
 *
 * @param roomFor - The size that a drawing can have without a smaller zoom.
 */
export function geometryOf(items: Items, shape: Shape, runs: readonly (readonly Run[])[], roomFor: (size: Size) => Size): Geometry {
  const indents = new Map<Item, number>();
  for (let round = 1; ; round++) {
    const geometry = indented(items, shape, runs, roomFor, { ...X, indents });
    // A place grows on its left when the edges that enter from above leave no room for its title.
    const blocked = items.all.flatMap((item, index) => {
      const box = geometry.nodes[index];
      const missing = box && item.children.length > 0 ? missingHeaderWidth(item.node, box, geometry.edges) : 0;
      return missing > 0 ? [{ item, missing }] : [];
    });
    if (blocked.length === 0 || round === MAX_ROUNDS) return geometry;
    for (const { item, missing } of blocked) indents.set(item, (indents.get(item) ?? 0) + missing);
  }
}

function indented(items: Items, shape: Shape, runs: readonly (readonly Run[])[], roomFor: (size: Size) => Size, across: Axis): Geometry {
  const [xs, ys] = [stripsOf(items, shape.columns, runs, across), stripsOf(items, shape.rows, runs, Y)];
  const room = roomFor({ width: arrange(xs, 0), height: arrange(ys, 0) });
  const size = { width: arrange(xs, room.width), height: arrange(ys, room.height) };
  const boxOf = (item: Item): Box => {
    const [[x, width], [y, height]] = [extentOf(item, xs, across), extentOf(item, ys, Y)];
    return item.children.length > 0
      ? { x, y, width, height }
      : { x, y: y + (height - item.size.height) / 2, width, height: item.size.height };
  };
  const coordinateOf = ({ isVertical, line, track, tracks }: Run): number => {
    const { start = 0, size: breadth = 0 } = (isVertical ? xs : ys)[line] ?? {};
    const side = (isVertical ? breadth : CARD.header) - 2 * CARD.radius;
    const spacing = line % 2 === 0 ? SPACING.tracks : Math.min(SPACING.ports, side / tracks);
    return start + breadth / 2 + (track - (tracks - 1) / 2) * spacing;
  };
  const edges = items.links.map((link, index) => routeOf(link, runs[index] ?? [], boxOf, coordinateOf));
  return { ...size, nodes: items.all.map(boxOf), edges };
}

/** The strips of an axis by their coordinate on the lattice. */
function stripsOf({ cards, places, links }: Items, count: number, runs: readonly (readonly Run[])[], axis: Axis): Strip[] {
  const strips = Array.from({ length: 2 * count + 1 }, (): Strip => ({ before: 0, size: 0, after: 0, start: 0 }));
  const widen = (line: number, part: keyof Strip, size: number): void => {
    const strip = strips[line];
    if (strip) strip[part] = Math.max(strip[part], size);
  };
  for (const card of cards) widen(2 * card[axis.first] + 1, 'size', card.size[axis.length]);
  for (const { isVertical, line, tracks } of runs.flat())
    if (isVertical === axis.isX && line % 2 === 0) widen(line, 'size', 2 * SPACING.clearance + (tracks - 1) * SPACING.tracks);
  for (const place of places) {
    const [first, last] = [place[axis.first], place[axis.last]];
    const insets = [insetOf(place, axis, 'first'), insetOf(place, axis, 'last')] as const;
    widen(2 * first, 'after', insets[0]);
    widen(2 * last + 2, 'before', insets[1]);
    const share = Math.ceil((place.size[axis.length] - insets[0] - insets[1]) / (last - first + 1));
    for (let cell = first; cell <= last; cell++) widen(2 * cell + 1, 'size', share);
  }
  for (const { from, to, hasWords } of axis.isX ? [] : links)
    if (hasWords && from.top !== to.top) widen(to.top > from.top ? 2 * to.top : 2 * to.bottom + 2, 'size', GAP.forLabel);
  for (let line = 2; line < 2 * count; line += 2) {
    const { before = 0, after = 0 } = strips[line] ?? {};
    widen(line, 'size', before + after > 0 ? GAP.minimum - SPACING.tracks : GAP.minimum);
  }
  return strips;
}

/** Distance from the cells of a place to its border. It includes the borders of nested places on the same side. */
function insetOf(item: Item, axis: Axis, side: 'first' | 'last'): number {
  if (item.children.length === 0) return 0;
  const touching = item.children.filter((child) => child[axis[side]] === item[axis[side]]);
  return (
    axis.insets[side] +
    (side === 'first' ? (axis.indents?.get(item) ?? 0) : 0) +
    Math.max(0, ...touching.map((child) => insetOf(child, axis, side)))
  );
}

/** Widens the inner channels towards a total length, sets the start of each strip, and returns the total. */
function arrange(strips: readonly Strip[], wanted: number): number {
  const channels = strips.slice(1, -1).filter((_, index) => index % 2 === 1);
  const spare = wanted - strips.reduce((sum, { before, size, after }) => sum + before + size + after, 0);
  for (const channel of channels) channel.size += Math.max(0, Math.min(GAP.maxGrowth, Math.floor(spare / channels.length)));
  let end = 0;
  for (const strip of strips) {
    strip.start = end + strip.before;
    end = strip.start + strip.size + strip.after;
  }
  return end;
}

function extentOf(item: Item, strips: readonly Strip[], axis: Axis): [start: number, length: number] {
  const [first, last] = [strips[2 * item[axis.first] + 1], strips[2 * item[axis.last] + 1]];
  const start = (first?.start ?? 0) - insetOf(item, axis, 'first');
  return [start, (last?.start ?? 0) + (last?.size ?? 0) + insetOf(item, axis, 'last') - start];
}

function routeOf({ from, to }: Link, runs: readonly Run[], boxOf: (item: Item) => Box, coordinateOf: (run: Run) => number): Route {
  const [first, last] = [runs[0], runs.at(-1)];
  if (!first || !last) return { points: [], label: null };
  const pointOn = (run: Run, along: number): Point =>
    run.isVertical ? { x: coordinateOf(run), y: along } : { x: along, y: coordinateOf(run) };
  const endAt = (item: Item, run: Run): Point => {
    const { x, y, width, height } = boxOf(item);
    const isBehind = run.low > 2 * (run.isVertical ? item.bottom : item.right) + 1;
    return pointOn(run, run.isVertical ? y + (isBehind ? height : 0) : x + (isBehind ? width : 0));
  };
  const corners = runs.slice(1).map((run, index) => pointOn(run, coordinateOf(runs[index] ?? run)));
  return { points: [endAt(from, first), ...corners, endAt(to, last)], label: null };
}
