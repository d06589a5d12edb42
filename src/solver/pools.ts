import { awaitedDemand, type Network, type Pool, type Step } from '../network/index.js';
import { worse } from './latency-distribution.js';
import { meanTime, timeVariation, type State } from './mean-time.js';
import { withFirstWait } from './stations/batches.js';
import { erlangB, erlangC } from './stations/erlang.js';
import { FREE, type PoolWait } from './stations/pool-wait.js';
import { ratesByUsers } from './stations/mean-value-analysis.js';
import type { BatchWaits, Offered, Served } from './stations/offered-load.js';
import { admitted, withDoubt, withLimit, type Stream } from './stations/stream.js';
import { dispersionOf } from './stations/dispersion.js';
import { waitProbability } from './stations/station.js';
import type { Pattern } from './stations/dispersion.js';

/** Rejection ratio of a pool without waiting places, below which calls practically never wait for a connection. */
const NEGLIGIBLE_REJECTIONS = 1e-4;
/** Maximum number of steps for the throughput of a pool's station with every number of connections in use. */
const MAX_STEPS = 200_000;
/** Relative change of the wait at a pool that has no visible effect. */
const SMALL_CHANGE = 1e-4;
/** Size below which a pool shortens the queues of all its stations, not only that of the busiest. */
const SMALL_POOL = 16;

/** Calls that hold connections of a pool. */
interface PoolLoad {
  rate: number;
  /** Rate × squared coefficient of variation of the interarrival times. */
  variability: number;
  readonly calls: { readonly body: Step; readonly rate: number; readonly pattern: Pattern; readonly together: number }[];
}

/** The state of the network that the time of a call depends on. */
interface Load extends State {
  readonly stations: Served[];
  readonly offered: readonly Offered[];
}

/** The station that limits the calls of a pool most, as they see it. */
interface Bottleneck {
  readonly index: number;
  /** Visits of each call, and the servers that other requests leave free. */
  readonly visits: number;
  readonly servers: number;
  readonly service: number;
  /** Seconds of `service` that stand for the wait behind other requests. */
  readonly stretch: number;
}

/**
 * Solves connection and thread pools. A pool is a queue whose service time is that of the whole call. Its connections also limit the number
 * of requests at the busiest station of the calls: the calls leave the pool as fast as a closed network with that number of users completes
 * its cycles (Chandy, Herzog & Woo, "Parametric analysis of queuing networks", IBM Journal of Research and Development 19(1), 1975).
 */
export class Pools {
  readonly waits: PoolWait[];
  private readonly pools: readonly Pool[];
  private loads: PoolLoad[];
  /** Mean number of calls in each pool that hold a connection. */
  readonly inUse: number[];

  /** True while the waits are those that closed sources have found. */
  isFixed = false;
  /** For a station whose wait a pool has limited, its result without the pool. */
  private readonly unlimited = new WeakMap<Served, Served>();

  /** By station, the pool that limits its wait most. */
  private readonly limitedBy: number[] = [];

  constructor(private readonly network: Network) {
    this.pools = network.pools ?? [];
    this.waits = this.pools.map(() => FREE);
    this.inUse = this.pools.map(() => 0);
    this.loads = [];
    this.reset();
  }

  /** Resets the load before a new round. */
  reset(): void {
    if (this.pools.length > 0) this.loads = this.pools.map(() => ({ rate: 0, variability: 0, calls: [] }));
  }

  /** Adds calls to the load of a pool. Returns those that get a connection. */
  enter(pool: number, body: Step, stream: Stream): Stream {
    const { rate } = stream;
    const load = this.loads[pool];
    if (!load) return stream;
    load.rate += rate;
    load.variability += rate * dispersionOf(stream, Infinity);
    load.calls.push({ body, rate, pattern: stream.pattern, together: stream.batch?.size ?? 1 });
    const found = this.waits[pool] ?? FREE;
    if (found === FREE) return stream;
    const size = this.pools[pool]?.size ?? 1;
    const full = waitProbability(found.wait, 1);
    // While the pool is full, the queues behind it cannot grow.
    const inside = withDoubt(admitted(stream, (1 - found.loss) * (1 - found.unserved), found.accuracy), size > 1 ? Math.sqrt(full) : full);
    return size < SMALL_POOL ? withLimit(inside, Math.min(size, stream.pattern.limit)) : inside;
  }

  /** Calls per second that ask for a connection. */
  rateOf(pool: number): number {
    return this.loads[pool]?.rate ?? 0;
  }

  /** Keeps the present waits. A queue that holds many of the users of closed sources varies only as much as the number of the others. */
  fix(users: number, sources: readonly number[]): void {
    this.isFixed = true;
    this.waits.forEach((found, pool) => {
      const queue = this.rateOf(pool) * found.meanWait;
      if (
        found.wait.type !== 'exponential' ||
        queue <= 1 ||
        !this.loads[pool]?.calls.every(({ pattern }) => sources.includes(pattern.source))
      )
        return;
      this.waits[pool] = { ...found, wait: { ...found.wait, scv: 1 / (1 + queue ** 2 / users) } };
    });
  }

  /** Solves all pools, and limits the waits at their stations. Returns the largest change. */
  settle(traffic: Load): number {
    if (this.isFixed) return 0;
    let change = 0;
    this.pools.forEach((pool, index) => {
      const load = this.loads[index];
      const before = this.waits[index] ?? FREE;
      const now = load && load.rate > 0 ? this.solve(index, pool, load, traffic) : FREE;
      this.waits[index] = now;
      const wait = Math.abs(now.meanWait - before.meanWait);
      change = Math.max(
        change,
        Math.abs(now.loss - before.loss),
        Math.abs(now.unserved - before.unserved),
        wait > SMALL_CHANGE * now.meanWait ? wait / now.meanWait : 0,
      );
    });
    return change;
  }

  private solve(index: number, { size, waiting }: Pool, load: PoolLoad, traffic: Load): PoolWait {
    const through = (1 - (this.waits[index]?.loss ?? 0)) * (1 - (this.waits[index]?.unserved ?? 0));
    const busiest = this.bottleneck(load, through, traffic);
    const present = traffic.stations[busiest?.index ?? -1];
    const served = present && (this.unlimited.get(present) ?? present);
    const open = busiest ? openWait(load.rate, busiest) : 0;
    // Separate queues wait longer than M/M/c, also while connections are free.
    const isSplit =
      busiest &&
      this.network.stations[busiest.index]?.queueing === 'per_replica' &&
      (this.network.stations[busiest.index]?.replicas ?? 1) > 1;
    const longer =
      isSplit && served && open < Infinity
        ? Math.min(Math.max(0, served.meanWait - open / busiest.visits), (0.5 * busiest.service * (size - 1)) / busiest.servers)
        : 0;
    const held =
      withoutWait(busiest?.index ?? -1, traffic, () => holdTime(load, this.withoutOverload(traffic))) + longer * (busiest?.visits ?? 0);
    const calls = load.rate * (held + open);
    this.inUse[index] = Math.min(size, calls);
    if (calls < size && erlangB(size, calls) < NEGLIGIBLE_REJECTIONS) return FREE;
    // Smaller pools before this one keep it from filling.
    if (load.calls.reduce((sum, { pattern, together }) => sum + together * pattern.limit, 0) <= size) return FREE;
    // The loss without waiting places does not depend on the distribution of the time.
    if (waiting === 0) return { ...FREE, loss: erlangB(size, Math.min(1e9, calls)), accuracy: 'fair' };
    const services = load.calls.reduce((sum, { body, rate }) => sum + (rate / load.rate) * timeVariation(body), 0);
    const variation = (services + load.variability / load.rate) / 2;
    const limited =
      busiest && held < Infinity && size * busiest.servers <= MAX_STEPS ? limitedStation(load.rate, held, size, busiest) : null;
    if (!busiest || !limited) return general(load.rate, held, size, variation);
    this.inUse[index] = limited.inside;
    const offered = traffic.offered[busiest.index];
    if (served && offered) {
      const within = Math.max(0, limited.inside / limited.rate - held);
      // Where the pool removes little of the wait of M/M/c, it removes little of the real one.
      const kept = open > 0 && served.meanWait < Infinity ? Math.min(1, within / open) ** 4 : 0;
      const batches = parallelCalls(served, offered);
      const now = batches
        ? limitFirstWait(served, offered, batches, within)
        : limitWait(served, offered, (1 - kept) * (longer + within / busiest.visits) + (kept > 0 ? kept * served.meanWait : 0));
      this.unlimited.set(now, served);
      // Several pools may limit one station.
      if (now.meanWait < present.meanWait || this.limitedBy[busiest.index] === index) {
        traffic.stations[busiest.index] = now;
        this.limitedBy[busiest.index] = index;
      }
    }
    return limited.wait(variation);
  }

  /** The state without endless waits at pools. A pool around an overloaded one lets in fewer calls, which may end that overload. */
  private withoutOverload(traffic: State): State {
    if (this.waits.every(({ meanWait }) => meanWait < Infinity)) return traffic;
    const { stations, stores, outcomes, arrivers } = traffic;
    return {
      stations,
      stores,
      outcomes,
      arrivers,
      pools: { waits: this.waits.map((found) => (found.meanWait < Infinity ? found : FREE)) },
    };
  }

  /** The station with the least spare capacity for the calls of a pool. `through` is the ratio of them that got a connection until now. */
  private bottleneck({ rate, calls }: PoolLoad, through: number, traffic: Load): Bottleneck | null {
    const demands = new Map<number, { visits: number; work: number }>();
    for (const { body, rate: part } of calls)
      for (const [index, demand] of awaitedDemand(body, (store) => traffic.stores[store]?.hitRatio ?? 0)) {
        const sum = demands.get(index) ?? { visits: 0, work: 0 };
        sum.visits += (part / rate) * demand.rate;
        sum.work += (part / rate) * demand.work;
        demands.set(index, sum);
      }
    let found: Bottleneck | null = null;
    let highest = 0;
    for (const [index, { visits, work }] of demands) {
      const station = this.network.stations[index];
      if (!station || work === 0 || station.capacity !== null || (station.discipline ?? 'fifo') !== 'fifo') continue;
      const all = station.replicas * station.servers;
      const own = through * rate * work;
      const others = Math.max(0, (traffic.offered[index]?.work ?? 0) - own);
      // The pool does not limit the queue of requests that do not pass it.
      if (others > own) continue;
      // Parallel calls take several servers at once.
      const offered = traffic.offered[index];
      const width =
        offered && parallelCalls(traffic.stations[index], offered) ? Math.min(all, 1 + (2 * offered.batchAhead) / offered.rate) : 1;
      const servers = Math.max(1, Math.round((all - others) / width));
      const utilisation = (rate * work) / Math.max(1e-9, all - others);
      if (utilisation <= highest) continue;
      highest = utilisation;
      // With a part of a server free, services take longer.
      const service = (work / visits) * ((servers * width) / Math.max(1e-9, all - others));
      found = { index, visits: visits / width, servers, service, stretch: Math.max(0, service - work / visits) };
    }
    return found;
  }
}

/** Computes something as if no request waited at a station, nor behind an overload or a burst: those wait in front of the pool. */
function withoutWait<Result>(index: number, traffic: Load, compute: () => Result): Result {
  const before = traffic.stations.slice();
  before.forEach((served, station) => {
    if (station !== index && served.wait.type !== 'endless' && served.wait.type !== 'uniform') return;
    const batches = parallelCalls(served, traffic.offered[station]);
    const waitsByRequest = batches ? { batches: withFirstWait(batches, 0) } : {};
    traffic.stations[station] = { ...served, wait: { type: 'none' }, meanWait: 0, unserved: 0, waitsByRequest };
  });
  const found = compute();
  before.forEach((served, station) => (traffic.stations[station] = served));
  return found;
}

/** Mean wait of a call at its busiest station when the pool has no limit (M/M/c). */
function openWait(rate: number, { visits, servers, service, stretch }: Bottleneck): number {
  const load = rate * visits * service;
  return load < servers ? visits * stretch + (visits * erlangC(servers, load) * service) / (servers - load) : Infinity;
}

/** Mean time that a call holds its connection. */
function holdTime({ rate, calls }: PoolLoad, traffic: State): number {
  return calls.reduce((sum, { body, rate: part }) => sum + (part / rate) * meanTime(traffic, body), 0);
}

/** A pool whose calls take the same time however many there are: M/G/c. */
function general(rate: number, held: number, size: number, variation: number): PoolWait {
  const load = rate * held;
  if (!(load < size)) return { ...FREE, wait: { type: 'endless' }, meanWait: Infinity, unserved: 1 - size / load, accuracy: 'rough' };
  const probability = erlangC(size, load);
  const meanIfAny = (held * variation) / (size - load);
  return waiting(probability, meanIfAny);
}

function waiting(probability: number, meanIfAny: number): PoolWait {
  return { ...FREE, wait: { type: 'exponential', probability, mean: meanIfAny }, meanWait: probability * meanIfAny, accuracy: 'rough' };
}

interface Limited {
  /** Calls per second that get a connection, and mean number of connections in use. */
  readonly rate: number;
  readonly inside: number;
  wait(variation: number): PoolWait;
}

/**
 * A pool of `size` connections for calls that visit a station and take `held` seconds without waiting there. `ratesByUsers` gives the calls
 * per second that are completed with each number of connections in use.
 */
function limitedStation(rate: number, held: number, size: number, { visits, servers, service, stretch }: Bottleneck): Limited {
  const rates = ratesByUsers(size, Math.max(0, held - visits * (service - stretch)), { visits, service, servers: Math.min(size, servers) });
  const most = rates[size] ?? 0;
  if (rate >= most) {
    const endless: PoolWait = { ...FREE, wait: { type: 'endless' }, meanWait: Infinity, unserved: 1 - most / rate, accuracy: 'rough' };
    return { rate: most, inside: size, wait: () => endless };
  }
  // Probabilities relative to that of all connections in use without a waiting call.
  const all = 1 / (1 - rate / most);
  let total = all;
  let inside = size * all;
  for (let users = size - 1, weight = 1; users >= 0 && weight > 1e-12; users--) {
    weight *= (rates[users + 1] ?? 0) / rate;
    total += weight;
    inside += users * weight;
  }
  return { rate, inside: inside / total, wait: (variation) => waiting(all / total, variation / (most - rate)) };
}

/** Replaces the wait at a station with one of this mean. */
function limitWait(served: Served, offered: Offered, meanWait: number): Served {
  if (0.98 * served.meanWait <= meanWait) return served;
  const probability = served.wait.type === 'exponential' ? served.wait.probability : Math.max(1e-9, served.utilisation);
  return {
    ...served,
    unserved: 0,
    wait: meanWait > 0 ? { type: 'exponential', probability, mean: meanWait / probability } : { type: 'none' },
    meanWait,
    waitsByRequest: {},
    queueLength: offered.rate * meanWait,
    accuracy: meanWait < 0.8 * served.meanWait ? 'rough' : worse(served.accuracy, 'fair'),
    tail: 'rough',
    errors: null,
    method: `${served.method}, limited by a pool`,
  };
}

/** The waits of parallel calls at a station. Undefined without such calls. They wait for each other however small a pool is. */
function parallelCalls(served: Served | undefined, offered: Offered | undefined): BatchWaits | undefined {
  return offered?.isPeriodic === false && !offered.overflow ? served?.waitsByRequest?.batches : undefined;
}

/** Limits the time for which parallel calls wait for those of other requests. */
function limitFirstWait(served: Served, offered: Offered, batches: BatchWaits, seconds: number): Served {
  const limited = limitWait(served, offered, Math.max(0, served.meanWait - batches.single.meanWait + seconds));
  return limited === served ? served : { ...limited, waitsByRequest: { batches: withFirstWait(batches, seconds) } };
}
