// Builds a smaller copy of a queueing network that behaves like the real one and takes fewer events to simulate. The load, the machines and
// all other amounts are divided by a scale, while times and utilisations stay. The method follows Pan, Prabhakar, Psounis & Wischik,
// "SHRiNK", IEEE/ACM Transactions on Networking, 2005.
//
// A station is a group of replicas with servers, a store is a cache, and primitives are all such parts of the network.
import {
  initialReplicas,
  limitedParts,
  maxReplicas,
  scaleTime,
  sourceRates,
  offeredLoad,
  type NetworkExperiment,
  type LimitedPart,
  type Network,
  type ProgramStep,
  type VisitRates,
} from '../../../network/index.js';
import { capacityOfPart } from '../part-capacity.js';
import { scaledStations, type ScaledStation } from './machines.js';
import {
  scaledBreaker,
  scaledEffect,
  scaledLimiter,
  scaledLog,
  scaledPool,
  scaledRetryBudget,
  scaledScaler,
  scaledSource,
  scaledStore,
  scaledCount,
} from './primitives.js';
import { mergedShards, type MergedShards } from './shards.js';
import { mapSteps } from './steps.js';

/** A network at the start of a run, with the hit ratio of each store. */
export interface SystemAtStart {
  readonly network: Network;
  readonly experiment: NetworkExperiment;
  readonly hitRatios: readonly number[];
}

/** All primitives keep their indices. */
export interface ScaledSystem extends SystemAtStart {
  readonly real: SystemAtStart;
  readonly scale: number;
  readonly stations: readonly ScaledStation[];
  /** By station: the one that takes its requests. It is another station where equal shards are merged. */
  readonly targets: readonly number[];
  /** Mean seconds that scaling adds to the time for which a request holds a place of a pool or a consumer. */
  readonly addedHold: (part: LimitedPart) => number;
}

export function offeredLoadOfSystem({ network, experiment, hitRatios }: SystemAtStart): VisitRates {
  return offeredLoad(network, sourceRates(network, experiment), (store) => hitRatios[store] ?? 0);
}

export function scaledSystem(real: SystemAtStart, scale: number): ScaledSystem {
  const { network: whole, experiment } = real;
  const merged = mergedShards(whole, experiment, scale);
  const stations = scaledStations(whole, experiment, scale, merged.stations);
  const { logs, scalers, pools, breakers, retryBudgets } = whole;
  const network: Network = {
    ...whole,
    sources: whole.sources.map((source) => scaledSource(source, scale)),
    stations: stations.map(({ station }) => station),
    stores: whole.stores.map((store) => scaledStore(store, scale)),
    limiters: whole.limiters.map((limiter) => scaledLimiter(limiter, scale)),
    replicaSets: whole.replicaSets.map((set) =>
      set.records === undefined ? set : { ...set, records: scaledCount(set.records, stations[set.primaries.at(-1) ?? -1]?.scale ?? scale) },
    ),
    ...(logs && { logs: logs.map((log, index) => scaledLog(log, scale, stations, lostBrokers(experiment, index))) }),
    ...(scalers && { scalers: scalers.map((scaler) => scaledScaler(scaler, stations)) }),
    ...(pools && { pools: pools.map((pool) => scaledPool(pool, scale, stations)) }),
    ...(breakers && { breakers: breakers.map((breaker) => scaledBreaker(breaker, scale, stations)) }),
    ...(retryBudgets && { retryBudgets: retryBudgets.map((budget) => scaledRetryBudget(budget, scale, stations)) }),
    flows: mapSteps(whole.flows, (step) => scaledStep(step, scale, stations, merged)),
  };
  const disruptions = experiment.disruptions.map((each) => ({
    ...each,
    effects: each.effects.map((effect) => scaledEffect(effect, scale, (station) => maxReplicas(network, station))),
  }));
  const before = offeredLoadOfSystem(real);
  const system = withConsumerPauses({ ...real, network, experiment: { ...experiment, disruptions } }, whole, before, scale);
  const after = offeredLoadOfSystem(system);
  return {
    ...system,
    real,
    scale,
    stations,
    targets: merged.stations,
    addedHold: (part) => holdingSecondsOf(part, after) - holdingSecondsOf(part, before),
  };
}

function lostBrokers({ disruptions }: NetworkExperiment, log: number): number[][] {
  return [...Map.groupBy(disruptions, ({ at }) => at).values()].map((together) =>
    together.flatMap(({ effects }) => effects.flatMap((each) => (each.effect === 'broker_down' && each.log === log ? each.broker : []))),
  );
}

function scaledStep(step: ProgramStep, scale: number, stations: readonly ScaledStation[], merged: MergedShards): ProgramStep {
  if (step.do === 'serve') {
    const station = merged.stations[step.station] ?? step.station;
    return { ...step, station, time: scaleTime(step.time, stations[station]?.stretch ?? 1) };
  }
  if (step.do === 'commit' || step.do === 'read') return { ...step, shard: merged.shards[step.set]?.[step.shard] ?? step.shard };
  if (step.do === 'call' && step.openConnections !== undefined)
    return { ...step, openConnections: scaledCount(step.openConnections, scale) };
  if (step.do !== 'choose' || !step.instances) return step;
  const { provisioned, limit, initial } = step.instances;
  return {
    ...step,
    instances: {
      ...step.instances,
      provisioned: Math.floor(provisioned / scale),
      limit: scaledCount(limit, scale),
      initial: scaledCount(initial, scale),
    },
  };
}

/** Mean seconds for which a request holds a place of a pool or a consumer, without waits. 0 for other parts. */
function holdingSecondsOf(part: LimitedPart, { pools, logs }: VisitRates): number {
  const [pool, log] = [pools[part.index], logs[part.index]];
  if (part.primitive === 'pool') return pool?.rate ? pool.work / pool.rate : 0;
  return part.primitive === 'group' && log?.rate ? (log.work[part.group] ?? 0) / log.rate : 0;
}

/** Consumers that could not shrink enough pause after each message, so that a backlog takes its real time. */
function withConsumerPauses(system: SystemAtStart, whole: Network, before: VisitRates, scale: number): SystemAtStart {
  const { network } = system;
  if (!network.logs) return system;
  const after = offeredLoadOfSystem(system);
  const placesIn = (own: Network, part: LimitedPart): number =>
    capacityOfPart(
      own,
      part,
      own.stations.map((_, station) => Math.max(1, initialReplicas(own, station))),
    );
  const pauses = network.logs.map((): number[] => []);
  for (const part of limitedParts(network))
    if (part.primitive === 'group')
      pauses[part.index]?.push(
        (holdingSecondsOf(part, before) * scale * placesIn(network, part)) / placesIn(whole, part) - holdingSecondsOf(part, after),
      );
  const paused = (body: ProgramStep, value = 0): ProgramStep =>
    value > 0 ? { do: 'sequence', steps: [body, { do: 'delay', time: { type: 'constant', value } }] } : body;
  const flows = mapSteps(network.flows, (step) =>
    step.do === 'publish'
      ? { ...step, deliveries: step.deliveries.map(({ group, body }) => ({ group, body: paused(body, pauses[step.log]?.[group]) })) }
      : step,
  );
  return { ...system, network: { ...network, flows } };
}
