import type { Connection } from '../../client.js';
import { now } from '../../time.js';
import { WarmCache } from '../../warm-cache.js';
import type { Statement } from './protocol.js';
import type { Store } from './store.js';

/** The entries of an imitated cache, in the order of their eviction. */
export class Entries {
  private readonly values = new Map<string, { readonly length: number; readonly until: number; usedAt: number }>();
  private readonly warm: WarmCache;

  constructor(
    private readonly cache: NonNullable<Store['cache']>,
    /** True while it has the entries of the time before the run. */
    public isWarm: boolean,
  ) {
    this.warm = new WarmCache(cache);
  }

  /** Returns false for a miss. */
  async run({ action, key, draw }: Statement): Promise<boolean> {
    const { isMeasured, hitRatio, ttl } = this.cache;
    if (isMeasured || !key) return action !== 'lookup' || draw < hitRatio;
    if (action === 'write' || action === 'invalidate') this.write(key.text, Number(action === 'write'), ttl);
    if (action !== 'lookup') return true;
    const connection: Pick<Connection, 'read' | 'write'> = {
      // The only other key is the mark of a warm cache.
      read: (text) => Promise.resolve(text === key.text ? this.read(text) : this.isWarm || null),
      write: (_, { length }, left) => {
        this.write(key.text, length, left);
        return Promise.resolve();
      },
    };
    return this.warm.lookup(connection, key, 'x');
  }

  private read(key: string): number | null {
    const value = this.values.get(key);
    if (!value) return null;
    // In a warm cache, the entries that nobody has asked for yet take room too.
    const isEvicted = this.isWarm && now() - value.usedAt > (this.cache.evictedAfter ?? Infinity);
    if (isEvicted || value.until <= now()) return 0;
    if (this.cache.eviction !== 'fifo') {
      value.usedAt = now();
      this.values.delete(key);
      this.values.set(key, value);
    }
    return value.length;
  }

  private write(key: string, length: number, ttl = Infinity): void {
    this.values.delete(key);
    this.values.set(key, { length, until: now() + ttl, usedAt: now() });
    if (this.values.size <= this.cache.entries) return;
    const [oldest = key] = this.values.keys();
    this.values.delete(oldest);
  }
}
