import { poolSizeAt, type Pool } from './guards.js';
import type { Network } from './network.js';

/**
 * The station among whose replicas a pool is divided: a request waits for a thread or a connection of the replica that its router selects.
 * Null when all calls share the pool, as with one replica or a central queue.
 */
export function dividedAmong({ stations }: Network, { size, replicas }: Pool): number | null {
  return replicas && size > replicas.each && stations[replicas.station]?.queueing === 'per_replica' ? replicas.station : null;
}

/** A pool with a number of replicas of its station. The queue of a divided pool changes with its size. */
export function poolAt(network: Network, pool: Pool, replicasOf: (station: number) => number): Pool {
  const size = poolSizeAt(pool, replicasOf);
  const { waiting } = pool;
  return { ...pool, size, waiting: waiting === null || dividedAmong(network, pool) === null ? waiting : (waiting * size) / pool.size };
}
