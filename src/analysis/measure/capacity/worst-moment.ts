// Estimates the highest load that a scenario puts on each resource (processors, pools, rate limits, consumers, sockets), without a
// simulation. Checks and sizing use it to find the overloads that a fault or a surge causes.
//
// A moment is the start of the scenario or of one of its disruptions. The offered load of each is compared with the remaining capacity, and
// each resource keeps the moment of its highest saturation (demand divided by capacity).
import { isOverloaded, saturationOf } from '../../../catalogue/contracts/metrics/resource.js';
import { callGraph } from '../../../catalogue/contracts/call-graph.js';
import { demandedAt } from '../call-rates.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import type { Scenario } from '../../../model/index.js';
import { initialReplicas, sourceRates } from '../../../queueing/network/index.js';
import { solveOnce } from '../solved-network.js';
import { failedZones, offeredAtMoment, replicasUpAt, scenarioCourseOf, type ReactionPhase, type ScenarioMoment } from './moments.js';
import { bottleneckOf, fullestResourceOf } from './bottleneck.js';
import type { MeasuredResource } from './measured-resource.js';
import { remainingDemandShare, resourceSuppliesOf, type ResourceSupply } from './supplies.js';
import { socketResources } from './sockets.js';
import { socketsOf } from '../../compile/callers/open-sockets.js';
import { socketPeriodsOf } from '../../compile/callers/socket-periods.js';
import { MAIN_STATION_ROLE } from '../../../catalogue/contracts/primitives/server.js';

type SolvedDesign = Pick<RuleContext, 'compiled' | 'results' | 'hitRatio'>;

/** A resource with its load at its worst moment. */
export interface MomentLoad extends MeasuredResource {
  /** Seconds after the start of the scenario. */
  readonly moment: number;
  /** The `size` when no machine is down. */
  readonly fullSize: number;
  /** The share of the zones of a station that have failed. */
  readonly lostZones: number;
}

/**
 * Returns each resource at the start of the event that fills it most. A resource without machines is unavailable and not overloaded, so
 * that moment does not count. Caches have the hit ratio of the scenario's steady `load`, because a surge meets the entries that this load
 * has left.
 */
export function worstLoadsOf(design: SolvedDesign, scenario: Scenario | null, phase: ReactionPhase): MomentLoad[] {
  return [...worstRequestLoads(design, scenario, phase), ...worstSockets(design, scenario)];
}

/** Returns the worst moment of each limit on sockets. Users who wait for their answers also hold sockets, and autoscaling adds none. */
function worstSockets(design: SolvedDesign, scenario: Scenario | null): MomentLoad[] {
  const { compiled } = design;
  const { network, architecture, builder } = compiled;
  const usual = socketsOf(architecture);
  if (usual.size === 0) return [];
  const { experiment } = scenarioCourseOf(compiled, scenario);
  const offered = demandedAt(network, sourceRates(network, experiment), (store) => design.hitRatio(store));
  const loads = socketPeriodsOf(experiment, compiled).flatMap(({ at, sockets }) =>
    socketResources(compiled, sockets, offered).map((resource): MomentLoad => {
      const fullSize = usual.get(resource.component)?.room ?? 0;
      const zones = new Set(network.stations[builder.lookup(resource.component, MAIN_STATION_ROLE) ?? -1]?.zones).size;
      const failed = failedZones(scenario, at);
      return { ...resource, moment: at, fullSize, lostZones: resource.size < fullSize && failed < zones ? failed / zones : 0 };
    }),
  );
  return [...Map.groupBy(loads, ({ component }) => component).values()].flatMap((own) => fullestResourceOf(own) ?? []);
}

function worstRequestLoads(design: SolvedDesign, scenario: Scenario | null, phase: ReactionPhase): MomentLoad[] {
  const { compiled, results } = design;
  const loads = worstLoadsAtHitRatios(design, scenario, phase);
  const changesHits = compiled.network.stores.length > 0 && scenario?.load.some(({ factor }) => factor !== 1);
  // More load raises the hit ratios, and only a further run of the solver finds them. That run is made only for an overload.
  if (!changesHits || !loads.some((each) => isOverloaded(each))) return loads;
  const { stores } = solveOnce(compiled.network, scenarioCourseOf(compiled, scenario).experiment);
  return worstLoadsAtHitRatios(
    { compiled, results, hitRatio: (store) => stores[store]?.hitRatio.value ?? design.hitRatio(store) },
    scenario,
    phase,
  );
}

/** The resource behind a cache that a sudden surge overloads first, and the factor of that surge. Null without one. */
export function surgeLimitOf(design: SolvedDesign): { readonly resource: MomentLoad; readonly factor: number } | null {
  const { compiled, results } = design;
  const uncached = new Map(
    worstLoadsAtHitRatios({ compiled, results, hitRatio: () => 0 }, null, 'lasting').map(({ slot, rate }) => [slot, rate]),
  );
  const resource = bottleneckOf(
    worstLoadsAtHitRatios(design, null, 'lasting').filter(({ slot, rate }) => (uncached.get(slot) ?? 0) > MIN_CACHE_RELIEF * rate),
  );
  return resource ? { resource, factor: 1 / saturationOf(resource) } : null;
}

/** Factor by which caches lower the rate of a resource that counts as being behind them. */
const MIN_CACHE_RELIEF = 1.1;

function worstLoadsAtHitRatios(design: SolvedDesign, scenario: Scenario | null, phase: ReactionPhase): MomentLoad[] {
  const { network } = design.compiled;
  // Users who wait for their answers overload nothing.
  if (network.sources.every(({ load }) => load.type === 'closed')) return [];
  const worst = new Map<string, MomentLoad>();
  for (const moment of scenarioCourseOf(design.compiled, scenario).moments) {
    for (const load of loadsAtMoment(design, moment, phase)) {
      const key = `${load.slot} ${load.component}`;
      const before = worst.get(key);
      if (load.size > 0 && (!before || saturationOf(load) > saturationOf(before))) worst.set(key, load);
    }
  }
  return withoutPacedByGroups(
    [...worst.values()].sort((a, b) => a.slot - b.slot),
    design,
  );
}

/** Leaves out the servers and threads of consumers whose consumer group is their only real limit. */
export function withoutPacedByGroups<R extends MeasuredResource>(loads: readonly R[], design: Pick<SolvedDesign, 'compiled'>): R[] {
  const groups = loads.filter(({ part }) => part.primitive === 'group');
  return loads.filter((load) => !groups.some((group) => isLimitedBy(group, load, design)));
}

/**
 * True when a consumer group is the only real limit of its component: the servers and threads of a consumer get only the messages that its
 * group takes.
 */
function isLimitedBy(group: MeasuredResource, load: MeasuredResource, { compiled }: Pick<SolvedDesign, 'compiled'>): boolean {
  if (load.component !== group.component || load.part.primitive === 'group') return false;
  // `isOverloaded` compares a ratio with 1 here. Redeliveries raise the rate of the servers above that of the messages, so a single caller
  // also shows that the group is the only load.
  const isOnlyLoad = isOverloaded(group.rate / load.rate) || callGraph(compiled.architecture).callers(load.component).length === 1;
  return isOnlyLoad && isOverloaded(saturationOf(group) / saturationOf(load));
}

/** The resources of the queueing network at one moment, without the runs that a scenario starts. */
export function loadsAtMoment(design: SolvedDesign, at: ScenarioMoment, phase: ReactionPhase): MomentLoad[] {
  const { network } = design.compiled;
  const maxima = new Map(network.scalers?.map(({ station, max }) => [station, max]));
  const all = network.stations.map(({ replicas }, station) =>
    phase === 'sudden' ? initialReplicas(network, station) : (maxima.get(station) ?? replicas),
  );
  const up = replicasUpAt(at, all);
  const visits = offeredAtMoment(design, at, phase);
  return resourceSuppliesOf(design.compiled, visits).map((supply) => {
    const { component, name, part, slot } = supply;
    const machines = part.primitive === 'station' ? (network.stations[part.index]?.deviceOf?.station ?? part.index) : -1;
    const left = remainingDemandShare(supply, design.compiled, visits, up[machines] ?? 0, all[machines] ?? 0);
    const offered = left === 1 ? supply.offered : { rate: supply.offered.rate * left, work: supply.offered.work * left };
    const zones = part.primitive === 'station' && at.down.has(part.index) ? new Set(network.stations[part.index]?.zones).size : 0;
    return {
      component,
      name,
      part,
      slot,
      offered,
      ...supply.at(up),
      rate: offered.rate,
      demand: Math.max(offered.work, offered.rate * solvedHandling(supply, design)),
      moment: at.moment,
      fullSize: supply.at(all).size,
      lostZones: at.zones < zones ? at.zones / zones : 0,
    };
  });
}

/** The solved seconds that a consumer needs for a message, with the waits at its callees. 0 for other resources. */
function solvedHandling({ component, name, part }: ResourceSupply, { results }: SolvedDesign): number {
  const solved = part.primitive === 'group' ? results?.components[component]?.resources?.find((each) => each.name === name) : undefined;
  return solved && solved.waitsFor === undefined && solved.rate > 0 ? solved.demand / solved.rate : 0;
}
