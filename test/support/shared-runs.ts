// Call this function in a file or a `describe`, before its other hooks.
import os from 'node:os';
import path from 'node:path';
import { beforeAll } from 'vitest';
import { setStore } from '../../src/base/store.js';
import { nodeStore } from '../../src/platform/store/node-store.js';

/** Simulations in this thread use a store that all workers of the run share. Built programs never see its entries. */
export function shareRuns(): void {
  beforeAll(() => {
    const before = setStore(nodeStore(path.join(os.tmpdir(), 'runs'), 'sources'));
    return () => void setStore(before);
  });
}
