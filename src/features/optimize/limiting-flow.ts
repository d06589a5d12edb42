import { solveArchitecture } from '../../analysis/judge/index.js';
import type { Architecture } from '../../model/index.js';
import { isBudget } from '../../catalogue/aws-plan/budget.js';
import { callsIn } from '../../catalogue/contracts/call-graph.js';
import { ratioOf } from './search/conditions.js';

/**
 * The flow of the expectation that fails most in the written design, or else of the one nearest to its limit in the proposal. For an
 * expectation about a component, it is the first flow that calls it. Null without such an expectation.
 */
export function limitingFlow(written: Architecture, proposal: Architecture): string | null {
  const rankedIn = (architecture: Architecture): { readonly flow: string; readonly ratio: number; readonly fails: boolean }[] => {
    const { expectations } = solveArchitecture(architecture);
    return architecture.expectations
      .flatMap((expectation, index) => {
        const { subject, subjectKind } = expectation;
        const { value = null, passed } = expectations[index] ?? {};
        const flow = architecture.flows.find((each) =>
          subjectKind === 'flow' ? each.name === subject : each.origin === subject || callsIn(each).some(({ to }) => to === subject),
        );
        if (!flow || isBudget(expectation) || (value === null && passed !== false)) return [];
        return [{ flow: flow.name, ratio: ratioOf(expectation, value), fails: passed === false }];
      })
      .sort((a, b) => b.ratio - a.ratio);
  };
  return (rankedIn(written).find(({ fails }) => fails) ?? rankedIn(proposal)[0])?.flow ?? null;
}
