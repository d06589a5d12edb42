// Estimates the share of stale reads of a cache that is updated or invalidated when its database changes, without a simulation. The cache
// has none when every write reaches it and every miss loads the newest value. Formulas cover two further cases: an in-process cache with
// one copy in each process, and a miss that loads the old value soon after an invalidation. Other cases return `NEEDS_RECORDS`, which asks
// for a simulation. A `CallSite` is one call at its position in a flow.
import { sumBy } from '../../../base/index.js';
import type { ComponentMeasurements, ComponentView } from '../../../catalogue/contracts/behaviour.js';
import {
  unmodelledEstimate,
  deriveEstimate,
  exactEstimate,
  NEEDS_RECORDS,
  markedAsRough,
} from '../../../catalogue/contracts/metrics/estimate.js';
import { staleShareOfCopies, racedShare, refilledShare } from '../../../catalogue/contracts/primitives/cache-staleness.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { viewOf, storedDataset } from '../../../catalogue/contracts/view.js';
import { bypassesCache, isFilling } from '../../../catalogue/kinds/data/cache/calls.js';
import { storeOf } from '../../../catalogue/kinds/data/cache/content.js';
import { changeRate, FAILURES, LOAD, WRITING } from '../../../catalogue/kinds/data/cache/metrics.js';
import { itemsPerSecond } from '../../../catalogue/contracts/call-graph.js';
import { copiesOf } from '../../../catalogue/kinds/data/cache/copies.js';
import { replicationOf } from '../../../catalogue/kinds/registry.js';
import type { Architecture } from '../../../model/index.js';
import type { DurationDistribution, MeasuredEstimate } from '../../../queueing/network/index.js';
import { isLaggingRead } from '../call-sites/store-guarantees.js';
import { callChainOf, precedes, type CallSite } from '../call-sites/call-sites.js';
import { dataCallsOf } from './program-order.js';
import { changesCache, sourcesOfCaches } from './same-records.js';

type Cache = ComponentView<'cache'>;

export const dataCallsByStore = selector((architecture) => Map.groupBy(dataCallsOf(architecture), ({ store }) => store));

/** The calls that fill or change a cache. */
interface CacheCalls {
  /** The reads of the misses, from stores that change. */
  readonly loads: readonly CallSite[];
  /** Each call that replaces or removes an entry (`put`), with the write to the store that it belongs to. */
  readonly changes: readonly { readonly put: CallSite; readonly write: CallSite }[];
  /** The writes of cached records whose request does not call the cache. */
  readonly bypasses: readonly CallSite[];
}

function cacheCallsOf({ id, holds }: Cache, architecture: Architecture): CacheCalls {
  const [sites, sources] = [dataCallsByStore(architecture), sourcesOfCaches(architecture)];
  const own = sites.get(id) ?? [];
  const loads = own.flatMap((site) => (changesCache(site) ? [] : (sources.get(site) ?? [])));
  const changes = own.flatMap((put) => (sources.get(put) ?? []).flatMap((write) => (write.isWrite ? { put, write } : [])));
  const cached = new Set<unknown>([holds ?? [], ...loads.map(({ call }) => call.options.record ?? [])].flat());
  const isCached = ({ call, callee }: CallSite): boolean =>
    cached.has(call.options.record ?? storedDataset(callee)) || (!own.some(changesCache) && call.options.record === undefined);
  const writes = [...new Set(loads.map(({ store }) => store))].flatMap((store) => sites.get(store) ?? []).filter(({ isWrite }) => isWrite);
  return { loads, changes, bypasses: writes.filter((site) => isCached(site) && !changes.some(({ write }) => write === site)) };
}

function invalidates({ write, consistency }: Cache): boolean {
  return write === 'around' && consistency === 'invalidate';
}

/** True when `consistency: invalidate` implies invalidation calls that the flows do not contain. The simulator does not make them. */
export function hasImpliedInvalidations(view: Cache, architecture: Architecture): boolean {
  return invalidates(view) && cacheCallsOf(view, architecture).bypasses.some(({ call }) => call.options.record === undefined);
}

/** True when each write of a cached record replaces the value, or removes it after the commit, before its request is answered. */
function getsAllChanges(view: Cache, { changes, bypasses }: CacheCalls): boolean {
  return (
    bypasses.every(({ call }) => invalidates(view) && call.options.record === undefined) &&
    changes.every(({ put, write }) => {
      if (!accompaniesEveryWrite(put, write) || !areAwaited([put, write])) return false;
      return replacesEntry(view, put) || (removesEntry(view, put) && followsCommit(put, write));
    })
  );
}

/** False when a percentage block lets a request make the write without the call of the cache. */
function accompaniesEveryWrite(put: CallSite, write: CallSite): boolean {
  return put.chances.every((block) => write.chances.includes(block));
}

function areAwaited(sites: readonly CallSite[]): boolean {
  return sites.flatMap(callChainOf).every(({ call }) => call.mode !== 'async');
}

function replacesEntry(view: Cache, { call }: CallSite): boolean {
  return isFilling(call) && !bypassesCache(view, call);
}

/** For a call that does not replace the entry: true when it removes it. */
function removesEntry(view: Cache, { call }: CallSite): boolean {
  return invalidates(view) || !isFilling(call);
}

function followsCommit(put: CallSite, write: CallSite): boolean {
  return precedes(write, put) && !put.startedIn.some((each) => write.transactions.includes(each));
}

/** The reason why a cache has no stale values while all calls succeed. Null when it can have some. */
export function freshCacheReasonOf(view: Cache, architecture: Architecture): string | null {
  const traffic = cacheCallsOf(view, architecture);
  if (traffic.loads.length === 0) return 'no miss loads from a store that a flow changes';
  if (copiesOf(view, architecture) > 1) return null;
  if (traffic.loads.some((load) => isLaggingRead(load, architecture)) || !getsAllChanges(view, traffic)) return null;
  return 'every change reaches the cache, and a miss loads the newest value';
}

/** The share of a cache's reads that are stale, or `NEEDS_RECORDS`. */
export function solvedStaleReads(view: Cache, architecture: Architecture, measured: ComponentMeasurements): MeasuredEstimate {
  const traffic = cacheCallsOf(view, architecture);
  if (traffic.loads.length > 0 && copiesOf(view, architecture) > 1) return staleCopies(view, traffic, architecture, measured);
  if (traffic.loads.length > 0 && measured.isDisrupted(view.id, FAILURES)) return NEEDS_RECORDS;
  const reason = freshCacheReasonOf(view, architecture);
  if (reason !== null) {
    const [rate, seconds] = [changeRate(view, measured)?.value ?? 0, measured.calls(LOAD)?.latency.mean.value ?? 0];
    // A write can still race with the load of a miss. That gives the upper bound.
    const high = traffic.loads.length > 0 && rate > 0 ? racedShare(storeOf(view, architecture), rate, seconds) : 0;
    return { ...exactEstimate(0, reason), ...(high > 0 && { bounds: { high } }) };
  }
  const lookups = measured.measurements.stores[measured.index('store') ?? -1]?.lookups;
  const writes = changeRate(view, measured);
  const window = invalidates(view) && !measured.scenario?.events.length ? staleWindow(view, traffic, architecture, measured) : null;
  if (!window || !lookups || !writes) return NEEDS_RECORDS;
  const store = storeOf(view, architecture);
  const share = (rate: number, changes: number): number => refilledShare(store, rate, changes, window);
  return markedAsRough(deriveEstimate('a miss soon after a removal stores the old value', [lookups, writes], share));
}

/**
 * The stale share of a cache with several copies, of which a change reaches at most one. A simulation has one store for all copies, so it
 * takes its value from this formula too.
 */
function staleCopies(view: Cache, traffic: CacheCalls, architecture: Architecture, measured: ComponentMeasurements): MeasuredEstimate {
  const lookups = measured.measurements.stores[measured.index('store') ?? -1]?.lookups;
  if (!lookups) return NEEDS_RECORDS;
  const { changes, bypasses, loads } = traffic;
  const rateOf = (sites: readonly CallSite[]): number =>
    sumBy([...new Set(sites)], ({ call }) =>
      itemsPerSecond(call.to, architecture, measured.callRates.demanded, (row) => Number(row.call === call)),
    );
  const replaces = (put: CallSite): boolean => replacesEntry(view, put);
  const puts = changes.map(({ put }) => put).filter((put) => replaces(put) || removesEntry(view, put));
  const implied = invalidates(view) ? bypasses.filter(({ call }) => call.from === view.runs_in && call.options.record === undefined) : [];
  const writes = rateOf([...changes.map(({ write }) => write), ...bypasses]);
  // `own` is the rate of the writes that replace or remove the entry in the copy of their own process.
  const own = Math.min(writes, rateOf([...puts, ...implied]));
  const share = (rate: number): number => staleShareOfCopies(storeOf(view, architecture), rate, writes, own, puts.some(replaces));
  const stale = markedAsRough(deriveEstimate(`a change reaches at most one of ${copiesOf(view, architecture)} copies`, [lookups], share));
  return loads.some((load) => isLaggingRead(load, architecture))
    ? unmodelledEstimate('the old values that its copies load from replicas', stale)
    : stale;
}

/** The time after a removal in which a miss loads the old value: the lag of the replicas, or a write behind the cache. Null for a mix. */
function staleWindow(
  view: Cache,
  traffic: CacheCalls,
  architecture: Architecture,
  measured: ComponentMeasurements,
): DurationDistribution | null {
  const { loads, changes } = traffic;
  const lagging = loads.filter((each) => isLaggingRead(each, architecture));
  const store = lagging[0]?.callee;
  if (!store) {
    const mean = measured.calls(WRITING)?.latency.mean.value ?? Infinity;
    const others = changes.filter(({ put, write }) => write.parent !== put || write.call.mode === 'async');
    return mean < Infinity && getsAllChanges(view, { ...traffic, changes: others }) ? { type: 'exponential', mean } : null;
  }
  const protocol = replicationOf(store)?.protocol(viewOf(store));
  // The lag applies only when all misses read asynchronous followers of one leader-based (`led`) store.
  const isAlike = getsAllChanges(view, traffic) && lagging.length === loads.length && loads.every(({ callee }) => callee === store);
  return isAlike && protocol?.style === 'led' && protocol.reads === 'followers' && protocol.acknowledgements === 0 ? protocol.lag : null;
}

/** The writes with a `record` whose requests do not call a cache that relies on invalidation. */
export function writesWithoutInvalidation(view: Cache, architecture: Architecture): readonly CallSite[] {
  return invalidates(view) ? cacheCallsOf(view, architecture).bypasses.filter(({ call }) => call.options.record !== undefined) : [];
}
