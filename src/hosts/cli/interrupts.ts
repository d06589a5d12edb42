// Ctrl-C ends a command wherever it is. A signal handler would wait for the end of a computation, so there is one only during writes.
// Otherwise the system ends a command that has nothing to clean up, and a watcher thread ends the others.
import type { Worker } from 'node:worker_threads';
import type { WriteGuard } from '../../platform/files/uninterrupted.js';
import { EXIT } from './host.js';
import { startWatcher, STATE } from './interrupt-watcher.js';

/** The longest wait for the start of the watcher, in milliseconds. */
const START = 5000;

export class Interrupts implements WriteGuard {
  readonly #state = new Int32Array(new SharedArrayBuffer(Object.keys(STATE).length * Int32Array.BYTES_PER_ELEMENT));
  readonly #listeners = new Set<() => void>();
  /** Null when no thread can be started. */
  #watcher: Worker | null | undefined;
  #writes = 0;

  constructor() {
    // The system does not end the first process of a container.
    if (process.pid === 1) process.on('SIGINT', this.#interrupt);
  }

  get isInterrupted(): boolean {
    return Atomics.load(this.#state, STATE.interrupted) === 1;
  }

  readonly onInterrupt = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  };

  readonly onProgress = (width: number): void => {
    Atomics.store(this.#state, STATE.bar, width);
    this.#watch();
  };

  /** Called after the verb. */
  finish(): void {
    if (this.isInterrupted) this.#exit();
  }

  enter(): void {
    if (this.#watcher) this.#awaitWatcher();
    else process.on('SIGINT', this.#interrupt);
    Atomics.store(this.#state, STATE.writing, ++this.#writes);
    if (this.isInterrupted) this.#exit();
    Atomics.store(this.#state, STATE.written, 1);
  }

  async leave(): Promise<void> {
    if (!this.#watcher) {
      // A signal that has arrived is lost with its handler. Node reads it between these two turns.
      await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
      process.off('SIGINT', this.#interrupt);
    }
    if (--this.#writes === 0 && this.isInterrupted) this.#exit();
    Atomics.store(this.#state, STATE.writing, this.#writes);
  }

  removeAtEnd(folder: string): void {
    this.#watch();
    this.#watcher?.postMessage(folder);
    this.#awaitWatcher();
  }

  readonly #interrupt = (): void => {
    Atomics.store(this.#state, STATE.interrupted, 1);
    if (this.#writes > 0) return;
    if (this.#listeners.size === 0) this.#exit();
    for (const listener of this.#listeners) listener();
  };

  #exit(): never {
    const width = Atomics.load(this.#state, STATE.bar);
    Atomics.store(this.#state, STATE.answered, 1);
    if (width > 0) process.stderr.write(`\r${' '.repeat(width)}\r`);
    process.exit(EXIT.interrupted);
  }

  #watch(): void {
    // Removing the handler of a write would also remove that of the watcher.
    if (this.#watcher !== undefined || this.#writes > 0) return;
    try {
      this.#watcher = startWatcher(this.#state)
        .on('message', this.#interrupt)
        .on('error', () => (this.#watcher = null));
      this.#watcher.unref();
    } catch {
      this.#watcher = null;
    }
  }

  #awaitWatcher(): void {
    if (this.#watcher) Atomics.wait(this.#state, STATE.watching, 0, START);
  }
}
