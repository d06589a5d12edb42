import type { Destination, Note } from '../../../plan-parts/routing.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { definedEntries } from '../../../contracts/view.js';
import { copyTable, type Architecture, type Fields } from '../../../../model/index.js';
import { inferredTargetsOf, replicaSharesOf, splitSharesOf, targetGroupOf } from './targets.js';

/** Maximum weight of a target group (docs.aws.amazon.com/elasticloadbalancing/latest/APIReference/API_TargetGroupTuple.html). */
const MAX_WEIGHT = 999;

/** The `split` of a platform that has only fixed shares for a choice by the algorithm. Empty without such a choice. */
export function fixedSharesOf(view: ComponentView<'load_balancer'>, architecture: Architecture): Fields {
  const group = view.split === undefined ? targetGroupOf(view, architecture) : [];
  const shares = replicaSharesOf(view, group, architecture);
  return group.length > 0 ? { split: copyTable(Object.fromEntries(group.map((id, index) => [id, shares[index] ?? 0]))) } : {};
}

/** The note of such a platform. Null when no target takes over in the design either. */
export function fixedSharesNote(all: readonly Destination[]): string | null {
  const names = all.flatMap(({ id, failover }) => (failover ? `\`${id}\`` : []));
  return names.length > 1 ? `It sends fixed shares to ${names.join(', ')}. A target without a healthy replica keeps its share.` : null;
}

/** Marks the destinations among which the balancer chooses. `mayShare` is false when the routes of an earlier export go before an inferred choice. */
export function withWeights<D extends Destination>(
  all: readonly D[],
  view: ComponentView<'load_balancer'>,
  architecture: Architecture,
  note: Note,
): readonly D[] {
  const group = targetGroupOf(view, architecture);
  if (view.split !== undefined)
    return withSplit(all, view.split).map((each) =>
      each.weight !== undefined && group.includes(each.id) ? { ...each, failover: 'split' } : each,
    );
  const members = all.filter(({ id }) => group.includes(id));
  if (members.length < 2) return all;
  const ids = members.map(({ id }) => id);
  const inferred = inferredTargetsOf(view, architecture);
  if (inferred.length > 0) {
    const names = ids.map((id) => `\`${id}\``).join(', ');
    const advice = `Write \`targets: [${inferred.join(', ')}]\` if they run the same application, and otherwise a flow for each.`;
    note(`It treats ${names} as interchangeable, because they have the same callees. ${advice}`, 'action');
  }
  return withShares(all, members, replicaSharesOf(view, ids, architecture)).map((each) =>
    ids.includes(each.id) ? { ...each, failover: 'one list' } : each,
  );
}

/**
 * Adds the weights of `split`, in percent, or in thousandths when the shares are not whole percents. A destination with flows of its own and no
 * share gets none.
 */
function withSplit<D extends Destination>(all: readonly D[], split: NonNullable<ComponentView<'load_balancer'>['split']>): readonly D[] {
  const named = all.filter(({ id }) => definedEntries(split).some(([key]) => key === id));
  const flows = new Set(named.flatMap(({ calls }) => calls.map(({ flow }) => flow)));
  const shareOf = (some: readonly D[]): readonly number[] =>
    splitSharesOf(
      split,
      some.map(({ id }) => id),
    );
  const together = all.filter((each) => named.includes(each) || each.calls.some(({ flow }) => flows.has(flow)));
  const members = shareOf(together).reduce((total, share) => total + share, 0) > 1 - 1e-6 ? together : all;
  return members.length < 2 ? all : withShares(all, members, shareOf(members));
}

function withShares<D extends Destination>(all: readonly D[], members: readonly D[], shares: readonly number[]): readonly D[] {
  const scale = shares.every((share) => Math.abs(share * 100 - Math.round(share * 100)) < 1e-6) ? 100 : 1000;
  return all.map((each) => {
    const share = shares[members.indexOf(each)];
    return share === undefined ? each : { ...each, weight: Math.min(MAX_WEIGHT, Math.round(share * scale)) };
  });
}
