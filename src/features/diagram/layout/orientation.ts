import { readability, zoomOf } from './fit.js';
import { centre, type Geometry, type LaidOut, type Orientation } from './geometry.js';
import type { DiagramGraph, Direction } from '../graph/graph.js';
import { levelsOf } from './levels.js';
import { fannedOut } from './tiers.js';
import type { Size } from './sizes.js';

/** The space for a diagram, and its layout there before an edit. */
export interface Frame {
  readonly size: Size;
  readonly previous?: LaidOut | undefined;
  /** True for a panel, where a diagram that is too small in layers is packed. A file can grow instead. */
  readonly isFixed?: boolean;
}

/** Space of a diagram in a file: a page or a slide. */
export const PAGE: Frame = { size: { width: 960, height: 840 } };

/** Larger graphs are laid out in one orientation only, because each trial takes time. */
const MAX_NODES_FOR_TRIALS = 120;
/** Zoom at which a diagram is readable without further trials. */
const READABLE_ZOOM = 0.95;
/** Factor by which another orientation must be more readable to replace a simpler one. */
const MIN_GAIN = 1.1;
/** The same factor for alternating directions, in which the tiers are harder to see. */
const MIN_ALTERNATING_GAIN = 1.25;
/** After an edit, cards that move less than this on average are easy to find again. */
const SMALL_MOVEMENT = 40;
/** Factor by which a layout that moves less may be less readable. */
const MAX_LOSS = 1.25;
/** An edited diagram turns only below this zoom, and only when it becomes more readable by this factor. */
const TURN = { zoom: 0.4, gain: 1.5 } as const;

/** Space of a card with its gap and its share of the lines, at the zoom at which a narrowed diagram is meant to be shown. */
const COLUMN = 150;

type LayOut = (orientation: Orientation, options: { readonly isTrial?: boolean; readonly anchor?: LaidOut }) => Promise<Geometry>;

/** Lays out a graph in the orientation that is most readable in the frame. An edit keeps the previous orientation. */
export async function bestGeometry(graph: DiagramGraph, { size, previous }: Frame, layOut: LayOut): Promise<Geometry> {
  const isLarge = graph.nodes.length > MAX_NODES_FOR_TRIALS;
  const candidates = candidatesFor(graph, size, isLarge);
  const [first = { direction: 'right', alternating: false }] = candidates;
  const earlier = previous?.geometry.orientation;
  if (isLarge) return layOut(earlier ?? first, {});
  const kept = previous && earlier && (await afterEdit(graph, previous, size, (options) => layOut(earlier, options)));
  if (kept && (zoomOf(kept, size) >= TURN.zoom || candidates.length === 1)) return kept;
  if (candidates.length === 1) return layOut(first, {});
  const best = await bestTrial(candidates, size, (orientation) => layOut(orientation, { isTrial: true }));
  if (kept && (!best || readability(best, size) < TURN.gain * readability(kept, size))) return kept;
  return layOut(best?.orientation ?? first, {});
}

/** Lays out an edited graph from scratch. When that moves the cards far, it keeps their layers and their order if that is about as readable. */
async function afterEdit(
  graph: DiagramGraph,
  previous: LaidOut,
  size: Size,
  layOut: (options: { readonly anchor?: LaidOut }) => Promise<Geometry>,
): Promise<Geometry> {
  const fresh = await layOut({});
  const distance = meanDistance(previous, { graph, geometry: fresh });
  if (distance <= SMALL_MOVEMENT) return fresh;
  const anchored = await layOut({ anchor: previous }).catch(() => fresh);
  const isReadable = MAX_LOSS * readability(anchored, size) >= readability(fresh, size);
  return isReadable && meanDistance(previous, { graph, geometry: anchored }) < distance ? anchored : fresh;
}

/** Mean distance by which the cards of both layouts move, relative to the centres of the layouts. */
function meanDistance(...layouts: readonly Pick<LaidOut, 'graph' | 'geometry'>[]): number {
  const [before, after] = layouts.map(({ graph, geometry: { nodes, width, height } }) => {
    const centres = nodes.map(centre).map(({ x, y }) => ({ x: x - width / 2, y: y - height / 2 }));
    return new Map(graph.nodes.flatMap(({ id, container }, index) => (container ? [] : [[id, centres[index]]])));
  });
  const distances = [...(before ?? [])].flatMap(([id, from]) => {
    const to = after?.get(id);
    return from && to ? [Math.hypot(to.x - from.x, to.y - from.y)] : [];
  });
  return distances.reduce((sum, each) => sum + each, 0) / Math.max(1, distances.length);
}

async function bestTrial(
  candidates: readonly Orientation[],
  size: Size,
  layOut: (orientation: Orientation) => Promise<Geometry>,
): Promise<Geometry | null> {
  let best: Geometry | null = null;
  let isTooWide = false;
  for (const orientation of candidates) {
    if (best && zoomOf(best, size) >= READABLE_ZOOM) break;
    if (orientation.breadth !== undefined && !isTooWide) continue;
    try {
      const trial = await layOut(orientation);
      if (orientation.direction === 'down' && !orientation.alternating) isTooWide = trial.width / size.width > trial.height / size.height;
      const gain = orientation.alternating && !best?.orientation?.alternating ? MIN_ALTERNATING_GAIN : MIN_GAIN;
      if (!best || readability(trial, size) > gain * readability(best, size)) best = trial;
    } catch (error) {
      // The engine timed out or failed for this orientation; the best layout so far is used.
      if (!best) throw error;
      break;
    }
  }
  return best;
}

/** Orientations in the order of preference: along the longer side of the frame first, then staggered and narrowed ones, then alternating ones. */
function candidatesFor(graph: DiagramGraph, { width, height }: Size, isLarge: boolean): Orientation[] {
  const { nodes, direction: fixed } = graph;
  const preferred = height > width && !isLarge ? (['down', 'right'] as const) : (['right', 'down'] as const);
  const directions: readonly Direction[] = fixed === 'auto' ? preferred : [fixed];
  const columns = Math.max(2, Math.floor(width / COLUMN));
  const breadths = directions.includes('down') ? [columns + 1, columns, columns - 1].filter((each) => each > 1) : [];
  const canAlternate = fixed === 'auto' && nodes.some((node) => node.parent !== null);
  const canStagger = !isLarge && [...levelsOf(graph).pieces.values()].some((pieces) => fannedOut(pieces).size > 0);
  return [
    ...directions.map((direction) => ({ direction, alternating: false })),
    ...(canStagger ? directions.map((direction) => ({ direction, alternating: false, staggered: true })) : []),
    ...breadths.map((breadth) => ({ direction: 'down' as const, alternating: false, breadth })),
    ...(canAlternate ? directions.map((direction) => ({ direction, alternating: true })) : []),
  ];
}
