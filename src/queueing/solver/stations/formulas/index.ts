import type { Formula, Queue } from '../queue.js';
import type { Waiting } from '../waiting.js';
import { balancedLimits } from './balanced-limits.js';
import { batchArrivals } from './batches.js';
import { embeddedChain } from './embedded-chain.js';
import { erlangDelay } from './erlang-delay.js';
import { finiteMarkov } from './finite-markov.js';
import { fluidBurst } from './fluid-burst.js';
import { heavyTail } from './heavy-tail.js';
import { kimura } from './kimura.js';
import { overload } from './overload.js';
import { palm } from './palm.js';
import { pollaczekKhinchine } from './pollaczek-khinchine.js';
import { powerOfTwo } from './power-of-two.js';
import { shortestQueue } from './shortest-queue.js';
import { splitArrivals } from './split-arrivals.js';
import { splitBatches } from './split-batches.js';
import { takacs } from './takacs.js';
import { tijms } from './tijms.js';
import { trace } from './trace.js';
import { whitt } from './whitt.js';

/** The first formula that applies solves a queue, so each one may assume that those before it do not. */
export const FORMULAS: readonly Formula[] = [
  overload,
  trace,
  // Requests that arrive together
  splitBatches,
  fluidBurst,
  batchArrivals,
  // Several queues
  balancedLimits,
  powerOfTwo,
  shortestQueue,
  splitArrivals,
  // One limited queue
  palm,
  embeddedChain,
  tijms,
  finiteMarkov,
  // One unlimited queue
  erlangDelay,
  pollaczekKhinchine,
  heavyTail,
  kimura,
  takacs,
  whitt,
];

export function solveQueue(of: Queue): Waiting {
  for (const formula of FORMULAS) {
    const found = formula.applies(of) ? formula.solve(of, solveQueue) : null;
    if (found) return found;
  }
  throw new Error('The last formula must solve every queue');
}
