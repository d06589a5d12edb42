import type { Size } from '../layout/sizes.js';

/** Longest side of a PNG that is still enlarged: the width of a 4K screen. */
const MAX_ENLARGED = 3840;

/** Pixels of a PNG per pixel of the diagram. A small diagram has two, so that it is sharp on every screen, and a large one has one. */
export function pixelRatio({ width, height }: Size): number {
  return Math.min(2, Math.max(1, MAX_ENLARGED / Math.max(width, height)));
}

/** Largest area of a PNG, in millions of pixels. Its bitmap takes 4 bytes for each. An enlarged picture is always below it. */
const MAX_MEGAPIXELS = 100;

/** The reason why a picture of this size cannot be a PNG; null when it can. */
export function tooManyPixels({ width, height }: Size): string | null {
  if (width * height <= MAX_MEGAPIXELS * 1e6) return null;
  const size = [width, height].map((side) => Math.ceil(side).toLocaleString('en-US')).join(' × ');
  return `it has ${size} pixels, and a PNG holds at most ${MAX_MEGAPIXELS} million; save it as SVG`;
}
