import { listed, shortList } from '../../../../base/index.js';
import type { PlanGap } from '../../../../catalogue/aws-plan/tracing/gaps.js';
import type { ConsequenceCause } from './consequence-cause.js';
import type { Consequence } from './consequence.js';

/** Names each cause, with the flows that it stops without a fault. */
export function brokenFlows(all: readonly PlanGap[]): Consequence[] {
  return [...Map.groupBy(all, ({ cause }) => cause)].map(([text, gaps]) => {
    const [first] = gaps;
    const common = { about: 'flow', isBlocking: true, ...(first && { cause: causeOfGaps(first, gaps) }) } as const;
    const steady = gaps.filter(({ effect }) => effect !== 'failover' && effect !== 'restore');
    if (steady.length === 0) {
      const harm = gaps.some(({ stores = [] }) => stores.length > 0) ? 'data' : 'outage';
      return { ...common, harm, message: `A recovery does not run as designed: ${text}.` };
    }
    const flows = [...new Set(steady.flatMap((gap) => gap.flows))].map((name) => `\`${name}\``);
    const subject = flows.length > 1 ? `flows ${shortList(flows)} do` : `flow ${listed(flows)} does`;
    return { ...common, harm: 'outage', message: `The ${subject} not run as designed: ${text}.` };
  });
}

function causeOfGaps({ component, call, leftOut, effect, stores = [] }: PlanGap, gaps: readonly PlanGap[]): ConsequenceCause {
  if (leftOut) return { type: 'left out', component, notes: leftOut };
  if (!call) return effect === 'restore' ? { type: 'backup copy', component, store: stores[0] ?? '' } : { type: 'empty copy', component };
  const { from, to, lack, signers = [] } = call;
  const callers = gaps.flatMap((gap) => (gap.call?.row.call.to === to ? gap.call.row.call.from : []));
  return { type: 'call', from, to, lack, signers, callers: [...new Set(callers)], flows: [...new Set(gaps.flatMap(({ flows }) => flows))] };
}
