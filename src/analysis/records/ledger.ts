import type { NetworkBuilder } from '../../catalogue/contracts/behaviour.js';
import { distributionOf } from '../../catalogue/contracts/primitives/service-time.js';
import { viewAt, viewOf } from '../../catalogue/contracts/view.js';
import { choose } from '../../catalogue/contracts/primitives/missing-replicas.js';
import { replicationOf } from '../../catalogue/kinds/registry.js';
import { isKind, type Architecture, type Component } from '../../model/index.js';
import type { Access, Holder, Ledger } from '../../queueing/network/index.js';
import { hazardsOf } from '../hazards/index.js';
import { pathOf, precedes, type Site } from '../sites/sites.js';
import { freshnessOf } from './cache-reads.js';
import { keepsData, recordPlanOf, type FollowedCall } from './plan.js';
import { changesCache } from './same-records.js';
import { firstStoreOf } from './second-stores.js';
import { countedPairs, runTogether } from './pairs.js';

/** The followed calls of a design, as the simulator reads them. */
export function ledgerOf(net: NetworkBuilder): Ledger {
  const { architecture } = net;
  const { calls, flows, locked } = recordPlanOf(architecture);
  const holders = [...new Map(calls.map((each) => [each.site.callee.id, each])).values()];
  const holderOf = ({ callee }: Site): number => holders.findIndex(({ site }) => site.callee.id === callee.id);
  const read = new Set(calls.flatMap(({ site, table }) => (site.isWrite ? [] : [table])));
  const originalOf = ({ site, space }: FollowedCall): string | null => {
    const store = firstStoreOf(site, architecture);
    return store === undefined ? null : `${store} ${space.name}`;
  };
  const copied = calls.flatMap((each) => (originalOf(each) === null ? [] : [each.table, originalOf(each)]));
  const tables = [
    ...new Set([
      ...locked,
      ...copied,
      ...calls.flatMap(({ site, table }) => (table !== null && site.isWrite && read.has(table) ? table : [])),
    ]),
  ];
  const accesses = calls.map((own): Access => {
    const { site, group, space, table, keyDepth, times, ignores } = own;
    const inFlow = flows.get(site.flow)?.calls;
    const partners = group.flatMap(({ call }) => inFlow?.get(call) ?? []);
    const those = (test: (each: FollowedCall) => boolean): number[] =>
      partners.flatMap((each) => (each !== own && each.table === table && test(each) ? each.index : []));
    const pair = countedPairs(architecture).get(site.call);
    const first = pair && inFlow?.get(pair.first.call);
    const pairs = first
      ? [
          {
            access: first.index,
            holder: holderOf(pair.holder),
            isOptional: !runTogether(first.site, site),
            isQueued: [first.site, site].some(isQueued),
          },
        ]
      : [];
    const uncommitted = hazardsOf(architecture).flatMap((hazard) =>
      'isUncommitted' in hazard && hazard.read === site.call ? (inFlow?.get(hazard.write)?.index ?? []) : [],
    );
    const original = originalOf(own);
    const firstWrites = partners.filter((each) => each.table === original && each.site.isWrite && !each.isCopy);
    return {
      original: original === null ? null : { table: tables.indexOf(original), writes: firstWrites.map(({ index }) => index) },
      flow: architecture.flows.indexOf(site.flow),
      holder: holderOf(site),
      table: tables.includes(table) ? tables.indexOf(table) : null,
      keys: space.count,
      popularity: space.popularity,
      keyOf: partners[0]?.index ?? own.index,
      keyDepth,
      reads: those((each) => !each.site.isWrite && !changesCache(each.site) && (own.isCopy || precedes(each.site, site))),
      writes: those((each) => each.site.isWrite && !each.isCopy),
      puts: those((each) => each.isCopy && changesCache(each.site)),
      times,
      ignores,
      checksVersion: own.repeats !== null,
      canOvertake: pair?.isOrdered === false,
      uncommitted,
      pairs,
    };
  });
  return {
    holders: holders.map(({ site: { callee }, isCopy }): Holder => ({
      owner: callee.id,
      store: isCopy ? net.lookup(callee.id, 'store') : null,
      lagging: laggingOf(callee),
    })),
    accesses,
    settles: Math.max(0, ...holders.map(({ site, isCopy }) => (isCopy ? staleFor(site.store, architecture) : 0))),
  };
}

function staleFor(id: string, architecture: Architecture): number {
  const cache = viewAt(architecture, id, 'cache');
  return cache && freshnessOf(cache, architecture) === null ? (cache.ttl ?? 0) : 0;
}

/** True for a call behind a queue, an outbox or a change feed. */
function isQueued(site: Site): boolean {
  return pathOf(site).some(({ call, parent }) => call.options.outbox !== undefined || (parent !== null && keepsData(parent)));
}

/** A read of R replicas misses the W that have acknowledged with the chance C(N − W, R) / C(N, R) (Bailis et al., VLDB 2012). */
function laggingOf(store: Component): Holder['lagging'] {
  const protocol = replicationOf(store)?.protocol(viewOf(store));
  if (protocol?.style === 'led') {
    const chance = isKind(store, 'search_engine') ? 1 : 1 - (1 + protocol.acknowledgements) / protocol.members;
    return { chance, replicas: 1, lag: protocol.lag };
  }
  if (protocol?.style !== 'leaderless' || !isKind(store, 'wide_column_database')) return null;
  const { members, read, write } = protocol;
  const chance = Math.abs(choose(members - write, read) / choose(members, read));
  return { chance, replicas: read, lag: distributionOf(viewOf<'wide_column_database'>(store).lag) };
}
