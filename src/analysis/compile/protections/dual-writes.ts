// Proposes protections against a dual write: a request writes to two systems, and one write is kept while the other is missing. A
// protection is an edit of the design: a transactional outbox, more redeliveries of a message, or a compensation that undoes the kept
// write. A `CallSite` is one call at its position in a flow, and a handler is the code that serves one incoming call.
import { isInMemory } from '../../../catalogue/contracts/deployment/in-memory.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { encloses, isKind, type Architecture } from '../../../model/index.js';
import { callChainOf, precedes, callSitesOf, type CallSite } from '../call-sites/call-sites.js';
import { canHoldOutbox } from '../call-sites/store-guarantees.js';
import { protectionByOption, protectionByProperty, describedCallText, type RecordProtection } from './protection.js';

/** The most deliveries that `max_receives` allows. */
const MAX_RECEIVES = 1000;

/** The protections for a request whose write `kept` persists, while its write `missing` does not. The preferred one comes first. */
export function againstMissingWrite(kept: CallSite, missing: CallSite, architecture: Architecture): RecordProtection[] {
  const [toKept, toMissing] = [callsLeadingOnlyTo(kept, missing), callsLeadingOnlyTo(missing, kept)];
  const forward = outboxProtectionsOf(toMissing[0], kept);
  return [
    ...forward,
    ...redeliveriesOf(missing, architecture),
    ...compensationOf(toKept, toMissing[0], architecture),
    ...(forward.length > 0 ? [] : outboxProtectionsOf(toKept[0], missing)),
  ];
}

/** The calls that lead to one call and not to another, the outermost first. */
export function callsLeadingOnlyTo(site: CallSite, other: CallSite): CallSite[] {
  const shared = callChainOf(other);
  return callChainOf(site)
    .filter((each) => !shared.includes(each))
    .reverse();
}

/** Proposes to send `relayed` through an outbox in the store of a write of the same handler. */
export function outboxProtectionsOf(relayed: CallSite | undefined, { call, callee, parent, flow }: CallSite): RecordProtection[] {
  if (relayed?.parent !== parent || relayed.call.options.outbox === call.to) return [];
  if (call.mode !== 'sync' || !canHoldOutbox(callee) || isInMemory(callee)) return [];
  // A composite is a component with parts. Its own flows name these parts without the composite's prefix.
  const prefix = callee.parent !== null && !encloses(flow.source, relayed.call.source) ? callee.parent.length + 1 : 0;
  const outbox = protectionByOption('outbox', relayed.call, 'outbox', call.to.slice(prefix));
  const isAnswered = relayed.call.mode === 'sync' && !isKind(relayed.callee, 'message_queue');
  return [isAnswered ? { ...outbox, condition: `${call.from} does not need the answer of ${relayed.call.to}` } : outbox];
}

/** Proposes that each queue on the route to a write delivers at least once, or ten times as often. */
function redeliveriesOf(missing: CallSite, architecture: Architecture): RecordProtection[] {
  return callChainOf(missing).flatMap(({ call }) => {
    const queue = viewAt(architecture, call.from, 'message_queue');
    if (queue?.delivery === 'at_most_once') return protectionByProperty('redelivery', queue.id, 'delivery', 'at_least_once');
    if (!queue?.max_receives || queue.max_receives >= MAX_RECEIVES) return [];
    return protectionByProperty('redelivery', queue.id, 'max_receives', String(Math.min(MAX_RECEIVES, 10 * queue.max_receives)));
  });
}

/**
 * Proposes to undo the write at the end of `path` when `failed` fails. A request continues after `on failure`, so only its last call can
 * take a compensation.
 */
function compensationOf(path: readonly CallSite[], failed: CallSite | undefined, architecture: Architecture): RecordProtection[] {
  const kept = path.at(-1);
  if (!kept || !failed || failed.call.onFailure || kept.call.options.record === undefined || !precedes(kept, failed)) return [];
  if (![failed, ...path].every(isAwaitedOutsideTransaction) || path.some(({ callee }) => isKind(callee, 'message_queue'))) return [];
  if (!areLastCallsOfHandler(path[0], failed, architecture) || isInBranchOfHandler(failed)) return [];
  return [
    {
      name: 'compensation',
      title: `Undo the write to ${kept.call.to} in \`on failure\` of ${describedCallText(failed.call)}`,
      edit: { type: 'compensation', failed: failed.call, path: path.map(({ call }) => call) },
      condition: `${kept.call.to} can undo the write`,
    },
  ];
}

function isAwaitedOutsideTransaction({ call, transactions }: CallSite): boolean {
  return call.mode === 'sync' && transactions.length === 0;
}

function areLastCallsOfHandler(previous: CallSite | undefined, last: CallSite, architecture: Architecture): boolean {
  const siblings = sitesByParent(architecture).get(last.parent ?? last.flow) ?? [];
  return siblings.at(-1) === last && siblings.at(-2) === previous;
}

function isInBranchOfHandler({ branches, parent }: CallSite): boolean {
  return branches.length > (parent?.branches.length ?? 0);
}

const sitesByParent = selector((architecture) => Map.groupBy(callSitesOf(architecture), ({ parent, flow }) => parent ?? flow));
