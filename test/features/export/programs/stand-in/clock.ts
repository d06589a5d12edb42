// A virtual clock. That of Vitest takes seconds for a few thousand timers.
import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';

let time = 0;
let due = new Map<number, { action: (() => void) | null }[]>();

/** `vi.unstubAllGlobals` ends it. */
export function startClock(): void {
  time = 0;
  due = new Map();
  vi.stubGlobal('performance', { timeOrigin: Date.UTC(2024, 0), now: () => time });
  vi.stubGlobal('clearTimeout', (timer) => timer && (timer.action = null));
  vi.stubGlobal('setTimeout', (action, delay) => {
    const at = time + Math.max(1, Math.floor(delay));
    const timer = { action };
    if (!due.get(at)?.push(timer)) due.set(at, [timer]);
    return timer;
  });
}

/** Runs the clock until all timers have ended. */
export async function finished<T>(work: Promise<T>): Promise<T> {
  for (await setImmediate(); due.size > 0; await setImmediate()) {
    time = Math.min(...due.keys());
    for (const { action } of due.get(time)) action?.();
    due.delete(time);
  }
  return work;
}
