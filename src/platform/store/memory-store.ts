import { contentHash } from '../../base/content-hash.js';
import { Recent } from '../../base/recent.js';
import type { Store } from '../../base/store.js';

/** Bytes that a thread keeps when it has no folder. */
export const MEMORY_LIMIT = 64 * 2 ** 20;

/** The store of a thread in a browser. */
export function memoryStore(limit: number = MEMORY_LIMIT): Store {
  const values = new Recent<unknown>(limit);
  return {
    digest: contentHash,
    read: (key) => structuredClone(values.get(key)),
    write: (key, value) => {
      values.set(key, structuredClone(value), sizeOf(value, new Set()));
    },
  };
}

/** An estimate in bytes. */
function sizeOf(value: unknown, seen: Set<object>): number {
  if (typeof value === 'string') return 8 + value.length;
  if (typeof value !== 'object' || value === null || seen.has(value)) return 8;
  seen.add(value);
  if (ArrayBuffer.isView(value)) return value.byteLength;
  let size = 32;
  for (const part of Symbol.iterator in value ? (value as Iterable<unknown>) : Object.values(value)) size += sizeOf(part, seen);
  return size;
}
