import type { Destination } from '../../../plan-parts/routing.js';
import type { View } from '../../../contracts/behaviour.js';
import { entries } from '../../../contracts/view.js';
import { sharesOf } from './behaviour.js';

/** Maximum weight of a target group (docs.aws.amazon.com/elasticloadbalancing/latest/APIReference/API_TargetGroupTuple.html). */
const MAX_WEIGHT = 999;

/**
 * Adds the weights of `split`, in percent, or in thousandths when the shares are not whole percents. A destination with flows of its own and no
 * share gets none.
 */
export function withWeights<D extends Destination>(all: readonly D[], split: View<'load_balancer'>['split']): readonly D[] {
  if (split === undefined) return all;
  const named = all.filter(({ id }) => entries(split).some(([key]) => key === id));
  const flows = new Set(named.flatMap(({ calls }) => calls.map(({ flow }) => flow)));
  const shareOf = (some: readonly D[]): readonly number[] =>
    sharesOf(
      split,
      some.map(({ id }) => id),
    );
  const together = all.filter((each) => named.includes(each) || each.calls.some(({ flow }) => flows.has(flow)));
  const members = shareOf(together).reduce((total, share) => total + share, 0) > 1 - 1e-6 ? together : all;
  if (members.length < 2) return all;
  const shares = shareOf(members);
  const scale = shares.every((share) => Math.abs(share * 100 - Math.round(share * 100)) < 1e-6) ? 100 : 1000;
  return all.map((each) => {
    const share = shares[members.indexOf(each)];
    return share === undefined ? each : { ...each, weight: Math.min(MAX_WEIGHT, Math.round(share * scale)) };
  });
}
