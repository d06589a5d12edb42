import type { Time } from './design.js';

/** A seeded stream: a Weyl sequence through the finaliser of MurmurHash3. */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = mixed(seed);
  }

  /** Returns a number above 0 and below 1. */
  uniform(): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    return (mixed(this.#state) + 0.5) / 2 ** 32;
  }

  chance(probability: number): boolean {
    return this.uniform() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.uniform() * items.length)]!;
  }

  logUniform(low: number, high: number): number {
    return low * (high / low) ** this.uniform();
  }

  exponential(mean: number): number {
    return -mean * Math.log(this.uniform());
  }

  time(time: Time): number {
    if (time.type !== 'lognormal') return time.type === 'constant' ? time.mean : this.exponential(time.mean);
    const normal = Math.sqrt(this.exponential(2)) * Math.cos(2 * Math.PI * this.uniform());
    return time.mean * Math.exp(time.sigma * normal - time.sigma ** 2 / 2);
  }
}

function mixed(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) >>> 0;
}
