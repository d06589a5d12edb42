// Writes whose correctness no run shows, because the model does not follow their effects.
import { isKind, type Architecture, type CallStep, type Flow } from '../../model/index.js';
import { callsIn, callsOf } from '../../catalogue/contracts/call-graph.js';
import { isChange } from '../../catalogue/contracts/data-calls.js';
import { componentAt } from '../../catalogue/contracts/view.js';

/** The kinds in which a write lasts. */
const LASTING = ['data_store', 'message_queue', 'external_service'];

/** The first write that can happen twice or only in part, as a sentence. */
export function unfollowedWrite(architecture: Architecture): string | undefined {
  const isWrite = (call: CallStep): boolean => {
    const callee = componentAt(architecture, call.to);
    return isChange(call) && callee !== null && LASTING.some((kind) => isKind(callee, kind));
  };
  return architecture.flows.flatMap((flow) => repeatedWrite(flow, isWrite) ?? dualWrite(flow, isWrite) ?? [])[0];
}

function repeatedWrite(flow: Flow, isWrite: (call: CallStep) => boolean): string | undefined {
  const write = callsIn(flow)
    .filter(({ options }) => (options.retries ?? 0) > 0 || options.hedge_after !== undefined)
    .flatMap((call) => [call, ...callsOf(call.then)])
    .find(isWrite);
  return write && `\`${flow.name}\` can repeat its write to \`${write.to}\`, and the model lacks duplicate writes.`;
}

function dualWrite(flow: Flow, isWrite: (call: CallStep) => boolean): string | undefined {
  const writes = callsIn(flow).filter(isWrite);
  for (const { from, to } of writes) {
    const other = writes.find((each) => each.from === from && each.to !== to);
    if (other) return `\`${from}\` writes to \`${to}\` and \`${other.to}\`, and the model lacks the effect of a failure between the two.`;
  }
  return undefined;
}
