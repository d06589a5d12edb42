// Decides from the design alone whether a consistency anomaly, such as a stale read, is possible at a component, and whether the simulator
// models all its causes. The anomaly metrics use the answers to tell a true 0 from a count that is too low. An open case is a call at which
// no proof rules the anomaly out. A second store gets its records after another store, as a search index does. A `CallSite` is one call at
// its position in a flow.
import { missingEntriesText } from '../../../catalogue/contracts/stated-hit-ratio.js';
import type { AnomalyMetric } from '../../../catalogue/contracts/metrics/anomalies.js';
import { writesOwnCacheData } from '../../compile/call-sites/own-data.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { viewAt, viewOf } from '../../../catalogue/contracts/view.js';
import { replicationOf } from '../../../catalogue/kinds/registry.js';
import { isKind, type Architecture, type Component, type Wording } from '../../../model/index.js';
import { isLaggingRead, mergesWritesLater } from '../../compile/call-sites/store-guarantees.js';
import { sameRecordOf, callSitesOf, type CallSite } from '../../compile/call-sites/call-sites.js';
import { freshCacheReasonOf, dataCallsByStore } from '../../compile/records/cache-reads.js';
import { guestsByHost } from '../../../catalogue/contracts/deployment/guests.js';
import { isLookup } from '../../../catalogue/kinds/data/cache/calls.js';
import { leaseOf } from '../../../catalogue/contracts/leases.js';
import { copiesOf } from '../../../catalogue/kinds/data/cache/copies.js';
import { dataCallsOf, isQueueCall, isStoreCall } from '../../compile/records/program-order.js';
import { openCasesAt } from '../../compile/records/proofs/index.js';
import type { OpenCase } from '../../compile/records/proofs/open-case.js';
import { sourcesOfCaches } from '../../compile/records/same-records.js';
import { firstStoreOf, isComparedWrite } from '../../compile/records/write-lineage.js';
import { responseCacheOf, cacheWithStatedHitsOf } from './cached-responses.js';
import { callBatchingsOf } from '../../../catalogue/contracts/batching.js';
import { callsByCallee, callsIn } from '../../../catalogue/contracts/call-graph.js';
import { pollOf } from '../../compile/records/state/polls.js';
import { tableCallsOf } from '../../compile/records/state/table-calls.js';
import { waitsForEveryReplica } from '../../../catalogue/contracts/deployment/store-topology.js';

export const callSitesByCallee = selector((architecture) => Map.groupBy(callSitesOf(architecture), ({ call }) => call.to));

/**
 * The open cases that a run counts: it is certain or presumed that their calls concern the same record. For `stale_reads`, these are the
 * lagging reads that can miss a write of their own request.
 */
export function countedCasesAt(id: string, metric: AnomalyMetric, architecture: Architecture): OpenCase[] {
  if (metric === 'stale_reads')
    return countedCasesAt(id, 'missed_own_writes', architecture).filter(({ site }) => isLaggingRead(site, architecture));
  return openCasesAt(id, metric, architecture).filter(({ record }) => record !== 'unknown');
}

/** The call of an open case for which a run only presumes that two calls concern the same record. */
export function presumedCaseAt(id: string, metric: AnomalyMetric, architecture: Architecture): CallSite | undefined {
  return countedCasesAt(id, metric, architecture).find(({ record }) => record === 'presumed')?.site;
}

export function readsOfSecondStore(id: string, architecture: Architecture): CallSite[] {
  return (callSitesByCallee(architecture).get(id) ?? []).filter((site) => !site.isWrite && firstStoreOf(site, architecture) !== undefined);
}

export function isAnomalyPossible(id: string, metric: AnomalyMetric, architecture: Architecture): boolean {
  if (countedCasesAt(id, metric, architecture).length > 0) return true;
  const sites = callSitesByCallee(architecture).get(id) ?? [];
  if (metric === 'diverged_writes' && mixedCacheOf(sites, architecture)) return true;
  if (metric !== 'stale_reads') return responseCacheOf(sites, metric, architecture) !== undefined;
  if (readsOfSecondStore(id, architecture).length > 0) return true;
  const cache = viewAt(architecture, id, 'cache');
  if (cache) return freshCacheReasonOf(cache, architecture) === null;
  return sites.some(
    (site) =>
      isLaggingRead(site, architecture) &&
      dataCallsByStore(architecture)
        .get(site.store)
        ?.some(({ isWrite }) => isWrite),
  );
}

/** A cause of an anomaly that the simulator lacks, so that its count is too low. Null without one. */
export function unmodelledAnomalyCause(id: string, metric: AnomalyMetric, architecture: Architecture): Wording | null {
  if (sharesFlowWithBatches(id, architecture) && isAnomalyPossible(id, metric, architecture)) return 'the records in the batches of calls';
  const sites = callSitesByCallee(architecture).get(id) ?? [];
  const cache = responseCacheOf(sites, metric, architecture);
  if (cache) return `the old records in the cached responses of ${cache}`;
  const copied = inProcessCacheOf(id, metric, architecture);
  if (copied) return `the separate values and locks of ${copied} in each process`;
  const measured = cacheWithStatedHitsOf(sites, metric, architecture);
  if (measured && isAnomalyPossible(id, metric, architecture)) return missingEntriesText(measured);
  const mixed = metric === 'diverged_writes' && mixedCacheOf(sites, architecture);
  if (mixed) return `the own data of ${mixed} beside the copies that it loads`;
  const open = countedCasesAt(id, metric, architecture).map(({ site }) => site);
  if (metric === 'lost_updates' && open.some(({ callee }) => mergesWritesLater(callee, architecture)))
    return `locks and version checks that hold at only one primary of ${id}`;
  const ofPoll = open.map((site) => missingInPoll(site, metric, architecture)).find(Boolean);
  if (ofPoll) return ofPoll;
  const loads = metric === 'stale_reads' ? sites.flatMap((site) => sourcesOfCaches(architecture).get(site) ?? []) : [];
  const read = [...open, ...loads].find((site) => isLaggingRead(site, architecture) && isSynchronous(site.callee));
  return read ? `the time until a synchronous replica of ${read.call.to} shows a write that it has acknowledged` : null;
}

/** The unmodelled cause at a polled table. The simulator assumes that a poll reads the primary, and that no other flow updates its rows. */
function missingInPoll(site: CallSite, metric: AnomalyMetric, architecture: Architecture): string | null {
  const take = pollOf(site, architecture)?.take;
  if (!take) return null;
  if (metric === 'duplicate_effects' && (isLaggingRead(take, architecture) || mergesWritesLater(take.callee, architecture)))
    return `the marked rows that a replica of ${take.store} still shows as pending`;
  const updates = (each: CallSite): boolean => each.isWrite && !each.call.options.insert && !pollOf(each, architecture);
  const other = metric === 'lost_updates' && tableCallsOf(take, architecture).find(updates);
  return other ? `the updates of pending rows by ${other.flow.name}` : null;
}

/** The id of a cache with a copy in each process, on whose values or locks the writers of a component rely. */
function inProcessCacheOf(id: string, metric: AnomalyMetric, architecture: Architecture): string | undefined {
  if (metric !== 'lost_updates' || guestsByHost(architecture).size === 0) return undefined;
  const flows = new Set((callSitesByCallee(architecture).get(id) ?? []).flatMap(({ isWrite, flow }) => (isWrite ? flow : [])));
  return [...flows].flatMap(callsIn).find((call) => {
    const cache = viewAt(architecture, call.to, 'cache');
    if (!cache || copiesOf(cache, architecture) === 1) return false;
    return leaseOf(call, architecture) !== undefined || (isLookup(call) && isAnomalyPossible(id, metric, architecture));
  })?.to;
}

/** The writes of a cache's own data, such as a counter, to caches that also hold copies of a store. A run does not compare them. */
const mixedWritesOf = selector((architecture) =>
  dataCallsOf(architecture).filter((each) => writesOwnCacheData(each.call, architecture) && !isComparedWrite(each, architecture)),
);

/** The id of a cache that holds copies of a store, and also gets the record of one of these writes as data of its own. */
function mixedCacheOf(sites: readonly CallSite[], architecture: Architecture): string | undefined {
  return sites
    .filter((site) => site.call.options.record !== undefined && site.isWrite && (isStoreCall(site) || isQueueCall(site)))
    .flatMap((site) => mixedWritesOf(architecture).filter((each) => each.flow === site.flow && sameRecordOf(each, site) === 'stated'))[0]
    ?.store;
}

/** True when a flow of a component calls a store that gets batches. */
export function sharesFlowWithBatches(id: string, architecture: Architecture): boolean {
  const stores = new Set([...callBatchingsOf(architecture).carrying.keys()].map(({ call }) => call.to));
  return stores.size > 0 && (callsByCallee(architecture).get(id) ?? []).some(({ flow }) => callsIn(flow).some(({ to }) => stores.has(to)));
}

/** True for a store whose commits wait for every replica. */
function isSynchronous(store: Component): boolean {
  const leader = isKind(store, 'data_store') ? replicationOf(store)?.leader?.(viewOf(store)) : null;
  return Boolean(leader && waitsForEveryReplica(leader.topology));
}
