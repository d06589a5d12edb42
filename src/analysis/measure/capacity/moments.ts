// Divides a scenario into moments, and computes the demanded load at each without a simulation. A moment is the start of the scenario or of
// one of its disruptions. Its active effects change the rates, the service times, the hit ratios and the running machines.
import { isDeepEqual, memoiseByObject } from '../../../base/index.js';
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import type { Scenario } from '../../../model/index.js';
import {
  atDailyPeak,
  mapChildSteps,
  scaleTime,
  sourceRates,
  type DisruptionEffect,
  type Network,
  type NetworkExperiment,
  type ProgramStep,
} from '../../../queueing/network/index.js';
import { demandedAt, type DesignLoad } from '../call-rates.js';
import { experimentOf } from '../scenarios/experiment.js';

/** `sudden` is the instant of an event, before autoscaling reacts and emptied caches fill. `lasting` is the time after that. */
export type ReactionPhase = 'sudden' | 'lasting';

export interface ScenarioMoment extends ActiveEffects {
  /** Seconds after the start of the scenario. */
  readonly moment: number;
  readonly effects: readonly DisruptionEffect[];
  /** By source, without surges. */
  readonly rates: readonly number[];
  /** Number of failed zones. */
  readonly zones: number;
}

interface ScenarioCourse {
  readonly experiment: NetworkExperiment;
  readonly moments: readonly ScenarioMoment[];
}

const coursesOf = memoiseByObject<CompiledDesign, Map<Scenario | null, ScenarioCourse>>(() => new Map());

/** The load factors and faults of a scenario, with its moments in order of time. Normal operation has one moment, at the daily peak. */
export function scenarioCourseOf(compiled: CompiledDesign, scenario: Scenario | null): ScenarioCourse {
  const course = coursesOf(compiled).get(scenario) ?? courseIn(compiled.network, scenario, experimentOf(scenario, compiled).experiment);
  coursesOf(compiled).set(scenario, course);
  return course;
}

export function courseIn(network: Network, scenario: Scenario | null, experiment: NetworkExperiment): ScenarioCourse {
  const rates = sourceRates(network, atDailyPeak(network, experiment));
  const times = [...new Set([0, ...experiment.disruptions.map(({ at }) => at)])].sort((a, b) => a - b);
  const moments = times.map((moment): ScenarioMoment => {
    const effects = experiment.disruptions
      .filter((each) => isActive(each, moment))
      // A `flush` empties a cache. It counts only at its own moment.
      .flatMap(({ at, effects: own }) => own.filter(({ effect }) => effect !== 'flush' || at === moment));
    return { ...activeEffectsOf(effects, network), moment, effects, rates, zones: failedZones(scenario, moment) };
  });
  return { experiment, moments };
}

/** The replicas of each station that are up at a moment, from those that it has without a fault. */
export function replicasUpAt({ down }: ScenarioMoment, all: readonly number[]): number[] {
  return all.map((count, station) => {
    const lost = down.get(station);
    return lost?.has(ALL_REPLICAS) ? 0 : count - [...(lost ?? [])].filter((replica) => replica < count).length;
  });
}

function isActive({ at, duration }: { readonly at: number; readonly duration: number | null }, moment: number): boolean {
  return at === moment || (at < moment && moment < at + (duration ?? Infinity));
}

export function failedZones(scenario: Scenario | null, moment: number): number {
  return scenario?.events.filter((each) => isActive(each, moment) && each.fault === 'fail' && each.target.part === 'zone').length ?? 0;
}

/** The demanded load at a moment, without its runs. */
export function offeredAtMoment(
  design: Pick<RuleContext, 'compiled' | 'hitRatio'>,
  { rates: usual, surge, slow, shifted, flushed }: ScenarioMoment,
  phase: ReactionPhase,
): DesignLoad {
  const { network } = design.compiled;
  const rates = usual.map((rate, source) => rate * (surge.get(source) ?? 1));
  const hitRatios = network.stores.map((_, store) => design.hitRatio(store) * (phase === 'sudden' ? 1 - (flushed.get(store) ?? 0) : 1));
  return visitsAt(withSlowServices(network, slow), rates, hitRatios, shifted);
}

/** Caches the last offered load of a network. A lost machine changes no offered load, so most moments have that of the one before. */
const lastVisits = new WeakMap<Network, { readonly load: unknown; readonly offered: DesignLoad }>();

function visitsAt(network: Network, rates: readonly number[], hitRatios: readonly number[], shifted: ActiveEffects['shifted']): DesignLoad {
  const load = [rates, hitRatios, [...shifted]];
  const last = lastVisits.get(network);
  if (last && isDeepEqual(last.load, load)) return last.offered;
  const offered = demandedAt(network, rates, (store) => hitRatios[store] ?? 0, shifted);
  lastVisits.set(network, { load, offered });
  return offered;
}

/** The replica index that stands for all machines of a station. */
const ALL_REPLICAS = -1;

/** The combined effects that are active at one moment. A station is a queue with servers, and a store is a cache. */
interface ActiveEffects {
  /** The indexes of the failed machines by station, or `ALL_REPLICAS`. */
  readonly down: ReadonlyMap<number, ReadonlySet<number>>;
  /** Factors of service times by station, and of rates by source. */
  readonly slow: ReadonlyMap<number, number>;
  readonly surge: ReadonlyMap<number, number>;
  /** The share of the entries that each store loses. */
  readonly flushed: ReadonlyMap<number, number>;
  /** Probabilities of each traffic split, by its index. */
  readonly shifted: ReadonlyMap<number, readonly number[]>;
}

function activeEffectsOf(effects: readonly DisruptionEffect[], network: Network): ActiveEffects {
  const down = new Map<number, Set<number>>();
  const [slow, surge, flushed] = [new Map<number, number>(), new Map<number, number>(), new Map<number, number>()];
  const shifted = new Map<number, readonly number[]>();
  for (const each of effects) {
    if (each.effect === 'surge') surge.set(each.source, (surge.get(each.source) ?? 1) * each.factor);
    else if (each.effect === 'flush') flushed.set(each.store, each.share ?? 1 / (each.node?.of ?? 1));
    else if (each.effect === 'shift') shifted.set(each.split, each.from);
    else if (each.effect === 'down' || each.effect === 'away')
      down.set(each.station, new Set([...(down.get(each.station) ?? []), ...(each.replicas ?? [ALL_REPLICAS])]));
  }
  const slowdowns = effects.filter((each) => each.effect === 'slow');
  for (const [station, own] of Map.groupBy(slowdowns, (each) => each.station)) slow.set(station, slowdownOf(station, own, network));
  return { down, slow, surge, flushed, shifted };
}

/**
 * The factor on the load of a station. The other replicas relieve a slow one when they share its queue, or when a router prefers the least
 * loaded.
 */
function slowdownOf(
  station: number,
  effects: readonly Extract<DisruptionEffect, { effect: 'slow' }>[],
  { stations, routers }: Network,
): number {
  const { replicas: all = 1, queueing } = stations[station] ?? {};
  const isRelieved = queueing === 'central' || routers.some((router) => router.station === station && router.policy.startsWith('least'));
  const whole = effects.reduce((product, { replicas, factor }) => (replicas ? product : product * factor), 1);
  const byReplica = new Map<number, number>();
  for (const { replicas = [], factor } of effects)
    for (const replica of replicas) byReplica.set(replica, (byReplica.get(replica) ?? 1) * factor);
  const factors = [...byReplica.values()];
  if (factors.length === 0) return whole;
  const speed = factors.reduce((sum, factor) => sum + 1 / factor, all - factors.length);
  return whole * (isRelieved ? all / speed : factors.reduce((most, factor) => Math.max(most, factor)));
}

/** The network with factors on its service times, by station. */
export function withSlowServices(network: Network, factors: ReadonlyMap<number, number>): Network {
  if (factors.size === 0) return network;
  const known = byFactors(network);
  const key = [...factors].join();
  const slowed = (step: ProgramStep): ProgramStep => {
    if (step.do !== 'serve') return mapChildSteps(step, slowed);
    const factor = factors.get(step.station);
    return factor === undefined ? step : { ...step, time: scaleTime(step.time, factor) };
  };
  const changed = known.get(key) ?? { ...network, flows: network.flows.map((flow) => ({ ...flow, body: slowed(flow.body) })) };
  if (known.size < MAX_CACHED_NETWORKS) known.set(key, changed);
  return changed;
}

/** Caches the slowed networks, because most moments of all scenarios have the same factors. */
const byFactors = memoiseByObject<Network, Map<string, Network>>(() => new Map());
const MAX_CACHED_NETWORKS = 4;
