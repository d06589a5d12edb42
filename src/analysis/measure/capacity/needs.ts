// Computes the needs of a design: the demand on each resource (processors, pools, rate limits, consumers) that it must be sized for. Unlike
// the measured load, a need includes the requests that an overload holds back on their way. Rules and the sizer read the needs.
//
// A need is the rate without overloads times the solved time of a request. Its capacity includes the replicas that autoscaling can reach. A
// supply is a resource without its measured load.
import { memoiseByObject } from '../../../base/index.js';
import { isOverloaded, type Resource } from '../../../catalogue/contracts/metrics/resource.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import { settledReplicas, type ReplicaAutoscaler } from '../../../queueing/network/index.js';
import { backgroundOn, offeredBackground, withBackground } from './background.js';
import { fullestResourceOf, overloadsOf, resourcesOf } from './bottleneck.js';
import type { MeasuredResource } from './measured-resource.js';
import { resourceSuppliesOf, type ResourceSupply } from './supplies.js';
import { socketResources } from './sockets.js';
import { socketsUnder } from '../../compile/callers/open-sockets.js';
import { viewAt } from '../../../catalogue/contracts/view.js';

type SolvedDesign = Pick<RuleContext, 'compiled' | 'results' | 'demanded'>;

/** A factor on the load that is so high that no number of replicas keeps up. */
const EXTREME_LOAD_FACTOR = 1e6;

/** The needs at the stated load. */
export const resourceNeedsOf = memoiseByObject((design: SolvedDesign): MeasuredResource[] => resourceNeedsAt(design, 1));

export const needsByComponent = memoiseByObject((design: SolvedDesign) =>
  Map.groupBy(resourceNeedsOf(design), ({ component }) => component),
);

/**
 * The resources of a solved design when their demand grows in proportion to a factor, with the capacity that autoscaling can reach. The
 * fullest shard or row stands for all.
 */
export function resourceNeedsAt(design: SolvedDesign, factor: number): MeasuredResource[] {
  const { compiled, results } = design;
  const { network } = compiled;
  const offered = design.demanded();
  const scalers = new Map(network.scalers?.map((scaler) => [scaler.station, scaler]));
  const replicasBy = (count: (scaler: ReplicaAutoscaler) => number): number[] =>
    network.stations.map(({ replicas }, station) => {
      const scaler = scalers.get(station);
      return scaler ? count(scaler) : replicas;
    });
  // Replicas by station (a queue with servers): where autoscaling settles at this load, the most that any load makes it reach, and the
  // configured maximum.
  const settled = replicasBy((scaler) => settledReplicas(network, scaler, offered, factor));
  const reached = replicasBy((scaler) =>
    Math.max(settled[scaler.station] ?? 0, settledReplicas(network, scaler, offered, EXTREME_LOAD_FACTOR)),
  );
  const most = replicasBy(({ max }) => max);
  const isHeldBack = results !== null && overloadsOf(resourcesOf(results)).some(({ type }) => type !== 'rate limit');
  const stated = offeredBackground(compiled, offered, results, 1);
  const needOf = (supply: ResourceSupply): MeasuredResource => {
    const { component, name, part, slot } = supply;
    const figures = results?.components[component];
    const solved = figures?.metrics.saturation?.doubt ? undefined : figures?.resources?.find((each) => each.name === name);
    const load = loadOf(supply, solved && withoutBackground(solved, backgroundOn(supply, stated)), isHeldBack);
    const demand = load.demand * factor;
    // A scaler sees only the servers, so it can stop while a pool or a consumer group is overloaded.
    const isStuck = part.primitive !== 'station' && isOverloaded({ demand, capacity: supply.at(settled).capacity });
    const grown = part.primitive === 'station' ? most : reached;
    const { type, size, capacity } = supply.at(isStuck ? settled : grown);
    return { component, type, name, rate: load.rate * factor, demand, capacity, size, part, slot, offered: supply.offered };
  };
  const busiest = (same: readonly ResourceSupply[]): ResourceSupply | undefined =>
    same.length === 1
      ? same[0]
      : fullestResourceOf(same.map((each) => ({ ...each, ...each.at(settled), rate: 0, demand: each.offered.work })));
  const needs = [...Map.groupBy(resourceSuppliesOf(compiled, offered), ({ component, name }) => `${component} ${name}`).values()]
    .flatMap((same) => busiest(same) ?? [])
    .map(needOf);
  const sockets = socketsUnder(
    { load: (id) => (viewAt(compiled.architecture, id, 'users') ? factor : 1), down: () => 0 },
    compiled.architecture,
  );
  return [
    ...withBackground(needs, factor === 1 ? stated : offeredBackground(compiled, offered, results, factor)),
    ...socketResources(compiled, sockets, offered, factor),
  ];
}

/** Removes the background load, such as telemetry, from a solved resource. */
function withoutBackground(solved: Resource, background: ResourceSupply['offered'] | undefined): Resource {
  if (!background) return solved;
  return { ...solved, rate: Math.max(0, solved.rate - background.rate), demand: Math.max(0, solved.demand - background.work) };
}

/** Relative difference within which the solved time of a request is the stated one. */
const SAME_TIME_TOLERANCE = 1e-3;

/**
 * Returns the demanded rate with the solved time of a request, which includes contention and waits. An overload distorts that time
 * (`isHeldBack`), so the stated time counts then. A resource that only its queues overload, as in a retry storm, needs its solved load.
 */
function loadOf(
  { offered: { rate, work } }: ResourceSupply,
  solved: Resource | undefined,
  isHeldBack: boolean,
): Pick<Resource, 'rate' | 'demand'> {
  const stated = { rate, demand: work };
  if (!solved || solved.waitsFor !== undefined) return stated;
  if (isOverloaded(solved) && !isOverloaded(work / solved.capacity)) return solved;
  const demand = solved.rate > 0 ? (rate * solved.demand) / solved.rate : work;
  return !isHeldBack && Math.abs(demand / work - 1) >= SAME_TIME_TOLERANCE ? { rate, demand } : stated;
}
