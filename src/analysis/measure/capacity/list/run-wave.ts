// Follows the requests of one run of a schedule through its flows, and finds their peak at each part of the queueing network. A mean over
// the run would hide that peak: 150 parallel calls need 150 instances, however short they are.
//
// A wave is some executions of a step that arrive within a span of time. Servers and pools that are too narrow for it widen the span, and so
// does the spread of each time. A call that outlasts its timeout is repeated while its first attempt still runs. A function without
// provisioned instances starts cold, because no instance is free before the first cold start has ended.
import {
  consumersAt,
  distributionMean,
  distributionVariance,
  handlingTime,
  heldPartOf,
  mapChildSteps,
  poolSizeAt,
  type DurationDistribution,
  type LimitedPart,
  type Network,
  type ProgramCall,
  type ProgramStep,
} from '../../../../queueing/network/index.js';

export interface Wave {
  /** The executions. */
  readonly count: number;
  /** Seconds from the first to the last of them. */
  readonly span: number;
  /** The most that can be in progress at once. */
  readonly width: number;
  /** True behind a pool or consumers that admit only a part of the wave. */
  readonly isPaced: boolean;
  /** True when the count includes retries after timeouts. */
  readonly isRetried: boolean;
}

/** The load of a wave on one part. */
export interface WaveVisit extends Wave {
  /** Seconds of servers or places that all executions take. */
  readonly work: number;
  /** The most executions that want a server or a place at once. */
  readonly peak: number;
  /** At a rate limit: the part of the `span` that stands for its full bucket. */
  readonly bucket?: number;
}

/** The visits by `keyOfPart` and `keyOfOwner`. */
export type WaveVisits = ReadonlyMap<string, WaveVisit>;

export function keyOfPart(part: { readonly primitive: string; readonly index: number; readonly group?: number }): string {
  return `${part.primitive} ${part.index} ${part.group ?? ''}`;
}

/** The key of the calls to a component. */
export function keyOfOwner(id: string): string {
  return `calls ${id}`;
}

interface Walk {
  readonly network: Network;
  readonly hitRatio: (store: number) => number;
  /** The replicas of a station that autoscaling can reach. */
  readonly replicas: (station: number) => number;
}

/** The visits of a step, and the wave that leaves it. */
interface Passage {
  readonly visits: Map<string, WaveVisit>;
  readonly after: Wave;
}

/** Returns the visits of a wave of requests from one source. */
export function visitsOfWave(network: Network, source: number, wave: Wave, hitRatio: Walk['hitRatio']): WaveVisits {
  const maxima = new Map(network.scalers?.map(({ station, max }) => [station, max]));
  maxima.set(pinnedStationOf(network, source) ?? -1, 1);
  const walk: Walk = { network, hitRatio, replicas: (station) => maxima.get(station) ?? network.stations[station]?.replicas ?? 1 };
  const flows = (network.sources[source]?.mix ?? []).flatMap(({ flow, share }): Branch[] => {
    const body = network.flows[flow]?.body;
    return body ? [[withColdStarts(body, new Map()), share]] : [];
  });
  return passBranches(flows, wave, walk).visits;
}

/** The station of which one replica gets all requests of a source. */
export function pinnedStationOf({ flows, sources }: Network, source: number): number | undefined {
  return flows[sources[source]?.mix[0]?.flow ?? -1]?.pinnedAt;
}

/** `known` keeps equal branches equal. */
function withColdStarts(step: ProgramStep, known: Map<ProgramStep, ProgramStep>): ProgramStep {
  const cold = step.do === 'choose' && step.instances?.provisioned === 0 ? step.choices[0]?.step : undefined;
  const changed = known.get(step) ?? mapChildSteps(cold ?? step, (each) => withColdStarts(each, known));
  known.set(step, changed);
  return changed;
}

function pass(step: ProgramStep, wave: Wave, walk: Walk): Passage {
  const plain: Passage = { visits: new Map(), after: wave };
  if (!(wave.count > 0)) return plain;
  switch (step.do) {
    case 'sequence':
      return step.steps.reduce((before, each) => {
        const { visits, after } = pass(each, before.after, walk);
        return { visits: merged(before.visits, visits, 'in turn'), after };
      }, plain);
    case 'serve': {
      const time = distributionMean(step.time);
      const servers = (walk.network.stations[step.station]?.servers ?? 1) * walk.replicas(step.station);
      plain.visits.set(keyOfPart({ primitive: 'station', index: step.station }), visitOf(wave, time));
      return { ...plain, after: { ...wave, span: scattered(admitted(wave, servers, time), step.time).span } };
    }
    case 'delay':
      return { ...plain, after: scattered(wave, step.time) };
    case 'lookup': {
      const hit = walk.hitRatio(step.store);
      const branches: Branch[] = [
        [step.hit, hit],
        [step.miss, 1 - hit],
      ];
      return passBranches(branches, wave, walk);
    }
    case 'choose':
      return passBranches(
        step.choices.map(({ step: each, probability }) => [each, probability]),
        wave,
        walk,
      );
    case 'fork':
      return passBranches(
        [...Map.groupBy(step.branches, (each) => each)].map(([each, same]) => [each, same.length]),
        wave,
        walk,
      );
    case 'repeat': {
      const span = wave.span + Math.max(0, step.times - 1) * handlingTime(step.body, walk.hitRatio);
      const { visits, after } = pass(step.body, { ...wave, count: wave.count * step.times, span }, walk);
      return { visits, after: { ...wave, span: Math.max(wave.span, after.span - (span - wave.span)) } };
    }
    case 'call':
      return passCall(step, wave, walk);
    case 'spawn':
      return { ...plain, visits: pass(step.body, { ...wave, width: wave.count }, walk).visits };
    case 'collect':
      return passBranches([[step.body, 1 / step.items]], wave, walk);
    case 'publish':
      for (const { group, body } of step.deliveries) {
        const log = walk.network.logs?.[step.log];
        const own = log?.groups[group];
        if (!log || !own) continue;
        const consumers = consumersAt(own, own.station === undefined ? 1 : walk.replicas(own.station));
        const places = log.competing ? consumers : Math.min(consumers, log.partitions);
        const part: LimitedPart = { primitive: 'group', index: step.log, group };
        const messages = { ...wave, width: wave.count };
        const time = handlingTime(body, walk.hitRatio);
        const { visits } = pass(body, heldBack(messages, places, time), walk);
        merged(plain.visits, visits.set(keyOfPart(part), visitOf(messages, time)), 'together');
      }
      return plain;
    case 'limit':
      return passLimiter(step, wave, walk);
    case 'put':
    case 'shed':
    case 'refuse':
    case 'record':
    case 'commit':
    case 'read':
      return plain;
  }
}

/** A step with its executions for each execution of the step around it. */
type Branch = readonly [step: ProgramStep, factor: number];

function passBranches(branches: readonly Branch[], wave: Wave, walk: Walk): Passage {
  const visits = new Map<string, WaveVisit>();
  let { span } = wave;
  for (const [step, factor] of branches) {
    const own = pass(step, { ...wave, count: wave.count * factor, width: wave.width * factor }, walk);
    merged(visits, own.visits, 'together');
    span += Math.min(1, factor) * Math.max(0, own.after.span - span);
  }
  return { visits, after: { ...wave, span } };
}

function passCall(call: ProgramCall, first: Wave, walk: Walk): Passage {
  const { timeout, retries, backoff, pool: index } = call;
  const time = handlingTime(heldPartOf(call).body, walk.hitRatio);
  const attempts = timeout !== null && time > timeout ? retries + 1 : 1;
  const span = Math.max(first.span, attempts * ((timeout ?? 0) + backoff));
  const wave = attempts > 1 ? { ...first, count: first.count * attempts, width: first.width * attempts, span, isRetried: true } : first;
  const pool = walk.network.pools?.[index ?? -1];
  const held = call.keepsPool ? time : Math.min(time, timeout ?? Infinity);
  // An instance starts before it asks for its connection, so the connections of a store protect nothing behind them.
  const inside = pool && !pool.kept ? heldBack(wave, poolSizeAt(pool, walk.replicas), held, pool.waiting === 0) : wave;
  const { visits, after } = pass(call.body, inside, walk);
  if (index !== undefined) visits.set(keyOfPart({ primitive: 'pool', index }), visitOf(wave, held));
  // A pool of the caller delays the calls before they reach the callee.
  const owner = walk.network.owners[call.owner];
  if (call.from !== undefined && owner !== undefined) visits.set(keyOfOwner(owner), visitOf(pool?.owner === owner ? wave : inside, time));
  return { visits, after: { ...first, span: attempts > 1 ? first.span : after.span } };
}

function passLimiter({ limiter: index, tokens = 1 }: Extract<ProgramStep, { do: 'limit' }>, wave: Wave, { network }: Walk): Passage {
  const limiter = network.limiters[index];
  if (!limiter) return { visits: new Map(), after: wave };
  const clients = Math.max(1, limiter.clients);
  const [rate, burst] = [(clients * limiter.rate) / tokens, (clients * limiter.burst) / tokens];
  // A full bucket stands for the seconds in which it fills.
  const asked = { ...wave, count: wave.count * tokens, span: wave.span + burst / rate };
  const visits = new Map([[keyOfPart({ primitive: 'limiter', index }), { ...visitOf(asked, 0), bucket: burst / rate }]]);
  if (limiter.delays) return { visits, after: { ...wave, span: Math.max(wave.span, wave.count / rate) } };
  const count = Math.min(wave.count, burst + rate * wave.span);
  return { visits, after: { ...wave, count, width: Math.min(wave.width, count) } };
}

/** The peak follows from Little's law, unless the whole wave fits into one time. */
function visitOf(wave: Wave, time: number): WaveVisit {
  const work = wave.count * time;
  return { ...wave, work, peak: work > 0 ? Math.min(wave.width, wave.count, work / wave.span) : 0 };
}

/** The wave that leaves some places, each of which it holds for a time. */
function admitted(wave: Wave, places: number, time: number): Wave {
  return visitOf(wave, time).peak > places ? { ...wave, width: places, span: (wave.count * time) / places } : wave;
}

/** The wave inside a pool or a consumer group. A pool without a queue rejects the rest. */
function heldBack(wave: Wave, places: number, time: number, rejects = false): Wave {
  const inside = admitted(wave, places, time);
  if (inside === wave) return wave;
  return rejects ? { ...wave, width: places, count: Math.min(wave.count, places * (1 + wave.span / time)) } : { ...inside, isPaced: true };
}

/** Executions that start together end at different times. Of exponential times, one in each mean time ends at the start. */
function scattered(wave: Wave, time: DurationDistribution): Wave {
  const deviation = Math.sqrt(distributionVariance(time));
  return wave.count > 1 && deviation < Infinity ? { ...wave, span: Math.hypot(wave.span, deviation) } : wave;
}

/** Adds `more` to `visits`. An execution is in one of the steps that follow each other, and in all that run together. */
function merged(visits: Map<string, WaveVisit>, more: WaveVisits, order: 'in turn' | 'together'): Map<string, WaveVisit> {
  for (const [key, other] of more) {
    const one = visits.get(key);
    if (!one) {
      visits.set(key, other);
      continue;
    }
    const width = order === 'together' ? one.width + other.width : Math.max(one.width, other.width);
    const [count, work] = [one.count + other.count, one.work + other.work];
    const [isPaced, isRetried] = [one.isPaced || other.isPaced, one.isRetried || other.isRetried];
    const span = Math.max(one.span, other.span);
    visits.set(key, { ...one, count, work, width, span, isPaced, isRetried, peak: Math.min(width, one.peak + other.peak) });
  }
  return visits;
}
