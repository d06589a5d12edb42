// Plans a simulation before it starts: its duration, its warm-up, the number of replications (independent random runs), and the initial
// replicas and tokens. It declines a run that would take too many events.
//
// The plan follows from the offered load of each station (a queue with servers), which gives the events per second. The relaxation time, in
// which a queue forgets its state, gives the warm-up. A terminating run has timed faults or a changing load, so it is measured from its
// start. A store is a cache, and a shortcut simulates only some of the requests. An open source sends at a given rate. A closed one has
// users who wait for each answer. A period is a separately measured part of the run.
import { formatQuantity, periodEnd } from '../../model/index.js';
import {
  isDailyShape,
  awakeShare,
  loadCycleOf,
  bufferCountOf,
  jobSteps,
  cancellingQueues,
  DAY_SECONDS,
  peakCapacity,
  peakPeriod,
  poolSizeAt,
  poolTitle,
  steadyReplicas,
  distributionMean,
  scaledChanges,
  sourceRates,
  squaredVariation,
  startedRuns,
  storeState,
  offeredLoad,
  type StoreChangeRates,
  type NetworkExperiment,
  type TokenBucketLimiter,
  type Network,
  type VisitRates,
  type WindowPositions,
} from '../network/index.js';
import { dailyPeakNote, withPeakLoad } from './daily-peak.js';
import type { SimulationOptions } from './options.js';
import { windowPositionsOf } from './window-positions.js';
import { plannedPeriods, type PlannedPeriod } from './periods.js';
import { traceLength } from '../network/index.js';

/** Settings of a simulation run. */
export interface SimulationPlan {
  readonly replications: number;
  /** Measured seconds in each replication. */
  readonly duration: number;
  /** True when there is no steady state to measure, because of events at fixed times or a changing load. */
  readonly terminating: boolean;
  /** Seconds removed from the start. `auto` computes the value, with `settle` as the minimum. */
  readonly warmup: number | 'auto';
  /** Seconds until the empty start no longer affects the results. */
  readonly settle: number;
  /** False when the measured time is too short for the steady state, or when an overload prevents one. */
  readonly settles: boolean;
  /** Relaxation time of each station in seconds. 0 without a steady state that results are estimates of. */
  readonly relaxation: readonly number[];
  /** Initial replicas of each station. For a steady state these are the numbers after scaling. */
  readonly initialReplicas: readonly number[];
  /** Initial tokens in the buckets of each limiter. For a steady state this is their mean. */
  readonly initialTokens: readonly number[];
  /** Lookups per second of each store, for its initial content. */
  readonly lookups: readonly number[];
  /** The writes and removals of each store for one lookup. */
  readonly changes: readonly StoreChangeRates[];
  readonly hitRatios: readonly number[];
  /** Seconds over which the starts of the measurements are spread, so that they cut the bursts of a schedule at different points. */
  readonly stagger: number;
  readonly periods: readonly PlannedPeriod[];
  /** Empty in a steady state. */
  readonly windows: readonly WindowPositions[];
  /** True when every daily curve stays at its peak. */
  readonly atDailyPeak: boolean;
  /** True when the run ends before a load shape has reached its peak. */
  readonly missesPeak: boolean;
  /** Expected events of all replications together, and of one simulated second. Both are without a shortcut. */
  readonly events: number;
  readonly eventRate: number;
  readonly notes: readonly string[];
  /** The `notes` about a run that is too short for its values. */
  readonly cautions: readonly string[];
  /** The owners of the stations whose overload a caution reports. */
  readonly overloadedOwners: readonly string[];
}

/** Number of events in a run of automatic length: one or two seconds on a current machine. */
const PLANNED_EVENTS = 5_000_000;
/** Maximum number of expected events. Larger runs would take many minutes and are declined. */
const MAX_EVENTS = 3_000_000_000;
/** Number of expected events above which replications are reduced, and four times that when the user set a duration. */
const AFFORDABLE_EVENTS = 50_000_000;

/** Returns the plan, or the reason why there is none. */
export function planSimulation(design: Network, experiment: NetworkExperiment, options: SimulationOptions): SimulationPlan | string {
  const atPeak = withPeakLoad(design, options);
  const network = atPeak ?? design;
  const notes = atPeak ? [dailyPeakNote(design)] : [];
  const load = plannedLoad(network, experiment);
  const terminating = lacksSteadyState(network, experiment);
  const relaxation = relaxationTimes(network, load);
  const settling = settlingTime(network, load, relaxation);
  const steadyRate = Math.max(1e-9, load.steps * 1.5 + load.sent) * routingCost(network);
  const asked = Math.max(1, Math.min(1000, Math.round(options.replications ?? 6)));
  const chosen = options.duration ?? null;
  const length =
    chosen ??
    (terminating
      ? scenarioDuration(network, experiment)
      : load.steps === 0
        ? 60
        : Math.min(1e8, roundToTwoDigits(PLANNED_EVENTS / asked / steadyRate)));
  // The consistency check (`ledger`) sees stale cache values only after a warm-up of one TTL. A run of automatic length takes that warm-up
  // from its measured time.
  const ttl = terminating ? 0 : (network.ledger?.settles ?? 0);
  const untilStale = ttl <= length / (chosen === null ? 3 : 2) ? ttl : 0;
  const duration = chosen ?? length - untilStale;
  if (!(duration > 0) || !Number.isFinite(duration)) return 'The duration must be above 0 seconds.';
  const rate = steadyRate + eventsOfRuns(network, experiment, load, duration) / duration;
  if (duration * rate > MAX_EVENTS && !options.shortcut) {
    return `One run would take about ${(duration * rate).toExponential(1)} events. The limit is ${MAX_EVENTS.toExponential(0)}. Shorten the duration or lower the load.`;
  }
  const periods = plannedPeriods(network, experiment, duration, options);
  const events = rate * periods.reduce((sum, { until, isShared }) => sum + (isShared ? 0 : until), duration);
  const missesPeak = peakPeriod(network, duration)?.isReached === false;
  const cautions: string[] = [];
  const caution = (note: string): void => {
    notes.push(note);
    cautions.push(note);
  };
  if (missesPeak) caution('The run ends before the load has reached the peak of its shape.');
  // Every period counts as a separate run here, even one that shares the main run.
  const weight = rate * periods.reduce((sum, { until }) => sum + until, duration);
  const affordable = Math.max(1, Math.floor((chosen === null ? AFFORDABLE_EVENTS : 4 * AFFORDABLE_EVENTS) / weight));
  const replications = options.shortcut ? asked : Math.min(asked, affordable);
  if (replications < asked)
    notes.push(
      `${asked} replications would take too many events: ${replications === 1 ? '1 was run, so there are no confidence intervals' : `${replications} were run`}.`,
    );
  if (chosen === null) notes.push(`Measured for ${replications} × ${formatQuantity(duration, 'duration')}, chosen by the simulator.`);
  for (const note of [...overloadNotes(load), ...rareFailureNotes(network, replications, duration)]) caution(note);
  if (!terminating && load.overloaded.length === 0 && settling > duration) {
    caution(
      `The slowest station needs about ${formatQuantity(settling, 'duration')} to reach its steady state, more than the ${formatQuantity(duration, 'duration')} measured. The results may still drift.`,
    );
  }
  const settle =
    load.overloaded.length > 0 ? 0 : Math.max(Math.min(settling + secondsUntilJobsAreDue(network, duration), duration), untilStale);
  return {
    replications,
    duration,
    terminating,
    warmup: terminating ? 0 : options.shortcut && typeof options.warmup !== 'number' ? settle : (options.warmup ?? 'auto'),
    settle,
    settles: load.overloaded.length === 0 && settling <= duration,
    relaxation: terminating
      ? relaxation.map(() => 0)
      : relaxation.map((time, index) => intervalRelaxation(network, experiment, load, index, time)),
    initialReplicas: withoutIdleReplicas(
      network,
      experiment,
      terminating ? startingReplicas(network, atPeak !== null) : network.stations.map((_, index) => steadyReplicas(network, index, load)),
    ),
    initialTokens: network.limiters.map((limiter, index) => (terminating ? limiter.burst : meanTokens(limiter, load.limiters[index] ?? 0))),
    lookups: load.lookups,
    changes: load.changes.map((each, store) => scaledChanges(each, load.lookups[store] ? 1 / load.lookups[store] : 0)),
    hitRatios: load.hitRatios,
    stagger: terminating || typeof options.warmup === 'number' ? 0 : longestTracePeriod(network, experiment, duration),
    periods,
    windows: terminating ? (experiment.windows ?? []).map((each) => windowPositionsOf(each, experiment, duration)) : [],
    atDailyPeak: atPeak !== null,
    missesPeak,
    events: replications * events,
    eventRate: rate,
    notes,
    cautions,
    overloadedOwners: load.overloaded.flatMap(({ owner }) => owner ?? []),
  };
}

/** True when faults, measured periods or a changing load tie the results to fixed times. */
function lacksSteadyState({ sources }: Network, { disruptions, dataFaults, periods = [], windows = [] }: NetworkExperiment): boolean {
  return (
    disruptions.length > 0 ||
    dataFaults !== undefined ||
    periods.some((period) => period !== 'peak') ||
    windows.some(({ isTimed }) => isTimed) ||
    sources.some(({ load }) => load.type === 'open' && load.shape.type !== 'flat')
  );
}

function overloadNotes({ overloaded }: PlannedLoad): string[] {
  return overloaded.map(
    ({ name, ratio }) =>
      `${name} gets ${times(ratio)} the load that it can serve. There is no steady state, and waits grow with the length of the run.`,
  );
}

/** Notes on the stations whose random failures are rarer than one in a replication. */
function rareFailureNotes({ stations }: Network, replications: number, duration: number): string[] {
  return stations.flatMap(({ owner, breakdowns }) =>
    breakdowns && breakdowns.mtbf > duration
      ? `A replica of ${owner} fails every ${formatQuantity(breakdowns.mtbf, 'duration')} on average, and the simulation covers ${replications} × ${formatQuantity(duration, 'duration')}. The run may not include a failure.`
      : [],
  );
}

/** Expected events of the batch runs (fixed numbers of requests) that a scenario starts, within some seconds. */
function eventsOfRuns(network: Network, { disruptions }: NetworkExperiment, { hitRatios }: PlannedLoad, seconds: number): number {
  return startedRuns(disruptions).reduce((sum, { source, count, at, duration }) => {
    const sent = count * Math.min(1, Math.max(0, seconds - at) / Math.max(1, duration ?? 0));
    const one = network.sources.map((_, each) => Number(each === source));
    return sum + sent * (offeredLoad(network, one, (store) => hitRatios[store] ?? 0).steps * 1.5 + 1);
  }, 0);
}

/** Seconds until delayed jobs and their first retries reach the consumers, as far as a run of some seconds can wait for them. */
function secondsUntilJobsAreDue(network: Network, duration: number): number {
  const times = jobSteps(network).map(({ job, log }) => (job?.delay ?? 0) + 3 * (network.logs?.[log]?.groups[0]?.backoff ?? 0));
  return Math.max(0, ...times.filter((seconds) => seconds <= duration));
}

/** The network with the load, the replicas and the tokens with which a run starts. */
export function initialNetwork(design: Network, { initialReplicas, initialTokens }: SimulationPlan, options: SimulationOptions): Network {
  const { ledger, followedFlows, ...network } = withPeakLoad(design, options) ?? design;
  return {
    ...network,
    // A shortcut has no consistency check (`ledger`), because the requests that it omits cannot conflict with others.
    ...(ledger && !options.shortcut && { ledger }),
    // It also follows no request through its stages, because it skips or omits some of their messages.
    ...(followedFlows && !options.shortcut && { followedFlows }),
    stations: network.stations.map((station, index) => ({ ...station, replicas: initialReplicas[index] ?? station.replicas })),
    limiters: network.limiters.map((limiter, index) => ({ ...limiter, tokens: initialTokens[index] ?? limiter.burst })),
  };
}

/** The replicas at the start of a scenario. Autoscaling has followed a daily curve up to its peak. */
function startingReplicas(network: Network, atDailyPeak: boolean): number[] {
  const load = atDailyPeak && network.scalers ? plannedLoad(network, { load: [], disruptions: [] }) : null;
  return network.stations.map(({ replicas }, index) => (load ? Math.max(replicas, steadyReplicas(network, index, load)) : replicas));
}

/** A consumer that scales to zero, and has no replica for most of the time between runs, starts without its single one. */
function withoutIdleReplicas(network: Network, experiment: NetworkExperiment, replicas: readonly number[]): number[] {
  const { between } = loadCycleOf(network, sourceRates(network, experiment), (rates) => offeredLoad(network, rates, () => 0));
  const idle = network.scalers?.filter((scaler) => scaler.min === 0 && awakeShare(network, scaler, between()) < 1 / 2) ?? [];
  return replicas.map((count, index) => (count === 1 && idle.some(({ station }) => station === index) ? 0 : count));
}

/** Longest interval at which a trace of arrivals repeats within a duration. 0 without one. */
function longestTracePeriod(network: Network, experiment: NetworkExperiment, duration: number): number {
  return Math.max(0, ...tracePeriodsOf(network, experiment).filter((period) => period <= duration));
}

/** The seconds after which each source repeats its arrivals. 0 for a source without a list of arrivals. */
export function tracePeriodsOf(network: Network, experiment: NetworkExperiment): number[] {
  const rates = sourceRates(network, experiment);
  return network.sources.map(({ load }, source) =>
    load.type === 'open' && load.arrivals.type === 'trace' ? traceLength(load.arrivals) / (rates[source] ?? 0) : 0,
  );
}

function times(ratio: number): string {
  return ratio < 1e6 ? `${ratio.toFixed(ratio < 100 ? 2 : 0)} times` : 'more than a million times';
}

/** Cost factor of an event. Policies that compare all replicas make events several times more expensive. */
export function routingCost(network: Network): number {
  const looking = network.routers.filter(({ policy }) => policy.startsWith('least') || policy === 'weighted_round_robin');
  return 1 + Math.max(0, ...looking.map(({ station }) => network.stations[station]?.replicas ?? 0)) / 500;
}

/**
 * Mean tokens of a bucket in the steady state. They are a Brownian motion between 0 and the size of the bucket, with an exponential density.
 * A full bucket just above its rate would take very long to empty.
 */
function meanTokens({ rate, burst, clients }: TokenBucketLimiter, requests: number): number {
  const slope = 2 * burst * ((rate * Math.max(1, clients)) / requests - 1);
  if (!(slope < Infinity)) return burst;
  return Math.abs(slope) < 1e-6 ? burst / 2 : Math.max(0, burst * (-1 / Math.expm1(-slope) - 1 / slope));
}

interface PlannedLoad extends Pick<VisitRates, 'steps' | 'changes' | 'stations' | 'limiters' | 'logs' | 'pools' | 'buffers'> {
  readonly sent: number;
  readonly lookups: readonly number[];
  readonly hitRatios: readonly number[];
  /** Seconds that a request of the slowest source takes without waiting. */
  readonly time: number;
  readonly overloaded: readonly { readonly name: string; readonly ratio: number; readonly owner?: string }[];
}

function plannedLoad(network: Network, experiment: NetworkExperiment): PlannedLoad {
  const openRates = sourceRates(network, experiment);
  // First the hit ratios without a TTL, because a TTL needs the rate. Then the ratios at the resulting rates.
  let ratios = network.stores.map((store) => storeState({ ...store, ttl: null }, 1).hitRatio);
  const single = network.sources.map((_, source) =>
    offeredLoad(
      network,
      network.sources.map((__, each) => (each === source ? 1 : 0)),
      (store) => ratios[store] ?? 0,
    ),
  );
  const times = single.map(({ time }) => time);
  // A high expected event rate makes the run short. Closed sources still get many answers in it, but open sources beside them get none. So
  // in such a mix, the bottleneck limits the planned rate of a closed source.
  const isMixed = experiment.disruptions.length === 0 && network.sources.some(({ load }) => load.type === 'open');
  // Users who wait for answers send fewer requests than users who only think.
  const rates = network.sources.map(({ load }, source) => {
    if (load.type === 'open') return openRates[source] ?? 0;
    const unhindered = (load.count * (experiment.load[source] ?? 1)) / Math.max(1e-9, distributionMean(load.think) + (times[source] ?? 0));
    const one = single[source];
    const most = isMixed && one ? bottleneckRate(network, one) : Infinity;
    return unhindered > FAR_BEYOND_CAPACITY * most ? most : unhindered;
  });
  const first = offeredLoad(network, rates, (store) => ratios[store] ?? 0);
  ratios = network.stores.map((store, index) => storeState(store, first.stores[index] ?? 0, first.changes[index]).hitRatio);
  const all = offeredLoad(network, rates, (store) => ratios[store] ?? 0);
  // Users who wait for answers send no more requests, so only the others can make a queue grow without limit.
  const unwaiting = rates.map((rate, source) => (network.sources[source]?.load.type === 'open' ? rate : 0));
  const open = network.sources.every(({ load }) => load.type === 'open')
    ? all
    : offeredLoad(network, unwaiting, (store) => ratios[store] ?? 0);
  return {
    steps: all.steps,
    stations: all.stations,
    limiters: all.limiters,
    logs: all.logs,
    pools: all.pools,
    buffers: all.buffers,
    sent: rates.reduce((sum, each) => sum + each, 0),
    lookups: all.stores,
    changes: all.changes,
    hitRatios: ratios,
    time: Math.max(0, ...times),
    overloaded: overloadsOf(network, open),
  };
}

/** The factor above their bottleneck from which the plan counts only the requests that waiting users can send. */
const FAR_BEYOND_CAPACITY = 10;

/** The requests per second that fill the first station of a fixed size which rejects none. `one` are the visits of one request a second. */
function bottleneckRate({ stations, scalers = [] }: Network, one: VisitRates): number {
  const rates = stations.map(({ replicas, servers, capacity, queueTimeout, codel }, index) => {
    const work = one.stations[index]?.work ?? 0;
    const holdsBack = capacity === null && !queueTimeout && !codel && !scalers.some(({ station }) => station === index);
    // Work that exceeds the time of the request runs in the background, and does not slow the users.
    return holdsBack && work > 0 && work <= one.time ? (replicas * servers) / work : Infinity;
  });
  return Math.min(...rates);
}

/** Stations and pools whose queues grow without limit. A limited queue rejects requests instead. */
function overloadsOf(network: Network, load: VisitRates): PlannedLoad['overloaded'] {
  const { stations, pools } = load;
  const cancelling = cancellingQueues(network);
  const atStations = network.stations.flatMap(({ owner, role, servers, capacity, slowdown, queueTimeout }, index) => {
    if (queueTimeout !== undefined || cancelling.stations.has(index)) return [];
    const work = stations[index]?.work ?? 0;
    const most = steadyReplicas(network, index, load) * (slowdown ? peakCapacity(slowdown, servers) : servers);
    return capacity === null ? [{ name: role ? `${owner} (${role})` : owner, ratio: work / most, owner }] : [];
  });
  const atPools = (network.pools ?? []).flatMap((pool, index) => {
    if (pool.queueTimeout !== undefined || cancelling.pools.has(index)) return [];
    const size = poolSizeAt(pool, (station) => steadyReplicas(network, station, load));
    return pool.waiting === null ? [{ name: poolTitle(pool), ratio: (pools[index]?.work ?? 0) / size }] : [];
  });
  return [...atStations, ...atPools].filter(({ ratio }) => ratio >= 1);
}

/**
 * Relaxation times in seconds by station: 1 / (cμ(1 − √ρ)²) of M/M/c (Cohen, The Single Server Queue, 1982, III.7), longer for variable
 * service times. 0 without load or without a steady state.
 */
function relaxationTimes(network: Network, load: PlannedLoad): readonly number[] {
  return load.stations.map((demand, index) => {
    const { ratio, service, servers } = stationLoad(network, load, index);
    if (!(ratio < 0.9999) || demand.rate === 0) return 0;
    const variation = Number.isFinite(demand.square) ? demand.square / (demand.rate * service ** 2 || 1) : 10;
    const time = ((service / servers) * Math.max(1, variation / 2)) / (1 - Math.sqrt(ratio)) ** 2;
    return Number.isFinite(time) ? time : 0;
  });
}

/** Utilisation of a station (1 at its capacity), its mean service time in seconds, and the number of servers that share a queue. */
function stationLoad(network: Network, load: PlannedLoad, index: number): { ratio: number; service: number; servers: number } {
  const station = network.stations[index];
  const demand = load.stations[index];
  if (!station || !demand || demand.rate === 0) return { ratio: 0, service: 0, servers: 1 };
  const replicas = steadyReplicas(network, index, load);
  return {
    ratio: demand.work / (replicas * station.servers),
    service: demand.work / demand.rate,
    servers: station.queueing === 'central' ? replicas * station.servers : station.servers,
  };
}

/**
 * Policies that balance the replicas, so that these have the relaxation time of a single queue (Foschini & Salz, "A basic dynamic routing
 * problem and diffusion", 1978).
 */
const BALANCING_POLICIES: ReadonlySet<string> = new Set(['least_connections', 'least_response_time', 'power_of_two']);

/**
 * Relaxation time that a confidence interval is based on, at most that of `relaxationTimes`. A queue with a capacity of K in total, or with
 * K users who wait for their answers, relaxes at the rate cμ(1 − √ρ)² + 2cμ√ρ(1 − cos(π / (K + 1))) (M/M/1/K: Takács, Introduction to the
 * Theory of Queues, 1962, section 1.2).
 */
function intervalRelaxation(network: Network, experiment: NetworkExperiment, load: PlannedLoad, index: number, time: number): number {
  const station = network.stations[index];
  if (time === 0 || !station) return 0;
  const { ratio, service, servers } = stationLoad(network, load, index);
  const isBalanced =
    station.queueing === 'per_replica' && network.routers.some((each) => each.station === index && BALANCING_POLICIES.has(each.policy));
  const open = isBalanced ? time / Math.max(1, steadyReplicas(network, index, load)) : time;
  const users = network.sources.reduce(
    (sum, source, at) => sum + (source.load.type === 'closed' ? source.load.count * (experiment.load[at] ?? 1) : Infinity),
    0,
  );
  const room = Math.min(users, station.capacity === null ? Infinity : station.capacity + servers);
  if (room === Infinity) return open;
  return 1 / (1 / open + (2 * Math.sqrt(ratio) * (1 - Math.cos(Math.PI / (room + 1))) * servers) / service);
}

/** Four relaxation times of the slowest station, and at least a few durations of a request. */
function settlingTime(network: Network, load: PlannedLoad, relaxation: readonly number[]): number {
  const thinking = network.sources.map(({ load: each }) =>
    each.type === 'closed' ? distributionMean(each.think) * (1 + squaredVariation(each.think)) : 0,
  );
  // A token bucket starts at the mean of the planned load, and adapts to the real one within the time that it takes to fill.
  const buckets = network.limiters.map(({ rate, burst }) => (rate > 0 ? burst / rate / 4 : 0));
  // Each buffer has sent its first batch after one cycle.
  const cycles = (network.buffers ?? []).map(
    (buffer, index) => bufferCountOf(network, buffer, load) / (load.buffers[index]?.batches ?? 0) / 4,
  );
  return 4 * Math.max(0, load.time, ...cycles.filter(Number.isFinite), ...buckets, ...relaxation, ...thinking.filter(Number.isFinite));
}

/** Duration that shows all events of the scenario and the time after them. */
function scenarioDuration(network: Network, experiment: NetworkExperiment): number {
  const ends = experiment.disruptions.map(({ at, duration }) => at + (duration ?? 60));
  for (const { at, end } of experiment.dataFaults ?? []) ends.push(end < Infinity ? end : at + 60);
  const shapes = network.sources.map(({ load }) => {
    if (load.type === 'closed') return 0;
    const { shape } = load;
    if (isDailyShape(shape)) return DAY_SECONDS;
    if (shape.type === 'ramp') return shape.over * 1.5;
    if (shape.type === 'spike') return shape.at + shape.lasts * 2;
    return shape.type === 'steps' ? shape.every * shape.factors.length : 0;
  });
  const last = Math.max(0, ...ends);
  const length = Math.max(60, last > 0 ? last * 1.25 + 30 : 0, ...shapes);
  const windows = (experiment.windows ?? []).map(({ from, seconds }) => from + seconds + longestTracePeriod(network, experiment, seconds));
  return Math.max(length, ...windows, ...(experiment.periods ?? []).map((period) => (period === 'peak' ? 0 : periodEnd(period, length))));
}

/** Rounds to two significant digits, so that a small change of the design does not change the length of the run. */
function roundToTwoDigits(value: number): number {
  return Number(value.toPrecision(1)) >= 1e9 ? 1e9 : Number(value.toPrecision(2));
}
