// The store of runs. Simulations are pure functions, so a store changes their time and no result.

/** Keeps plain data under keys. It may lose any entry. */
export interface Store {
  /** A short name that no other text has. */
  digest(text: string): string;
  /** A copy of the value. Undefined when there is none. */
  read(key: string): unknown;
  write(key: string, value: unknown): void;
}

let current: Store | null = null;

/** Sets the store of this thread, and returns the one before. A thread has none until its host sets one. */
export function setStore(store: Store | null): Store | null {
  const before = current;
  current = store;
  return before;
}

/** The place of one value in the store. */
export class Entry<Value> {
  private readonly key: string;

  private constructor(
    private readonly store: Store,
    private readonly name: string,
    inputs: unknown,
  ) {
    this.key = `${store.digest(JSON.stringify([name, inputs], withoutLoss))}-${name.replaceAll(/\W/g, '-')}`;
  }

  /** `inputs` returns everything that the value depends on, as plain data. Null without a store. */
  static of<Value>(name: string, inputs: () => unknown): Entry<Value> | null {
    return current && new Entry(current, name, inputs());
  }

  /** The entry of a value that depends on the inputs of this one, and on further ones. */
  with<Other>(inputs: unknown): Entry<Other> {
    return new Entry(this.store, this.name, [this.key, inputs]);
  }

  read(): Value | undefined {
    return this.store.read(this.key) as Value | undefined;
  }

  write(value: Value): void {
    this.store.write(this.key, value);
  }
}

/** JSON has one text for null, NaN and the infinities, and one for all maps, sets and patterns. */
function withoutLoss(_key: string, value: unknown): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : { '#': String(value) };
  if (typeof value === 'function') throw new TypeError('A function cannot be part of the key of a run.');
  if (typeof value !== 'object') return value;
  return value instanceof Map || value instanceof Set ? { '#': [...value] } : value instanceof RegExp ? { '#': String(value) } : value;
}
