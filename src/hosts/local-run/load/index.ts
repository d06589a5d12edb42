// The load generator of a rehearsal.
import { now } from '../../../features/export/programs/stand-in/program/time.js';
import { arrivalsOf, populationsOf } from '../../../features/rehearsal/load/arrivals.js';
import { Draws } from '../../../features/rehearsal/load/draws.js';
import type { LoadSample, LoadSource } from '../../../features/rehearsal/load/load.js';
import type { RehearsalPlan } from '../../../features/rehearsal/plan.js';
import { Clock } from './clock.js';
import { Connections } from './connections.js';
import { Requests } from './requests.js';
import { User } from './user.js';

export interface LoadOptions {
  /** The end of the warm-up, in milliseconds of `performance.now()`. Default: the warm-up starts now. */
  readonly zero?: number;
  /** The real port for a planned one. */
  readonly portOf: (planned: number) => number;
  /** Called each second, and at the end. */
  readonly onSample: (sample: LoadSample) => void;
  /** The samples, with the cookies and values of the set-up. Default: the routes with filler. */
  readonly requests?: Requests;
  readonly signal?: AbortSignal | undefined;
  readonly mostConnections?: number;
  readonly finalWait?: number;
}

type Plan = Pick<RehearsalPlan, 'load' | 'seed' | 'warmup' | 'duration'>;

/** Seconds after the end in which requests may still be answered. */
const FINAL_WAIT = 2;

/** Sends the load of the warm-up and of the run. An aborted signal ends it at once, without an error. */
export async function sendLoad(plan: Plan, options: LoadOptions): Promise<void> {
  if (options.signal?.aborted) return;
  const clock = new Clock(options.zero === undefined ? now() + plan.warmup : options.zero / 1000);
  const connections = new Connections(options.portOf, options.mostConnections);
  const generator = new LoadGenerator(plan, clock, connections, options.requests ?? new Requests());
  const aborted = new Promise((resolve) => options.signal?.addEventListener('abort', resolve, { once: true }));
  const sending = Promise.all(plan.load.sources.map((source, index) => generator.play(source, index)));
  const report = async (): Promise<void> => {
    while (clock.now() < plan.duration) {
      await clock.until(Math.min(plan.duration, Math.floor(clock.now()) + 1));
      options.onSample(generator.sample());
    }
    // A late timer must not leave out the last arrivals.
    await sending;
    const end = clock.now() + (options.finalWait ?? FINAL_WAIT);
    while (generator.inFlight > 0 && clock.now() < end) await clock.until(clock.now() + 0.02);
    options.onSample(generator.sample());
  };
  try {
    await Promise.race([aborted, Promise.all([report(), sending])]);
  } finally {
    clock.stop();
    await connections.close();
  }
}

class LoadGenerator {
  inFlight = 0;
  private count = 0;
  private readonly started: LoadSample['started'][number][] = [];
  private readonly ended: LoadSample['ended'][number][] = [];

  constructor(
    private readonly plan: Plan,
    private readonly clock: Clock,
    private readonly connections: Connections,
    private readonly requests: Requests,
  ) {}

  sample(): LoadSample {
    return { at: this.clock.now(), started: this.started.splice(0), ended: this.ended.splice(0), ...this.connections.takeCounts() };
  }

  async play(source: LoadSource, index: number): Promise<void> {
    const { plan, clock } = this;
    const { load, surges } = source;
    const draws = new Draws(plan.seed, `arrivals ${index}`);
    const user = new User(new Draws(plan.seed, `steps ${index}`), clock, this.connections, this.requests);
    const send = async (at: number): Promise<void> => {
      const flow = draws.choice(source.flows);
      if (!flow) return;
      const id = this.count++;
      this.started.push({ id, flow: flow.name, at, late: clock.now() - at });
      this.inFlight++;
      const outcome = await user.request(flow.step);
      this.inFlight--;
      this.ended.push({ id, at: clock.now(), outcome });
    };
    if (load.type === 'open') {
      for (const at of arrivalsOf(load, surges, plan, draws)) {
        if (at > clock.now()) await clock.until(at);
        void send(at);
      }
      return;
    }
    const users = { present: 0, wanted: 0 };
    const visit = async (from: number): Promise<void> => {
      for (let at = from + draws.time(load.think); at < plan.duration; at = clock.now() + draws.time(load.think)) {
        await clock.until(at);
        if (users.present > users.wanted) {
          users.present--;
          return;
        }
        await send(at);
      }
    };
    for (const { at, count } of populationsOf(load, surges, plan)) {
      await clock.until(at);
      for (users.wanted = count; users.present < count; users.present++) void visit(at);
    }
  }
}
