import { Failure } from './failure.js';
import { hashed, sample, sampleBatch } from './random.js';
import type { Call, Capacity, Link } from './service.js';
import { now } from './time.js';

/** The designed time, cores, quotas and outages of a callee, as one of its callers meets them. */
export class Imitation {
  private readonly ends = new Map<Capacity, number[]>();
  private readonly buckets;

  constructor(
    private readonly link: Link,
    /** The replicas of this service. */
    public replicas: number,
  ) {
    this.buckets = (link.quotas ?? []).map((quota) => ({ ...quota, tokens: quota.size, at: now() }));
  }

  /** The seconds until the callee answers. All calls with one seed find a provider in the same state. */
  duration(call: Call, items: number, seed: number, onReplica: boolean): number {
    const { id, availability = 1, capacity, replicaCapacity = capacity } = this.link;
    if (hashed(`${seed} ${id}`) > availability) throw new Failure(`${id} is unavailable`, 503);
    for (const [index, bucket] of this.buckets.entries()) {
      const { first = 0, further = 0 } = call.amounts?.[index] ?? {};
      const amount = first + (items - 1) * further;
      bucket.tokens = Math.min(bucket.size, bucket.tokens + ((now() - bucket.at) * bucket.rate) / this.replicas);
      bucket.at = now();
      if (bucket.tokens < amount) throw new Failure(`A quota of ${id} is used up`, 429);
      bucket.tokens -= amount;
    }
    const seconds = sampleBatch(call.time, items, call.itemTime);
    const cores = onReplica ? replicaCapacity : capacity;
    return seconds + sample(call.wait) + (cores ? this.wait(cores, seconds) : 0);
  }

  /**
   * A process with a tenth of the load sees the callee's queue ten times slower. So it books ten times the work, and takes a tenth of
   * the wait. For Poisson arrivals, that wait has the distribution of the shared queue.
   */
  private wait(capacity: Capacity, seconds: number): number {
    const share = capacity.share / this.replicas;
    const arrival = now();
    const ends = (this.ends.get(capacity) ?? []).filter((end) => end > arrival).sort((a, b) => a - b);
    const isBusy = ends.length >= capacity.cores;
    if (isBusy && capacity.hasNoQueue) throw new Failure(`${this.link.id} is at its concurrency limit`, 503);
    const start = isBusy ? (ends.shift() ?? arrival) : arrival;
    this.ends.set(capacity, [...ends, start + seconds / share]);
    return (start - arrival) * share;
  }
}
