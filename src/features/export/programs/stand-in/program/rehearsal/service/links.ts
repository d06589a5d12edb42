// The connections of a player, and its consumers.
import { setMaxListeners } from 'node:events';
import type { Callee } from '../../callee.js';
import type { Client } from '../../client.js';
import { consumerOf } from '../../consumer.js';
import { report } from '../../failure.js';
import { Settings, SetupError, type Variables } from '../../settings.js';
import { sleep } from '../../time.js';
import { CLIENTS } from './clients.js';
import type { RehearsedPlayer } from './player.js';

/** Seconds until a client connects again. */
const RECONNECT_AFTER = 0.2;

/** After a restart, it waits for no store that is down, and leaves each cache as cold as it is. */
export async function connect(player: RehearsedPlayer, variables: Variables, isRestart: boolean): Promise<void> {
  const connectTo = async (callee: Callee): Promise<void> => {
    const { link } = callee;
    const { open } = (await CLIENTS[link.client ?? '']?.()) ?? {};
    if (!open) return;
    const untilOpen = async (): Promise<void> => {
      while (!callee.client) {
        try {
          const client = await open(link, new Settings(link, variables, player.service.id));
          if (isRestart) callee.client = client;
          else await callee.use(client);
        } catch (error) {
          if (error instanceof SetupError) throw error;
          report(`Waiting for ${link.id}`, error);
          await sleep(RECONNECT_AFTER);
        }
      }
      watch(player, callee, callee.client);
    };
    await (isRestart ? Promise.race([untilOpen(), sleep(RECONNECT_AFTER)]) : untilOpen());
  };
  await Promise.all([...player.callees.values()].map(connectTo));
}

function watch(player: RehearsedPlayer, { link: { id, queue } }: Callee, client: Client): void {
  const repeat = async (pause: number, work: () => Promise<unknown> | undefined): Promise<void> => {
    for (;;) {
      await work()?.catch((error: unknown) => {
        report(id, error);
      });
      await sleep(pause);
    }
  };
  if (!queue?.consumer) return;
  const { signal } = new AbortController();
  setMaxListeners(0, signal);
  const consumer = consumerOf(player, id, queue.consumer, signal);
  const { replicas } = player.service;
  void repeat(RECONNECT_AFTER, () => client.consume?.(consumer));
  if (!client.backlog) return;
  void repeat(1, async () => {
    const waiting = (await client.backlog?.(consumer.group, replicas)) ?? 0;
    const [oldest] = consumer.unfinished;
    // The other replicas hold about as many messages as this one.
    player.backlogs.set(id, { lag: waiting + replicas * consumer.unfinished.size, oldest: oldest ? (Date.now() - oldest.sent) / 1000 : 0 });
  });
}
