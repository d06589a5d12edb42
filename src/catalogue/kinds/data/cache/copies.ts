// A cache with `runs_in`: each process of its host has a copy. One store represents them all, as for the points of presence of a CDN.
import { property, type Architecture } from '../../../../model/index.js';
import type { Disruption, Effect, Store } from '../../../../queueing/network/index.js';
import type { NetworkBuilder, View } from '../../../contracts/behaviour.js';
import { hostOf } from '../../../contracts/deployment/guests.js';
import { replicaRange } from '../../../contracts/deployment/scaling.js';
import { MAIN } from '../../../contracts/primitives/server.js';

type Cache = View<'cache'>;

/** The processes of the host, at the maximum of its autoscaling. 1 for a shared cache. */
export function copiesOf({ component }: Pick<Cache, 'component'>, architecture: Architecture): number {
  const host = hostOf(architecture, component);
  return host ? Math.max(1, replicaRange({ component: host }).most * Number(property(host, 'workers') ?? 1)) : 1;
}

/** One copy in a time that runs faster by the number of copies, so that it gets the requests of all. A lock joins no loads of two copies. */
export function forCopies(store: Store, copies: number): Store {
  return copies === 1 ? store : { ...store, ttl: store.ttl && store.ttl / copies, represents: copies, coalesced: false };
}

/** A flush, after which the copies fill at their real speed. */
export function inRealTime(view: Cache, store: number, flushes: readonly Effect[], architecture: Architecture): readonly Effect[] {
  return copiesOf(view, architecture) > 1 ? [{ effect: 'real_time', store }, ...flushes] : flushes;
}

/** A replica that returns has empty copies. Each replica stands for its own share of the entries, so a rolling restart removes all. */
export function coldCopies(view: Cache, disruptions: readonly Disruption[], store: number, net: NetworkBuilder): Disruption[] {
  const station = net.lookup(view.runs_in ?? '', MAIN);
  if (station === null) return [];
  const { replicas: of, owner } = net.stationAt(station);
  const startup = Number(net.component(owner)?.properties.startup ?? 0);
  return disruptions.flatMap(({ at, duration, effects }) =>
    effects.flatMap((effect): Disruption | [] => {
      if (effect.effect === 'renew' && effect.station === station)
        return { at, duration: null, effects: inRealTime(view, store, [{ effect: 'flush', store }], net.architecture) };
      if ((effect.effect !== 'down' && effect.effect !== 'away') || effect.station !== station || duration === null) return [];
      const some = effect.replicas?.filter((index) => index < of).map((index): Effect => ({ effect: 'flush', store, node: { index, of } }));
      const back = at + duration + (effect.effect === 'down' ? startup : 0);
      return { at: back, duration: null, effects: inRealTime(view, store, some ?? [{ effect: 'flush', store }], net.architecture) };
    }),
  );
}
