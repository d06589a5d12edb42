import { countCrossings, type Geometry, type Orientation } from './geometry.js';
import type { DiagramGraph, Direction } from '../graph/graph.js';
import type { Size } from './sizes.js';

/** The space for a diagram, and the orientation that the diagram had there before an edit. */
export interface Frame {
  readonly size: Size;
  readonly previous?: Orientation | undefined;
}

/** Space of a diagram in a file: a page or a slide. */
export const PAGE: Frame = { size: { width: 960, height: 840 } };

/** Space around the geometry: margins, heading and legend. */
const SURROUNDINGS: Size = { width: 40, height: 110 };
/** Larger graphs are laid out in one orientation only, because each trial takes time. */
const MAX_NODES_FOR_TRIALS = 120;
/** Zoom at which a diagram is readable without further trials. */
const READABLE_ZOOM = 0.95;
/** Factor by which another orientation must be more readable to replace a simpler one. */
const MIN_GAIN = 1.1;
/** An edited diagram turns only below this zoom, and only when it becomes more readable by this factor. */
const TURN = { zoom: 0.4, gain: 1.5 } as const;

/** Space of a card with its gap and its share of the lines, at the zoom at which a narrowed diagram is meant to be shown. */
const COLUMN = 150;

/**
 * Lays out a graph in the orientation that is most readable in the frame. An edit keeps the previous orientation.
 *
 * @param layOut - A trial spends less time on crossings than the final layout.
 */
export async function bestGeometry(
  graph: DiagramGraph,
  { size, previous }: Frame,
  layOut: (orientation: Orientation, isTrial: boolean) => Promise<Geometry>,
): Promise<Geometry> {
  const isLarge = graph.nodes.length > MAX_NODES_FOR_TRIALS;
  const candidates = candidatesFor(graph, size, isLarge);
  const [first = { direction: 'right', alternating: false }] = candidates;
  if (isLarge || candidates.length === 1) return layOut(previous ?? first, false);
  const kept = previous && (await layOut(previous, false));
  if (kept && zoomOf(kept, size) >= TURN.zoom) return kept;
  const best = await bestTrial(candidates, size, (orientation) => layOut(orientation, true));
  if (kept && (!best || readability(best, size) < TURN.gain * readability(kept, size))) return kept;
  return layOut(best?.orientation ?? first, false);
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
      if (!best || readability(trial, size) > MIN_GAIN * readability(best, size)) best = trial;
    } catch (error) {
      // The engine timed out or failed for this orientation; the best layout so far is used.
      if (!best) throw error;
      break;
    }
  }
  return best;
}

/** Orientations in the order of preference: along the longer side of the frame first, then narrowed ones, then alternating ones. */
function candidatesFor({ nodes, direction: fixed }: DiagramGraph, { width, height }: Size, isLarge: boolean): Orientation[] {
  const preferred = height > width && !isLarge ? (['down', 'right'] as const) : (['right', 'down'] as const);
  const directions: readonly Direction[] = fixed === 'auto' ? preferred : [fixed];
  const columns = Math.max(2, Math.floor(width / COLUMN));
  const breadths = directions.includes('down') ? [columns + 1, columns, columns - 1].filter((each) => each > 1) : [];
  const canAlternate = fixed === 'auto' && nodes.some((node) => node.parent !== null);
  return [
    ...directions.map((direction) => ({ direction, alternating: false })),
    ...breadths.map((breadth) => ({ direction: 'down' as const, alternating: false, breadth })),
    ...(canAlternate ? directions.map((direction) => ({ direction, alternating: true })) : []),
  ];
}

/** Readability: the zoom, halved when there are two crossings per edge. */
function readability(geometry: Geometry, frame: Size): number {
  return zoomOf(geometry, frame) / (1 + countCrossings(geometry.edges) / Math.max(1, 2 * geometry.edges.length));
}

/** Zoom at which the whole diagram fits into the frame. */
function zoomOf({ width, height }: Geometry, frame: Size): number {
  return Math.min(1, frame.width / (width + SURROUNDINGS.width), frame.height / (height + SURROUNDINGS.height));
}
