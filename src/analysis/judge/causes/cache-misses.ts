// Explains the misses of a cache, and the traffic that they cause. A low hit ratio names the TTL or the size of the cache. A refill is the
// value that a caller stores after a miss. Refills load the links between the two, and the network interfaces of both.
import { memoiseByObject, sumBy } from '../../../base/index.js';
import { bandwidthsOf } from '../../../catalogue/contracts/deployment/bandwidths.js';
import { linksBetween } from '../../../catalogue/contracts/primitives/network-links.js';
import type { CacheRefills, VerdictCause } from '../../../catalogue/contracts/scenarios/cause.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { callRates } from '../../../queueing/network/index.js';
import type { MeasuredResource } from '../../measure/capacity/index.js';
import { hitRatioIn, largestBy, observedComponentOf, type CauseObservation } from './observation.js';

/** A cause names the refills of a cache from this share of the traffic of a resource. */
const MIN_REFILL_SHARE = 0.1;

/** The limit that removes most entries of a cache. */
export function cacheMissCause(component: string, { compiled, measurements }: CauseObservation): VerdictCause | undefined {
  const index = compiled.network.stores.findIndex(({ owner }) => owner === component);
  const [store, measure] = [compiled.network.stores[index], measurements.stores[index]];
  if (!store || !measure) return undefined;
  const { entries, keys, ttl } = store;
  const [evictions, expirations] = [measure.evictions.value ?? 0, measure.expirations.value ?? 0];
  // A store that `represents` several equal caches has their TTL divided by their number.
  if (ttl !== null && expirations > evictions) return { type: 'misses', component, by: 'ttl', ttl: ttl * (store.represents ?? 1), keys };
  return evictions > 0 ? { type: 'misses', component, by: 'size', entries, keys } : undefined;
}

/** The refills of one lookup in a flow. */
interface RefillTraffic {
  readonly caller: string;
  readonly cache: string;
  readonly rate: number;
  readonly bytes: number;
}

const refillsIn = memoiseByObject((seen: CauseObservation): readonly RefillTraffic[] =>
  callRates(seen.offered.network, seen.rates, hitRatioIn(seen)).flatMap(([{ from, owner, refillBytes: bytes }, rate]) =>
    bytes === undefined || from === undefined
      ? []
      : { caller: observedComponentOf(seen, from), cache: observedComponentOf(seen, owner), rate, bytes },
  ),
);

/** The refills of the cache that loads a link or a network interface most. Undefined when they are a small part of its traffic. */
export function refillsAt({ component, part, type, offered }: MeasuredResource, seen: CauseObservation): CacheRefills | undefined {
  const { architecture, network } = seen.compiled;
  const owner = type === 'network' && part.primitive === 'station' ? componentAt(architecture, component) : null;
  if (!owner) return undefined;
  const device = network.stations[part.index]?.deviceOf?.device;
  const passes = ({ caller, cache }: RefillTraffic): boolean =>
    device
      ? component === (device === 'outgoing network' ? caller : cache)
      : linksBetween(caller, cache, architecture).some(({ id }) => id === component);
  const trafficOf = (own: readonly RefillTraffic[]): number => sumBy(own, ({ rate, bytes }) => rate * bytes);
  const byCache = Map.groupBy(refillsIn(seen).filter(passes), ({ cache }) => cache);
  const [cache, own = []] = largestBy(byCache, ([, each]) => trafficOf(each)) ?? [];
  const bandwidth = viewAt(architecture, component, 'network_link')?.bandwidth ?? bandwidthsOf(owner).network;
  const share = trafficOf(own) / (offered.work * bandwidth);
  if (cache === undefined || !(share >= MIN_REFILL_SHARE && share < Infinity)) return undefined;
  const rate = sumBy(own, (each) => each.rate);
  const evicts = evictionsOf(cache, seen);
  return { cache, rate, bytes: trafficOf(own) / rate, share: Math.min(1, share), ...(evicts && { evicts }) };
}

/** The room of a cache whose evictions explain its misses. After a flush, they do not. */
function evictionsOf(cache: string, seen: CauseObservation): CacheRefills['evicts'] {
  const isFlushed = seen.experiment.disruptions.some(({ effects }) =>
    effects.some((each) => each.effect === 'flush' && seen.compiled.network.stores[each.store]?.owner === cache),
  );
  const cause = isFlushed ? undefined : cacheMissCause(cache, seen);
  return cause?.type === 'misses' && cause.by === 'size' && cause.entries > 0 ? { entries: cause.entries, keys: cause.keys } : undefined;
}
