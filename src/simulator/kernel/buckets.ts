import { doubledInts, doubledReals } from './doubled.js';
import type { Image } from './image.js';
import { KeyTable } from './keys.js';
import { newInts, newReals } from './native.js';
import type { Ints, Reals } from './native.js';
import type { Streams } from './random.js';

/** Columns of the measurements of a rate limiter. */
export const LIMITER_REQUESTS = 0;
export const LIMITER_REFUSALS = 1;

/** Number of clients up to which each has a bucket from the start. Of more clients, only those that sent a request have one. */
const FIRST_BUCKETS = 1024;

/**
 * Token buckets that are refilled continuously and hold at most `burst` tokens. A request takes one token or is refused. Each request uses
 * the bucket of a random client.
 */
export class Buckets {
  private readonly clients: i32;
  private tokens: Reals;
  private filled: Reals;
  /** Buckets of clients, for more than `FIRST_BUCKETS`. */
  private table: KeyTable;
  private clientOf: Ints;
  private buckets: i32 = 0;
  private readonly rate: number;
  private readonly burst: number;
  /** Tokens of each bucket at time 0. */
  private readonly initial: number;
  private readonly stream: i32;
  private requests: number = 0;
  private refused: number = 0;

  constructor(
    image: Image,
    private readonly streams: Streams,
  ) {
    this.clients = image.int();
    this.stream = image.int();
    this.rate = image.real();
    this.burst = image.real();
    this.initial = image.real();
    const isSparse = this.clients > FIRST_BUCKETS;
    const buckets: i32 = isSparse ? FIRST_BUCKETS : this.clients;
    this.tokens = newReals(buckets);
    this.tokens.fill(this.initial);
    this.filled = newReals(buckets);
    this.table = new KeyTable(this.clients, isSparse ? buckets : 0);
    this.clientOf = newInts(isSparse ? buckets : 0);
  }

  /** Returns true when the request may pass. */
  take(now: number): boolean {
    const client = this.clients > 1 ? this.streams.below(this.stream, this.clients) : 0;
    const bucket = this.clients > FIRST_BUCKETS ? this.bucketOf(client) : client;
    const tokens = Math.min(this.burst, this.tokens[bucket]! + (now - this.filled[bucket]!) * this.rate);
    this.filled[bucket] = now;
    this.requests++;
    // The tolerance absorbs rounding errors, because many small additions do not sum up to exactly 1.
    const passes = tokens >= 1 - 1e-9;
    this.tokens[bucket] = passes ? tokens - 1 : tokens;
    if (!passes) this.refused++;
    return passes;
  }

  /** The bucket of a client. A new one has been filling since time 0. */
  private bucketOf(client: i32): i32 {
    const known = this.table.get(client);
    if (known >= 0) return known;
    if (this.buckets === this.tokens.length) this.grow();
    const bucket = this.buckets++;
    this.tokens[bucket] = this.initial;
    this.clientOf[bucket] = client;
    this.table.set(client, bucket);
    return bucket;
  }

  private grow(): void {
    this.tokens = doubledReals(this.tokens);
    this.filled = doubledReals(this.filled);
    this.clientOf = doubledInts(this.clientOf);
    this.table = new KeyTable(this.clients, this.tokens.length);
    for (let bucket: i32 = 0; bucket < this.buckets; bucket++) this.table.set(this.clientOf[bucket]!, bucket);
  }

  /** Number of requests, or of refused ones. */
  get(column: i32): number {
    return column === LIMITER_REQUESTS ? this.requests : this.refused;
  }

  restart(): void {
    this.requests = 0;
    this.refused = 0;
  }
}
