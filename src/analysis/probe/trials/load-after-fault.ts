// Estimates without a simulation the load of each resource after a fault has stopped some machines and the failovers have ended. It divides
// the demand by the remaining capacity; that ratio is the saturation. An overload shows that the design does not survive the fault. The
// absence of one proves nothing: only a trial, which simulates the fault, shows a pass.
//
// A station is the queue of a component's machines, and a supply is a resource whose capacity depends on how many of them are up.
import { memoiseByObject } from '../../../base/index.js';
import { demandedAt } from '../../measure/call-rates.js';
import { isOverloaded, saturationOf, type Resource } from '../../../catalogue/contracts/metrics/resource.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { property, type FaultEvent } from '../../../model/index.js';
import { dailyPeak, loadShapesOf, sourceRates, type LoadShape, type Network } from '../../../queueing/network/index.js';
import { remainingDemandShare, resourceSuppliesOf, type ResourceSupply } from '../../measure/capacity/supplies.js';
import { metricsAtDailyPeak } from '../../judge/solve.js';
import { networkEffectsOfFault } from '../../measure/downtime/single-faults.js';
import { machinesMissingAfterFailovers, machinesStoppedBy } from '../../measure/downtime/stopped.js';
import { socketLimitOf, socketsOf } from '../../compile/callers/open-sockets.js';
import { replicasDownOf } from '../../compile/callers/socket-periods.js';

export type SolvedDesign = Pick<RuleContext, 'architecture' | 'results' | 'compiled' | 'demanded' | 'hitRatio'>;

/** The load of a resource that has lost machines. */
export interface LoadAfterFault extends Pick<Resource, 'component' | 'type'> {
  /** The machines that share its load, with those that autoscaling can add. */
  readonly machines: number;
  /** The machines that remain. */
  readonly left: number;
  readonly saturation: number;
  /** The saturation with all machines. */
  readonly before: number;
}

/** The resources that only a fault overloads. */
export function overloadsAfterFault(design: SolvedDesign, fault: FaultEvent): LoadAfterFault[] {
  return loadsAfterFault(design, fault).filter(({ saturation, before }) => isOverloaded(saturation) && !isOverloaded(before));
}

/** The resources that carry their load on fewer machines after a fault and its failovers. */
export function loadsAfterFault(design: SolvedDesign, fault: FaultEvent): LoadAfterFault[] {
  return [...requestLoadsAfter(design, fault), ...socketLoadsAfter(design, fault)];
}

/** The users of a lost machine connect to the others. Autoscaling does not see idle connections. */
function socketLoadsAfter(design: SolvedDesign, fault: FaultEvent): LoadAfterFault[] {
  const { architecture, compiled } = design;
  if (socketsOf(architecture).size === 0) return [];
  return [...machinesStoppedBy(design, fault).keys()].flatMap((station): LoadAfterFault[] => {
    const { owner, deviceOf } = compiled.builder.stationAt(station);
    const component = componentAt(architecture, owner);
    const sockets = socketsOf(architecture).get(owner);
    const machines = (component && socketLimitOf(component, architecture)?.replicas) ?? 0;
    const left = machines - replicasDownOf(station, machines, networkEffectsOfFault(fault, compiled));
    if (!sockets || deviceOf || left <= 0) return [];
    const before = sockets.wanted / sockets.room;
    return [{ component: owner, type: 'sockets', machines, left, saturation: (before * machines) / left, before }];
  });
}

function requestLoadsAfter(design: SolvedDesign, fault: FaultEvent): LoadAfterFault[] {
  const { architecture, compiled, results } = design;
  const peak = results && metricsAtDailyPeak(architecture, results);
  return [...machinesMissingAfterFailovers(machinesStoppedBy(design, fault), compiled.network)].flatMap(([station, lost]) => {
    const { owner, replicas } = compiled.builder.stationAt(station);
    const machines = compiled.network.scalers?.find((each) => each.station === station)?.max ?? replicas;
    const left = machines - lost;
    if (left <= 0) return [];
    const component = componentAt(architecture, owner);
    // With `read_from: any`, the primary takes a part of the reads of a lost follower. `kept` is the share that stays with the followers.
    const kept = component && property(component, 'read_from') === 'any' ? (left / (left + 1)) * ((machines + 1) / machines) : 1;
    return (loadedSupplies(design).get(owner) ?? []).flatMap(({ supply, factor }): LoadAfterFault[] => {
      const resource = peak?.components[owner]?.resources?.find(({ name }) => name === supply.name);
      const full = supply.at(replicasUpAt(station, machines));
      const { type, capacity } = supply.at(replicasUpAt(station, left));
      // A resource with `waitsFor` is full only because its requests wait for another one.
      if (!resource || resource.waitsFor !== undefined || capacity >= full.capacity) return [];
      const demand = resource.demand * factor;
      const before = saturationOf({ demand, capacity: full.capacity });
      const after =
        demand *
        (remainingDemandShare(supply, compiled, design.demanded(), left, machines) - (1 - replayedShare(design, supply)) * (1 - kept));
      return [{ component: owner, type, machines, left, saturation: saturationOf({ demand: after, capacity }), before }];
    });
  });
}

/** The share of a demand that applies replicated writes. No other replica takes over those of a lost one. */
function replayedShare(design: SolvedDesign, { part }: ResourceSupply): number {
  const { replayed, stations } = design.demanded();
  return part.primitive === 'station' ? (replayed.get(part.index) ?? 0) / (stations[part.index]?.work ?? 0) || 0 : 0;
}

/** The argument of `supply.at`: the number of running replicas by station, with an entry for one station only. */
function replicasUpAt(station: number, up: number): number[] {
  const replicas: number[] = [];
  replicas[station] = up;
  return replicas;
}

/** The supplies of each component. `factor` converts a demand at the daily peak to the lowest demand during a trial. */
const loadedSupplies = memoiseByObject(
  (design: SolvedDesign): ReadonlyMap<string, readonly { supply: ResourceSupply; factor: number }[]> => {
    const { compiled } = design;
    const { network } = compiled;
    const suppliesAt = (load: readonly number[]): ResourceSupply[] =>
      resourceSuppliesOf(
        compiled,
        demandedAt(network, sourceRates(network, { load, disruptions: [] }), (store) => design.hitRatio(store)),
      );
    const daily = loadShapesOf(network).map(dailyPeak);
    const least = lowestTrialLoads(network);
    const peak = daily.every((factor) => factor === 1) ? resourceSuppliesOf(compiled, design.demanded()) : suppliesAt(daily);
    const lasting = least.every((factor, source) => factor === daily[source]) ? peak : suppliesAt(least);
    const loaded = peak.map((supply, index) => ({ supply, factor: (lasting[index]?.offered.work ?? 0) / (supply.offered.work || 1) }));
    return Map.groupBy(loaded, ({ supply }) => supply.component);
  },
);

/**
 * By source, the lowest factor on its rate during a trial. It is 0 for users who wait for their answers: they send less to a slow system,
 * and overload nothing.
 */
export const lowestTrialLoads = memoiseByObject((network: Network): readonly number[] =>
  loadShapesOf(network).map((shape, source) => (network.sources[source]?.load.type === 'closed' ? 0 : leastLoad(shape))),
);

/** A trial stays at the peak of a daily curve, and follows the other shapes from their start. */
function leastLoad(shape: LoadShape): number {
  if (shape.type === 'steps') return Math.min(1, ...shape.factors);
  return 'to' in shape ? Math.min(1, shape.to) : dailyPeak(shape);
}
