import type { Station } from '../../network/index.js';
import { pacedDeviation, sourceDeviation, timeScale, type Arrivals } from './dispersion.js';
import { overflowOf } from './overflow.js';
import { serviceVariation, type Offered } from './offered-load.js';

/** Possible error of an estimated effect of the arrivals on a wait, as a ratio of that effect. */
const ESTIMATE_ERROR = 0.7;
/** Ratio of a wait that no result shows. */
const NEGLIGIBLE = 2e-3;

/**
 * Computes the variation of all arrivals of a station. Deviations from Poisson arrivals with the same cause add up, and those with different
 * causes are averaged. With n visits of each request, a queue holds (n + 1) / 2 services for each request in it, which divides their effect.
 */
export function superpose(offered: Offered, { replicas, servers, queueing, capacity }: Station): void {
  const { rate: total, work, services } = offered;
  if (!(work > 0 && work < Infinity) || replicas * servers === 0) return;
  const queues = queueing === 'central' ? 1 : replicas;
  const each = (replicas * servers) / queues;
  const utilisation = work / (replicas * servers);
  // A limited queue forgets its past within a few times its length.
  const interval = Math.min(
    timeScale(work / total, each, utilisation),
    (work / total) * (1 + (1 + (capacity ?? Infinity)) ** 2 / each / 2),
  );
  offered.overflow = offered.backlog && overflowOf(offered, offered.backlog, replicas * servers);
  const bySource = ratesBy('source', offered);
  const byStation = ratesBy('station', offered);
  let deviation = 0;
  let estimated = 0;
  let doubt = 0;
  let visits = 0;
  let relief = 0;
  for (const { stream, isBatched } of services) {
    const { rate, pattern, rounds, batch } = stream;
    const related = bySource?.get(pattern.source) ?? total;
    // An overflow has the waits that the backlog causes.
    const held = offered.overflow && pattern.backlog ? pattern.backlog.rate * pattern.backlog.time ** 2 : 0;
    const seen = related * (sourceDeviation(stream, interval) - (rate * held) / (1 + pattern.blur / interval));
    const paced = (byStation?.get(pattern.station) ?? total) * pacedDeviation(stream, interval);
    const clumped = batch && !isBatched ? (rate * (batch.size - 1)) / (1 + batch.spread / (2 * interval)) : 0;
    deviation += seen + paced + clumped;
    estimated += Math.min(Math.abs(seen), Math.abs(related * rate * pattern.burstiness - seen)) + Math.abs(paced) + clumped;
    doubt += rate * pattern.doubt;
    const returns = Math.max(1 + (rounds - 1) / queues, related / pattern.sourceRate / queues / (batch?.size ?? 1));
    visits += rate * returns;
    if ((batch && offered.isPeriodic) || utilisation >= 1) continue;
    const spaced =
      pattern.gap > 0 && (!batch || isBatched) && !offered.renewal
        ? related * spacingRelief(stream, offered, each, utilisation, Math.max(rounds, returns))
        : 0;
    // A request of a pool finds only the others of that pool, and the longest queues do not occur.
    const limited =
      pattern.limit < Infinity
        ? rate * (1 - (1 - 1 / pattern.limit) * (1 - utilisation ** Math.max(0, pattern.limit - each / (batch?.size ?? 1))))
        : 0;
    relief += (rate * Math.max(spaced, limited)) / total;
  }
  const weight = 2 / (visits + total);
  // Requests that return meet each other, however evenly they came. Only those that come directly from their source keep all their gaps.
  const evenest = offered.renewal || queues > 1 ? 0.4 : 0.28;
  offered.deviation = visible(
    offered.batchAhead > 0 ? weight * deviation : Math.max(weight * deviation, -queues * (0.6 + (evenest * total) / visits)),
  );
  offered.visits = visits / total;
  // Delays on the way close some of the gaps.
  offered.relief = neverWaits(offered, each) ? 1 : visible(Math.min(0.9, relief / total));
  const variation = Math.max(0.5, offered.deviation / queues + 1 + serviceVariation(offered) + (2 * offered.batchAhead) / total);
  const estimateDoubt = estimated === 0 ? 0 : (ESTIMATE_ERROR * weight * estimated * each ** 0.3) / queues / variation;
  offered.doubt = visible(doubt / total + estimateDoubt + (offered.relief < 1 ? offered.relief * ESTIMATE_ERROR : 0));
}

/** Returns true when a server is free again before the next request can arrive. */
function neverWaits({ services }: Offered, servers: number): boolean {
  const only = services[0];
  if (!only || services.length > 1 || only.stream.pattern.sureGap === 0) return false;
  const { time, stream } = only;
  const longest = time.type === 'constant' ? time.value : time.type === 'uniform' ? time.max : Infinity;
  return !stream.batch && stream.rounds === 1 && stream.rate <= stream.pattern.sourceRate && longest <= servers * stream.pattern.sureGap;
}

/** Drops a negligible ratio. Stations that differ only by it then share one result, and an edit does not reach those far behind it. */
function visible(ratio: number): number {
  return Math.abs(ratio) < NEGLIGIBLE ? 0 : ratio;
}

/** Requests per second by their source or pacing station. Null when all have the same. */
function ratesBy(cause: 'source' | 'station', { services }: Offered): ReadonlyMap<number, number> | null {
  if (services.length === 1) return null;
  const first = services[0]?.stream.pattern[cause];
  if (services.every(({ stream }) => stream.pattern[cause] === first)) return null;
  const rates = new Map<number, number>();
  for (const { rate, stream } of services) rates.set(stream.pattern[cause], (rates.get(stream.pattern[cause]) ?? 0) + rate);
  return rates;
}

/**
 * Ratio of the wait that a minimum gap between arrivals removes. Two servers with constant times in sequence wait as long together as the slower
 * one alone. For exponential services the ratio is that of light traffic.
 */
function spacingRelief({ pattern, batch }: Arrivals, offered: Offered, servers: number, utilisation: number, visits: number): number {
  // The requests of a batch are one long service, which varies less.
  const size = batch?.size ?? 1;
  const gap = (pattern.gap * servers * offered.rate) / offered.work / visits / size;
  const scv = Math.min(20, serviceVariation(offered)) / Math.max(1, size / servers);
  const long = gap / Math.max(1, scv);
  const light = Math.min(1, scv) * (1 - Math.exp(-long) * (1 + long)) + Math.max(0, 1 - scv) * Math.min(1, gap ** 2);
  const relief = (light * (1 - utilisation)) / (1 - utilisation * Math.min(1, long));
  if (pattern.sureGap >= pattern.gap && visits === 1 && scv < 1e-9) return relief;
  // Another gap is a mean: longer ones remove more of a small part of the waits, and shorter ones leave some in any case.
  return 0.87 * (1 - (1 - Math.min(1, relief)) ** 1.4);
}
