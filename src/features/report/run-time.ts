import { formatQuantity } from '../../model/index.js';

/** Wall time in seconds after which the progress of a run tells how long it takes. */
const MIN_ELAPSED = 1;
/** Wall time in seconds of a run that is announced as long. */
export const LONG_RUN_SECONDS = 10;

/** Estimates the wall time of a simulation from its progress. Times are in seconds. */
export class RunTime {
  readonly #start: number;
  /** The first progress. Starting threads and filling caches come before it, and say nothing about the speed. */
  #first: { readonly elapsed: number; readonly ratio: number } | null = null;

  /** `now` returns the time in milliseconds. */
  constructor(private readonly now: () => number = () => performance.now()) {
    this.#start = now();
  }

  /** Wall time of the whole run. Null while too little has run for an estimate. */
  total(ratio: number): number | null {
    const elapsed = this.#elapsed;
    if (ratio <= 0) return null;
    this.#first ??= { elapsed, ratio };
    const [time, progress] = [elapsed - this.#first.elapsed, ratio - this.#first.ratio];
    return time < MIN_ELAPSED || progress <= 0 ? null : elapsed + ((1 - ratio) * time) / progress;
  }

  /** The remaining time of a long run as text, such as `about 3m 20s`. Null for a short run. */
  remainingText(ratio: number): string | null {
    const total = this.total(ratio);
    return total === null || total < LONG_RUN_SECONDS ? null : roughTime(total - this.#elapsed);
  }

  /** The time of a long run as text, such as `about 3m 20s`. Null for a short run. */
  totalText(ratio: number): string | null {
    const total = this.total(ratio);
    return total === null || total < LONG_RUN_SECONDS ? null : roughTime(total);
  }

  get #elapsed(): number {
    return (this.now() - this.#start) / 1000;
  }
}

function roughTime(seconds: number): string {
  return `about ${formatQuantity(Math.max(seconds, 1), 'duration', 2)}`;
}
