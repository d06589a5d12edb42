// Finds the dual-write hazard: a request writes to two systems, and only one write takes effect, or the second system gets the writes out
// of order. The systems are data stores, queues and external services (providers). A `CallSite` is one call at its position in a flow.
//
// Each write is paired with an earlier write of its request. A pair is safe when both follow from one commit or one message, through an
// outbox, a change feed or a queue that redelivers without a limit and keeps the order. Otherwise its gap names the cause of the
// divergence. A handler is the code that serves one incoming call.
import { compensationsOf } from '../call-sites/compensations.js';
import { leaseOf } from '../../../catalogue/contracts/leases.js';
import { componentAt, viewOf } from '../../../catalogue/contracts/view.js';
import { isKind, type Architecture } from '../../../model/index.js';
import { deliveryGuaranteeOf } from '../call-sites/repetitions.js';
import { canHoldOutbox } from '../call-sites/store-guarantees.js';
import { undoingCallsOf } from '../call-sites/undoing.js';
import type { DivergedWrite, SameRecordEvidence } from './hazard.js';
import { callSiteGroupsOf, callChainOf, sameRecordOf, separationOf, callSitesOf, type CallSite } from '../call-sites/call-sites.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { maxDeliveries } from '../../../catalogue/kinds/messaging/message_queue/engine.js';
import { engineOf } from '../../../catalogue/kinds/messaging/message_queue/engines/index.js';
import { keepsRecordOrder } from '../../../catalogue/kinds/messaging/message_queue/partitioning.js';

/** A write, and an earlier one of its request to another system. */
interface WritePair {
  readonly first: CallSite;
  readonly write: CallSite;
  /** The write at whose callee the hazard is reported: the second one, unless it goes to a provider. */
  readonly holder: CallSite;
  readonly sameRecord: SameRecordEvidence;
  /**
   * The cause: a failure between two writes of one `handler` or between other `calls`, or a message that is `dropped` or `reordered`. Null
   * when the design delivers both writes, in their order.
   */
  readonly gap: DivergedWrite['gap'] | null;
  readonly canOvertake?: true;
}

const writePairsOf = selector((architecture): readonly WritePair[] => {
  const writes = callSitesOf(architecture).filter(
    (site) =>
      site.isWrite &&
      !leaseOf(site.call, architecture) &&
      !undoingCallsOf(architecture).has(site) &&
      (isStore(site) || isQueue(site) || isProvider(site)),
  );
  return callSiteGroupsOf(writes, () => null).flatMap((group) =>
    group.flatMap((write, index) => pairOf(write, group.slice(0, index), architecture) ?? []),
  );
});

/** Returns the pairs that have a gap. Without a `record`, only the writes of one handler are presumed to belong together. */
export function divergedWriteHazards(architecture: Architecture): DivergedWrite[] {
  return writePairsOf(architecture).flatMap(({ first, write, holder, sameRecord, gap, canOvertake }): DivergedWrite | [] => {
    if (gap === null || (sameRecord === 'presumed' && gap !== 'handler')) return [];
    return {
      anomaly: 'diverged_write',
      component: holder.call.to,
      flow: write.flow,
      write: write.call,
      first: first.call,
      sameRecord,
      gap,
      ...(canOvertake && { canOvertake }),
      ...(isUndone(first, write, architecture) && { isCompensated: true }),
    };
  });
}

const compensationsByWrite = selector((architecture) => Map.groupBy([...compensationsOf(architecture).values()], ({ undoes }) => undoes));

/** True when a failure of `write`, or of a call that leads to it, starts a compensation that undoes `first`. */
function isUndone(first: CallSite, write: CallSite, architecture: Architecture): boolean {
  const own = compensationsByWrite(architecture).get(first.call) ?? [];
  return own.some(({ after }) => callChainOf(write).some(({ call }) => call === after));
}

export function divergedWritersText({ first, write }: DivergedWrite): string {
  return `${first.from} writes to ${first.to} and ${first.from === write.from ? '' : `${write.from} `}to ${write.to}`;
}

/** Chooses the pair to report for a write. It prefers a gap within one handler, then any gap, and within each a stated record. */
function pairOf(write: CallSite, earlier: readonly CallSite[], architecture: Architecture): WritePair | null {
  const pairs = earlier.flatMap((first): WritePair | [] => {
    const sameRecord = sameRecordOf(first, write);
    if (sameRecord === null || !canPair(first, write)) return [];
    return { first, write, holder: isProvider(write) ? first : write, sameRecord, ...linkOf(first, write, architecture) };
  });
  // A write that reliably follows a commit is not paired with a provider, because the write of that commit is paired with it.
  const followsCommit = pairs.some(({ first, gap }) => gap === null && isStore(first));
  const open = pairs.filter(({ first, gap }) => gap !== null && !(followsCommit && isProvider(first)));
  const lastStated = (some: readonly WritePair[]): WritePair | undefined => some.findLast(({ sameRecord }) => sameRecord === 'stated');
  const near = open.filter(({ gap }) => gap === 'handler');
  return lastStated(near) ?? near.at(-1) ?? lastStated(open) ?? open.at(-1) ?? lastStated(pairs) ?? null;
}

/** True for writes to two systems that one request can both make. A message and a write of its own consumer are no pair. */
function canPair(first: CallSite, write: CallSite): boolean {
  if (first.store === write.store || separationOf(first, write) === 'exclusive') return false;
  if (isQueue(first) && callChainOf(write).includes(first)) return false;
  return isStore(first) || isStore(write) || isQueue(first) !== isQueue(write);
}

/** The gap between two writes. They are linked when both follow from one commit or from one message. */
function linkOf(first: CallSite, write: CallSite, architecture: Architecture): Pick<WritePair, 'gap' | 'canOvertake'> {
  const committedIn = ({ call, store }: CallSite): string => {
    const outbox = componentAt(architecture, call.options.outbox ?? '');
    return outbox && canHoldOutbox(outbox) ? outbox.id : store;
  };
  const [ofFirst, ofWrite] = [originsOf(first), originsOf(write)];
  // The nearest origin of the second write that the first one shares, or -1.
  const common = ofWrite.findIndex((origin) => ofFirst.some((each) => committedIn(each) === committedIn(origin)));
  const deliveries = callChainOf(write).flatMap((each) =>
    each.parent && isQueue(each.parent) ? { site: each, queue: viewOf<'message_queue'>(each.parent.callee) } : [],
  );
  const between = deliveries.filter(({ site }) => !callChainOf(first).includes(site));
  const isOrdered = !needsOrder(write) || between.every(({ site, queue }) => keepsRecordOrder(queue, site.callee, architecture));
  if (common < 0) {
    const apart = between.some(({ queue }) => queue.delivery === 'at_most_once') ? 'dropped' : 'calls';
    return {
      gap: areInOneHandler(first, write) ? 'handler' : apart,
      ...(!isOrdered && isStore(first) && { canOvertake: true }),
    };
  }
  if (!isOrdered) return { gap: 'reordered' };
  // The queues between the shared origin and the write must redeliver without a limit.
  const needed = deliveries.filter(({ site }) => ofWrite.slice(0, common + 1).some((origin) => origin === site.parent));
  return {
    gap: needed.some(({ site, queue }) => maxDeliveries(queue, engineOf(queue), site.callee) !== null) ? 'dropped' : null,
  };
}

/**
 * The origins of a call: itself, and the messages and commits from which a queue, a relay or a change feed repeats it after a failure. The
 * nearest comes first.
 */
function originsOf(site: CallSite): CallSite[] {
  for (const each of callChainOf(site)) {
    const { call, parent } = each;
    const delivery = deliveryGuaranteeOf(each);
    if (call.onFailure || delivery === 'at_most_once') break;
    if (parent && (delivery !== null || (call.mode === 'async' && isStore(parent)))) return [site, ...originsOf(parent)];
    if (call.mode === 'async') return call.options.outbox === undefined ? [site] : [site, each];
  }
  return [site];
}

/** True for a write whose result depends on the order of arrival. A version check and an atomic update do not. */
function needsOrder(write: CallSite): boolean {
  const { conditional, atomic } = write.call.options;
  return isStore(write) && conditional !== 'newer' && !atomic;
}

/** True when one handler makes both writes, and neither goes to an external service. */
function areInOneHandler(first: CallSite, write: CallSite): boolean {
  return first.parent === write.parent && !isProvider(first) && !isProvider(write);
}

function isStore({ callee }: CallSite): boolean {
  return isKind(callee, 'data_store');
}

function isQueue({ callee }: CallSite): boolean {
  return isKind(callee, 'message_queue');
}

function isProvider({ callee }: CallSite): boolean {
  return isKind(callee, 'external_service');
}
