import ELK from 'elkjs/lib/elk-api.js';
import type { Elk } from '../../../features/diagram/index.js';
import type { Ask } from '../../../platform/workers/jobs.js';
import { LAYOUT_SCRIPT } from '../../../ui/markdown/thread-messages.js';

/** Runs the script of the layout engine, and returns an object like a `Worker` for it. */
export type StartEngine = (script: string) => object;

/** The layout engine for a thread. It is that of the diagram panel, so that the extension contains it once. */
export async function layoutEngine(ask: Ask, startEngine: StartEngine): Promise<Elk> {
  const script = await ask({ method: LAYOUT_SCRIPT });
  if (typeof script !== 'string') throw new Error('The layout engine could not be read.');
  return new ELK({ workerFactory: () => startEngine(script), algorithms: ['layered'] });
}
