/** Pseudo-random numbers from 0 to 1 (mulberry32). A seed always gives the same sequence. */
function numbers(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Random choices for a design or a network. */
export class Drawing {
  private readonly next: () => number;

  constructor(seed: number) {
    this.next = numbers(seed);
  }

  between(least: number, most: number): number {
    return least + (most - least) * this.next();
  }

  whole(least: number, most: number): number {
    return Math.floor(this.between(least, most + 1));
  }

  one<T>(...options: readonly [T, ...T[]]): T {
    return options[Math.floor(this.next() * options.length)] ?? options[0];
  }

  /** A number whose logarithm is uniform, for sizes that differ by orders of magnitude. */
  scale(least: number, most: number): number {
    return Math.exp(this.between(Math.log(least), Math.log(most)));
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }
}
