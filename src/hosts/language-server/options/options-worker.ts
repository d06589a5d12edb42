import { Cancellation } from '../../../platform/workers/cancellation.js';
import type { Outcome, WorkerPool } from '../../../platform/workers/worker-pool.js';
import type { PrintOptionsResult } from '../../../protocol/options.js';
import type { Illustrated } from './illustrated.js';
import type { OptionsJob } from './options-job.js';

type OptionsPool = WorkerPool<OptionsJob, Illustrated, PrintOptionsResult | null>;

export type OptionsTask = Omit<OptionsJob, 'id' | 'cancelled'>;

/** Creates a pool with one thread. Between two steps, that asks `isCancelled` with the id of its job. */
export type CreateOptionsPool = (isCancelled: (id: number) => boolean) => OptionsPool;

/** Milliseconds in which a cancelled job must end, and for which an unused thread stays. */
const PATIENCE = 10_000;

/** The thread of the comparisons. It has the finished columns in its memory, so a cancelled job ends by itself and leaves the thread. */
export class OptionsWorker {
  #pool: OptionsPool | undefined;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;
  #lastId = 0;
  readonly #wanted = new Set<number>();

  constructor(private readonly createPool: CreateOptionsPool) {}

  async run(job: OptionsTask, onPartial: (shown: Illustrated) => void, signal: AbortSignal): Promise<Outcome<PrintOptionsResult | null>> {
    clearTimeout(this.#idleTimer);
    this.#pool ??= this.createPool((each) => !this.#wanted.has(each));
    const id = ++this.#lastId;
    const cancellation = new Cancellation();
    const overdue = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const cancel = (): void => {
      this.#wanted.delete(id);
      cancellation.cancel();
      timer = setTimeout(overdue.abort.bind(overdue), PATIENCE);
    };
    this.#wanted.add(id);
    signal.addEventListener('abort', cancel);
    const outcome = await this.#pool.run({ ...job, id, cancelled: cancellation.flag }, onPartial, overdue.signal);
    signal.removeEventListener('abort', cancel);
    clearTimeout(timer);
    this.#wanted.delete(id);
    return outcome;
  }

  /** Ends the thread, unless another job follows soon. */
  release(): void {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(this.dispose.bind(this), PATIENCE);
  }

  dispose(): void {
    clearTimeout(this.#idleTimer);
    this.#pool?.dispose();
    this.#pool = undefined;
  }
}
