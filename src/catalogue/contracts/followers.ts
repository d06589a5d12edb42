import { isSet } from './stated-values.js';
import { canFollow, isInherited, regionalReplicationOf, type Architecture } from '../../model/index.js';
import type { DurationDistribution } from '../../queueing/network/index.js';
import type { ComponentView } from './behaviour.js';
import { regionOf, regionRoundTrip } from './primitives/network-distance.js';
import { distributionOf } from './primitives/service-time.js';
import { selector } from './selector.js';
import { viewAt, viewsOf } from './view.js';

type Store = ComponentView<'data_store'>;

/** The properties of the kinds that can follow another store. */
type Copy = Store & Partial<Pick<ComponentView<'sql_database'>, 'follows' | 'lag'>>;

/**
 * The primary that a store replicates: the first store of a chain of followers. Null for a store that follows none or cannot, and for stores that
 * follow each other in a circle.
 */
export function primaryOf<V extends Copy>(database: V, architecture: Architecture): V | null {
  if (database.follows === undefined) return null;
  const seen = new Set<string>();
  let leader = database;
  while (leader.follows !== undefined && !seen.has(leader.id)) {
    seen.add(leader.id);
    const next = viewAt(architecture, leader.follows, 'data_store');
    if (!next || !canFollow(leader.component, next.component)) break;
    // A store follows only one of its own kind.
    leader = next as V;
  }
  return seen.has(leader.id) ? null : leader.id === database.id ? null : leader;
}

/** Followers by the id of their primary. */
export const followersOf = selector((architecture) =>
  Map.groupBy(viewsOf(architecture, 'data_store'), (database) => primaryOf(database, architecture)?.id ?? null),
);

/** The copies of a store, which are of its kind. */
export function followersOfStore<V extends Store>(store: V, architecture: Architecture): readonly V[] {
  const followers: readonly Store[] = followersOf(architecture).get(store.id) ?? [];
  return followers as readonly V[];
}

/** The other stores with the same data: the primary and all of its copies. */
export function replicationPeersOf<V extends Store>(store: V, architecture: Architecture): readonly V[] {
  const primary = primaryOf(store, architecture);
  if (!primary) return followersOfStore(store, architecture);
  return [primary, ...followersOfStore(primary, architecture).filter(({ id }) => id !== store.id)];
}

/** True when the design declares another store with the same data. A standby that a recovery plan derives does not count. */
export function hasDeclaredPeer(store: Store, architecture: Architecture): boolean {
  return replicationPeersOf(store, architecture).some(({ component }) => component.standby === undefined);
}

/** The stores whose writes reach a store. A standby that only waits has none to send back. */
export function changeSourcesOf<V extends Store>(store: V, architecture: Architecture): readonly V[] {
  const peers = replicationPeersOf(store, architecture);
  if (peers.length === 0) return peers;
  if (regionalReplicationOf(store.component)?.writes === 'shared') return peers.filter((each) => !isPassiveStandby(each, architecture));
  return primaryOf(store, architecture) ? peers.slice(0, 1) : [];
}

/** The stores that the writes of a store reach. */
export function changeTargetsOf<V extends Store>(store: V, architecture: Architecture): readonly V[] {
  return replicationPeersOf(store, architecture).filter((peer) => changeSourcesOf(peer, architecture).some(({ id }) => id === store.id));
}

/** True for a derived store that serves only after a failover. */
export function isPassiveStandby({ component: { standby } }: Store, architecture: Architecture): boolean {
  return standby !== undefined && viewAt(architecture, standby.plan, 'disaster_recovery')?.strategy !== 'active_active';
}

/** Round-trip time between a follower and its primary, in seconds. It is 0 within a region, and when a region is unknown. */
export function roundTripBetween(follower: Store, leader: Store, architecture: Architecture): number {
  const [here, there] = [regionOf(architecture, follower.component), regionOf(architecture, leader.component)];
  return here && there && here.id !== there.id ? (regionRoundTrip(here, there) ?? 0) : 0;
}

/** Time after which a follower shows a change: the one-way network delay and its replication lag. The vendor's limit replaces both, unless the follower has a `lag` of its own. */
export function replicationDelay(follower: Copy, leader: Copy, architecture: Architecture): DurationDistribution {
  // Changes return to a primary with the delay of its copy.
  if (follower.follows === undefined && leader.follows !== undefined) return replicationDelay(leader, follower, architecture);
  const { component } = follower;
  const { delay: usual, lag = 0 } = regionalReplicationOf(component) ?? {};
  if (usual !== undefined && (!isSet(component, 'lag') || isInherited(component, 'lag'))) return { type: 'constant', value: usual };
  return {
    type: 'sum',
    parts: [{ type: 'constant', value: roundTripBetween(follower, leader, architecture) / 2 }, distributionOf(follower.lag ?? lag)],
  };
}

/** The recovery plan that promotes the follower after the loss of its primary's region. */
export function recoveryPlanFor(
  follower: Store,
  leader: Store,
  architecture: Architecture,
): ComponentView<'disaster_recovery'> | undefined {
  const [here, there] = [regionOf(architecture, follower.component)?.id, regionOf(architecture, leader.component)?.id];
  if (here === undefined || here === there) return undefined;
  return viewsOf(architecture, 'disaster_recovery').find(({ primary, secondary }) => primary === there && secondary === here);
}
