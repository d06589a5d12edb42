import { setTimeout } from 'node:timers/promises';

/** Monotonic time in seconds. */
export const now = (): number => performance.now() / 1000;

export const sleep = (seconds: number): Promise<void> => setTimeout(Math.max(0, seconds * 1000));

export async function sleepUntil(time: number): Promise<void> {
  if (time > now()) await sleep(time - now());
}

/** Repeats an attempt until it has a result. Throws after two minutes. */
export async function waitFor<T>(description: string, attempt: () => Promise<T | false | undefined>): Promise<T> {
  for (const end = now() + 120; now() < end; await sleep(0.2)) {
    const result = await attempt();
    if (result !== undefined && result !== false) return result;
  }
  throw new Error(`Timed out waiting for ${description}`);
}
