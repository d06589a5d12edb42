/** The bounds of neighbouring buckets differ by 2%. */
const GROWTH = Math.log(1.02);
/** Shorter times share the first bucket, in seconds. */
const SMALLEST = 1e-6;

function positionOf(value: number): number {
  return Math.log(Math.max(value, SMALLEST) / SMALLEST) / GROWTH;
}

/** A distribution of times in bounded memory. It stores values up to a number, and counts in logarithmic buckets beyond it. */
export class Sketch {
  count = 0;
  sum = 0;
  squares = 0;
  private min = Infinity;
  private max = 0;
  private values: number[] | null = [];
  private buckets: Uint32Array | null = null;
  private offset = 0;

  constructor(private readonly exactUpTo = 48) {}

  add(value: number): void {
    this.count++;
    this.sum += value;
    this.squares += value * value;
    if (value < this.min) this.min = value;
    if (value > this.max) this.max = value;
    if (!this.values) this.raise(Math.floor(positionOf(value)), 1);
    else if (this.values.push(value) > this.exactUpTo) this.toBuckets();
  }

  merge(other: Sketch): void {
    if (other.values) {
      for (const value of other.values) this.add(value);
      return;
    }
    this.toBuckets();
    this.count += other.count;
    this.sum += other.sum;
    this.squares += other.squares;
    this.min = Math.min(this.min, other.min);
    this.max = Math.max(this.max, other.max);
    other.buckets?.forEach((count, index) => {
      if (count > 0) this.raise(other.offset + index, count);
    });
  }

  quantile(share: number): number {
    if (share >= 1) return this.max;
    const rank = Math.max(share, 0) * this.count;
    if (this.values) return Float64Array.from(this.values).sort()[Math.max(0, Math.ceil(rank) - 1)] ?? 0;
    let below = 0;
    for (const [index, count] of this.buckets?.entries() ?? []) {
      if (count > 0 && below + count >= rank)
        return Math.min(this.max, Math.max(this.min, SMALLEST * Math.exp((this.offset + index + (rank - below) / count) * GROWTH)));
      below += count;
    }
    return this.max;
  }

  countAbove(limit: number): number {
    if (this.values) return this.values.filter((value) => value > limit).length;
    const position = positionOf(limit) - this.offset;
    return this.buckets?.reduce((sum, count, index) => sum + count * Math.min(1, Math.max(0, index + 1 - position)), 0) ?? 0;
  }

  /** The largest relative error of a quantile that the buckets usually cause. */
  get error(): number {
    return this.values ? 0 : GROWTH / 2;
  }

  private toBuckets(): void {
    const { values } = this;
    this.values = null;
    for (const value of values ?? []) this.raise(Math.floor(positionOf(value)), 1);
  }

  private raise(bucket: number, count: number): void {
    let { buckets } = this;
    if (!buckets || bucket < this.offset || bucket >= this.offset + buckets.length) {
      const from = Math.max(0, Math.floor(positionOf(this.min)) - 16);
      const wider = new Uint32Array(Math.floor(positionOf(this.max)) + 16 - from);
      if (buckets) wider.set(buckets, this.offset - from);
      this.buckets = buckets = wider;
      this.offset = from;
    }
    buckets[bucket - this.offset] = (buckets[bucket - this.offset] ?? 0) + count;
  }
}
