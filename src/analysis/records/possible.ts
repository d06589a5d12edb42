// The possibility of an anomaly at a component, by the design and the scenario alone.
import { groupBy } from '../../base/index.js';
import type { Measured } from '../../catalogue/contracts/behaviour.js';
import type { AnomalyMetric } from '../../catalogue/contracts/metrics/anomalies.js';
import { selector } from '../../catalogue/contracts/selector.js';
import { componentAt, viewAt, viewOf } from '../../catalogue/contracts/view.js';
import { replicationOf } from '../../catalogue/kinds/registry.js';
import { isKind, type Architecture, type Component } from '../../model/index.js';
import { hazardsOf, type Hazard } from '../hazards/index.js';
import { lags, mergesLater } from '../sites/stores.js';
import { pathOf, precedes, sameRecordOf, separationOf, sitesOf, transactionOf, type Site } from '../sites/sites.js';
import { freshnessOf, sitesByStore } from './cache-reads.js';
import { repeatersOf } from '../sites/repetitions.js';
import { recordPlanOf } from './plan.js';
import { isCache, isLockingRead, sourcesOfCaches } from './same-records.js';
import { firstStoreOf } from './second-stores.js';
import { earlyReadsOf } from '../hazards/early-reads.js';
import { responseCacheOf } from './cached-responses.js';
import { batchingsOf } from '../../catalogue/contracts/batching.js';
import { callsByCallee, callsIn } from '../../catalogue/contracts/call-graph.js';
import { failuresOf } from '../../catalogue/contracts/deployment/spot.js';

const HAZARDS: Readonly<Record<AnomalyMetric, readonly Hazard['anomaly'][]>> = {
  stale_reads: ['stale_fill', 'early_removal', 'missed_own_write'],
  missed_own_writes: ['missed_own_write'],
  lost_updates: ['lost_update'],
  duplicate_effects: ['duplicate_effect'],
  lost_writes: ['lost_write'],
  diverged_writes: ['diverged_write'],
};

export const hazardsByComponent = selector((architecture) => groupBy(hazardsOf(architecture), ({ component }) => component));
export const sitesByCallee = selector((architecture) => groupBy(sitesOf(architecture), ({ call }) => call.to));

export function hazardsAt(id: string, metric: AnomalyMetric, architecture: Architecture): Hazard[] {
  return (hazardsByComponent(architecture).get(id) ?? []).filter(
    (each) => HAZARDS[metric].includes(each.anomaly) && !(metric === 'stale_reads' && 'isUncommitted' in each),
  );
}

export function presumedAt(id: string, metric: AnomalyMetric, architecture: Architecture): Hazard | undefined {
  return hazardsAt(id, metric, architecture).find(({ sameRecord }) => sameRecord === 'presumed');
}

export function readsOfSecondStore(id: string, architecture: Architecture): Site[] {
  return (sitesByCallee(architecture).get(id) ?? []).filter((site) => !site.isWrite && firstStoreOf(site, architecture) !== undefined);
}

function isOwnWrite(write: Site, read: Site): boolean {
  return write.isWrite && write.flow === read.flow && precedes(write, read) && sameRecordOf(write, read) === 'stated';
}

/** True when a request reads a record whose write it has not waited for. */
function overtakesOwnWrite(id: string, architecture: Architecture): boolean {
  return earlyReadsOf(architecture).some(
    ({ read, before, sameRecord }) =>
      read.call.to === id && before === 'write' && sameRecord === 'stated' && firstStoreOf(read, architecture) === undefined,
  );
}

/** True when a read that can lag may follow a write that does not precede it in the text: in a loop, a repetition or a parallel branch. */
function readsOutOfOrder(id: string, architecture: Architecture): boolean {
  if (
    !sitesByCallee(architecture)
      .get(id)
      ?.some((site) => lags(site, architecture) || sourcesOfCaches(architecture).has(site))
  )
    return false;
  return recordPlanOf(architecture).calls.some(({ site, group, times, isCopy }) => {
    if (site.call.to !== id || site.isWrite || !(isCopy || lags(site, architecture))) return false;
    const isRepeated = times > 1 || pathOf(site).some((each) => each !== site && repeatersOf(each, site).length > 0);
    return group.some((write) => write.isWrite && !isCache(write) && (isRepeated || separationOf(write, site) === 'concurrent'));
  });
}

/** True when a lock or a condition ties a read to a record, and another write of that record has neither. */
function writesUnguarded(id: string, architecture: Architecture): boolean {
  if (
    !sitesByCallee(architecture)
      .get(id)
      ?.some(({ call: { options } }) => options.lock === true || options.conditional === true)
  )
    return false;
  return recordPlanOf(architecture).calls.some(({ site, group, repeats }) => {
    if (site.call.to !== id || !site.isWrite || repeats) return false;
    const reads = group.filter((each) => !each.isWrite && each.store === site.store && precedes(each, site));
    return reads.length > 0 && !reads.some((read) => isLockingRead(read) && transactionOf(read) === transactionOf(site));
  });
}

export function isPossible(id: string, metric: AnomalyMetric, architecture: Architecture): boolean {
  if (hazardsAt(id, metric, architecture).length > 0) return true;
  const sites = sitesByCallee(architecture).get(id) ?? [];
  if (responseCacheOf(sites, metric, architecture)) return true;
  if (metric === 'lost_updates') return writesUnguarded(id, architecture);
  if (metric !== 'stale_reads' && metric !== 'missed_own_writes') return false;
  const writesOf = ({ store }: Site): Site[] => (sitesByStore(architecture).get(store) ?? []).filter(({ isWrite }) => isWrite);
  const readsOwn = (read: Site): boolean =>
    (sitesByStore(architecture).get(firstStoreOf(read, architecture) ?? '') ?? []).some((each) => isOwnWrite(each, read));
  if (readsOfSecondStore(id, architecture).some((read) => metric === 'stale_reads' || readsOwn(read))) return true;
  if (metric === 'missed_own_writes' && readsOutOfOrder(id, architecture)) return true;
  const cache = viewAt(architecture, id, 'cache');
  if (!cache) return metric === 'stale_reads' && sites.some((site) => lags(site, architecture) && writesOf(site).length > 0);
  const followsWrite = (load: Site): boolean =>
    !load.isWrite && writesOf(load).some((each) => each.flow === load.flow && precedes(each, load));
  return (
    freshnessOf(cache, architecture) === null &&
    (metric === 'stale_reads' || sites.some((site) => sourcesOfCaches(architecture).get(site)?.some(followsWrite)))
  );
}

/** A cause of an anomaly that the simulator lacks, so that its count is too low. Null without one. */
export function missingCause(id: string, metric: AnomalyMetric, architecture: Architecture, measured: Measured): string | null {
  if (metric === 'missed_own_writes' && overtakesOwnWrite(id, architecture)) return 'reads that race with a write of their request';
  if (meetsBatches(id, architecture) && isPossible(id, metric, architecture)) return 'the records in the batches of calls';
  const cache = responseCacheOf(sitesByCallee(architecture).get(id) ?? [], metric, architecture);
  if (cache) return `the old records in the cached responses of ${cache}`;
  for (const hazard of hazardsAt(id, metric, architecture)) {
    if (hazard.anomaly === 'diverged_write') {
      const callers = hazard.gap === 'handler' || hazard.gap === 'calls' ? [hazard.write.from, hazard.first.from] : [];
      for (const caller of callers.flatMap((each) => componentAt(architecture, each) ?? []))
        if (failuresOf(caller) !== null || measured.isDisrupted(caller.id, ['down']))
          return `a crash of ${caller.id} between ${hazard.gap === 'handler' ? 'its' : 'the'} two writes`;
    } else if (hazard.anomaly === 'lost_update') {
      const store = componentAt(architecture, id);
      if (store && mergesLater(store)) return `locks and version checks that hold at only one primary of ${id}`;
    } else if ((hazard.anomaly === 'missed_own_write' && !hazard.isUncommitted) || hazard.anomaly === 'stale_fill') {
      const store = componentAt(architecture, hazard.read.to);
      if (store && isSynchronous(store))
        return `the time until a synchronous replica of ${store.id} shows a write that it has acknowledged`;
    }
  }
  return null;
}

/** True when a flow of a component calls a store that gets batches. */
export function meetsBatches(id: string, architecture: Architecture): boolean {
  const stores = new Set([...batchingsOf(architecture).carrying.keys()].map(({ call }) => call.to));
  return stores.size > 0 && (callsByCallee(architecture).get(id) ?? []).some(({ flow }) => callsIn(flow).some(({ to }) => stores.has(to)));
}

function isSynchronous(store: Component): boolean {
  if (store.hasLaggingReaders) return false;
  const leader = isKind(store, 'data_store') ? replicationOf(store)?.leader?.(viewOf(store)) : null;
  return Boolean(leader && leader.followers > 0 && !leader.sharesVolume && leader.acknowledgements >= leader.followers);
}
