import { groupBy, listed, shortList } from '../../../base/index.js';
import { gapsOf, standbyGapsOf, type Gap } from '../../../catalogue/aws-plan/tracing/gaps.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import type { ExpectationResult } from '../../../catalogue/contracts/metrics/results.js';
import { withoutStandbys, type Architecture } from '../../../model/index.js';
import type { Consequence } from './consequence.js';
import { rejudge } from '../../../analysis/verdict/judge.js';

/** The components and calls that a plan lacks, also in its standby regions. */
export function allGapsOf(design: Architecture, plan: Plan): Gap[] {
  return [...gapsOf(withoutStandbys(design), plan), ...standbyGapsOf(design, plan)];
}

/** Names the flows of each cause. */
export function brokenFlows(all: readonly Gap[]): Consequence[] {
  return [...groupBy(all, ({ cause }) => cause)].map(([cause, gaps]) => {
    const flows = [...new Set(gaps.flatMap((gap) => gap.flows))].map((name) => `\`${name}\``);
    const subject = flows.length > 1 ? `flows ${shortList(flows)} do` : `flow ${listed(flows)} does`;
    return { about: 'flow', harm: 'outage', message: `The ${subject} not run as designed: ${cause}.`, isBlocking: true };
  });
}

/** The worst gap that stops the flow of an expectation. One on the whole design depends on all flows, unless it is on the cost. */
export function gapBehind(
  gaps: readonly Gap[],
  { subject = null, metric }: Pick<ExpectationResult, 'subject' | 'metric'>,
): Gap | undefined {
  const own = gaps.filter(({ flows }) => (subject === null ? metric !== 'cost' : flows.includes(subject)));
  return own.find(({ effect }) => effect === 'fail') ?? own.find(({ effect }) => effect === 'unknown');
}

/** The engines run every call of a flow, so their verdict does not count for a flow that the plan stops. */
export function verdictWithGaps(gaps: readonly Gap[], verdict: ExpectationResult): ExpectationResult {
  const gap = gapBehind(gaps, verdict);
  if (!gap || verdict.passed === false) return verdict;
  return rejudge(verdict, { type: 'export', effect: gap.effect === 'fail' ? 'fails' : 'opens', text: gap.cause, details: { value: null } });
}
