import { Failure } from './failure.js';
import { after, now } from './time.js';

/** Cores, threads or connections, with their queue. A slot passes on at its planned time, so late timers cost no capacity. */
export class Slots {
  held = 0;
  readonly waiting = new Set<(freeAt: number) => void>();
  /** The planned ends of slots that an early timer has released. */
  private ends: number[] = [];

  constructor(
    private readonly size = Infinity,
    private readonly places = Infinity,
    private readonly patience?: number,
  ) {}

  /** Returns the time from which the caller has a slot. */
  async take(arrival = now()): Promise<number> {
    if (this.held < this.size) {
      this.ends = this.ends.filter((end) => end > arrival).sort((a, b) => a - b);
      return ++this.held + this.ends.length > this.size ? (this.ends.shift() ?? arrival) : arrival;
    }
    if (this.waiting.size >= this.places) throw new Failure('The queue is full', 503);
    return new Promise((resolve, reject) => {
      const admit = (freeAt: number): void => {
        clearTimeout(timer);
        resolve(Math.max(arrival, freeAt));
      };
      const timer = after(this.patience, () => {
        this.waiting.delete(admit);
        reject(new Failure('The wait in the queue timed out', 503));
      });
      this.waiting.add(admit);
    });
  }

  release(at = now()): void {
    const [next] = this.waiting;
    if (next) {
      this.waiting.delete(next);
      next(at);
    } else {
      this.held--;
      this.ends.push(at);
    }
  }

  async hold<T>(work: () => Promise<T>): Promise<T> {
    await this.take();
    return work().finally(() => {
      this.release();
    });
  }
}
