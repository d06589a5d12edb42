import { isKind, property, type Component } from '../../model/index.js';
import type { Demand } from '../../queueing/network/index.js';
import type { CompiledDesign } from '../../catalogue/contracts/compiled-design.js';
import { replicationOf } from '../../catalogue/kinds/registry.js';
import type { Leader } from '../../catalogue/contracts/primitives/leader-replication.js';
import { atLeast } from '../../catalogue/contracts/metrics/k-of-n.js';
import { machinesOf } from '../machines.js';
import { viewOf } from '../../catalogue/contracts/view.js';

/** The compiled design and its offered load. */
interface OfferedLoad {
  readonly compiled: CompiledDesign;
  /** The load of each station in the steady state. */
  offered(): { readonly stations: readonly Demand[] };
}

/**
 * Availability of a component, from the failures of its machines alone. Each machine is up for `mtbf` and then down for `mttr`,
 * independently of the others. The probability that at least k of n are up is a binomial sum (k-out-of-n:G systems; Trivedi, "Probability
 * and Statistics with Reliability, Queuing, and Computer Science Applications", section 3.6). k is the number of machines that can carry
 * the load. Null without `mtbf` and `mttr`. An external service has its stated `availability`.
 */
export function availabilityOf(component: Component, context: OfferedLoad): number | null {
  if (isKind(component, 'external_service')) return viewOf<'external_service'>(component).availability ?? null;
  const mtbf = property(component, 'mtbf');
  const mttr = property(component, 'mttr');
  if (typeof mtbf !== 'number' || typeof mttr !== 'number' || !(mtbf > 0)) return null;
  const leader = replicationOf(component)?.leader?.(viewOf(component));
  if (leader) return availabilityOfLeader(leader, mtbf, mttr);
  if (isBoundToNode(component, context)) return atLeast(1, Math.max(1, Number(property(component, 'replicas') ?? 1)), mtbf / (mtbf + mttr));
  const machines = machinesOf(context.compiled.architecture, component) ?? 0;
  if (property(component, 'managed') === true || machines < 1) return null;
  return atLeast(Math.min(neededMachines(component, context), machines), machines, mtbf / (mtbf + mttr));
}

/**
 * Availability of the leader of a store. The machines that elect a leader must be up. Each loss of a leader costs the time until there is
 * another, or until the old one is repaired when that is sooner: `mttr × (1 − e^(−failover / mttr))` on average. A leader fails `mtbf`
 * after it took over.
 */
function availabilityOfLeader({ followers, failover, vote }: Leader, mtbf: number, mttr: number): number {
  const members = followers + 1;
  const up = mtbf / (mtbf + mttr);
  if (followers === 0) return up;
  const electors = atLeast(vote ? Math.floor(members / 2) + 1 : 1, members, up);
  const gap = mttr > 0 ? -mttr * Math.expm1(-(failover.detect + failover.promote) / mttr) : 0;
  return (electors * mtbf) / (mtbf + gap);
}

/** True when only the node of its key, or a standby of that node, can serve a request: the shards of Redis Cluster. */
function isBoundToNode(component: Component, { compiled }: OfferedLoad): boolean {
  return compiled.builder.stations(component.id).some((index) => {
    const { detection, replicas } = compiled.builder.stationAt(index);
    return detection === Infinity && replicas > 1;
  });
}

/** Number of machines that can carry the load of the component's busiest station. */
function neededMachines(component: Component, context: OfferedLoad): number {
  const { compiled } = context;
  const { stations } = context.offered();
  let needed = 1;
  for (const index of compiled.builder.stations(component.id)) {
    const station = compiled.network.stations[index];
    const demand = stations[index];
    // A database fails over to one of its standbys, which are no part of a station.
    if (station && demand && station.replicas > 1) needed = Math.max(needed, Math.ceil(demand.work / station.servers - 1e-9));
  }
  return needed;
}
