import type { Consumer } from './client.js';
import { hintsOf, newSeed, type Hints } from './context.js';
import type { Player } from './player.js';
import { byWeight, rounded } from './random.js';
import type { ConsumerSettings, Entry } from './service.js';
import { Slots } from './slots.js';
import { sleep } from './time.js';

/** The consumers of one queue in a replica. `unfinished` has the messages that they have received. */
export function consumerOf(
  player: Player,
  queue: string,
  settings: ConsumerSettings,
  stopped: AbortSignal,
): Consumer & { unfinished: Set<{ sent: number }> } {
  const entries = player.service.entries.filter(({ trigger }) => trigger === queue);
  const slots = new Slots(settings.slots);
  const unfinished = new Set<{ sent: number }>();

  /** A message of a real program stands for the designed mix. A group skips the messages of flows that do not reach it. */
  const workFor = ({ call }: Hints): Entry[] => {
    const named = entries.filter((entry) => entry.call === call);
    if (call !== undefined && !settings.competes) return named.flatMap((entry) => Array<Entry>(rounded(entry.runs)).fill(entry));
    const drawn = byWeight(named.length > 0 ? named : entries);
    return drawn ? [drawn] : [];
  };

  /** Returns null for a message that is left to the broker. */
  const process = async (hints: Hints, attempts: number, free: () => void): Promise<boolean | null> => {
    const work = workFor(hints);
    if (work.length === 0) return true;
    for (let attempt = 1; ; attempt++) {
      const batches: Promise<unknown>[] = [];
      const isDone = await slots.hold(async () => {
        if (stopped.aborted) return null;
        for (const entry of work) if ((await player.play(entry, { ...hints, luck: newSeed() }, { batches })) !== 200) return false;
        return true;
      });
      if (isDone === null) return null;
      if (isDone && batches.length > 0) free();
      if (isDone && (await Promise.allSettled(batches)).every(({ status }) => status === 'fulfilled')) return true;
      if (attempt >= attempts) return false;
      await sleep(settings.retryAfter);
    }
  };

  const take: Consumer['take'] = (body, settle, attempts = settings.attempts ?? Infinity) =>
    new Promise((free) => {
      const fields = fieldsOf(body);
      const message = { sent: typeof fields.sent === 'number' ? fields.sent : Date.now() };
      unfinished.add(message);
      player.background(
        (isOwnResult(fields) ? Promise.resolve(true) : process(hintsOf(fields), attempts, free)).then((succeeded) => {
          unfinished.delete(message);
          free();
          return succeeded === null ? null : settle(succeeded);
        }),
      );
    });
  return { ...settings, stopped, take, unfinished };
}

/** True for the event of an object that a stand-in has written outside the folder of uploads. Playing it could loop without end. */
export function isOwnResult(event: object): boolean {
  return ('Records' in event || 'detail' in event) && JSON.stringify(event).includes('"key":"stand_in.');
}

export function fieldsOf(body: string): Record<string, unknown> {
  try {
    const fields = Object(JSON.parse(body)) as Record<string, unknown>;
    // SNS puts the message into an envelope.
    return fields.Type === 'Notification' && typeof fields.Message === 'string' ? fieldsOf(fields.Message) : fields;
  } catch {
    return {};
  }
}
