// Detects runs whose count of diverged writes is too low. Writes diverge when a request's record reaches one system and not another. The
// proof against that assumes that each queued message is processed in the end. A run refutes this when a poison message repeats forever, a
// permanent fault leaves a backlog, or messages expire. The metric then becomes unknown.
import { LOG_ROLE } from '../../../catalogue/contracts/primitives/log-roles.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import type { MetricContext } from '../metrics/component.js';
import { callChainOf, type CallSite } from '../../compile/call-sites/call-sites.js';
import { undoingCallsOf } from '../../compile/call-sites/undoing.js';
import { rawAnomalyCountOf } from './counts.js';
import { otherDataCallsOf, isQueueCall } from '../../compile/records/program-order.js';
import { isRedelivered } from '../../compile/records/proofs/diverged-writes.js';
import { divergenceHolderOf, writeLineagesOf } from '../../compile/records/write-lineage.js';

/** The writes that belong to earlier writes of their request, by the component that counts their divergence. */
const pairsByHolder = selector((architecture) =>
  Map.groupBy(
    [...writeLineagesOf(architecture).values()].filter(({ earlier }) => earlier.length > 0),
    ({ write, earlier }) => divergenceHolderOf(write, earlier)?.call.to,
  ),
);

/** The reason why a component has diverged writes that a run does not count. Null without one. */
export function undeliveredWritesReason(id: string, run: MetricContext): string | null {
  const { design, network } = run.compiled;
  if (!network.logs?.length) return null;
  const writes = (pairsByHolder(design).get(id) ?? []).flatMap(({ write, earlier }) => [
    write,
    ...earlier,
    ...otherDataCallsOf(write, design).filter((each) => undoingCallsOf(design).has(each)),
  ]);
  const isCounted = Boolean(rawAnomalyCountOf(id, 'diverged_writes', run)?.count);
  // A hop is one call on the way to a write. When its parent publishes to a queue, the hop is the delivery of that message.
  for (const hop of new Set(writes.flatMap(callChainOf))) {
    const reason = hop.parent && isQueueCall(hop.parent) && obstacleOf(hop, hop.parent, isCounted, run);
    if (reason) return reason;
  }
  return null;
}

/**
 * The reason why the queue of `message` never completes `delivery` in a run, or null. `isCounted` is true when the run has counted diverged
 * writes.
 */
function obstacleOf(
  delivery: CallSite,
  message: CallSite,
  isCounted: boolean,
  { compiled, experiment, measurements }: MetricContext,
): string | null {
  const { from, to } = delivery.call;
  const log = compiled.builder.lookup(from, LOG_ROLE) ?? -1;
  const group = compiled.network.logs?.[log]?.groups.findIndex(({ name }) => name === to) ?? -1;
  // The effects of the faults that never end. A poison effect makes one message fail at every delivery to a consumer group.
  const lasting = experiment.disruptions.flatMap(({ duration, effects }) => (duration === null ? effects : []));
  const isEndless = isRedelivered(message, delivery);
  if (isEndless && lasting.some((each) => each.effect === 'poison' && each.log === log && each.group === group))
    return `${from} repeats a poison message to ${to} without end, and the writes that wait for it are not counted`;
  const measure = measurements.logs?.[log]?.groups[group];
  if (lasting.length > 0 && measure?.endsBehind)
    return `messages of ${from} wait for ${to} under a fault without an end, and their writes are not counted`;
  return isEndless && !isCounted && measure?.dropped.value ? `messages of ${from} expire before ${to} has processed them` : null;
}
