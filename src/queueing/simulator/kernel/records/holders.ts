import type { Image } from '../image.js';
import { LastWrites } from '../last-writes.js';
import { newReals } from '../native.js';
import type { Ints, Reals } from '../native.js';
import type { Stream } from '../random.js';
import type { Samplers } from '../samplers.js';
import { REMEMBERED } from './versions.js';

/** A component with data, and the faults that concern it. See `Holder` and `DataFault` of the network. */
export class Holder {
  /** The cache whose keys are those of the records, or −1. */
  readonly store: i32;
  /** By record of a cache: the time at which its store had the cached value, and the ticket of the request that brought it. */
  readonly copies: LastWrites = new LastWrites(REMEMBERED);
  readonly bringers: LastWrites = new LastWrites(1 << 12);
  private readonly lag: i32;
  private readonly replicas: i32;
  private readonly chance: number;
  /** By fault. */
  private readonly isLoss: Ints;
  private readonly begins: Reals;
  private readonly ends: Reals;
  private readonly shares: Reals;
  private readonly shortest: Reals;
  private readonly longest: Reals;
  private readonly lost: Reals;
  /** The times at which it loses leases, and their shares. */
  private readonly flushes: Reals;
  private readonly flushShares: Reals;

  constructor(
    image: Image,
    private readonly samplers: Samplers,
    private readonly stream: Stream,
  ) {
    this.store = image.int();
    this.lag = image.int();
    this.replicas = image.int();
    this.chance = image.real();
    this.isLoss = image.intList();
    this.begins = image.realList();
    this.ends = image.realList();
    this.shares = image.realList();
    this.shortest = image.realList();
    this.longest = image.realList();
    this.flushes = image.realList();
    this.flushShares = image.realList();
    this.lost = newReals(this.isLoss.length);
  }

  /** The time up to which a read sees the writes. */
  shownAt(now: number): number {
    for (let fault = 0; fault < this.isLoss.length; fault++) {
      if (this.isLoss[fault]! === 1 || now < this.begins[fault]! || now >= this.ends[fault]!) continue;
      if (this.stream.uniform() < this.shares[fault]!) return this.begins[fault]!;
    }
    if (this.chance === 0 || this.stream.uniform() >= this.chance) return now;
    let least: number = Infinity;
    for (let replica = 0; replica < this.replicas; replica++) least = Math.min(least, this.samplers.draw(this.lag, this.stream));
    return now - least;
  }

  get hasFaults(): boolean {
    return this.isLoss.length > 0;
  }

  /** Takes a write. Returns the time at which a fault will lose it, or 0. */
  take(now: number): number {
    for (let fault = 0; fault < this.isLoss.length; fault++) {
      const longest = this.longest[fault]!;
      if (this.isLoss[fault]! === 0 || now >= this.ends[fault]! || now + longest < this.begins[fault]!) continue;
      const exposure = longest - (longest - this.shortest[fault]!) * this.stream.uniform();
      if (now + exposure < this.begins[fault]! || this.stream.uniform() >= this.shares[fault]!) continue;
      this.lost[fault]!++;
      return this.ends[fault]! < Infinity ? this.ends[fault]! : now;
    }
    return 0;
  }

  /** The time at which a new lease expires or is lost. */
  leaseEnd(now: number, duration: number): number {
    let end: number = now + duration;
    for (let flush = 0; flush < this.flushes.length; flush++) {
      const at = this.flushes[flush]!;
      if (at > now && at < end && this.stream.uniform() < this.flushShares[flush]!) end = at;
    }
    return end;
  }

  /** The writes that the faults have lost so far. */
  lostUntil(now: number): number {
    let sum: number = 0;
    for (let fault = 0; fault < this.lost.length; fault++) if (this.begins[fault]! < now) sum += this.lost[fault]!;
    return sum;
  }

  restart(now: number): void {
    for (let fault = 0; fault < this.lost.length; fault++) if (this.begins[fault]! < now) this.lost[fault] = 0;
  }
}
