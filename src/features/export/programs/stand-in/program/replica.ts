import { consumerOf } from './consumer.js';
import { report, reporter } from './failure.js';
import { post, receiverOf, resourceOf } from './otlp.js';
import type { Player } from './player.js';
import { runOnTimer } from './schedules.js';
import type { Variables } from './settings.js';
import { now, sleep } from './time.js';

/** Seconds between two samples of the gauges. */
const INTERVAL = 5;

/** Starts the work of a replica beside its requests: consumers, schedules and telemetry. */
export function startReplica(player: Player, variables: Variables, stopped: AbortSignal): void {
  const { service, machine, metrics } = player;
  const repeat = async (subject: string, pause: number, work: () => unknown): Promise<void> => {
    while (!stopped.aborted) {
      try {
        await work();
      } catch (error) {
        report(subject, error);
      }
      await sleep(pause);
    }
  };

  for (const { link, client, imitation } of player.callees.values()) {
    if (client?.replicas) void repeat(link.id, 1, async () => (imitation.replicas = Math.max(1, (await client.replicas?.()) ?? 1)));
    if (!client || !link.queue?.consumer) continue;
    const consumer = consumerOf(player, link.id, link.queue.consumer, stopped);
    void repeat(link.id, 1, () => client.consume?.(consumer));
    void repeat(link.id, INTERVAL, async () => {
      const [oldest] = consumer.unfinished;
      metrics.set('oldest', link.id, oldest ? (Date.now() - oldest.sent) / 1000 : 0);
      // The other replicas hold about as many messages as this one.
      if (client.backlog)
        metrics.set('lag', link.id, (await client.backlog(consumer.group, service.replicas)) + service.replicas * consumer.unfinished.size);
    });
  }

  const players = Number(variables.STAND_IN_SCHEDULES);
  if (players > 0)
    for (const schedule of service.schedules) runOnTimer(player, schedule, 1 / players, stopped).catch(reporter(schedule.id));

  const receiver = receiverOf('metrics', variables);
  let last = { at: now() - INTERVAL, worked: 0 };
  void repeat('metrics', INTERVAL, async () => {
    const available = service.cores * (now() - last.at);
    // The rest of long work counts in the next samples.
    const used = Math.min(available, machine.worked - last.worked);
    last = { at: now(), worked: last.worked + used };
    metrics.set('utilisation', service.id, used / available);
    metrics.set('waiting', service.id, machine.waiting);
    if (receiver) await post(receiver, metrics.otlp(resourceOf(service.id, variables)));
  });
  void repeat('traces', 1, () => player.traces.flush());
}
