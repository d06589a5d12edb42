import { countCrossings, type Geometry } from './geometry.js';
import type { Size } from './sizes.js';

/** Space around the geometry: margins, heading and legend. */
const SURROUNDINGS: Size = { width: 40, height: 110 };

/** Zoom at which the whole diagram fits into the frame. */
export function zoomOf({ width, height }: Size, frame: Size): number {
  return Math.min(1, frame.width / (width + SURROUNDINGS.width), frame.height / (height + SURROUNDINGS.height));
}

/** Largest size that has the same zoom in the frame. */
export function roomFor(size: Size, frame: Size): Size {
  const zoom = zoomOf(size, frame);
  return { width: frame.width / zoom - SURROUNDINGS.width, height: frame.height / zoom - SURROUNDINGS.height };
}

/** Readability: the zoom, halved when there are two crossings per edge. */
export function readability(geometry: Geometry, frame: Size): number {
  return zoomOf(geometry, frame) / (1 + countCrossings(geometry.edges) / Math.max(1, 2 * geometry.edges.length));
}
