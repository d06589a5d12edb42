import ELK, { type ELK as ElkApi, type ElkNode } from 'elkjs/lib/elk-api.js';
import type { Elk } from '../../../features/diagram/index.js';

/**
 * Time limit for one place, in seconds. A diagram is laid out place by place, so a large diagram gets a multiple of it. On an idle machine
 * no place takes more than 3 seconds; the reserve is for busy machines.
 */
const TIMEOUT = 30;

/** The engine did not respond within its time limit. */
class DeadlineError extends Error {
  constructor(seconds: number) {
    super(`no answer within ${Math.round(seconds)} seconds`);
    this.name = 'DeadlineError';
  }
}

async function blobAddress(address: string): Promise<string> {
  if (address.startsWith('blob:')) return address;
  const response = await fetch(address);
  if (!response.ok) throw new Error(`the layout engine could not be loaded (${response.status})`);
  return URL.createObjectURL(await response.blob());
}

/**
 * Runs the layout engine in a worker, so that a large graph never blocks the panel. A running layout cannot be cancelled. After the time
 * limit the worker is terminated and replaced.
 */
export class Engine implements Elk {
  /** Blob URL of the worker script. Pages in VS Code may start workers only from a blob. */
  readonly #source: Promise<string>;
  #elk: Promise<ElkApi>;
  /** The running layout: its start time in milliseconds, and a function that cancels it. */
  #running: { readonly since: number; readonly cancel: () => void } | null = null;

  constructor(address: string) {
    this.#source = blobAddress(address);
    this.#elk = this.#start();
  }

  /** Lays out one graph. Rejects when the engine fails, exceeds the time limit or is cancelled. */
  async layout(graph: ElkNode): Promise<ElkNode> {
    const elk = await this.#elk;
    return new Promise((resolve, reject) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.#running = null;
      };
      const cancel = (): void => {
        finish();
        // The promise of a terminated worker never settles, so this one must be rejected.
        this.#restart(elk);
        reject(new DeadlineError((performance.now() - since) / 1000));
      };
      const since = performance.now();
      const timer = setTimeout(cancel, TIMEOUT * 1000);
      this.#running = { since, cancel };
      elk.layout(graph).then(
        (response) => {
          finish();
          resolve(response);
        },
        (error: unknown) => {
          finish();
          reject(error instanceof Error ? error : new Error(String(error)));
        },
      );
    });
  }

  /** Cancels the current layout when it has been running for at least `seconds`. */
  cancelAfter(seconds: number): void {
    const { since, cancel } = this.#running ?? {};
    if (since !== undefined && performance.now() - since >= seconds * 1000) cancel?.();
  }

  /** Runs the engine on a small graph a few times. The first layout of a cold engine takes ten times as long. */
  async warmUp(): Promise<void> {
    const elk = await this.#elk;
    const ids = Array.from({ length: 12 }, (_, i) => `w${i}`);
    for (let run = 0; run < 4; run++) {
      await elk.layout({
        id: 'warm-up',
        layoutOptions: { 'elk.algorithm': 'layered', 'elk.edgeRouting': 'ORTHOGONAL' },
        children: ids.map((id) => ({ id, width: 100, height: 50 })),
        edges: ids.slice(1).map((id, i) => ({ id: `${id}e`, sources: [ids[i >> 1] ?? id], targets: [id] })),
      });
    }
  }

  #restart(elk: ElkApi): void {
    elk.terminateWorker();
    this.#elk = this.#start();
  }

  async #start(): Promise<ElkApi> {
    const source = await this.#source;
    return new ELK({ workerFactory: () => new Worker(source), algorithms: ['layered'] });
  }
}
