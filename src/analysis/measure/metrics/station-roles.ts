// Groups the stations of a component by their role, such as primary or replicas. A station is a queue with servers in the queueing network,
// and a sharded store has several for each role. The utilisation of a component is that of its busiest role, so that idle standbys do not
// lower it.
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';

/** A station of a component with its result. */
export interface StationWithResult<T> {
  readonly result: T;
  /** Number of servers in all its replicas. */
  readonly servers: number;
}

/**
 * Returns one group for each role: the primaries of all shards are one group, and their replicas another. `results` has one entry for each
 * station of the network.
 */
export function stationsByRole<T>(
  { builder }: CompiledDesign,
  component: string,
  results: readonly T[],
): (readonly StationWithResult<T>[])[] {
  const stations = builder.stations(component).flatMap((index) => {
    const result = results[index];
    const { role, replicas, servers } = builder.stationAt(index);
    return result === undefined ? [] : [{ role, result, servers: replicas * servers }];
  });
  return [...Map.groupBy(stations, ({ role }) => role).values()];
}
