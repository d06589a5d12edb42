import { Slots } from '../../slots.js';
import { sleepUntil } from '../../time.js';
import type { ComponentReport } from '../report.js';

/** The played cores of a proxy or a broker. */
export class Cores {
  private readonly slots: Slots;
  private busy = 0;

  constructor(
    private readonly count: number,
    queue?: number,
  ) {
    this.slots = new Slots(count, queue);
  }

  async work(seconds: number): Promise<void> {
    const end = (await this.slots.take()) + seconds;
    this.busy += seconds;
    await sleepUntil(end);
    this.slots.release(end);
  }

  report(): Required<Pick<ComponentReport, 'busy' | 'cores' | 'waiting'>> {
    const { busy } = this;
    this.busy = 0;
    return { busy, cores: this.count, waiting: this.slots.waiting.size };
  }
}
