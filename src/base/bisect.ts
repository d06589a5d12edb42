/** Halves an interval `rounds` times, around the point up to which `isBelow` holds. */
export function bisect(from: number, to: number, rounds: number, isBelow: (x: number) => boolean): { low: number; high: number } {
  let low = from;
  let high = to;
  for (let round = 0; round < rounds; round++) {
    const middle = (low + high) / 2;
    if (isBelow(middle)) low = middle;
    else high = middle;
  }
  return { low, high };
}

/** First index from `from` on at which `holds` is true, or `end`. `holds` must stay true from then on. */
export function firstIndex(from: number, end: number, holds: (index: number) => boolean): number {
  let low = from;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
