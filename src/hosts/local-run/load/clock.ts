import { after, now } from '../../../features/export/programs/stand-in/program/time.js';

/** Seconds from the end of the warm-up. After `stop`, no wait ends and no timer is left. */
export class Clock {
  private readonly timers = new Set<NodeJS.Timeout | undefined>();
  private isStopped = false;

  constructor(private readonly zero: number) {}

  now(): number {
    return now() - this.zero;
  }

  /** Never ends early, and always lets other events run. */
  async until(time: number): Promise<void> {
    do await this.tick(Math.max(0, time - this.now()));
    while (this.now() < time);
  }

  stop(): void {
    this.isStopped = true;
    for (const timer of this.timers) clearTimeout(timer);
  }

  private tick(seconds: number): Promise<void> {
    return new Promise((resolve) => {
      if (this.isStopped) return;
      const timer = after(seconds, () => {
        this.timers.delete(timer);
        resolve();
      });
      this.timers.add(timer);
    });
  }
}
