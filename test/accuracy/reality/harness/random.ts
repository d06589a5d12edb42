export const exponential = (mean: number): number => -mean * Math.log(1 - Math.random());

/** A whole number from 1 to `count`. */
export const oneTo = (count: number): number => 1 + Math.floor(Math.random() * count);

/** Draws ranks from 0 to `count - 1` by Zipf's law. */
export function zipf(count: number, exponent: number): () => number {
  const cumulative = new Float64Array(count);
  let total = 0;
  for (let rank = 0; rank < count; rank++) cumulative[rank] = total += (rank + 1) ** -exponent;
  return () => {
    const target = Math.random() * total;
    let [low, high] = [0, count - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (cumulative[middle] < target) low = middle + 1;
      else high = middle;
    }
    return low;
  };
}
