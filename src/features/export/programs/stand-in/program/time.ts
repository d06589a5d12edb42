// All times are in seconds.
import { once } from 'node:events';
import { Failure } from './failure.js';

/** A timer of Node overflows after 24 days. */
const LONGEST_TIMER = 2 ** 31 - 1;

export function now(): number {
  return performance.now() / 1000;
}

/** Timers have steps of 1 ms, so this ends at the nearest step. */
export async function sleepUntil(end: number): Promise<void> {
  for (let left = end - now(); left > 0.0005; left = end - now())
    await new Promise((resolve) => setTimeout(resolve, Math.min(LONGEST_TIMER, Math.round(1000 * left))));
}

export function sleep(seconds: number): Promise<void> {
  return sleepUntil(now() + seconds);
}

/** Ends with the wait, or fails as soon as the signal aborts. */
export async function unlessAborted(wait: Promise<void>, signal?: AbortSignal): Promise<void> {
  if (!signal) return wait;
  if (!signal.aborted) await Promise.race([wait, once(signal, 'abort')]);
  signal.throwIfAborted();
}

/** Without a time, the action never runs. */
export function after(seconds: number | undefined, action: () => void): NodeJS.Timeout | undefined {
  return seconds === undefined ? undefined : setTimeout(action, Math.min(LONGEST_TIMER, 1000 * seconds));
}

/** Work that ignores the signal continues after the timeout. */
export function withTimeout<T>(seconds: number | undefined, work: (signal?: AbortSignal) => Promise<T>): Promise<T> {
  if (seconds === undefined) return work();
  const controller = new AbortController();
  return new Promise((resolve, reject) => {
    const timer = after(seconds, () => {
      reject(new Failure('A call timed out', 504));
      controller.abort();
    });
    void work(controller.signal)
      .then(resolve, reject)
      .finally(() => {
        clearTimeout(timer);
      });
  });
}
