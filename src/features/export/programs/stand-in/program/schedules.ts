import { hintsOf } from './context.js';
import type { Player } from './player.js';
import { rounded } from './random.js';
import type { Schedule } from './service.js';
import { Slots } from './slots.js';
import { now, sleep, sleepUntil } from './time.js';

/** A run can have more requests than fit in memory. */
const MOST_AT_ONCE = 10_000;

export function slotsFor(concurrency: number): Slots {
  return new Slots(Math.min(MOST_AT_ONCE, Math.ceil(concurrency)));
}

/** Starts the requests of a run evenly, each in a slot, and waits for the last answer. */
export async function sendRun(
  count: number,
  spread: number,
  slots: Slots,
  request: () => Promise<void>,
  stopped?: AbortSignal,
): Promise<void> {
  const start = now();
  for (let sent = 0; sent < count && !stopped?.aborted; sent++) {
    await sleepUntil(start + (spread * sent) / count);
    await slots.take();
    void request().finally(() => {
      slots.release();
    });
  }
  while (slots.held > 0) await sleep(0.01);
}

/** Takes the place of a scheduler. `at` is in UTC. */
export async function runOnTimer(player: Player, schedule: Schedule, share: number, stopped: AbortSignal): Promise<void> {
  const { id, every, at, count, concurrency, spread, skipsOverlap } = schedule;
  if (!every) return;
  const entries = player.service.entries.filter(({ trigger }) => trigger === id);
  const slots = slotsFor((concurrency ?? Infinity) * share);
  const request = async (): Promise<void> => {
    const hints = hintsOf();
    for (const entry of entries) for (let runs = rounded(entry.runs); runs > 0; runs--) await player.play(entry, hints);
  };
  let running = 0;
  for (let next = now() + every - ((performance.timeOrigin / 1000 + now() - at) % every); ; next += every) {
    await sleepUntil(next);
    if (stopped.aborted) return;
    if (skipsOverlap && running > 0) continue;
    running++;
    void sendRun(rounded(count * share), spread, slots, request, stopped).finally(() => running--);
  }
}
