// Arrivals vary differently over short and long times. A queue reacts to their index of dispersion (variance / mean of their number) over the
// time that it needs to empty (Whitt & You, "A robust queueing network analyzer based on indices of dispersion", 2022). The curves here are
// simpler than theirs, and their coefficients were fitted to simulations of random designs.

/**
 * Deviation of a stream from Poisson arrivals. Both deviations are those of the index of dispersion for each request per second, so that a
 * random selection from the stream has the same pattern.
 */
export interface Pattern {
  /** The source, and its requests per second. */
  readonly source: number;
  readonly sourceRate: number;
  /** Deviation of the source. Random times on the way hide it in intervals below `blur` seconds. */
  readonly burstiness: number;
  readonly blur: number;
  /** Deviation that busy servers have caused, most of all those of `station`. It vanishes in intervals beyond `memory` seconds. */
  readonly pacing: number;
  readonly memory: number;
  readonly station: number;
  /** Seconds by which the source or a single server with even services has separated the requests. */
  readonly gap: number;
  /** The part of that gap which no chance closes. */
  readonly sureGap: number;
  /** Number of requests that a pool lets in at once. */
  readonly limit: number;
  /** Possible error of waits from effects that the pattern lacks, such as those of a full pool. A ratio of the wait. */
  readonly doubt: number;
  /** The backlog that the requests form behind the batches of others. Null without one. */
  readonly backlog: Backlog | null;
}

/** Requests that a batch holds up, and that then leave as fast as they are served. */
export interface Backlog {
  /** Seconds for which they are held up, and batches per second. */
  readonly time: number;
  readonly rate: number;
  /** Rate at which they leave, as a multiple of their mean rate. */
  readonly peak: number;
}

/** Requests that arrive together, and the seconds over which they have spread since. */
export interface Batch {
  readonly size: number;
  readonly spread: number;
  /** Seconds between the first and the last of them that come from network delays of different lengths. 0 when absent. */
  readonly scatter?: number;
  /** Number of them that one fork sends at the same time, when the others are spread. */
  readonly forked?: number;
}

/** Requests per second with their pattern, and the number of them that each request of the source sends in a row. */
export interface Arrivals {
  readonly rate: number;
  readonly pattern: Pattern;
  readonly rounds: number;
  /** Null when requests arrive one by one. */
  readonly batch: Batch | null;
}

/** Effect of a station on the pattern of its departures. */
export interface Pacing {
  /** Ratio by which the variation of the services replaces that of the arrivals. */
  readonly strength: number;
  /** As in `Pattern`. */
  readonly deviation: number;
  readonly memory: number;
  /** Standard deviation of the service time, in seconds. */
  readonly jitter: number;
  readonly gap: number;
  readonly backlog?: Backlog;
  /** Seconds by which the ends of two batches are apart. */
  readonly batchGap?: number;
  /** Effect on the requests that go on when their whole batch is served. */
  readonly joined?: Pacing;
}

export const NO_PACING: Pacing = { strength: 0, deviation: 0, memory: 0, jitter: 0, gap: 0 };

/** Pattern of a source whose interarrival times have this squared coefficient of variation. */
export function sourcePattern(source: number, rate: number, scv: number): Pattern {
  return {
    source,
    sourceRate: rate,
    burstiness: rate > 0 ? (scv - 1) / rate : 0,
    blur: 0,
    pacing: 0,
    memory: 0,
    station: -1,
    gap: rate > 0 ? Math.max(0, 1 - scv) / rate : 0,
    sureGap: rate > 0 && scv === 0 ? 1 / rate : 0,
    limit: Infinity,
    doubt: 0,
    backlog: null,
  };
}

/** Index of dispersion of a stream over an interval in seconds. */
export function dispersionOf(stream: Arrivals, interval: number): number {
  return Math.max(0, 1 + sourceDeviation(stream, interval) + pacedDeviation(stream, interval));
}

export function sourceDeviation({ rate, pattern: { burstiness, blur } }: Arrivals, interval: number): number {
  return (rate * burstiness) / (1 + blur / interval);
}

export function pacedDeviation({ rate, pattern: { pacing, memory } }: Arrivals, interval: number): number {
  return pacing === 0 ? 0 : (rate * pacing) / (1 + interval / memory);
}

/** Seconds over which arrivals decide the length of a queue. */
export function timeScale(service: number, servers: number, utilisation: number): number {
  const busy = Math.min(0.99, utilisation);
  return service * (1 + busy / (servers * (1 - busy) ** 2));
}

/** Pacing by a station with a rate of departures, a mean and squared coefficient of variation of the service time, and servers in each queue. */
export function pacingOf(rate: number, service: number, scv: number, servers: number, queues: number, utilisation: number): Pacing {
  const variation = Math.min(10, scv);
  const busy = Math.min(1, utilisation);
  const strength = busy ** (2 * servers ** 0.2);
  // A long service holds up the departures only when there are few other servers.
  const deviation = variation < 1 ? variation - 1 : (variation - 1) / servers;
  return {
    strength,
    deviation: rate > 0 ? (strength * deviation) / rate : 0,
    memory: 2 * timeScale(service, servers, busy),
    jitter: variation < 1e-9 ? 0 : service * Math.sqrt(Math.min(1, variation)),
    gap: servers * queues === 1 ? service * Math.max(0, 1 - variation) : 0,
  };
}

/** Standard deviations by which two services can differ. Longer ones are rare. */
const SPREAD = 5;

/** Pattern of the requests that leave a station. */
export function paced(before: Pattern, station: number, { strength, deviation, memory, jitter, gap }: Pacing, meanWait: number): Pattern {
  if (memory === 0 || (before.burstiness === 0 && before.pacing === 0 && deviation === 0)) return before;
  const hidden = 1.5 * strength * memory + jitter / 3;
  const left =
    before.pacing === 0
      ? 0
      : (before.pacing * (1 - strength * (deviation * before.pacing > 0 ? 1 : memory / (memory + before.memory)))) /
        (1 + (1.5 * jitter) / before.memory);
  const own = Math.abs(deviation) / (Math.abs(deviation) + Math.abs(left) || 1);
  return {
    source: before.source,
    sourceRate: before.sourceRate,
    burstiness: before.burstiness,
    blur: before.blur + hidden,
    pacing: left + deviation,
    memory: own * memory + (1 - own) * before.memory,
    station: own > 0.5 ? station : before.station,
    gap: before.gap > gap ? Math.max(gap, before.gap ** 2 / (before.gap + jitter)) : gap,
    sureGap: Math.max(jitter === 0 ? gap : 0, before.sureGap && before.sureGap - SPREAD * (jitter + Math.sqrt(meanWait * memory))),
    limit: before.limit,
    doubt: before.doubt,
    backlog: before.backlog,
  };
}

/** Pattern of requests whose parallel calls have been served as a batch. */
export function afterBatch(before: Pattern, { batchGap = 0 }: Pacing): Pattern {
  return batchGap > before.gap ? { ...before, gap: batchGap } : before;
}

/** Pattern of single requests that have waited behind batches. A station that cannot keep up with an earlier backlog lowers its peak. */
export function behindBatches(before: Pattern, { backlog }: Pacing, overflow: { readonly peak: number } | null): Pattern {
  const earlier = before.backlog && overflow ? { ...before.backlog, peak: Math.min(before.backlog.peak, overflow.peak) } : before.backlog;
  if (!backlog) return earlier === before.backlog ? before : { ...before, backlog: earlier };
  return {
    ...before,
    backlog: earlier && earlier.time > backlog.time ? earlier : backlog,
    burstiness: before.burstiness + backlog.rate * backlog.time ** 2,
    blur: Math.max(backlog.time / 2, before.burstiness === 0 ? 0 : before.blur),
  };
}
