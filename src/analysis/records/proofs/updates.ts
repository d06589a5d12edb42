// Proofs that no other write falls between a read and the write that is based on it.
import { leaseAround } from '../../../catalogue/contracts/leases.js';
import type { Architecture } from '../../../model/index.js';
import { pathOf, precedes, sameRecordOf, transactionOf, type Site } from '../../sites/sites.js';
import { lags, mergesLater } from '../../sites/stores.js';
import { areConcurrent, besides, dataCallsOf, endsBefore, isCache, isCertainFor, isStore } from '../program-order.js';
import { isIsolated, isLockingRead, presumedPartnerOf } from '../same-records.js';
import { firstStoreOf } from '../second-stores.js';
import { evidenceOf, type OpenCase } from './open-case.js';
import { channelOf, serialDeliveryOf, writersOf } from './serial.js';

export function openUpdates(architecture: Architecture): OpenCase[] {
  return dataCallsOf(architecture).flatMap((write) => {
    if (!write.isWrite || !(isStore(write) || isCache(write))) return [];
    const others = besides(write, architecture).filter((each) =>
      isCache(write) ? sameRecordOf(each, write) === 'stated' : sameRecordOf(each, write) !== null,
    );
    const reads = others.filter(
      (each) => !each.isWrite && precedes(each, write) && [each.store, firstStoreOf(each, architecture)].includes(write.store),
    );
    if (reads.length === 0 || isSafe(write, reads, others, architecture)) return [];
    const presumed = presumedPartnerOf(write, reads, architecture);
    return reads.map((read): OpenCase => ({
      metric: 'lost_updates',
      site: write,
      record: isLockingRead(read) && read !== presumed ? 'certain' : evidenceOf(read, write, read === presumed),
    }));
  });
}

function isSafe(write: Site, reads: readonly Site[], others: readonly Site[], architecture: Architecture): boolean {
  const { atomic, conditional } = write.call.options;
  if (mergesLater(write.callee)) return false;
  const own = reads.filter(({ store }) => store === write.store);
  const rivals = others.filter((each) => each.isWrite && each.store === write.store && areConcurrent(each, write));
  const transaction = transactionOf(write);
  if (atomic) return true;
  if (transaction && rivals.some((each) => transactionOf(each) === transaction)) return false;
  if (conditional === true) return own.length > 0;
  const isFresh = (read: Site): boolean =>
    read.store === write.store && read.fills.length === 0 && !lags(read, architecture) && endsBefore(read, write);
  const excludesOthers = (read: Site): boolean =>
    isIsolated(read, write) ||
    (isLockingRead(read) && transactionOf(read) === transaction) ||
    (rivals.length === 0 && (isFenced(read, write, architecture) || isOnlyWriter(read, write, architecture)));
  // The write is based on the last read that the request has made.
  return reads.some(
    (read, at) => (reads.length === 1 || isCertainFor(read, write)) && reads.slice(at).every(isFresh) && excludesOthers(read),
  );
}

/** The read bars all earlier holders, and a write of a later one bars this write. A lease alone proves nothing, because it can end early. */
function isFenced(read: Site, write: Site, architecture: Architecture): boolean {
  const lease = leaseAround(write.call, architecture);
  if (!lease || lease !== leaseAround(read.call, architecture)) return false;
  return writersOf(write, architecture).every(({ call }) => {
    const take = leaseAround(call, architecture)?.take;
    return call.options.conditional === 'fenced' && take?.to === lease.take.to && !take.onFailure;
  });
}

/** One consumer at a time makes all writes of the record. */
function isOnlyWriter(read: Site, write: Site, architecture: Architecture): boolean {
  const delivery = serialDeliveryOf(write, architecture);
  if (!delivery || !pathOf(read).includes(delivery)) return false;
  return writersOf(write, architecture).every((each) => {
    const other = each.call.options.record === undefined ? undefined : serialDeliveryOf(each, architecture);
    return other !== undefined && channelOf([other]) === channelOf([delivery]);
  });
}
