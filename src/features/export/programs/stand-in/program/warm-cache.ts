import type { Connection } from './client.js';
import { keyText, type Key } from './keys.js';
import { hashed } from './random.js';
import type { Cache } from './service.js';
import { now } from './time.js';

/** A cache without this key has lost its entries. */
const MARK = keyText('warm', 0);

/** A design describes a warm cache, and a new one can take days to fill. So an entry that a warm one would have is written at its first lookup. */
export class WarmCache {
  private start = now();

  constructor(private readonly cache: Cache) {}

  async mark(connection: Connection): Promise<void> {
    await connection.write([MARK], 'x');
    this.start = now();
  }

  /** Returns true for a hit. An empty value is an invalidated one. */
  async lookup(connection: Pick<Connection, 'read' | 'write'>, key: Key, value: string): Promise<boolean> {
    const length = await connection.read(key.text);
    if (length !== null) return length !== 0;
    const { rate, ttl, evictedAfter } = this.cache;
    const age = now() - this.start;
    const gap = 1 / (rate * key.probability);
    const draw = hashed(key.text);
    // A key is present for its TTL and then absent until its next lookup. The start falls anywhere in that cycle.
    const left = ttl === undefined ? undefined : ttl - draw * (ttl + gap) - age;
    const isEvicted = evictedAfter !== undefined && age - gap * Math.log(1 - draw) > evictedAfter;
    if (isEvicted || (left !== undefined && left <= 0) || (await connection.read(MARK)) === null) return false;
    await connection.write([key.text], value, left);
    return true;
  }
}
