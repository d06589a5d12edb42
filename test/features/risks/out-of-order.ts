import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Runtime } from '../../../src/api/runtime.js';
import { simulateJob } from '../../../src/api/simulate-in-process.js';

/** A simulator that ends each four jobs in the reverse order of their start, as threads can. */
export function outOfOrder(): NonNullable<Runtime['simulate']> {
  let started = 0;
  return async (job) => {
    for (let turns = 4 - (started++ % 4); turns > 0; turns--) await nextTurn();
    return simulateJob(job, () => undefined);
  };
}
