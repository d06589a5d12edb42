import type { Found, SearchJob, SuggestionPool } from './suggestion-job.js';

type Listener = (found: Found) => void;

/** A search for repairs that several requests share. It ends when the last one is cancelled, or with `edited`. */
export class RepairSearch {
  found: Found = { ratio: 0, repairs: [], advice: null };
  /** The reason why the search has no complete result. */
  error: string | null = null;
  readonly done: Promise<void>;
  private isRunning = true;
  private readonly listeners = new Set<Listener>();
  private readonly abandoned = new AbortController();

  constructor(pool: SuggestionPool, job: SearchJob, edited: AbortSignal) {
    const onFound: Listener = (found) => {
      this.found = found;
      for (const listener of this.listeners) listener(found);
    };
    this.done = pool.run(job, onFound, AbortSignal.any([edited, this.abandoned.signal])).then((outcome) => {
      this.isRunning = false;
      if (outcome.type === 'failed') this.error = `The search for fixes failed: ${outcome.error}`;
      if (outcome.type === 'cancelled') this.error ??= 'The text has changed.';
    });
  }

  /** Calls the listener with the current state and each later one, until the search ends or the signal aborts. */
  async follow(listener: Listener, signal?: AbortSignal): Promise<void> {
    if (!this.isRunning) return;
    this.listeners.add(listener);
    listener(this.found);
    const cancelled = new Promise((resolve) => signal?.addEventListener('abort', resolve, { once: true }));
    const hasEnded = await Promise.race([this.done.then(() => true), cancelled.then(() => false)]);
    this.listeners.delete(listener);
    if (hasEnded || this.listeners.size > 0) return;
    this.error = CANCELLED;
    this.abandoned.abort();
  }
}

export const CANCELLED = 'The search was cancelled.';
