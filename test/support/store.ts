import { setStore, type Store } from '../../src/base/store.js';
import { work } from '../../src/base/work.js';
import { nodeStore } from '../../src/platform/store/node-store.js';

/** Runs an action with a store of runs in this thread: by default an empty one in memory, and none with null. */
export async function withStore<T>(action: () => T | Promise<T>, store: Store | null = nodeStore(null, 'test')): Promise<T> {
  const before = setStore(store);
  try {
    return await action();
  } finally {
    setStore(before);
  }
}

/** The result of an action, with the solves and the events that it took in this thread. */
export async function counting<T>(action: () => T | Promise<T>) {
  const before = { ...work };
  const result = await action();
  return { result, solves: work.solves - before.solves, events: work.events - before.events };
}
