/** The order of shards in the variables of callers. An application finds its rows by position, so a deployed order must stay. */

/** The number of shards from which their order as text differs from that by number. */
export const TWO_DIGITS = 10;

/** The names of the shards by position. The first `sortedAsText` shards are in the order 1, 10, 11, 2; later ones follow by number. */
export function shardOrder(count: number, sortedAsText: number): string[] {
  const names = Array.from({ length: count }, (_, index) => String(index + 1));
  return [...names.slice(0, sortedAsText).sort(), ...names.slice(sortedAsText)];
}
