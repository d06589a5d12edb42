import {
  mean,
  visits,
  type Accuracy,
  type Experiment,
  type Network,
  type RouterPolicy,
  type Station,
  type Step,
} from '../../network/index.js';
import { meanTime } from '../mean-time.js';
import { serviceVariation, type Offered, type Served } from './offered-load.js';
import { meanValueAnalysis, twoMomentAnalysis, type Ahead, type Visited } from './mean-value-analysis.js';
import type { Traffic } from '../traffic.js';
import { NO_PACING } from './dispersion.js';
import { withNarrowerWaits } from './pooled-waits.js';
import { approachRoot, type Evaluation } from './root.js';

/** Maximum number of steps of exact mean value analysis. */
const MAX_STEPS = 1_000_000;

/** Rates of the sources, and how the rates of closed ones were computed. */
export interface Closed {
  readonly rates: readonly number[];
  readonly accuracy: Extract<Accuracy, 'exact' | 'fair' | 'rough'>;
  readonly method: string | null;
  /** Number of the users of all closed sources. The fewer they are, the less their waits resemble those of open queues. */
  readonly users: number;
}

/**
 * Computes the rates of all sources. Open sources have a given rate. For a closed source, users = rate × cycle time (Little's law). This is
 * exact mean value analysis when the network has product form and only one closed source. Otherwise it is an equation in the rate, in which
 * a user finds the queues of a rate with one user less (Schweitzer 1979).
 */
export function solveRates(network: Network, experiment: Experiment, traffic: Traffic): Closed {
  const rates = network.sources.map(({ load }, index) => (load.type === 'open' ? load.rate * (experiment.load[index] ?? 1) : 0));
  traffic.fixed.clear();
  traffic.pools.isFixed = false;
  const closed = network.sources.flatMap(({ load }, index) => (load.type === 'closed' && load.count > 0 ? [index] : []));
  const [only] = closed;
  if (only === undefined) {
    traffic.settle(rates);
    return { rates, accuracy: 'exact', method: null, users: Infinity };
  }
  const alone = closed.length === 1 && network.sources.length === 1 ? solveSingleSource(network, traffic, only) : null;
  if (alone) return alone;
  // Few rounds for each rate usually suffice. Pools near their capacity need more, or the search follows an outdated state.
  const isBalanced = [QUICK_ROUNDS, CAREFUL_ROUNDS].some((rounds) => approximateRates(network, traffic, rates, closed, rounds));
  // The slowdown is computed at the mean number in service. The rate is 11% too low when eight users share eight servers.
  const isSlowed = network.stations.some(
    ({ slowdown, servers }, index) =>
      slowdown !== undefined && servers > 1 && (traffic.stations[index]?.utilisation ?? 0) > SLOWED_UTILISATION,
  );
  const accuracy = !isBalanced || isSlowed ? 'rough' : 'fair';
  const users = network.sources.reduce(
    (sum, { load }, source) => sum + (load.type === 'closed' ? load.count * traffic.loadFactor(source) : 0),
    0,
  );
  return { rates, accuracy, method: 'mean value analysis (Schweitzer)', users };
}

/** Utilisation above which the slowdown of a station can decide the rate of its users. */
const SLOWED_UTILISATION = 0.7;

/** Rounds of the traffic equations for each rate that the search tries. */
const QUICK_ROUNDS = 6;
const CAREFUL_ROUNDS = 20;

/** Iterations that balance several closed sources: first all together, then one by one. */
const JOINT_ROUNDS = 6;
const SINGLE_ROUNDS = 2;

/** Doublings of the rate until more users are on the way than there are. A cache can shorten a cycle by no larger factor. */
const MAX_DOUBLINGS = 40;
/** Relative difference between the users on the way and their real number at which a rate is accepted. */
const USERS_TOLERANCE = 1e-5;

/** Approximates the rates of closed sources, and leaves the traffic with the waits that their users find. Returns false when no rate satisfies Little's law. */
function approximateRates(network: Network, traffic: Traffic, rates: number[], closed: readonly number[], rounds: number): boolean {
  traffic.fixed.clear();
  traffic.pools.isFixed = false;
  const users = network.sources.map(({ load }, source) => (load.type === 'closed' ? load.count * traffic.loadFactor(source) : 0));
  const all = users.reduce((sum, each) => sum + each, 0);
  // The parallel calls of a single user still meet each other.
  const others = all > 1 ? (all - 1) / all : 1e-9;
  const settle = (): void => {
    traffic.settle(
      rates.map((rate, source) => (closed.includes(source) ? rate * others : rate)),
      rounds,
    );
  };
  /** Mean time from one request of a user to the next. */
  const round = (source: number): number => {
    const load = network.sources[source]?.load;
    return Math.max(1e-12, (load?.type === 'closed' ? mean(load.think) : 0) + cycleTime(network, traffic, source));
  };
  const sum = (sources: readonly number[], read: (source: number) => number): number =>
    sources.reduce((total, source) => total + read(source), 0);
  for (const source of closed) rates[source] = 0;
  settle();
  const alone = network.sources.map((_, source) => round(source));
  /** Scales the rates of some sources until the number of users on the way matches. */
  const scale = (sources: readonly number[]): void => {
    const shares = sources.map((source) => rates[source] ?? 0);
    const wanted = sum(sources, (source) => users[source] ?? 0);
    const most = wanted / sum(sources, (source) => (rates[source] ?? 0) * (alone[source] ?? 0));
    /** Users on the way when the rates are scaled by a factor. */
    const usersAt = (factor: number): number => {
      sources.forEach((source, index) => (rates[source] = factor * (shares[index] ?? 0)));
      settle();
      return sum(sources, (source) => (rates[source] ?? 0) * round(source));
    };
    /** The factor that the cycles at a factor allow, minus that factor. Unlike the number of users, it is finite during an overload. */
    const shortfall = (factor: number): Evaluation => {
      const busy = usersAt(factor);
      return { y: factor * (wanted / busy - 1), isRoot: Math.abs(busy - wanted) < USERS_TOLERANCE * wanted };
    };
    let low = { x: 0, y: most };
    let high = { x: most, ...shortfall(most) };
    // Without requests every cache is empty. With more requests it answers more of them, and cycles become shorter. A smaller
    // part of the requests meets a burst as well.
    for (let step = 0; step < MAX_DOUBLINGS && high.y > 0 && !high.isRoot; step++) {
      low = high;
      high = { x: 2 * low.x, ...shortfall(2 * low.x) };
    }
    if (!high.isRoot && high.y < 0) approachRoot(low, high, shortfall);
  };
  for (const source of closed) rates[source] = (users[source] ?? 0) / (alone[source] ?? 1);
  // Sources that wait for the same station share it in proportion to their cycles. Other sources are each limited by their own station.
  for (let turn = 0; turn < (closed.length > 1 ? JOINT_ROUNDS : 1); turn++) {
    if (turn > 0) for (const source of closed) rates[source] = (users[source] ?? 0) / round(source);
    scale(closed);
  }
  if (closed.length > 1) for (let turn = 0; turn < SINGLE_ROUNDS; turn++) for (const source of closed) scale([source]);
  const isBalanced = closed.every((source) => Math.abs(((rates[source] ?? 0) * round(source)) / (users[source] ?? 1) - 1) < 0.05);
  fixWaits(network, traffic, rates, closed, all);
  return isBalanced;
}

/** Possible errors of the waits of closed sources behind a balancer that spreads them evenly. */
const EVEN_ROUTING_ERRORS = { mean: 0.45, tail: 0.6, unseen: 0 };

/** Fixes the current waits of the stations, at rates that include one more user. */
function fixWaits(network: Network, traffic: Traffic, rates: number[], closed: readonly number[], users: number): void {
  const found = traffic.stations.map((served, index) => {
    const station = network.stations[index];
    const offered = traffic.offered[index];
    if (!station || !offered) return served;
    const alone = offered.services.every(({ stream }) => closed.includes(stream.pattern.source));
    const corrected = alone ? withClosedVariation(served, station, offered, users) : served;
    return isEvenlyRouted(station, offered)
      ? { ...corrected, accuracy: 'rough' as const, tail: 'rough' as const, errors: EVEN_ROUTING_ERRORS }
      : corrected;
  });
  found.forEach((served, index) => traffic.fixed.set(index, served));
  traffic.pools.fix(users, closed);
  traffic.settle(rates);
  // With few users, one more may exceed the capacity of a station.
  const most = network.stations.reduce((worst, { replicas, servers }, index) => {
    const { work = 0 } = traffic.offered[index] ?? {};
    return found[index]?.wait.type === 'endless' || replicas * servers === 0
      ? worst
      : Math.max(worst, (work * (1 - (found[index]?.loss ?? 0))) / (replicas * servers));
  }, 1);
  if (most > 1) {
    for (const source of closed) rates[source] = (rates[source] ?? 0) / most;
    traffic.settle(rates);
  }
  network.stations.forEach(({ replicas, servers }, index) => {
    const served = found[index];
    const offered = traffic.offered[index];
    if (!served || !offered || served.unserved > 0 || replicas * servers === 0) return;
    const carried = 1 - served.loss;
    const utilisation = Math.min(1, (offered.work / (replicas * servers)) * carried);
    traffic.stations[index] = { ...served, utilisation, queueLength: offered.rate * carried * served.meanWait };
  });
}

/** Policies that balance the queues behind them. */
const BALANCING_POLICIES: ReadonlySet<RouterPolicy> = new Set(['least_connections', 'least_response_time', 'power_of_two']);
/** Policies that send each request to the next replica. */
const ROUND_ROBIN_POLICIES: ReadonlySet<RouterPolicy> = new Set(['round_robin', 'weighted_round_robin']);

/**
 * Corrects the variation of waits in a closed network. When nearly all users wait in one queue, its length varies as much as the number of
 * users elsewhere: by that number with exponential services and by half of it with constant ones. The wait also varies with the services in
 * it. Unbalanced queues split the users in every way with the same probability, as in a closed network of equal stations (Gordon & Newell
 * 1967): the squared coefficient of variation of one of r parts is (r − 1) / (r + 1).
 */
function withClosedVariation(served: Served, station: Station, offered: Offered, users: number): Served {
  const { router } = offered;
  const { wait, meanWait, queueLength: waiting, utilisation } = served;
  const queues = station.queueing === 'central' ? 1 : station.replicas;
  if (served.loss > 0 || waiting <= queues || wait.type === 'none' || wait.type === 'endless' || wait.type === 'finite') return served;
  const service = serviceVariation(offered);
  const even = router !== null && (BALANCING_POLICIES.has(router.policy) || (router.policy === 'round_robin' && service < 1e-9));
  const separateQueues = even ? 0 : (queues - 1) / (queues + 1);
  const closed = (Math.max(0, users - waiting) * (1 + service)) / 2 / waiting ** 2 + (service * queues) / waiting + separateQueues;
  const { probability, scv: open = 1 } = wait.type === 'exponential' ? wait : { probability: utilisation };
  // The smaller limit dominates.
  const scv = Math.max(MIN_VARIATION, 1 / (1 / open + 1 / closed));
  return withNarrowerWaits({ ...served, errors: null, wait: { type: 'exponential', probability, mean: meanWait / probability, scv } }, scv);
}

/**
 * Returns true when a load balancer evenly distributes the requests of closed sources. These requests arrive more evenly than the formulas
 * of open queues assume, and their waits are a fifth shorter, or less than half as long with constant services.
 */
function isEvenlyRouted({ queueing, replicas }: Station, { router }: Offered): boolean {
  return (
    queueing === 'per_replica' &&
    replicas > 1 &&
    router !== null &&
    (BALANCING_POLICIES.has(router.policy) || ROUND_ROBIN_POLICIES.has(router.policy))
  );
}

/** Mean time from a request of a source to its end. */
function cycleTime(network: Network, traffic: Traffic, source: number): number {
  const mix = network.sources[source]?.mix ?? [];
  return mix.reduce((sum, { flow, share }) => {
    const body = network.flows[flow]?.body;
    return body ? sum + share * meanTime(traffic, body) : sum;
  }, 0);
}

/** Demand of the users of a single source on a station, with the variation of its services. `visits` is 0 when they do not use it. */
interface Demand extends Visited {
  /** Squared coefficient of variation. */
  readonly variation: number;
  /** Number of servers, also when there are fewer users. */
  readonly all: number;
}

/** Demands of one request on the stations, and its time elsewhere. */
interface Cycle {
  readonly demands: readonly Demand[];
  /** Seconds without a server, with the think time. */
  readonly delay: number;
}

/** The cycle of a request with the present hit ratios of the caches. Null when a station does not meet the conditions of mean value analysis. */
function cycleOf(network: Network, traffic: Traffic, think: number, users: number): Cycle | null {
  const perRequest = visits(network, [1], (store) => traffic.stores[store]?.hitRatio ?? 0);
  const found: Demand[] = [];
  for (const [index, station] of network.stations.entries()) {
    const { rate = 0, work = 0, square = 0 } = perRequest.stations[index] ?? {};
    const { services = [] } = traffic.offered[index] ?? {};
    const service = rate > 0 ? work / rate : 0;
    const all = station.replicas * station.servers;
    const servers = Math.min(users, all);
    const separateQueues = station.queueing === 'per_replica' && station.replicas > 1;
    const own = station.breakdowns ?? station.slowdown ?? station.codel ?? station.capacity ?? separateQueues;
    if (own !== false || (rate > 0 && (servers < 1 || !Number.isInteger(servers)))) return null;
    const exponential = services.every(({ time }) => time.type === 'exponential' && Math.abs(time.mean - service) <= 1e-9 * service);
    const variation = exponential ? 1 : square / (service * work) - 1;
    if (!exponential && ((station.discipline ?? 'fifo') !== 'fifo' || !Number.isFinite(variation))) return null;
    found.push({ visits: service > 0 ? rate : 0, service, servers, variation, all });
  }
  const served = found.reduce((sum, demand) => sum + demand.visits * demand.service, 0);
  return { demands: found, delay: Math.max(0, think + perRequest.time - served) };
}

function inProductForm(step: Step): boolean {
  switch (step.do) {
    case 'sequence':
      return step.steps.every(inProductForm);
    case 'lookup':
      return inProductForm(step.hit) && inProductForm(step.miss);
    case 'choose':
      return step.choices.every((choice) => inProductForm(choice.step));
    case 'repeat':
      return inProductForm(step.body);
    case 'call':
      return step.timeout === null && step.hedgeAfter === undefined && step.pool === undefined && inProductForm(step.body);
    case 'fork':
    case 'spawn':
    case 'publish':
    case 'shed':
    case 'limit':
    case 'refuse':
      return false;
    case 'serve':
    case 'delay':
    case 'put':
    case 'commit':
    case 'read':
      return true;
  }
}

/**
 * Solves a single closed source by mean value analysis, which is exact with exponential services. Leaves the traffic with the waits. Null
 * when the network does not meet the conditions or is too large.
 */
function solveSingleSource(network: Network, traffic: Traffic, source: number): Closed | null {
  const load = network.sources[source]?.load;
  if (load?.type !== 'closed') return null;
  const users = Math.round(load.count * traffic.loadFactor(source));
  const mix = network.sources[source]?.mix ?? [];
  if (users < 1 || !mix.every(({ flow }) => network.flows[flow] && inProductForm(network.flows[flow].body))) return null;
  traffic.settle([1e-9]);
  // The rate depends on the hit ratios, and the hit ratios of caches with a TTL depend on the rate.
  for (let round = 0; round < MAX_CACHE_ROUNDS; round++) {
    const before = traffic.stores.map(({ hitRatio }) => hitRatio);
    const closed = solveCycle(network, traffic, users, mean(load.think));
    if (!closed || traffic.stores.every(({ hitRatio }, store) => Math.abs(hitRatio - (before[store] ?? 0)) < 1e-6)) return closed;
    traffic.fixed.clear();
  }
  return null;
}

/** Rounds until the hit ratios of caches and the rate of a source agree. A few are usual. */
const MAX_CACHE_ROUNDS = 12;

/** Solves the cycle of all users with the present hit ratios. */
function solveCycle(network: Network, traffic: Traffic, users: number, think: number): Closed | null {
  const cycle = cycleOf(network, traffic, think, users);
  if (!cycle) return null;
  const { demands, delay } = cycle;
  const visited = demands.flatMap((demand, station) => (demand.visits > 0 ? [{ ...demand, station }] : []));
  if (visited.length === 0 || users * visited.reduce((sum, { servers }) => sum + servers, 0) * Math.log2(2 * visited.length) > MAX_STEPS)
    return null;
  const varying = visited.filter(({ variation }) => variation !== 1).length;
  let found = meanValueAnalysis(users, delay, visited);
  if (varying > 0) {
    traffic.settle([found.rate], 3);
    // Waiting at other stations evens out bursty arrivals.
    const arrivals = visited.map(({ station }) => Math.max(0, 1 + Math.min(0, traffic.offered[station]?.deviation ?? 0)));
    found = twoMomentAnalysis(
      users,
      delay,
      visited,
      visited.map(({ variation }, index) => ({ services: variation, arrivals: arrivals[index] ?? 1 })),
    );
  }
  const isExact = varying === 0 && traffic.stores.every(({ accuracy }) => accuracy === 'exact');
  const closed: Closed =
    varying === 0
      ? { rates: [found.rate], accuracy: isExact ? 'exact' : 'fair', method: 'mean value analysis (Reiser & Lavenberg)', users: Infinity }
      : { rates: [found.rate], accuracy: varying === 1 ? 'fair' : 'rough', method: 'mean value analysis with two moments', users };
  traffic.settle([found.rate]);
  visited.forEach((demand, index) => {
    const ahead = found.ahead[index];
    if (ahead) traffic.fixed.set(demand.station, servedInCycle(demand, ahead, closed));
  });
  traffic.settle([found.rate], 3);
  return closed;
}

/** Smallest squared coefficient of variation of a wait. Smaller values have no visible effect. */
const MIN_VARIATION = 1e-8;

/** Result of a station with the waits in the cycle, instead of those of an open queue. */
function servedInCycle(
  { visits, service, servers, variation, all }: Demand,
  ahead: Ahead,
  { rates: [rate = 0], accuracy, method }: Closed,
): Served {
  const meanWait = (ahead.mean * service) / servers;
  const probability = Math.max(1e-9, ahead.any);
  // The variation of the interdeparture times is that of one server, divided by the number of servers.
  const each = 1 + (variation - 1) / servers;
  const scv = ahead.mean > 0 ? Math.max(MIN_VARIATION, (ahead.any * (ahead.square + each * ahead.mean)) / ahead.mean ** 2 - 1) : 1;
  return {
    utilisation: Math.min(1, (rate * visits * service) / all),
    loss: 0,
    unserved: 0,
    wait: meanWait > 0 ? { type: 'exponential', probability, mean: meanWait / probability, scv } : { type: 'none' },
    meanWait,
    queueLength: rate * visits * meanWait,
    imbalance: 1,
    pacing: NO_PACING,
    poissonOut: false,
    accuracy,
    tail: accuracy === 'exact' ? 'fair' : 'rough',
    method: method ?? '',
  };
}
