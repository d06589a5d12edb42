import type { Time } from './service.js';

function exponential(mean: number): number {
  return -mean * Math.log(1 - Math.random());
}

export function sample(time: Time | undefined): number {
  if (!time) return 0;
  switch (time.type) {
    case 'constant':
      return time.value;
    case 'exponential':
      return exponential(time.mean);
    case 'uniform':
      return time.min + Math.random() * (time.max - time.min);
    case 'lognormal':
      return Math.exp(time.mu + time.sigma * Math.sqrt(exponential(2)) * Math.cos(2 * Math.PI * Math.random()));
    case 'pareto':
      return time.min * Math.exp(exponential(1 / time.shape));
    case 'erlang':
      return Array.from({ length: time.stages }, () => exponential(time.mean / time.stages)).reduce((sum, each) => sum + each);
    case 'hyperexponential': {
      // Two phases with balanced means.
      const first = (1 + Math.sqrt((time.scv - 1) / (time.scv + 1))) / 2;
      return exponential(time.mean / 2 / (happens(first) ? first : 1 - first));
    }
    case 'empirical':
      return time.values[below(time.values.length)] ?? 0;
    case 'sum':
      return time.parts.reduce((sum, part) => sum + sample(part), 0);
  }
}

/** The time of a batch. Without a time for further items, each takes as long as the first. */
export function sampleBatch(time: Time | undefined, items: number, itemTime: number | undefined): number {
  const first = sample(time);
  return first + (items - 1) * (itemTime ?? first);
}

export function happens(probability = 0): boolean {
  return Math.random() < probability;
}

export function below(limit: number): number {
  return Math.floor(Math.random() * limit);
}

/** A whole number with this mean. */
export function rounded(mean: number): number {
  return Math.floor(mean + Math.random());
}

export function byWeight<T extends { readonly weight: number }>(all: readonly T[]): T | undefined {
  let left = Math.random() * all.reduce((sum, { weight }) => sum + weight, 0);
  return all.find(({ weight }) => (left -= weight) < 0) ?? all[0];
}

/** A number between 0 and 1 that is the same for a text in every process: FNV-1a with a final mix. */
export function hashed(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (((hash ^ (hash >>> 16)) >>> 0) + 0.5) / 2 ** 32;
}
