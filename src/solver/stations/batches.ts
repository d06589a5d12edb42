import { erlangC } from './erlang.js';
import type { BatchWaits, Offered, Waits } from './offered-load.js';
import type { Queue } from './queue.js';
import type { Wait, Waiting } from './waiting.js';

/** Largest number of requests inside that is considered, and ratio of the probability that is ignored beyond. */
const MAX_INSIDE = 200_000;
const NEGLIGIBLE = 1e-9;
/** Probabilities are scaled down above this value, because they are relative to that of an empty station. */
const LARGE = 1e200;

/** Sums over the states that a request finds: the probability of waiting, and the sums of the services ahead of it and of their squares. */
class Ahead {
  private any = 0;
  private sum = 0;
  private squares = 0;
  private lost = 0;
  private total = 0;

  constructor(
    private readonly servers: number,
    private readonly limit: number,
    /** Squared coefficient of variation of the time between two departures. */
    private readonly scv: number,
  ) {}

  /** Adds the probability of finding this number of requests. */
  add(inside: number, probability: number): void {
    this.total += probability;
    if (inside >= this.limit) this.lost += probability;
    else if (inside >= this.servers) {
      const stages = inside - this.servers + 1;
      this.any += probability;
      this.sum += probability * stages;
      this.squares += probability * stages * (stages + this.scv);
    }
  }

  scale(factor: number): void {
    this.any *= factor;
    this.sum *= factor;
    this.squares *= factor;
    this.lost *= factor;
    this.total *= factor;
  }

  /** Probability of waiting. */
  get probability(): number {
    return this.any / this.total;
  }

  get loss(): number {
    return this.lost / this.total;
  }

  /** The wait of accepted requests, when each service ahead takes `drain` seconds and something else changes the mean by `more`. */
  waits(drain: number, more = 0): Waits {
    const accepted = this.total - this.lost;
    const probability = accepted > 0 ? this.any / accepted : 0;
    if (probability < 1e-12) return { wait: { type: 'none' }, meanWait: 0, loss: this.loss };
    const plain = (this.sum / this.any) * drain;
    // A limited queue cannot grow much beyond its length with random arrivals.
    const most = this.limit < Infinity ? (plain + (this.limit - this.servers) * drain) / 2 : Infinity;
    const mean = Math.max(1e-3 * plain, Math.min(most, plain + more / probability));
    const scv = Math.max(0.05, ((this.squares / this.any) * drain ** 2) / plain ** 2 - 1);
    const wait: Wait = { type: 'exponential', probability, mean, scv };
    return { wait, meanWait: probability * mean, loss: this.loss };
  }
}

/** Calls of a fork at one queue above which their states are too many to be counted. */
const MAX_FORK = 1000;

/** Requests of a batch for each server, above which its services take their mean time together. */
const LARGE_BURST = 10;

/**
 * Waits around bursts that are so large that the queue rises and falls evenly (the fluid limit). A request of the burst waits for any part of
 * the time in which the burst is served, and so does another request that arrives until the queue is empty again. Null when random bursts overlap,
 * or when waits between them matter as well.
 */
function solveBurst(
  of: Queue,
  batchRate: number,
  size: number,
  users: number,
  isPeriodic: boolean,
): ReturnType<typeof solveBatches> | null {
  const { rate, servers, service } = of;
  const singles = Math.max(0, rate - batchRate);
  const others = (singles * service) / servers;
  const max = (size * service) / servers;
  const busy = (max * batchRate) / size / (1 - others);
  const between = (erlangC(servers, singles * service) * service) / (servers * (1 - others));
  // Users who wait for their answers send at most one request each during a burst.
  const few = singles > 0 && others < 1 ? (users * batchRate) / size / singles : Infinity;
  const isMixed = few === Infinity && (busy >= 0.9 || between > 0.1 * busy * max);
  if (others >= 1 || (isMixed && !(isPeriodic && busy < 1))) return null;
  const waitsWith = (probability: number): Waits => ({ wait: { type: 'uniform', probability, max }, meanWait: (probability * max) / 2 });
  const isRough = few < Infinity || isMixed;
  const byRequest = {
    single: isRough ? behindBurst(Math.min(1, few, busy), max * Math.max(1, 2 - few / busy), between, others) : waitsWith(busy),
    batched: isMixed ? behindBurst(1, max, between, others) : waitsWith(1),
    last: { wait: waitsWith(1).wait, meanWait: max },
    servers,
  };
  const meanWait = (singles * byRequest.single.meanWait + batchRate * byRequest.batched.meanWait) / rate;
  const waiting: Waiting = {
    loss: 0,
    wait: singles > batchRate ? byRequest.single.wait : byRequest.batched.wait,
    meanWait,
    queueLength: rate * meanWait,
    accuracy: isRough ? 'rough' : 'fair',
    tail: isRough ? 'rough' : 'fair',
    method: 'bursts (fluid limit)',
  };
  return { waiting, byRequest };
}

/** Wait for a burst with a probability, and for the other requests with their mean wait and their utilisation. */
function behindBurst(probability: number, max: number, meanWait: number, utilisation: number): Waits {
  const wait: Wait = meanWait > 0 ? { type: 'exponential', probability: utilisation, mean: meanWait / utilisation } : { type: 'none' };
  return { wait: { type: 'uniform', probability, max, rest: { wait, meanWait } }, meanWait: (probability * max) / 2 + meanWait };
}

/**
 * Queue in which a part of the requests arrives in batches: M[X]/M/c, also with limited places. The probabilities follow from the balance
 * between each number of requests inside and the next one (Bolch et al. 2006, section 6.8). For other services the wait of the first request
 * of a batch is that of M[X]/G/1, which is proportional to b + c², with b as the mean batch that a request is in.
 */
export function solveBatches(
  of: Queue,
  batchRate: number,
  size: number,
  {
    deviation,
    relief,
    isPeriodic,
    users,
    visits,
    scatter,
  }: Pick<Offered, 'deviation' | 'relief' | 'isPeriodic' | 'users' | 'visits' | 'scatter'>,
): { readonly waiting: Waiting; readonly byRequest: BatchWaits } {
  const { rate, servers, service } = of;
  const batch = Math.max(2, Math.round(size));
  const burst =
    of.places === null && size >= LARGE_BURST * servers && (isPeriodic || size > MAX_FORK)
      ? solveBurst(of, batchRate, size, isPeriodic ? users : Infinity, isPeriodic)
      : null;
  if (burst) return burst;
  const { single, batched, last } = statesFound(of, batchRate, batch);
  const drain = service / servers;
  const usual = 1 + ((size - 1) * batchRate) / rate;
  const scv = Number.isFinite(of.scv) ? of.scv : 20;
  const alone = single.waits(drain);
  // Variations of the services, the times between batches and pools change the wait of the first request only.
  const variation = Math.max(0, usual + deviation) + scv;
  // Requests that return take turns as with processor sharing, where the size of their work has no effect.
  const turns = isPeriodic || variation < 2 ? 1 : 1 + ((visits - 1) * Math.min(1, (rate * service) / servers)) / 2;
  const factor = ((1 - relief) * (2 + (variation - 2) / turns)) / (2 + ((batch - 1) * batchRate) / rate);
  const more = alone.meanWait * (factor - 1);
  const statesOf = (queue: Queue): ReturnType<typeof statesFound> =>
    (isPeriodic ? null : statesOfEvenBatches(queue, batchRate, batch, factor)) ??
    (queue === of ? { single, batched, last } : statesFound(queue, batchRate, batch));
  const lost = lossesOf(of, isPeriodic ? 0 : departuresWithin(of, batch, scatter), statesOf);
  const share = batchRate / rate;
  // Batches at regular intervals rarely meet each other.
  const own = isPeriodic && of.places === null ? (alone.meanWait + more) * ((usual - 1) / (usual + Math.max(0, deviation) + scv)) : 0;
  const busy = Math.min(1, (rate * service) / servers);
  const overlap = (share * busy) / (1 - (1 - share) * busy || 1);
  const first = more - own * (1 - overlap ** 3);
  // The states are those of a whole number of requests. The rest of a request delays the later ones that wait.
  const rest = (found: Ahead, part: number): number => part * (size - batch) * drain * found.probability;
  const byRequest = {
    single: { ...single.waits(drain, more - own * overlap), loss: lost.single },
    batched: { ...batched.waits(drain, first + rest(batched, batch / (2 * (batch - 1)))), loss: lost.batched },
    last: { ...last.waits(drain, first + rest(last, 1)), loss: lost.last },
    servers,
    ...(isPeriodic || of.places !== null ? {} : { size }),
  };
  const loss = of.places === null ? 0 : (1 - share) * lost.single + share * lost.batched;
  const meanWait = (1 - share) * byRequest.single.meanWait + share * byRequest.batched.meanWait;
  const isMarkovian =
    !isPeriodic && relief < 0.1 && Math.abs(scv - 1) < 0.3 && Math.abs(deviation) < 0.2 * usual && Math.abs(batch - size) < 0.05 * size;
  const waiting: Waiting = {
    loss,
    wait: share > 0.5 ? byRequest.batched.wait : byRequest.single.wait,
    meanWait,
    queueLength: rate * (1 - loss) * meanWait,
    accuracy: isMarkovian ? 'fair' : 'rough',
    tail: isMarkovian && batch <= 2 * servers + 8 ? 'fair' : 'rough',
    method: `M[X]/M/${servers === 1 ? '1' : 'c'}${of.places === null ? '' : '/K'}`,
  };
  return { waiting, byRequest };
}

/** The states that requests find in M[X]/M/c: alone, anywhere in a batch, and as its last one. */
function statesFound(of: Queue, batchRate: number, batch: number): Readonly<Record<'single' | 'batched' | 'last', Ahead>> {
  const { rate, servers, service } = of;
  const limit = servers + (of.places ?? Infinity);
  const singles = Math.max(0, rate - batchRate);
  const batches = batchRate / batch;
  // The rest of the present service varies, also when the services are constant.
  const variation = of.scv < 1 ? 0.3 + 0.7 * of.scv : 1 + (Math.min(10, of.scv) - 1) / servers;
  const single = new Ahead(servers, limit, variation);
  const batched = new Ahead(servers, limit, variation);
  const last = new Ahead(servers, limit, variation);
  /** Probabilities of the last states, as a ring, and their sum. */
  const recent = new Float64Array(batch);
  let within = 0;
  let total = 0;
  let now = 1;
  let isFull = false;
  for (let inside = 0; inside <= Math.min(limit, MAX_INSIDE); inside++) {
    isFull = inside === limit;
    total += now;
    within += now - (recent[inside % batch] ?? 0);
    recent[inside % batch] = now;
    single.add(inside, now);
    last.add(inside + batch - 1, now);
    batched.add(inside, within / batch);
    if (inside > servers + batch && within < NEGLIGIBLE * total) break;
    now = ((singles * now + batches * Math.max(now, within)) * service) / Math.min(inside + 1, servers);
    if (now > LARGE) {
      for (const sums of [single, batched, last]) sums.scale(1 / LARGE);
      for (let at = 0; at < batch; at++) recent[at] = (recent[at] ?? 0) / LARGE;
      now /= LARGE;
      within /= LARGE;
      total /= LARGE;
    }
  }
  // The later requests of a batch that finds the queue nearly full are rejected as well.
  for (let beyond = 1; beyond < batch && isFull; beyond++) {
    within -= recent[(limit + beyond) % batch] ?? 0;
    batched.add(limit + beyond, Math.max(0, within) / batch);
  }
  return { single, batched, last };
}

/** Mean number of services that end while the requests of a batch arrive within some seconds. Even services that have just begun do not end. */
function departuresWithin({ rate, service, servers, scv, places }: Queue, batch: number, seconds: number): number {
  if (places === null) return 0;
  const before = Math.min(servers, rate * service);
  const begun = Math.min(servers - before, batch / 2) * Math.min(1.5, Math.max(scv, (seconds / service) ** 2));
  return Math.min(batch / 2, ((before + begun) * seconds) / service);
}

/** Probability of further departures that is ignored, and the largest number that is considered. */
const RARE_DEPARTURES = 0.02;
const MAX_DEPARTURES = 8;

/** Ratios of rejected requests. Each of a Poisson number of departures frees one more place for the later requests of a batch. */
function lossesOf(
  of: Queue,
  departures: number,
  statesOf: (queue: Queue) => ReturnType<typeof statesFound>,
): Readonly<Record<'single' | 'batched' | 'last', number>> {
  const losses = { single: 0, batched: 0, last: 0 };
  for (let free = 0, weight = Math.exp(-departures), left = 1; left > 0; free++) {
    const { single, batched, last } = statesOf(free === 0 ? of : { ...of, places: (of.places ?? 0) + free });
    const part = left - weight < RARE_DEPARTURES || free === MAX_DEPARTURES ? left : weight;
    if (free === 0) losses.single = single.loss;
    losses.batched += part * batched.loss;
    losses.last += part * last.loss;
    left -= part;
    weight *= departures / (free + 1);
  }
  return losses;
}

/** Utilisation above which rejections come from the load, however evenly it arrives. */
const MAX_EVEN_LOAD = 0.9;
/** Factor on the waits above which batches count as random, and its power for the peaks that fill a queue. */
const NEARLY_RANDOM = 0.95;
const PEAK_POWER = 0.7;

/**
 * The states that batches find in a limited queue when they arrive so evenly that their waits change by a factor. They are those of random
 * arrivals at the load that gives these waits, as in GI/M/1. Null when the factor changes nothing.
 */
function statesOfEvenBatches(of: Queue, batchRate: number, batch: number, factor: number): ReturnType<typeof statesFound> | null {
  const load = (of.rate * of.service) / of.servers;
  if (of.places === null || factor > NEARLY_RANDOM || load > MAX_EVEN_LOAD) return null;
  const peaks = Math.max(0.05, factor) ** PEAK_POWER;
  const seen = peaks / (1 - load + peaks * load);
  const scale = seen ** (1 / Math.sqrt(Math.max(1, of.servers / batch)));
  return statesFound({ ...of, rate: of.rate * scale }, batchRate * scale, batch);
}

/** Waits of requests that arrive in a batch with a probability, and alone otherwise. */
export function partlyBatched(waits: BatchWaits, probability: number): BatchWaits {
  if (probability >= 1 - 1e-9) return waits;
  const { single, batched, last, size } = waits;
  const mixed = (other: Waits): Waits => {
    const meanWait = (1 - probability) * single.meanWait + probability * other.meanWait;
    const loss = (1 - probability) * (single.loss ?? 0) + probability * (other.loss ?? 0);
    if (other.wait.type !== 'exponential') return other;
    const waits =
      (1 - probability) * (single.wait.type === 'exponential' ? single.wait.probability : 0) + probability * other.wait.probability;
    return { wait: { ...other.wait, probability: waits, mean: meanWait / waits }, meanWait, loss };
  };
  return { ...waits, batched: mixed(batched), last: mixed(last), ...(size === undefined ? {} : { size: 1 + probability * (size - 1) }) };
}

/** The waits of batches whose first request waits for other seconds. The requests of a batch wait for each other as before. */
export function withFirstWait(waits: BatchWaits, seconds: number): BatchWaits {
  const { single, batched, last } = waits;
  const changed = (found: Waits): Waits => {
    const meanWait = Math.max(0, found.meanWait - single.meanWait + seconds);
    if (found.wait.type !== 'exponential' || meanWait === 0) return { ...found, wait: { type: 'none' }, meanWait: 0 };
    return { ...found, wait: { ...found.wait, mean: meanWait / found.wait.probability }, meanWait };
  };
  return { ...waits, single: changed(single), batched: changed(batched), last: changed(last) };
}
