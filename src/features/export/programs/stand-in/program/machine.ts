import { Failure } from './failure.js';
import { sample } from './random.js';
import type { Service } from './service.js';
import { Slots } from './slots.js';
import { now, sleep, sleepUntil, withTimeout } from './time.js';

/** The cores and threads of a replica. Work holds a core with a timer, and leaves the real processor idle. */
export class Machine {
  /** The seconds of work that its cores have begun. */
  worked = 0;
  /** The factor for the work that begins now. */
  slowdown = 1;
  private readonly cores: Slots;
  private readonly threads: Slots;
  /** The times since which the instances of a function are idle. */
  private idle: number[] = [];

  constructor(private readonly service: Service) {
    const { cores, threads, queue, queueTimeout } = service;
    this.threads = new Slots(threads, queue, queueTimeout);
    this.cores = threads === undefined ? new Slots(cores, queue, queueTimeout) : new Slots(cores);
  }

  get waiting(): number {
    return this.cores.waiting.size + this.threads.waiting.size;
  }

  /** Holds a thread for some work on a core, and for the rest of a request. */
  async serve(seconds: number, rest: () => Promise<void>, isCancelled?: () => boolean): Promise<void> {
    const start = await this.threads.take();
    let lateness = 0;
    try {
      await this.onInstance(async (delay) => {
        const end = await this.work(seconds, start + delay, isCancelled);
        lateness = now() - end;
        await rest();
      });
    } finally {
      this.threads.release(now() - lateness);
    }
  }

  /** Waits in the queue, as a health check does. */
  async check(): Promise<void> {
    await this.threads.hold(() => this.work(0));
  }

  /** Returns the planned end. */
  async work(seconds: number, from = now(), isCancelled?: () => boolean): Promise<number> {
    const { slice = Infinity, contention = 0, coherency = 0, dropsCancelled } = this.service;
    let time = from;
    let left = seconds;
    do {
      time = await this.cores.take(time);
      if (dropsCancelled && left === seconds && isCancelled?.()) {
        this.cores.release(time);
        throw new Failure('The caller has left', 503);
      }
      const { held } = this.cores;
      const spent = this.slowdown * Math.min(left, slice) * (1 + (held - 1) * (contention + coherency * held));
      left -= slice;
      time += spent;
      this.worked += spent;
      await sleepUntil(time);
      this.cores.release(time);
    } while (left > 0);
    return time;
  }

  private async onInstance(work: (delay: number) => Promise<void>): Promise<void> {
    const { instances } = this.service;
    if (!instances) return work(0);
    this.idle = this.idle.filter((since) => now() - since < instances.keepWarm);
    const isWarm = this.idle.pop() !== undefined || this.threads.held <= instances.provisioned;
    const delay = isWarm ? 0 : sample(instances.coldStart);
    await sleep(delay);
    return withTimeout(instances.timeout, () => work(delay)).finally(() => this.idle.push(now()));
  }
}
