// Shrinks the stations (groups of replicas with servers) for a simulation of a smaller system, whose load is divided by a scale. Every
// station keeps its utilisation exactly.
//
// The code first removes replicas, as far as each fault still hits the same share of them. It then removes servers from each replica. What
// rounding leaves over is made up by stretching the service times.
import {
  initialReplicas,
  type DisruptionEffect,
  type NetworkExperiment,
  type MessageLog,
  type StationReplicas,
  type Network,
  type Station,
} from '../../../network/index.js';
import { areServedApart } from '../../program/step-predicates.js';
import { blackHolesOf } from './black-holes.js';
import { allStepsOf } from './steps.js';

export interface ScaledStation {
  readonly station: Station;
  /** Real requests for each simulated one, and real replicas for each simulated one. */
  readonly scale: number;
  readonly replicaScale: number;
  /** Factor on its service times, for the part of the scale that whole replicas and servers cannot take. */
  readonly stretch: number;
  /** Ratio by which the extent of a fault differs. */
  readonly faultError: number;
}

/** Largest ratio by which the lost or the remaining share of some machines may change. */
const FAULT_TOLERANCE = 0.05;
/** Fewest replicas that an autoscaler or health checks add one by one. With fewer, the first to return would carry the load too easily. */
const MIN_ADJUSTABLE_REPLICAS = 12;

/**
 * The smallest number of units (replicas or partitions), from `least` on, such that each fault hits the same share of the first ones as of
 * all. A fault is given as the list of its units.
 */
export function fewestUnits(all: number, least: number, faults: readonly (readonly number[])[]): { count: number; error: number } {
  const tallies = faults.map((units) => ({ units: new Set(units), share: units.filter((unit) => unit < all).length / all, hit: 0 }));
  for (let count = 1; count < all; count++) {
    let error = 0;
    for (const each of tallies) {
      if (each.units.has(count - 1)) each.hit++;
      error = Math.max(error, Math.abs(each.hit / count - each.share) / (Math.min(each.share, 1 - each.share) || 1));
    }
    if (count >= least && error <= FAULT_TOLERANCE) return { count, error };
  }
  return { count: all, error: 0 };
}

/** Scales all stations. Equal shards are merged, and `targets` has the station that takes the requests of each. */
export function scaledStations(
  network: Network,
  experiment: NetworkExperiment,
  scale: number,
  targets: readonly number[],
): ScaledStation[] {
  const merged = Map.groupBy(targets, (target) => target);
  const fixed = fixedReplicas(network);
  // At these stations, a dead replica attracts requests. The loss depends on the requests at each replica, so they keep their servers.
  const blackHoles = blackHolesOf(network, experiment);
  const faults = Map.groupBy(
    experiment.disruptions.flatMap(({ effects }) => effects.flatMap(machinesOf)),
    ({ station }) => station,
  );
  return network.stations.map((station, index): ScaledStation => {
    const own = scale / (merged.get(targets[index] ?? index)?.length ?? 1);
    const all = Math.max(1, initialReplicas(network, index));
    const hasSteps = [...(network.scalers ?? []), ...network.routers.filter(({ check }) => check)].some((each) => each.station === index);
    const least = fixed.has(index) || station.breakdowns ? all : Math.max(hasSteps ? MIN_ADJUSTABLE_REPLICAS : 1, Math.round(all / own));
    const { count, error } = fewestUnits(all, least, faults.get(index)?.map(({ replicas }) => replicas) ?? []);
    const replicaScale = all / count;
    const rest = own / replicaScale;
    // These mechanisms depend on the number of requests in service.
    const keepsServers = station.slowdown ?? station.quota ?? network.shedders?.find((each) => each.station === index);
    const servers = keepsServers || blackHoles.has(index) ? station.servers : Math.max(1, Math.round(station.servers / rest));
    const capacity = station.capacity && Math.max(1, Math.round(station.capacity / (station.queueing === 'central' ? own : rest)));
    return {
      station: { ...station, replicas: count === all ? station.replicas : count, servers, capacity },
      scale: own,
      replicaScale,
      stretch: Number.isFinite(servers) ? (rest * servers) / station.servers : 1,
      faultError: error,
    };
  });
}

function machinesOf(effect: DisruptionEffect): StationReplicas[] {
  if (effect.effect === 'cut') return [effect.only?.callers ?? [], effect.only?.callees ?? []].flat();
  return 'replicas' in effect && effect.replicas ? [{ station: effect.station, replicas: effect.replicas }] : [];
}

/** Skew up to which the partitions of a log count as equal. */
const MAX_EVEN_SKEW = 1.05;

export function hasSkewedPartitions({ skew = 1 }: MessageLog): boolean {
  return skew > MAX_EVEN_SKEW;
}

/**
 * The stations whose replicas are not interchangeable: members of a replica set or a quorum, and those with uneven loads, as from weights
 * or pinned connections.
 */
function fixedReplicas(network: Network): Set<number | null> {
  return new Set([
    ...network.replicaSets.flatMap(({ primaries, followers }) => [...primaries, ...followers]),
    ...network.routers.flatMap(({ station, weights, pins, isGrouped, policy }) =>
      (weights ?? pins ?? isGrouped ?? policy === 'ip_hash') ? station : [],
    ),
    ...(network.logs ?? []).filter(hasSkewedPartitions).flatMap(({ groups }) => groups.map(({ station }) => station ?? null)),
    ...allStepsOf(network).flatMap((step) => {
      const [first] = step.do === 'fork' && areServedApart(step.branches, network.stations) ? step.branches : [];
      return first?.do === 'serve' ? first.station : [];
    }),
  ]);
}
