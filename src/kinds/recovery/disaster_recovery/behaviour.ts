import type { Component } from '../../../model/index.js';
import type { Estimate } from '../../../network/index.js';
import type { Behaviour, Measured } from '../../../modelling/behaviour.js';
import { followersOf } from '../../../modelling/followers.js';
import { derive, unknown } from '../../../modelling/metrics/estimate.js';
import { linkBacklog } from '../../../modelling/primitives/network-links.js';
import { buildCopies } from '../copies.js';
import { measuredRpo, measuredRto } from '../measured-recovery.js';
import { copiesOf, plannedRpo } from '../planned-recovery.js';
import { standbyCost, rtoOf } from '../strategies.js';

/** Metrics of a recovery plan: calculated from its steps, or measured in a simulation that loses the primary region. */
export const disasterRecovery: Behaviour<'disaster_recovery'> = {
  build: () => undefined,
  connect: buildCopies,
  visit: (_, visit) => visit.then(),
  measure: (view, measured) => {
    const { architecture } = measured;
    if (view.primary === undefined || view.secondary === undefined) {
      const missing = unknown('it needs a `primary` and a `secondary` region');
      return { rpo: missing, rto: missing, lost_writes: missing, standby_cost: missing };
    }
    const loss = measuredRpo(view, measured, view.strategy);
    const copies = copiesOf(view, architecture, view.strategy);
    const hasSnapshots = copies.some(({ copy }) => copy.is === 'snapshots');
    const backlog = longestBacklog(copies, measured);
    const planned = plannedRpo(view, architecture, view.strategy);
    const isBehind = loss && backlog && (backlog.value ?? 0) > (loss.point.value ?? 0);
    const uncounted = unknown('the run does not count the changes that wait at a network link when the region is lost');
    // The age of the last backup in a run is random, so the RPO is the calculated worst case.
    const point = hasSnapshots ? undefined : isBehind ? uncounted : loss?.point;
    return {
      rpo:
        point ??
        (backlog ? derive(`${planned.method}, and the wait at network links`, [planned, backlog], (own, wait) => own + wait) : planned),
      lost_writes: isBehind ? uncounted : (loss?.writes ?? unknown('no simulated scenario loses the primary region')),
      rto: measuredRto(view, measured, view.strategy) ?? rtoOf(view, architecture, view.strategy),
      standby_cost: standbyCost(view, architecture, view.strategy, measured.costs),
    };
  },
};

/** The longest wait of the changes of some stores at the links to their followers. Null when they pass no link. */
function longestBacklog(copies: readonly { readonly store: Component }[], measured: Measured): Estimate | null {
  const followers = copies.flatMap(({ store }) => followersOf(measured.architecture).get(store.id) ?? []);
  const waits = followers.flatMap((follower) => linkBacklog(follower, measured) ?? []);
  return waits.reduce<Estimate | null>((most, wait) => ((wait.value ?? 0) > (most?.value ?? 0) ? wait : most), null);
}
