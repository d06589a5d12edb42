// Explains a failed expectation on cost or on efficiency from the bill of a design. A cost that is too high names the largest items. An
// efficiency that is too low names the components whose idle machines cost most.
import { largestCosts } from '../../measure/results/cost-items.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { VerdictCause } from '../../../catalogue/contracts/scenarios/cause.js';

/** Least share of the cost for an item after the first one. */
const MIN_ITEM_SHARE = 0.1;

/** The largest items of the bill. `components` is absent for the whole design. */
export function costCause(results: RunResults, components: readonly string[] | undefined): VerdictCause | undefined {
  const items = largestCosts(results, components).filter(({ share }, index) => index === 0 || share >= MIN_ITEM_SHARE);
  return items.length > 0 ? { type: 'cost', items } : undefined;
}

/** The two components whose idle machines cost most. */
export function idleCause({ bill = [], components }: RunResults): VerdictCause | undefined {
  const machineCharges = Map.groupBy(
    bill.filter((each) => each.hired),
    ({ component }) => component,
  );
  const items = [...machineCharges]
    .map(([component, charges]) => {
      const { utilisation } = components[component]?.metrics ?? {};
      const share = 1 - (utilisation?.allRoles ?? utilisation?.value ?? 1);
      return { component, what: 'idle machines', amount: share * charges.reduce((sum, { amount }) => sum + amount, 0), share };
    })
    .filter(({ amount }) => amount > 0)
    .sort((a, b) => b.amount - a.amount);
  return items.length > 0 ? { type: 'idle', items: items.slice(0, 2) } : undefined;
}
