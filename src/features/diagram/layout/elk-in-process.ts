import ELK from 'elkjs/lib/elk-api.js';
import engine from 'elkjs/lib/elk-worker.min.js';
import type { Elk } from './level.js';

/**
 * Runs the layout engine in the caller's thread, for the command line. A running layout cannot be cancelled, so editors run it in a worker.
 * This function is not exported from the index: a bundle with the worker would otherwise contain the engine twice.
 */
export function elkInProcess(): Elk {
  const elk = new ELK({ workerFactory: () => new engine.Worker() });
  return { layout: (graph) => elk.layout(graph) };
}
