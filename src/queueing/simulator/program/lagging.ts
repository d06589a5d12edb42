import type { Experiment, Network } from '../../network/index.js';

/**
 * The stations that get a log for replicated writes: those that a fault slows down or pauses, those that lose one of several replicas,
 * and those whose queue can reject a write. At the others, the queue of the station serves as the log, which needs fewer tasks.
 */
export function laggingStations({ stations, replicaSets }: Network, { disruptions }: Experiment): ReadonlySet<number> {
  const hit = new Set(
    disruptions.flatMap(({ effects }) =>
      effects.flatMap((each) => (each.effect === 'slow' || each.effect === 'pause' ? each.station : [])),
    ),
  );
  const stopped = new Set(disruptions.flatMap(({ effects }) => effects.flatMap((each) => (each.effect === 'down' ? each.station : []))));
  // A follower also leaves when it replaces its primary. Without a log, the others would apply its writes too.
  for (const { primaries, followers } of replicaSets)
    for (const [shard, station] of followers.entries())
      if (station !== null && (stations[station]?.replicas ?? 0) > 1 && (stopped.has(station) || stopped.has(primaries[shard] ?? -1)))
        hit.add(station);
  // A log gives each write to all machines. The nodes of a copy in another region each have only a part of the data.
  const followers = replicaSets.flatMap((set) =>
    set.followers.flatMap((station) => (station === null || (set.remoteCopy && stations[station]?.replicas !== 1) ? [] : station)),
  );
  return new Set(followers.filter((station) => hit.has(station) || stations[station]?.capacity !== null));
}
