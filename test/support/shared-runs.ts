import { beforeAll } from 'vitest';
import { setStore } from '../../src/base/store.js';
import { nodeStore } from '../../src/platform/store/node-store.js';

/** The tests of a file or a `describe` share a store in memory. Call it before their other hooks. */
export function shareRuns(): void {
  beforeAll(() => {
    const before = setStore(nodeStore(null, 'test'));
    return () => void setStore(before);
  });
}
