/** The maximum number of words to compare. In a larger file the hint costs more time than it is worth. */
const MAX_WORDS = 2000;

/** The distance between a word and a longer word that contains it as a part: more than one typing error, less than two. */
const PART = 1.2;

/**
 * Returns the word of a list that is closest to the written one, or undefined when none is close. At most a third of the letters may be
 * wrong, missing, added or swapped with their neighbour (the optimal string alignment distance), and never all of them. Case counts for
 * little.
 */
export function nearest(written: string, words: Iterable<string>): string | undefined {
  let best: string | undefined;
  let least = Math.min(Math.max(1, Math.floor(written.length / 3)) + 0.5, written.length);
  let looked = 0;
  for (const word of words) {
    if (++looked > MAX_WORDS) break;
    // An exact match cannot be the intended word: the name may be private to another file.
    if (word === written) continue;
    // `america` is a part of `north_america`, which is therefore nearer than `africa`.
    const isPart = written.length > 3 && word.includes('_') && word.split('_').includes(written.toLowerCase());
    if (isPart && PART < least) {
      least = PART;
      best = word;
    }
    // A difference in length above the limit needs no distance table.
    if (Math.abs(word.length - written.length) > least) continue;
    const distance = word.toLowerCase() === written.toLowerCase() ? 0.1 : alignment(written.toLowerCase(), word.toLowerCase());
    if (distance < least) {
      least = distance;
      best = word;
    }
  }
  return best;
}

function alignment(a: string, b: string): number {
  let twoBack: number[] = [];
  let back = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row++) {
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1];
      let cost = Math.min(at(back, column) + 1, at(current, column - 1) + 1, at(back, column - 1) + (same ? 0 : 1));
      if (row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1])
        cost = Math.min(cost, at(twoBack, column - 2) + 1);
      current.push(cost);
    }
    twoBack = back;
    back = current;
  }
  return at(back, b.length);
}

function at(row: readonly number[], column: number): number {
  return row[column] ?? Infinity;
}
