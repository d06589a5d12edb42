// Finds the two hazards of a lagging read, which goes to a replica or a search index that may not have a write yet. A request can miss its
// own earlier write. A cache miss can load the old value and store it, which is a stale fill. A `CallSite` is one call at its position in a
// flow.
import type { Architecture } from '../../../model/index.js';
import { isLaggingRead } from '../call-sites/store-guarantees.js';
import type { MissedOwnWrite, StaleFill } from './hazard.js';
import { callSiteGroupsOf, sameRecordPartnerOf, precedes, type CallSite } from '../call-sites/call-sites.js';

/** The lagging reads that follow a write of the same record in their request. */
export function missedOwnWriteHazards(sites: readonly CallSite[], architecture: Architecture): MissedOwnWrite[] {
  return callSiteGroupsOf(sites, ({ store }) => store).flatMap((group) => {
    const writes = group.filter(({ isWrite }) => isWrite);
    return group.flatMap((read): MissedOwnWrite | [] => {
      if (writes.length === 0 || !isLaggingRead(read, architecture)) return [];
      const write = sameRecordPartnerOf(
        read,
        writes.filter((each) => precedes(each, read)),
      );
      if (!write) return [];
      const { flow, call } = read;
      return { anomaly: 'missed_own_write', component: call.to, flow, write: write.site.call, read: call, sameRecord: write.sameRecord };
    });
  });
}

/** The lagging reads whose answer a cache stores, when any flow writes their record. */
export function staleFillHazards(sites: readonly CallSite[], architecture: Architecture): StaleFill[] {
  const writes = Map.groupBy(
    sites.filter(({ isWrite }) => isWrite),
    ({ store }) => store,
  );
  return sites.flatMap((site) => {
    const { flow, call: read, fills, store } = site;
    if (fills.length === 0 || !isLaggingRead(site, architecture)) return [];
    const { record } = read.options;
    const write = writes.get(store)?.find(({ call }) => record === undefined || (call.options.record ?? record) === record)?.call;
    if (!write) return [];
    return fills.map((lookup): StaleFill => ({
      anomaly: 'stale_fill',
      component: lookup.to,
      flow,
      write,
      lookup,
      read,
      sameRecord: 'implied',
    }));
  });
}
