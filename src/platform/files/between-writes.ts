// Cancels a thread that writes files: at once while it computes, and otherwise after the write.
import type { WriteGuard } from './uninterrupted.js';

const STATE = { computing: 0, writing: 1, lastWrite: 2, cancelled: 3 };
/** Milliseconds between two looks at a thread that writes. */
const POLL = 10;

/** `state` goes to the thread, for `guardOf`. `signal` follows `cancel` as soon as the thread may be ended. */
export function betweenWrites(cancel: AbortSignal): { readonly state: Int32Array; readonly signal: AbortSignal } {
  const state = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const end = new AbortController();
  const tryToEnd = (): void => {
    Atomics.compareExchange(state, 0, STATE.writing, STATE.lastWrite);
    Atomics.compareExchange(state, 0, STATE.computing, STATE.cancelled);
    if (Atomics.load(state, 0) === STATE.cancelled) end.abort();
    else setTimeout(tryToEnd, POLL).unref();
  };
  if (cancel.aborted) tryToEnd();
  else cancel.addEventListener('abort', tryToEnd, { once: true });
  return { state, signal: end.signal };
}

export function guardOf(state: Int32Array): WriteGuard {
  return {
    enter: () => {
      if (Atomics.compareExchange(state, 0, STATE.computing, STATE.writing) !== STATE.computing) throw new Error('the job was cancelled');
    },
    leave: () => {
      if (Atomics.compareExchange(state, 0, STATE.writing, STATE.computing) !== STATE.writing) Atomics.store(state, 0, STATE.cancelled);
    },
  };
}
