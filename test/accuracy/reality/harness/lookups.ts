import { now, sleepUntil } from './clock.js';
import type { Lab } from './lab.js';
import { exponential, zipf } from './random.js';
import { mean, overBatches, overRepetitions, sum, type Estimate } from './statistics.js';

export interface CacheClient {
  /** Looks keys up, and returns those without a value. */
  misses(keys: readonly string[]): Promise<string[]>;
  store(keys: readonly string[], value: string): Promise<void>;
}

export interface Lookups {
  readonly seconds: number;
  /** Lookups per second. */
  readonly rate: number;
  /** Number of keys. They have 12 bytes, and their popularity follows Zipf's law with the exponent 0.9. */
  readonly keys: number;
  /** Bytes of a value. */
  readonly size: number;
}

/** The lookups that were sent together. */
export interface Batch {
  readonly second: number;
  readonly lookups: number;
  readonly hits: number;
}

/** Seconds between two batches. Single lookups would cost the load generator a processor. */
const STEP = 0.05;

/** Prepares a cache-aside load with Poisson arrivals: the client stores a value after each miss. */
export function cacheAside(lab: Lab, client: CacheClient, { seconds, rate, keys, size }: Lookups): () => Promise<Batch[]> {
  const rank = zipf(keys, 0.9);
  const value = 'x'.repeat(size);
  return async () => {
    const batches: Batch[] = [];
    const start = now();
    for (let step = 0, arrival = exponential(1 / rate); step * STEP < lab.duration(seconds); step++) {
      await sleepUntil(start + step * STEP);
      const wanted: string[] = [];
      for (; arrival < (step + 1) * STEP; arrival += exponential(1 / rate)) wanted.push(`item:${String(rank()).padStart(7, '0')}`);
      const missed = wanted.length > 0 ? await client.misses(wanted) : [];
      if (missed.length > 0) await client.store(missed, value);
      batches.push({ second: step * STEP, lookups: wanted.length, hits: wanted.length - missed.length });
    }
    return batches;
  };
}

/** A statistic of the batches after a warm-up in seconds. */
const afterWarmUp =
  (statistic: (batches: readonly Batch[]) => number) =>
  (warmUp: number) =>
  (runs: readonly (readonly Batch[])[]): Estimate => {
    const warm = runs.map((batches) => batches.filter(({ second }) => second >= warmUp));
    return warm.length > 1 ? overRepetitions(warm.map(statistic)) : overBatches(warm[0], statistic);
  };

export const hitRatio = afterWarmUp((batches) => sum(batches.map(({ hits }) => hits)) / sum(batches.map(({ lookups }) => lookups)));

/** Misses per second: the load of the database behind the cache. */
export const missRate = afterWarmUp((batches) => mean(batches.map(({ lookups, hits }) => lookups - hits)) / STEP);
