// Answers questions about the order of two calls within one request (happens-before): whether one ends before the other starts, whether
// they are concurrent, and whether one is certain to have run. The consistency proofs and the simulator's ledger build on them. A
// `CallSite` is one call at its position in a flow, and a provider is an external service.
import { leaseOf } from '../../../catalogue/contracts/leases.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { isKind, property, type Architecture } from '../../../model/index.js';
import { callChainOf, precedes, separationOf, callSitesOf, type CallSite } from '../call-sites/call-sites.js';

export function isCacheCall({ callee }: CallSite): boolean {
  return isKind(callee, 'cache');
}

export function isStoreCall({ callee }: CallSite): boolean {
  return isKind(callee, 'data_store');
}

export function isQueueCall({ callee }: CallSite): boolean {
  return isKind(callee, 'message_queue');
}

export function isProviderCall({ callee }: CallSite): boolean {
  return isKind(callee, 'external_service');
}

export function calleeKeepsData(site: CallSite): boolean {
  return isStoreCall(site) || isCacheCall(site) || isQueueCall(site);
}

/** The calls of stores, caches, queues and providers, apart from those for a lease. */
export const dataCallsOf = selector((architecture) =>
  callSitesOf(architecture).filter((site) => (calleeKeepsData(site) || isProviderCall(site)) && !leaseOf(site.call, architecture)),
);

const dataCallsByFlow = selector((architecture) => Map.groupBy(dataCallsOf(architecture), ({ flow }) => flow));

/** The other data calls of a request. */
export function otherDataCallsOf(site: CallSite, architecture: Architecture): CallSite[] {
  return (dataCallsByFlow(architecture).get(site.flow) ?? []).filter((each) => each !== site);
}

/** True for a call whose caller does not wait for it. */
export function isUnawaitedCall({ call, parent }: CallSite): boolean {
  if (parent?.call.options.await && isQueueCall(parent)) return false;
  if (call.mode === 'async') return true;
  return parent !== null && (isQueueCall(parent) || (parent.isWrite && isCacheCall(parent) && property(parent.callee, 'write') === 'back'));
}

/** The calls that lead to one call and not to another one, the nearest first. */
export function callChainApartFrom(site: CallSite, from: CallSite): CallSite[] {
  const way: CallSite[] = [];
  for (let at: CallSite | null = site; at && !isOnPathOf(at, from); at = at.parent) way.push(at);
  return way;
}

function isOnPathOf(site: CallSite, end: CallSite): boolean {
  return site === end || (end.parent !== null && isOnPathOf(site, end.parent));
}

/** True when `site` is reached through a call that nobody waits for, after its route has left that of `other`. */
export function isDetachedFrom(site: CallSite, other: CallSite): boolean {
  return callChainApartFrom(site, other).some(isUnawaitedCall);
}

/** True when a call has been answered, or given up, before another one begins. */
export function endsBefore(first: CallSite, second: CallSite): boolean {
  return precedes(first, second) && !isDetachedFrom(first, second);
}

export function areConcurrent(a: CallSite, b: CallSite): boolean {
  return separationOf(a, b) !== 'exclusive' && !endsBefore(a, b) && !endsBefore(b, a);
}

/**
 * True when a read is meant to see a write of its request: it follows the write in the text, or is part of an asynchronous job beside it.
 */
export function shouldSeeWrite(read: CallSite, write: CallSite): boolean {
  return precedes(write, read) || (separationOf(write, read) !== 'exclusive' && isDetachedFrom(read, write));
}

/**
 * The conditions that decide whether a call is made: cache misses, fallbacks, choices of one branch or target, and the windows of stream
 * processors.
 */
export function callConditionsOf(site: CallSite): readonly object[] {
  const routes = site.branches.filter(({ of, type, index }) => type === 'exclusive' && (index > 0 || Array.isArray(of)));
  const filters = callChainOf(site).filter((each) => each !== site && property(each.callee, 'window') !== undefined);
  return [...callChainOf(site).flatMap(({ fills }) => fills), ...routes.map(({ of }) => of), ...filters];
}

/**
 * True when every request that reaches `other` also makes the call `site`, and no fallback hides its failure. `chances` are the percentage
 * blocks around a call.
 */
export function isCertainFor(site: CallSite, other: CallSite): boolean {
  const shared = [...callConditionsOf(other), ...other.chances];
  return (
    [...callConditionsOf(site), ...site.chances].every((each) => shared.includes(each)) &&
    callChainApartFrom(site, other).every(({ call }) => !call.onFailure)
  );
}
