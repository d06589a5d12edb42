// Removes the lost-update hazards of records that have one writer at a time. Two gates ensure that: a lease (a lock with an expiry) whose
// writes are fenced, and a queue that delivers the messages of a record in order. A gate protects a record only when all its writers pass
// it. A `CallSite` is one call at its position in a flow.
import { memoiseByObject } from '../../../base/index.js';
import { leaseAround } from '../../../catalogue/contracts/leases.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { keepsRecordOrder } from '../../../catalogue/kinds/messaging/message_queue/partitioning.js';
import type { Architecture, CallStep } from '../../../model/index.js';
import { callChainOf, type CallSite } from '../call-sites/call-sites.js';
import { isLaggingRead } from '../call-sites/store-guarantees.js';
import type { LostUpdate } from './hazard.js';

/** A hazard also stays when its read is outside the gate of its write, or goes to a replica that lags. */
export function withoutSingleWriters(hazards: readonly LostUpdate[], sites: readonly CallSite[], architecture: Architecture): LostUpdate[] {
  if (hazards.length === 0) return [];
  const keyOf = ({ to, options }: CallStep): string => `${to} ${options.record ?? ''}`;
  const byCall = new Map(sites.map((site) => [site.call, site]));
  const writers = Map.groupBy(
    sites.filter(({ isWrite }) => isWrite),
    ({ call }) => keyOf(call),
  );
  /** The call that takes the lease of a site, or that delivers its message in order. */
  const gateOf = (site: CallSite): CallStep | undefined =>
    orderedDeliveryOf(site, architecture) ?? leaseAround(site.call, architecture)?.take;
  const gateNameOf = (site: CallSite): string | undefined => {
    const gate = gateOf(site);
    if (!gate?.options.lock) return gate && `${gate.from} ${gate.to}`;
    return site.call.options.conditional === 'fenced' ? gate.to : undefined;
  };
  const shareOneGate = memoiseByObject((own: readonly CallSite[]) => {
    const ways = new Set(own.map(gateNameOf));
    return ways.size === 1 && !ways.has(undefined);
  });
  return hazards.filter((hazard) => {
    const [read, write] = [byCall.get(hazard.read), byCall.get(hazard.write)];
    if (!read || !write || !shareOneGate(writers.get(keyOf(write.call)) ?? [])) return true;
    return gateOf(read) !== gateOf(write) || isLaggingRead(read, architecture);
  });
}

/**
 * The call by which a queue delivers, in order, the message that leads to a call. Undefined unless the consumer waits for the call, and its
 * message has the same record.
 */
function orderedDeliveryOf(site: CallSite, architecture: Architecture): CallStep | undefined {
  for (const { call, callee, parent } of callChainOf(site)) {
    const queue = viewAt(architecture, call.from, 'message_queue');
    const { record } = site.call.options;
    if (queue)
      return (parent?.call.options.record ?? record) === record && keepsRecordOrder(queue, callee, architecture) ? call : undefined;
    if (call.mode === 'async') break;
  }
  return undefined;
}
