import type { Hints } from '../../context.js';
import { Failure } from '../../failure.js';
import { below, hashed, sample } from '../../random.js';
import { Slots } from '../../slots.js';
import { now, sleepUntil, withTimeout } from '../../time.js';
import type { ComponentReport } from '../report.js';
import type { Store, Work } from './store.js';

/** The connection and the lock that a transaction holds until its end. */
export interface Session {
  hasBegun: boolean;
  hasLock: boolean;
  readonly ended: Promise<unknown>;
}

interface Visit extends Pick<Hints, 'seed' | 'luck'> {
  readonly session?: Session | undefined;
}

type Of<T extends Work['do']> = Extract<Work, { do: T }>;

function numbered<T, U>(all: Readonly<Record<number, T>>, create: (settings: T) => U): Map<number, T & U> {
  return new Map(Object.entries(all).map(([index, each]) => [Number(index), { ...each, ...create(each) }]));
}

function at<T>(all: ReadonlyMap<number, T>, index: number): T {
  const found = all.get(index);
  if (!found) throw new Error(`stores.json has no primitive ${index}`);
  return found;
}

/** The cores, quotas, connections and locks of a store, which all its callers share. */
export class Resources {
  slowdown = 1;
  private readonly stations;
  private readonly limiters;
  private readonly pools;

  constructor({ stations, limiters, pools }: Pick<Store, 'stations' | 'limiters' | 'pools'>) {
    this.stations = numbered(stations, ({ queueing, replicas, servers, capacity, queueTimeout }) => {
      const length = queueing === 'central' ? 1 : replicas;
      const cores = servers * replicas;
      return {
        cores,
        busy: 0,
        total: 0,
        queues: Array.from({ length }, () => new Slots(cores / length, capacity ?? Infinity, queueTimeout)),
      };
    });
    this.limiters = numbered(limiters, () => ({ buckets: new Map<number, { tokens: number; at: number }>() }));
    this.pools = numbered(pools, ({ size, waiting, queueTimeout }) => ({ slots: new Slots(size, waiting ?? Infinity, queueTimeout) }));
  }

  /** Returns the planned end. Each step starts at that of the last, so times below a timer's step add up. */
  async run(work: readonly Work[], visit: Visit, from = now()): Promise<number> {
    let time = from;
    for (const step of work) time = await this.step(step, visit, time);
    return time;
  }

  /** The work of the busiest station since the last call, for each of its cores. */
  usage(): Pick<ComponentReport, 'busy' | 'cores' | 'waiting'> {
    const all = [...this.stations.values()].sort((a, b) => b.total / b.cores - a.total / a.cores);
    const waiting = all.flatMap(({ queues }) => queues).reduce((sum, queue) => sum + queue.waiting.size, 0);
    const usage = { waiting, ...(all[0] && { busy: all[0].busy / all[0].cores, cores: 1 }) };
    for (const station of all) station.busy = 0;
    return usage;
  }

  private async step(step: Work, visit: Visit, from: number): Promise<number> {
    switch (step.do) {
      case 'serve':
        return this.serve(step, from);
      case 'delay':
        return until(from + sample(step.time));
      case 'limit':
        return until(from + this.limit(step));
      case 'refuse':
        throw new Failure('The call is refused', step.status);
      case 'fork':
        return this.fork(step, visit, from);
      case 'choose': {
        let left = step.keptBy ? hashed(`${visit[step.keptBy]} ${step.name}`) : Math.random();
        return this.run(step.choices.find(({ weight }) => (left -= weight) < 0)?.work ?? [], visit, from);
      }
      case 'repeat':
        return this.run(Array.from({ length: step.times }, () => step.work).flat(), visit, from);
      case 'spawn':
        void Promise.allSettled([this.run(step.work, { ...visit, session: undefined }, from)]);
        return from;
      case 'timeout':
        return withTimeout(step.seconds, () => this.run(step.work, visit, from));
      case 'hold':
        return this.hold(step, visit, from);
    }
  }

  private async serve({ station: index, time }: Of<'serve'>, from: number): Promise<number> {
    const station = at(this.stations, index);
    const queue = station.queues[below(station.queues.length)];
    if (!queue) throw new Failure('The store has no replica', 503);
    const start = await queue.take(from);
    const seconds = this.slowdown * sample(time);
    station.busy += seconds;
    station.total += seconds;
    queue.release(await until(start + seconds));
    return start + seconds;
  }

  /** Returns the wait at a leaky bucket. */
  private limit({ limiter, tokens: needed }: Of<'limit'>): number {
    const { rate, burst, clients, tokens: first = burst, delays, buckets } = at(this.limiters, limiter);
    const client = below(clients);
    const last = buckets.get(client) ?? { tokens: first, at: now() };
    const tokens = Math.min(burst, last.tokens + (now() - last.at) * rate);
    buckets.set(client, { tokens: tokens < needed ? tokens : tokens - needed, at: now() });
    if (tokens < needed) throw new Failure('A quota is used up', 429);
    return delays ? (burst - tokens) / rate : 0;
  }

  private fork({ branches, need }: Of<'fork'>, visit: Visit, from: number): Promise<number> {
    return new Promise((resolve, reject) => {
      const ends: number[] = [];
      let failures = 0;
      if (need === 0) resolve(from);
      for (const branch of branches)
        this.run(branch, visit, from).then(
          (end) => {
            if (ends.push(end) === need) resolve(Math.max(...ends));
          },
          (error: unknown) => {
            if (++failures > branches.length - need) reject(error instanceof Error ? error : new Error(String(error)));
          },
        );
    });
  }

  private async hold({ pool, work }: Of<'hold'>, visit: Visit, from: number): Promise<number> {
    const { slots, isLock = false } = at(this.pools, pool);
    const { session } = visit;
    if (isLock && session?.hasLock) return this.run(work, visit, from);
    const start = await slots.take(from);
    if (session && (isLock || !session.hasBegun)) {
      session.hasLock ||= isLock;
      void session.ended.then(() => {
        slots.release();
      });
      return this.run(work, visit, start);
    }
    let end: number | undefined;
    try {
      end = await this.run(work, visit, start);
      return end;
    } finally {
      slots.release(end);
    }
  }
}

async function until(end: number): Promise<number> {
  await sleepUntil(end);
  return end;
}
