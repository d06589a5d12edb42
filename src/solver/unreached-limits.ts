// A limit rejects nothing when fewer requests can reach it at once: those of some users who wait for answers, or of a smaller pool before it.
import { children, handlingTime, type Call, type Experiment, type Network, type Step } from '../network/index.js';

/** A timeout of more than this multiple of the time of its call leaves no work behind. */
const LONG_TIMEOUT = 20;

/** The bound of the requests at a step: a source or a pool, its users or connections, and the parallel calls of each. */
interface Bound {
  readonly name: string;
  readonly count: number;
  readonly width: number;
}

const UNBOUNDED: Bound = { name: '', count: Infinity, width: 1 };

/** The most requests at once at a station or pool, by what bounds them. */
type Crowd = Map<string, number>;

/** Returns the network without the limits of queues and pools that are never reached. */
export function withoutUnreachedLimits(network: Network, experiment: Experiment): Network {
  const { stations, pools = [], sources, flows } = network;
  const hasBounds = pools.length > 0 || sources.some(({ load }) => load.type === 'closed');
  const hasLimits = stations.some(({ capacity }) => capacity !== null) || pools.some(({ waiting }) => waiting !== null);
  if (!hasBounds || !hasLimits) return network;
  const search = new Search(network);
  sources.forEach(({ load, mix }, source) => {
    const count = load.type === 'closed' ? Math.ceil(load.count * (experiment.load[source] ?? 1)) : Infinity;
    for (const body of mix.flatMap(({ flow }) => flows[flow]?.body ?? []))
      search.visit(body, { name: `source ${source}`, count, width: 1 });
  });
  return {
    ...network,
    stations: stations.map((station, index) => {
      const { capacity, servers, replicas, queueing, isPooled } = station;
      if (capacity === null || isPooled) return station;
      return most(search.atStations.get(index)) <= capacity + servers * (queueing === 'central' ? replicas : 1)
        ? { ...station, capacity: null }
        : station;
    }),
    ...(network.pools && {
      pools: pools.map((pool, index) =>
        pool.waiting !== null && most(search.atPools.get(index)) <= pool.size ? { ...pool, isNeverFull: true } : pool,
      ),
    }),
  };
}

function most(crowd: Crowd | undefined): number {
  return crowd ? [...crowd.values()].reduce((sum, count) => sum + count, 0) : Infinity;
}

class Search {
  readonly atStations = new Map<number, Crowd>();
  readonly atPools = new Map<number, Crowd>();

  constructor(private readonly network: Network) {}

  visit(step: Step, bound: Bound): void {
    if (step.do === 'serve') count(this.atStations, step.station, bound);
    else if (step.do === 'call') this.call(step, bound);
    else if (step.do === 'fork') {
      // The slowest branches of a quorum are still at work afterwards.
      const inside = step.need < step.branches.length ? UNBOUNDED : { ...bound, width: bound.width * step.branches.length };
      for (const branch of new Set(step.branches)) this.visit(branch, inside);
    } else if (step.do !== 'delay')
      for (const child of children(step)) this.visit(child, step.do === 'spawn' || step.do === 'publish' ? UNBOUNDED : bound);
  }

  private call(call: Call, bound: Bound): void {
    const { pool, timeout, hedgeAfter, body, onFailure } = call;
    // The callee goes on after its caller has given up.
    const givesUp = hedgeAfter !== undefined || (timeout !== null && timeout < LONG_TIMEOUT * handlingTime(body, () => 0));
    const size = this.network.pools?.[pool ?? -1]?.size ?? Infinity;
    if (pool !== undefined) count(this.atPools, pool, hedgeAfter === undefined ? bound : UNBOUNDED);
    const inside = size < bound.count * bound.width ? { name: `pool ${pool ?? -1}`, count: size, width: 1 } : bound;
    this.visit(body, givesUp ? UNBOUNDED : inside);
    if (onFailure) this.visit(onFailure, bound);
  }
}

function count(crowds: Map<number, Crowd>, index: number, { name, count: callers, width }: Bound): void {
  const crowd = crowds.get(index) ?? new Map<string, number>();
  crowds.set(index, crowd.set(name, Math.max(crowd.get(name) ?? 0, callers * width)));
}
