// Creates the independent failures of a network for the availability model. A failure is a part that can be down: the machines of a station
// (the servers of a component), a quorum of replicas, or an external provider. It has its failed states, each with its share of the time.
// The states of a station depend on its load, its load balancers and its autoscaler, which this file gathers.
import { sourceRates, offeredLoad, type NetworkExperiment, type Network, type MachineQuorum } from '../../network/index.js';
import { withScaledReplicas } from '../stations/scaling.js';
import { failedStates, totalOutageState, timeWithoutQuorum, type FailedState, type StationMachines } from './machine-states.js';

/** A part of the network that fails independently of all others. */
export interface IndependentFailure {
  /** The name of the component. */
  readonly owner: string;
  /**
   * The station whose machines fail at random. Null for an outage that the design states, which the solver and the simulator already
   * contain.
   */
  readonly station: number | null;
  readonly states: readonly FailedState[];
  /** The part that fails. A provider has neither. */
  readonly machines?: StationMachines;
  readonly quorum?: MachineQuorum;
}

/** The failures of a network. Equal arguments give the same object. */
export interface FailureRegistry {
  ofStation(station: number): IndependentFailure;
  ofQuorum(quorum: MachineQuorum): IndependentFailure;
  ofProvider(owner: string, share: number): IndependentFailure;
}

export function failureRegistryOf(design: Network, experiment: NetworkExperiment, hitRatio: (store: number) => number): FailureRegistry {
  const network = withScaledReplicas(design, experiment);
  // Only sources with a given rate count. Users who wait for their answers slow down, and cannot overload the remaining machines.
  const rates = sourceRates(network, experiment).map((rate, source) => (network.sources[source]?.load.type === 'open' ? rate : 0));
  const load = offeredLoad(network, rates, hitRatio);
  const routers = Map.groupBy(network.routers, ({ station }) => station);
  const scalers = Map.groupBy(network.scalers ?? [], ({ station }) => station);
  const pools = Map.groupBy([...(network.pools ?? []).entries()], ([, { replicas }]) => replicas?.station);
  const known = new Map<number | string, IndependentFailure>();
  const once = (key: number | string, create: () => IndependentFailure): IndependentFailure => {
    const failure = known.get(key) ?? create();
    known.set(key, failure);
    return failure;
  };
  const ofStation = (index: number): IndependentFailure => {
    const station = network.stations[index];
    if (!station) throw new RangeError(`no station ${index}`);
    const { rate = 0, work = 0 } = load.stations[index] ?? {};
    const own = pools.get(index) ?? [];
    // The number of machines that the load needs, for their servers or for their pools. `work` is the mean number of those in use.
    const busy = Math.max(
      work / station.servers,
      ...own.map(([pool, { replicas }]) => (load.pools[pool]?.work ?? 0) / (replicas?.each ?? 1)),
    );
    const around = { routers: routers.get(index) ?? [], pools: own.map(([, pool]) => pool), scaler: scalers.get(index)?.[0] };
    const machines = { station, rate, busy, ...around };
    return { owner: station.owner, station: station.replicas > 0 ? index : null, states: failedStates(machines), machines };
  };
  return {
    ofStation: (index) => once(index, () => ofStation(index)),
    ofQuorum: (quorum) =>
      once(`${quorum.needed} of ${quorum.copies} in ${quorum.stations.join()}`, () => {
        const [station = -1] = quorum.stations;
        const { owner = '', breakdowns } = network.stations[station] ?? {};
        return { owner, station, quorum, states: breakdowns ? [totalOutageState(timeWithoutQuorum(quorum, breakdowns))] : [] };
      }),
    ofProvider: (owner, share) => once(`${owner} ${share}`, () => ({ owner, station: null, states: [totalOutageState(share)] })),
  };
}
