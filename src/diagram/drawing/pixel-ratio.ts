import type { Size } from '../layout/sizes.js';

/** Longest side of a PNG that is still enlarged: the width of a 4K screen. */
const MAX_ENLARGED = 3840;

/** Pixels of a PNG per pixel of the diagram. A small diagram has two, so that it is sharp on every screen, and a large one has one. */
export function pixelRatio({ width, height }: Size): number {
  return Math.min(2, Math.max(1, MAX_ENLARGED / Math.max(width, height)));
}
