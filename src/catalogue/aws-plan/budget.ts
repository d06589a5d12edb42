import type { Architecture, Expectation } from '../../model/index.js';
import type { BudgetPlan, RegionPlan } from '../aws-resources/plan.js';

/** True for an upper limit on the total monthly cost. AWS Budgets monitors it, not a CloudWatch alarm. */
export function isBudget({ metric, subjectKind, comparison }: Pick<Expectation, 'metric' | 'subjectKind' | 'comparison'>): boolean {
  return metric === 'cost' && subjectKind === 'architecture' && (comparison === '<' || comparison === '<=');
}

/** The lowest monthly cost limit of the design, or of one system. Its notifications use the alarm topics, so there is no budget without alarms. */
export function budgetOf({ expectations }: Architecture, home: RegionPlan | undefined, system?: string): BudgetPlan | null {
  const limits = (each: Expectation): boolean =>
    system === undefined ? isBudget(each) : each.subject === system && isBudget({ ...each, subjectKind: 'architecture' });
  const [lowest] = expectations.filter((each) => limits(each) && each.limit > 0).sort((a, b) => a.limit - b.limit);
  if (!lowest || !home || home.alarms.length === 0) return null;
  return { dollars: Math.max(1, Math.round(lowest.limit)), text: lowest.text };
}
