import type { TokenBucketLimiter } from '../../../../../../../queueing/network/index.js';
import { Failure } from '../../failure.js';
import { below } from '../../random.js';
import { now, sleep } from '../../time.js';

/** A token bucket for each client. All requests come from one address, so each draws its client. */
export class RateLimit {
  /** The time at which each bucket is full again, in the order of their last use. */
  private readonly fullAt = new Map<number, number>();

  constructor(private readonly limiter: TokenBucketLimiter) {}

  async pass(): Promise<void> {
    const { rate, burst, clients, delays } = this.limiter;
    const time = now();
    for (const [client, at] of this.fullAt) {
      if (at > time) break;
      this.fullAt.delete(client);
    }
    const client = below(clients);
    const refill = Math.max(0, (this.fullAt.get(client) ?? 0) - time);
    if (!(refill * rate <= burst - 1 + 1e-6)) throw new Failure('The rate limit is reached', 429);
    this.fullAt.delete(client);
    this.fullAt.set(client, time + refill + 1 / rate);
    if (delays) await sleep(refill);
  }
}
