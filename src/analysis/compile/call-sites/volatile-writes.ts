// Finds the writes that a crash or a failover can lose: a cache or an in-memory store acknowledges them, and their flow writes the record
// to no durable store. They become the hazard of a lost write. A `CallSite` is one call at its position in a flow.
import { isInMemory } from '../../../catalogue/contracts/deployment/in-memory.js';
import { datasetHoldersOf, viewAt } from '../../../catalogue/contracts/view.js';
import { engineOf } from '../../../catalogue/kinds/data/cache/engines/index.js';
import { hasStandby } from '../../../catalogue/kinds/data/cache/content.js';
import { hasOnlyCopy } from '../../../catalogue/kinds/data/cache/sources.js';
import { isKind, type Architecture } from '../../../model/index.js';
import { sameRecordOf, type CallSite } from './call-sites.js';
import { keyValueTopologyOf, losesWritesInFailover } from '../../../catalogue/contracts/deployment/store-topology.js';

/** A write that only a memory has, until it is on a disk (`crash`) or on a replica (`failover`). */
interface VolatileWrite {
  readonly site: CallSite;
  readonly after: 'crash' | 'failover';
}

/** Returns the first volatile write of each cache or in-memory store. */
export function volatileWritesOf(sites: readonly CallSite[], architecture: Architecture): VolatileWrite[] {
  const writes = sites.filter(({ isWrite }) => isWrite);
  const durable = Map.groupBy(
    writes.filter(({ callee }) => isKind(callee, 'data_store') && !isInMemory(callee)),
    ({ flow }) => flow,
  );
  const hasNoDurableCopy = (site: CallSite): boolean => !durable.get(site.flow)?.some((other) => sameRecordOf(site, other) !== null);
  return [...Map.groupBy(writes, ({ store }) => store)].flatMap(([component, own]): VolatileWrite | [] => {
    const after = losingFaultOf(component, architecture);
    const site = after && own.find(hasNoDurableCopy);
    return site ? { site, after } : [];
  });
}

/** The fault that loses acknowledged writes of a component. Null when it keeps them, or has only copies. */
function losingFaultOf(id: string, architecture: Architecture): VolatileWrite['after'] | null {
  const cache = viewAt(architecture, id, 'cache');
  if (cache) {
    if (!hasOnlyCopy(cache, architecture)) return null;
    if (hasStandby(cache)) return 'failover';
    return cache.persistence && engineOf(cache).persists ? null : 'crash';
  }
  const store = viewAt(architecture, id, 'key_value_store');
  if (!store || !losesWritesInFailover(keyValueTopologyOf(store))) return null;
  return store.holds === undefined || datasetHoldersOf(architecture, store.holds).every(isInMemory) ? 'failover' : null;
}
