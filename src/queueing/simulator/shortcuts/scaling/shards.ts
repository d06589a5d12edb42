// Merges equal shards of a replicated database, for a simulation of a smaller system. The members of a shard cannot be reduced, but the
// number of shards can. The code groups the shards by their load, their machines (stations) and their faults. It keeps one in `scale` of
// each group, and sends the requests of the others there.
import type { NetworkExperiment, Network } from '../../../network/index.js';

/** Shards with the same load and the same faults behave alike, so one of them can take the requests of several. */
export interface MergedShards {
  /** By replica set and shard: the shard that takes its requests. */
  readonly shards: readonly (readonly number[])[];
  /** The same by station. */
  readonly stations: readonly number[];
}

/** Ratio by which the loads of merged shards may differ. */
const LOAD_TOLERANCE = 0.02;

export function mergedShards(network: Network, { disruptions }: NetworkExperiment, scale: number): MergedShards {
  const stations = [...network.stations.keys()];
  const devices = Map.groupBy(stations, (station) => network.stations[station]?.deviceOf?.station);
  const faults = Map.groupBy(
    disruptions.flatMap(({ at, duration, effects }) =>
      effects.flatMap((effect) => ('station' in effect ? { ...effect, at, duration } : [])),
    ),
    ({ station }) => station,
  );
  const named = new Set([...network.routers, ...(network.scalers ?? []), ...(network.shedders ?? [])].map(({ station }) => station));
  const signatureOf = (station: number): unknown => {
    const own = network.stations[station];
    if (!own || own.breakdowns || own.isPooled || named.has(station)) return station;
    return [own.role, own.replicas, own.servers, faults.get(station)?.map((each) => ({ ...each, station: 0 }))];
  };
  const shards = network.replicaSets.map(({ primaries, followers, shardShares, remoteCopy }) => {
    const targets = [...primaries.keys()];
    if (remoteCopy) return targets;
    const members = primaries.map((primary, shard) =>
      [primary, followers[shard] ?? []].flat().flatMap((station) => [station, ...(devices.get(station) ?? [])]),
    );
    const classes = Map.groupBy(primaries.keys(), (shard) =>
      JSON.stringify([
        Math.round(Math.log((shardShares[shard] ?? 0) * primaries.length) / LOAD_TOLERANCE),
        members[shard]?.map(signatureOf),
      ]),
    );
    for (const equal of classes.values()) {
      const kept = Math.max(1, Math.round(equal.length / scale));
      for (const [position, shard] of equal.entries()) {
        const target = (targets[shard] = equal[position % kept] ?? shard);
        members[shard]?.forEach((station, at) => (stations[station] = members[target]?.[at] ?? station));
      }
    }
    return targets;
  });
  return { shards, stations };
}
