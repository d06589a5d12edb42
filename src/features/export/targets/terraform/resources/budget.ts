import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import type { BudgetPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { Place, Root } from '../root/root.js';
import { binary, call, choice, nested, ref, type Expression } from '../syntax/hcl.js';

/** The budget of a plan belongs to the region of the default provider. */
export function budgetIn({ home, plan }: Root, region: RegionPlan): BudgetPlan | null {
  return region === home ? plan.budget : null;
}

/** The monthly budget, with one notification for the actual cost and one for the forecast. */
export function addBudget(root: Root, region: RegionPlan, budget: BudgetPlan, topic: Expression): void {
  const place: Place = { file: 'observability.tf', region, origin: region.origin };
  root.remark(
    place.file,
    `Budget: ${budget.text}. It counts resources with the tag Project, once that tag is activated for cost allocation.`,
  );
  root.resource(place, 'aws_budgets_budget', 'main', [
    ['count', choice(binary(ref('var.monthly_budget'), '==', null), 0, 1)],
    null,
    ['name', root.named('monthly')],
    ['budget_type', 'COST'],
    ['time_unit', 'MONTHLY'],
    ['limit_amount', call('tostring', ref('var.monthly_budget'))],
    ['limit_unit', 'USD'],
    ['tags', region.origin ? root.tags(region.origin) : undefined],
    nested('cost_filter', [
      ['name', 'TagKeyValue'],
      ['values', [`user:Project$${root.plan.projectTag}`]],
    ]),
    ...BASELINE.budget.map(({ type, percent }) =>
      nested('notification', [
        ['notification_type', type],
        ['comparison_operator', 'GREATER_THAN'],
        ['threshold', percent],
        ['threshold_type', 'PERCENTAGE'],
        ['subscriber_sns_topic_arns', [topic]],
      ]),
    ),
    ['depends_on', [root.regional(region, 'shared')]],
  ]);
}
