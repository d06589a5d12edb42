// Tries to prove read-your-writes: each read sees the writes of its own request. A read of current data is safe when it follows the commit
// of the write. A read of a replica, a cache or a second store is safe only when it always ends before the write begins. Any other read
// becomes an open case, where the anomaly remains possible. A second store, such as a search index, gets its records after a first store. A
// `CallSite` is one call at its position in a flow.
import { selector } from '../../../../catalogue/contracts/selector.js';
import type { Architecture } from '../../../../model/index.js';
import { callChainOf, precedes, sameRecordOf, separationOf, transactionOf, type CallSite } from '../../call-sites/call-sites.js';
import { isLaggingRead } from '../../call-sites/store-guarantees.js';
import { viewAt } from '../../../../catalogue/contracts/view.js';
import { freshCacheReasonOf } from '../cache-reads.js';
import { committedMessagesOf, commitUnitOf } from '../committed-messages.js';
import { arrivesOnce, isResent } from '../effects.js';
import { enclosingLoopsOf } from '../nesting.js';
import {
  otherDataCallsOf,
  dataCallsOf,
  endsBefore,
  shouldSeeWrite,
  isCacheCall,
  isDetachedFrom,
  isStoreCall,
  callChainApartFrom,
} from '../program-order.js';
import { changesCache, presumedPartnerOf, sourcesOfCaches } from '../same-records.js';
import { firstStoreOf } from '../write-lineage.js';
import { distinctOpenCases, recordEvidenceOf, type OpenCase } from './open-case.js';

export function openMissedOwnWrites(architecture: Architecture): OpenCase[] {
  return dataCallsOf(architecture).flatMap((read) => {
    if (read.isWrite || changesCache(read) || !(isStoreCall(read) || isCacheCall(read))) return [];
    // For a cache, `load` is the read of the store after a miss. It stands in for a lookup that names no `record`.
    const load = isCacheCall(read) ? sourcesOfCaches(architecture).get(read)?.[0] : undefined;
    const stores = load ? [load.store] : [read.store, firstStoreOf(read, architecture)];
    const named = load && read.call.options.record === undefined ? load : read;
    const writes = otherDataCallsOf(read, architecture).filter(
      (each) => each.isWrite && stores.includes(each.store) && sameRecordOf(each, named) !== null,
    );
    if (writes.length === 0) return [];
    const presumed = presumedPartnerOf(read, writes, architecture);
    const isCurrent = !isLaggingRead(read, architecture);
    const cache = load && viewAt(architecture, read.store, 'cache');
    const mayBeStale = cache && freshCacheReasonOf(cache, architecture) === null;
    return distinctOpenCases(
      { metric: 'missed_own_writes', site: read },
      writes,
      (write) => (mayBeStale && precedes(write, read) ? 'certain' : recordEvidenceOf(write, named, write === presumed)),
      (write) =>
        write.store === read.store && isCurrent
          ? shouldSeeWrite(read, write) && !followsCommit(read, write, architecture)
          : !comesFirst(read, write, architecture),
    );
  });
}

/** The calls of each flow that repeat their reads after a conflict. */
const conditionalCallsByFlow = selector((architecture) =>
  Map.groupBy(
    dataCallsOf(architecture).filter(({ call }) => call.options.conditional === true),
    ({ flow }) => flow,
  ),
);

/** True when a read has ended before a write begins, and no loop, conflict or repetition makes it again. */
function comesFirst(read: CallSite, write: CallSite, architecture: Architecture): boolean {
  const shared = callChainOf(read).filter((each) => callChainOf(write).includes(each));
  const sharesKey = sameRecordOf(read, write) === 'stated';
  if (sharesKey && enclosingLoopsOf(read).some((loop) => enclosingLoopsOf(write).includes(loop))) return false;
  const readsAgain = (each: CallSite): boolean =>
    precedes(read, each) &&
    (each === write ? enclosingLoopsOf(write).length > 0 || !arrivesOnce(write, architecture) : !endsBefore(each, write));
  if (conditionalCallsByFlow(architecture).get(read.flow)?.some(readsAgain)) return false;
  if (shared.some((each) => isResent(each, write, architecture))) return false;
  return endsBefore(read, write) || (separationOf(read, write) === 'exclusive' && read.index < write.index);
}

/** True when a read is in the transaction of a write, or starts only after its commit. */
function followsCommit(read: CallSite, write: CallSite, architecture: Architecture): boolean {
  const transaction = transactionOf(write);
  if (transaction && transaction === transactionOf(read)) return true;
  // A carrier is a message that an outbox or a change feed commits together with a write.
  const all = committedMessagesOf(architecture);
  const carriers = all.size === 0 ? [] : callChainApartFrom(read, write).flatMap(({ call }) => all.get(call) ?? []);
  if (carriers.some(({ commit }) => commit === commitUnitOf(write))) return true;
  // Such a message is sent when its write commits, so the read cannot start before that write.
  const start = carriers.at(-1)?.write ?? read;
  if (!endsBefore(write, start) || (transaction && start.startedIn.includes(transaction))) return false;
  // After a failure that `on failure` handles, such as a timeout, the write can still take effect later.
  return callChainApartFrom(write, read).every(({ call }) => !call.onFailure) || (!transaction && !isDetachedFrom(read, write));
}
