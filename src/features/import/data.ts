// Access to parsed JSON and YAML of unknown shape. A value of the wrong type is the same as a missing one.

export type Fields = Record<string, unknown>;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The keys that `at` and `deep` have read in each watched object. Enumerating an object does not count as reading it. */
const reads = new WeakMap<object, Set<string>>();
/** The object as it is written, for a copy with normalised keys. */
const originals = new WeakMap<object, Fields>();

/** Records from now on which keys of a value are read, at any depth. */
export function watch(value: unknown): void {
  if (typeof value !== 'object' || value === null || reads.has(value)) return;
  reads.set(value, new Set());
  for (const inner of Object.values(value)) watch(inner);
}

export function wasRead(holder: unknown, key: string): boolean {
  return isFields(holder) && reads.get(holder)?.has(key) === true;
}

export function plainKey(key: string): string {
  return key.toLowerCase().replaceAll('_', '');
}

/** A copy with plain keys. `spelledEntries` returns the written ones. */
export function withPlainKeys(value: Fields, map: (inner: unknown, key: string) => unknown): Fields {
  const copy = Object.fromEntries(Object.entries(value).map(([key, inner]) => [plainKey(key), map(inner, plainKey(key))]));
  originals.set(copy, value);
  return copy;
}

/** The entries of an object with their keys as they are written. */
export function spelledEntries(holder: unknown): [key: string, value: unknown, written: string][] {
  const spellings = new Map(entries(isFields(holder) && originals.get(holder)).map(([key]) => [plainKey(key), key]));
  return entries(holder).map(([key, value]) => [key, value, spellings.get(key) ?? key]);
}

export function at(value: unknown, ...keys: readonly string[]): unknown {
  let found = value;
  for (const key of keys) {
    if (!isFields(found) || !Object.hasOwn(found, key)) return undefined;
    reads.get(found)?.add(key);
    found = found[key];
  }
  return found;
}

/** The items of a list. A single value is a list of one. */
export function list(value: unknown, ...keys: readonly string[]): unknown[] {
  const found = at(value, ...keys);
  if (found === undefined || found === null) return [];
  return Array.isArray(found) ? found : [found];
}

export function entries(value: unknown, ...keys: readonly string[]): [string, unknown][] {
  const found = at(value, ...keys);
  return isFields(found) ? Object.entries(found) : [];
}

/** A scalar as text. Empty for anything else. */
export function text(value: unknown, ...keys: readonly string[]): string {
  const found = at(value, ...keys);
  return typeof found === 'string' || typeof found === 'number' || typeof found === 'boolean' ? String(found) : '';
}

export function texts(value: unknown, ...keys: readonly string[]): string[] {
  return list(value, ...keys).map((each) => text(each));
}

export function number(value: unknown, ...keys: readonly string[]): number | undefined {
  const written = text(value, ...keys);
  return written !== '' && Number.isFinite(Number(written)) ? Number(written) : undefined;
}

/** All strings at any depth. */
export function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** The values of these keys at any depth. */
export function deep(value: unknown, ...keys: readonly string[]): unknown[] {
  const found: unknown[] = [];
  const visit = (inner: unknown): void => {
    if (Array.isArray(inner)) for (const item of inner) visit(item);
    else if (isFields(inner))
      for (const key of Object.keys(inner)) {
        if (keys.includes(key)) for (const item of list(inner, key)) found.push(item);
        else visit(inner[key]);
      }
  };
  visit(value);
  return found;
}

export function mapFields(value: unknown, map: (inner: unknown, key: string) => unknown): Fields {
  return Object.fromEntries(entries(value).map(([key, inner]) => [key, map(inner, key)]));
}

/** The value of a JSON text. Undefined when the text is not JSON. */
export function fromJson(written: string): unknown {
  try {
    return JSON.parse(written);
  } catch {
    return undefined;
  }
}

/** The value of a key in a map, which is created at the first access. */
export function ensure<K, V>(map: Map<K, V>, key: K, create: () => NoInfer<V>): V {
  if (!map.has(key)) map.set(key, create());
  return map.get(key) as V;
}

export function unique<T>(items: Iterable<T>): T[] {
  return [...new Set(items)];
}

/** The item of a list that has exactly one. */
export function only<T>(items: readonly T[] | undefined): T | undefined {
  return items?.length === 1 ? items[0] : undefined;
}

/** Sorts by the first key that differs. False comes before true. */
export function sorted<T>(items: readonly T[], keysOf: (item: T) => (number | boolean)[]): T[] {
  return items
    .map((item) => ({ item, keys: keysOf(item).map(Number) }))
    .sort((a, b) => a.keys.map((key, index) => key - (b.keys[index] ?? 0)).find(Boolean) ?? 0)
    .map(({ item }) => item);
}
