// Finds the patterns in which two requests share the state of a record, and which neither the proofs nor the simulator cover. An
// expectation on the affected anomaly metric then stays undecided. A pattern that is not listed here is missed. A `CallSite` is one call at
// its position in a flow.
//
// The patterns are: a form (users read a record, and overwrite it in a later request), a poll (two requests select the same record before a
// write marks it as done), a later read (users miss their earlier write at a replica), a separate copy (different flows write one record to
// two systems), and a reconciliation (a schedule copies a record between systems).
import { selector } from '../../../../catalogue/contracts/selector.js';
import type { Architecture } from '../../../../model/index.js';
import { callChainOf, precedes, sameRecordOf, type CallSite } from '../../call-sites/call-sites.js';
import { isLaggingRead } from '../../call-sites/store-guarantees.js';
import { effectfulWritesOf } from '../effects.js';
import { otherDataCallsOf, dataCallsOf, isCacheCall, isProviderCall, isUnawaitedCall, isStoreCall } from '../program-order.js';
import { isLockingRead } from '../same-records.js';
import { editFormsOf, replacesValue } from '../state/forms.js';
import { commitsBefore, isExclusiveUpdate, hasRepeatableEffect, pollOf, statesPoll } from '../state/polls.js';
import { isScheduledCall } from '../state/table-calls.js';

/** Two calls whose effect on a metric no proof covers, and no run counts. */
export interface SharedState {
  readonly type: 'form' | 'poll' | 'later-read' | 'separate-copy' | 'reconciliation';
  /** Its callee has the metric. */
  readonly site: CallSite;
  readonly other: CallSite;
}

type PartnerSearch = (site: CallSite, architecture: Architecture) => CallSite | undefined;

const SEARCHES: readonly { readonly metric: string; readonly type: SharedState['type']; readonly find: PartnerSearch }[] = [
  { metric: 'lost_updates', type: 'form', find: uncheckedFormOf },
  { metric: 'duplicate_effects', type: 'poll', find: unclaimedPollOf },
  { metric: 'missed_own_writes', type: 'later-read', find: earlierWriteOf },
  { metric: 'diverged_writes', type: 'separate-copy', find: separateCopyOf },
  { metric: 'diverged_writes', type: 'reconciliation', find: reconciliationOf },
];

/** The patterns that affect one metric at one component, or all patterns of a design. */
export function sharedStatesOf(
  architecture: Architecture,
  of?: { readonly metric: string; readonly subject: string | null },
): SharedState[] {
  return SEARCHES.filter(({ metric }) => !of || metric === of.metric).flatMap(({ type, find }) =>
    [...new Set([...dataCallsOf(architecture), ...effectfulWritesOf(architecture)])].flatMap((site) => {
      const other = !of || site.call.to === of.subject ? find(site, architecture) : undefined;
      return other ? { type, site, other } : [];
    }),
  );
}

const callsByStore = selector((architecture) => Map.groupBy(dataCallsOf(architecture), ({ store }) => store));
const callsByRecord = selector((architecture) => Map.groupBy(dataCallsOf(architecture), ({ call }) => call.options.record));

/** The calls of the same users in their other requests, to the store and possibly the record of a call. */
function callsOfOtherRequests(site: CallSite, architecture: Architecture): CallSite[] {
  if (isScheduledCall(site, architecture)) return [];
  const { record } = site.call.options;
  return (callsByStore(architecture).get(site.store) ?? []).filter(
    ({ flow, call }) =>
      flow !== site.flow && flow.origin === site.flow.origin && (record === undefined || (call.options.record ?? record) === record),
  );
}

/** The other calls of a request to the store and possibly the record of a call. */
function ownCallsOf(site: CallSite, architecture: Architecture): CallSite[] {
  return otherDataCallsOf(site, architecture).filter((each) => each.store === site.store && sameRecordOf(each, site) !== null);
}

/** The reads that only show a record to the users who write it in a later request. */
export function formReadsOf(write: CallSite, architecture: Architecture): CallSite[] {
  return callsOfOtherRequests(write, architecture).filter(
    (read) => !read.isWrite && !callChainOf(read).some(isUnawaitedCall) && !ownCallsOf(read, architecture).some(({ isWrite }) => isWrite),
  );
}

/**
 * The read on which a write of a later request may be based. A lock ends with its request, so only a version check protects a form. A write
 * that replaces no value needs none.
 */
function uncheckedFormOf(write: CallSite, architecture: Architecture): CallSite | undefined {
  const { form, conditional } = write.call.options;
  if (!replacesValue(write) || form === false || conditional === true || conditional === 'newer') return undefined;
  if (editFormsOf(architecture).has(write)) return undefined;
  const hasOwnRead = ownCallsOf(write, architecture).some((each) => !each.isWrite && precedes(each, write));
  const reads = formReadsOf(write, architecture);
  return reads.find((read) => sameRecordOf(read, write) === 'stated') ?? (hasOwnRead && !form ? undefined : reads[0]);
}

/** The read that selects a record for an effect, when another request can select it again before it is marked. */
function unclaimedPollOf(effect: CallSite, architecture: Architecture): CallSite | undefined {
  if (!hasRepeatableEffect(effect, architecture)) return undefined;
  return otherDataCallsOf(effect, architecture).find((read) => {
    if (read.isWrite || !(isStoreCall(read) || isCacheCall(read)) || read.store === effect.store || !precedes(read, effect)) return false;
    if (read.call.options.pending === false || pollOf(read, architecture)) return false;
    const marks = ownCallsOf(read, architecture).filter((each) => each.isWrite && precedes(read, each));
    if (marks.some((mark) => isExclusiveUpdate(read, mark) && commitsBefore(mark, effect))) return false;
    // A declared poller or a schedule selects a record again when the write that marks it has failed. Other requests repeat the effect only
    // when two of them select the record at once.
    if (statesPoll(read.call)) return true;
    if (isScheduledCall(effect, architecture)) return marks.length > 0;
    const isStated = (each: CallSite): boolean => sameRecordOf(read, each) === 'stated';
    return isStated(effect) && !isLockingRead(read) && marks.some((mark) => isStated(mark) && precedes(effect, mark));
  });
}

/** A write of the same users in another request, which a lagging read can miss. */
function earlierWriteOf(read: CallSite, architecture: Architecture): CallSite | undefined {
  if (read.isWrite || !isLaggingRead(read, architecture) || ownCallsOf(read, architecture).some(({ isWrite }) => isWrite)) return undefined;
  return callsOfOtherRequests(read, architecture).find(({ isWrite }) => isWrite);
}

/** The calls of stores and providers with the `record` of a write. None for any other call. */
function holdersOf(write: CallSite, architecture: Architecture): CallSite[] {
  const { record } = write.call.options;
  const holds = (site: CallSite): boolean => isStoreCall(site) || isProviderCall(site);
  return write.isWrite && holds(write) && record !== undefined ? (callsByRecord(architecture).get(record) ?? []).filter(holds) : [];
}

/** A write of the record to another system, when no request writes it to two. */
function separateCopyOf(write: CallSite, architecture: Architecture): CallSite | undefined {
  const writes = holdersOf(write, architecture).filter(({ isWrite }) => isWrite);
  const flows = new Set(writes.filter(({ store }) => store === write.store).map(({ flow }) => flow));
  const others = writes.filter(({ store }) => store !== write.store);
  return others.some(({ flow }) => flows.has(flow)) ? undefined : others[0];
}

/** The write with which a schedule copies the record between two systems that the request of a write changes. */
function reconciliationOf(write: CallSite, architecture: Architecture): CallSite | undefined {
  const calls = holdersOf(write, architecture);
  const written = new Set(calls.filter(({ flow, isWrite }) => isWrite && flow === write.flow).map(({ store }) => store));
  const scheduled = calls.filter((each) => each.flow !== write.flow && written.has(each.store) && isScheduledCall(each, architecture));
  const copies = (read: CallSite, copy: CallSite): boolean =>
    read.flow === copy.flow && read.store !== copy.store && precedes(read, copy) && [read.store, copy.store].includes(write.store);
  return scheduled.find((copy) => copy.isWrite && scheduled.some((read) => !read.isWrite && copies(read, copy)));
}
