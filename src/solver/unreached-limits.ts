import type { Network } from '../network/index.js';

/** Returns the network without the limits of queues that are never full, because their station has fewer threads than places. Requests wait for a thread instead. */
export function withoutUnreachedLimits(network: Network): Network {
  const unreached = new Set<number>();
  for (const { size, waiting, replicas: threads } of network.pools ?? []) {
    const station = threads?.areThreads && waiting === null ? network.stations[threads.station] : undefined;
    if (!threads || !station || station.capacity === null) continue;
    const servers = station.servers * (station.queueing === 'central' ? station.replicas : 1);
    if (size <= servers + station.capacity) unreached.add(threads.station);
  }
  if (unreached.size === 0) return network;
  return {
    ...network,
    stations: network.stations.map((station, index) => (unreached.has(index) ? { ...station, capacity: null } : station)),
  };
}
