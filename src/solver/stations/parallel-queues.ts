import { interarrivalTime, type Accuracy, type RouterPolicy } from '../../network/index.js';
import { erlangC, finiteQueue } from './erlang.js';
import { renewalWait } from './renewal.js';
import type { Queue } from './queue.js';
import type { Wait, Waiting } from './waiting.js';

/** Policies that compare the open requests or the response times of the replicas. */
export const BALANCING_POLICIES: ReadonlySet<string> = new Set(['least_connections', 'least_response_time', 'power_of_two']);

/** The load over all replicas. Each replica has `servers` servers and its own queue. */
export interface ParallelQueues {
  readonly replicas: number;
  readonly servers: number;
  /** Requests per second, and mean service time in seconds. */
  readonly rate: number;
  readonly service: number;
  /** Squared coefficients of variation of service times and interarrival times. */
  readonly scv: number;
  readonly arrivals: number;
}

export interface ParallelWait {
  readonly wait: Wait;
  readonly meanWait: number;
  readonly accuracy: Accuracy;
  readonly tail: Accuracy;
  readonly method: string;
}

/**
 * Waiting time when a request joins the shortest queue. A request waits when all servers are busy, as with one shared queue. It waits less
 * often than there, because a waiting request does not get the first free server. Each further place in the queues is as rare as `replicas`
 * more requests. The factor on the probability was fitted to simulations of 2 to 64 replicas with 1 to 16 servers, at utilisations of 50 to
 * 95%. Mean response times are within 3% of them.
 */
export function shortestQueue(of: ParallelQueues): ParallelWait {
  const { replicas, servers, service } = of;
  const all = replicas * servers;
  const ratio = (of.rate * service) / all;
  const spare = replicas * (1 - ratio);
  const rarer = 1 + ((0.3 * ratio ** 2 * (2.8 - 1.8 / Math.sqrt(servers)) * spare) / (spare + 0.7)) * spare;
  const probability = allBusy(of) / rarer;
  // Bursts lengthen the queues only as far as they lengthen a shared one.
  const bursts = Math.max(0, of.arrivals - 1) / 2;
  const even = variability(of, Math.min(1, of.arrivals));
  const meanIfAny = (even * service) / (servers * (1 - ratio ** replicas)) + (bursts * ratio * service) / (all * (1 - ratio));
  return {
    wait: exponential(probability, meanIfAny),
    meanWait: probability * meanIfAny,
    accuracy: isMarkovian(of) ? 'fair' : 'rough',
    tail: isMarkovian(of) ? 'fair' : 'rough',
    method: `join the shortest of ${replicas} queues (M/M/c with a fitted probability of waiting)`,
  };
}

/** Probability that a request finds all servers busy, when they share one queue. */
function allBusy({ replicas, servers, rate, service, arrivals }: ParallelQueues): number {
  const bursty = arrivals > 1.05 && renewalWait(interarrivalTime({ type: 'bursty', scv: arrivals }), 1 / rate, service, replicas * servers);
  return bursty ? bursty.probability : erlangC(replicas * servers, rate * service);
}

/**
 * Waiting time when a request joins the shorter of two random queues: the fixed point of the mean field of many replicas (Mitzenmacher
 * 2001; Vvedenskaya et al. 1996). The correction for few replicas was fitted to simulations as above, with errors of up to 3%, and 5% at
 * the highest load.
 */
export function powerOfTwo(of: ParallelQueues): ParallelWait {
  const { replicas, servers, service } = of;
  // With two replicas the choice covers all queues.
  if (replicas === 2) return shortestQueue(of);
  const load = (of.rate * service) / replicas;
  const ratio = load / servers;
  const longer = meanField(load, servers);
  const few = 1 + ((0.36 * (1 + 3.4 / replicas ** 2)) / replicas) * (1 - ratio) ** -0.8;
  const stage = (variability(of, 1 + (of.arrivals - 1) * ratio) * service) / servers;
  // A request that finds servers + j − 1 requests waits for j departures.
  let mean = 0;
  const levels = longer.slice(servers).map((share, index, rest) => {
    const probability = share ** 2 - (rest[index + 1] ?? 0) ** 2;
    mean += probability * (index + 1);
    return probability;
  });
  // With several servers per replica, few replicas increase the probability that all servers are busy.
  const meanWait = servers === 1 ? mean * stage * few : mean * stage + 0.55 * servers ** 0.21 * shortestQueue(of).meanWait;
  return {
    wait: meanWait > 0 ? { type: 'stages', levels, drain: meanWait / mean } : { type: 'none' },
    meanWait,
    accuracy: isMarkovian(of) ? 'fair' : 'rough',
    tail: isMarkovian(of) ? 'fair' : 'rough',
    method: `shorter of two random queues out of ${replicas} (Mitzenmacher)`,
  };
}

/** Share of requests that are routed blindly below which the wait hardly changes. */
const NEGLIGIBLE = 0.02;

/**
 * Waiting time when the router also counts requests that a replica has served and not answered yet, `seconds` for each. These hide how long the
 * queues are. The choice approaches a random one as their number grows beyond the variance of a random queue (M/M/c). The share of blind choices
 * was fitted to simulations of 2 to 16 replicas at utilisations of 50 to 95%, with errors of up to 10% of the wait. Below that, and with other
 * service times than exponential ones, the errors are larger.
 */
export function withUnanswered(found: ParallelWait, of: ParallelQueues, seconds: number, policy: RouterPolicy): ParallelWait {
  const { replicas, servers, service } = of;
  const rate = of.rate / replicas;
  const ratio = (rate * service) / servers;
  if (!(ratio < 1) || ratio === 0) return found;
  const waits = erlangC(servers, rate * service);
  const spread = servers * ratio + (waits * ratio * (2 - ratio)) / (1 - ratio) ** 2;
  const hidden = (rate * seconds) / spread;
  const odds = (0.8 * hidden + 0.6 * Math.sqrt(hidden)) * Math.min(1, 0.1 + 1.1 * ratio);
  // A router that sees all replicas is never wrong while one of them has fewer open requests than servers.
  const crowded = policy !== 'power_of_two' ? Math.sqrt(erlangC(replicas * servers, of.rate * (service + seconds))) : 1;
  // A mean of the latest response times follows chance as much as the queues when services vary much.
  const misled = policy === 'least_response_time' ? Math.min(0.5, (0.25 * (1.25 - ratio) * Math.max(0, of.scv - 1)) / servers) : 0;
  const blind = 1 - (1 - (crowded * odds) / (1 + odds)) * (1 - misled);
  const random = (waits * variability(of, 1 + (of.arrivals - 1) / replicas, 0.7) * service) / (servers * (1 - ratio));
  const balanced = found.meanWait / Math.max(1, variability(of, of.arrivals) / variability(of, 1));
  if (blind < NEGLIGIBLE || !(random > balanced)) return found;
  const meanWait = found.meanWait + blind * (random - balanced);
  const before = found.wait.type === 'exponential' ? found.wait.probability : Math.min(waits, found.meanWait / service);
  return {
    wait: exponential(before + blind * (waits - before), meanWait / (before + blind * (waits - before))),
    meanWait,
    accuracy: 'rough',
    tail: 'rough',
    method: `${found.method}, with requests that wait for calls`,
  };
}

/** Narrows the waits behind even services. Most are the rest of one service, and only long queues make them exponential. */
export function withEvenServices(found: ParallelWait, { scv, service, servers }: ParallelQueues): ParallelWait {
  const { wait, meanWait } = found;
  if (scv > 0.9 || (wait.type !== 'exponential' && wait.type !== 'stages')) return found;
  const probability = wait.type === 'stages' ? wait.levels.reduce((sum, level) => sum + level, 0) : wait.probability;
  const mean = meanWait / probability;
  // The first of several servers to end has a nearly exponential rest.
  const rest = 1 - (2 * (1 - scv)) / 3 / Math.sqrt(servers);
  const single = Math.min(1, (service * (1 + scv)) / 2 / servers / mean);
  const long = wait.type === 'stages' ? rest : 1;
  return { ...found, wait: { type: 'exponential', probability, mean, scv: single * rest + (1 - single) * long } };
}

/**
 * Ratios of replicas with at least 0, 1, 2, … requests, from λ s(i−1)² = Σ min(j, c) (s(j) − s(j+1)) over j ≥ i. Found by bisection on the
 * ratio of full replicas.
 */
function meanField(load: number, servers: number): number[] {
  const upTo = (full: number): number[] => {
    const shares = [full];
    // Sum of the ratios above this level, up to the full replicas.
    let above = 0;
    for (let level = servers; level >= 1; level--) {
      const share = shares[0] ?? 0;
      shares.unshift(Math.sqrt((level * share + above) / load));
      above += share;
    }
    return shares;
  };
  let low = 0;
  let high = 1;
  for (let step = 0; step < 60; step++) {
    const middle = (low + high) / 2;
    if ((upTo(middle)[0] ?? 0) < 1) low = middle;
    else high = middle;
  }
  const shares = upTo((low + high) / 2);
  for (let share = shares[servers] ?? 0; shares.length < servers + 200 && share > 1e-12;) {
    share = (load * share ** 2) / servers;
    shares.push(share);
  }
  return shares;
}

function exponential(probability: number, mean: number): Wait {
  return probability > 1e-12 && mean > 0 ? { type: 'exponential', probability, mean } : { type: 'none' };
}

/**
 * Factor on waits when service or interarrival times are not exponential (Allen & Cunneen). A balancer avoids the replica with a long service,
 * so a variation above 1 counts less. Its power was fitted to simulations of 3 and 12 replicas with 1 to 4 servers.
 */
function variability({ scv, servers }: ParallelQueues, arrivals: number, power = 0.85): number {
  if (!Number.isFinite(scv)) return Infinity;
  return (arrivals + (scv > 1 ? 2 * ((1 + scv) / 2) ** (power / servers ** 0.25) - 1 : scv)) / 2;
}

function isMarkovian({ scv, arrivals }: ParallelQueues): boolean {
  return Math.abs(scv - 1) < 0.05 && Math.abs(arrivals - 1) < 0.05;
}

/**
 * Replicas with limited queues behind a balancer that chooses the shortest one. All queues then fill together, so the loss is that of one queue
 * with the places of all replicas. An accepted request waits for the requests in its own queue, which has one `replicas`th of the waiting
 * requests.
 */
export function withBalancedCapacity(of: Queue, replicas: number, places: number): Waiting {
  const ratio = (of.rate * of.service) / of.servers;
  const together = finiteQueue(of.rate, of.service, of.servers, replicas * places);
  const decay = ratio ** replicas;
  const drain = (of.service * replicas) / of.servers;
  // Sums over the lengths of the own queue: of their probabilities, and of these with the number of services until the request starts.
  let probability = 0;
  let stages = 0;
  for (let ahead = 0, weight = 1; ahead < places; ahead++, weight *= decay) {
    probability += weight;
    stages += (ahead + 1) * weight;
  }
  const accepted = 1 - together.loss;
  // The accepted requests that find no free server.
  const full = probability > 0 ? (together.waitProbability * accepted) / probability : 0;
  const meanWait = accepted > 0 ? ((full * stages) / accepted) * drain : 0;
  return {
    loss: together.loss,
    wait: meanWait > 0 ? { type: 'finite', full, loss: together.loss, ratio: decay, drain, places } : { type: 'none' },
    meanWait,
    queueLength: of.rate * accepted * meanWait,
    accuracy: 'rough',
    tail: 'rough',
    method: `M/M/c/K over ${replicas} balanced queues`,
  };
}
