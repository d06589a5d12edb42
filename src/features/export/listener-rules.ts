import { hash } from '../../catalogue/aws-resources/names.js';
import type { BalancerPlan, TargetPlan } from '../../catalogue/aws-resources/plan.js';

/** The priorities in use. ELB has 1 to 50,000, and version 0.1 used those up to 1,000. */
const PRIORITIES = { first: 1001, count: 49_000 };

/**
 * The targets with a path, each with the priority of its rule. It follows from the key, so that another route changes no existing rule: ELB rejects a
 * priority that another rule still has. The order has no effect, because the paths do not overlap.
 */
export function listenerRules({ targets }: BalancerPlan): { readonly target: TargetPlan; readonly priority: number }[] {
  const taken = new Set<number>();
  return targets
    .filter(({ path }) => path !== null)
    .map((target) => {
      let offset = Number.parseInt(hash(target.key), 36) % PRIORITIES.count;
      while (taken.has(offset)) offset = (offset + 1) % PRIORITIES.count;
      taken.add(offset);
      return { target, priority: PRIORITIES.first + offset };
    });
}
