// The role `schedule`. It is a process of its own, so its requests go on while their callee is down.
import type { Order } from './order.js';
import { hintsOf } from '../context.js';
import { listen } from '../server.js';
import type { Service } from '../service.js';
import type { Variables } from '../settings.js';
import { Slots } from '../slots.js';
import { now, sleepUntil } from '../time.js';
import type { Job } from './job.js';
import type { ComponentReport } from './report.js';
import { connect } from './service/links.js';
import { RehearsedPlayer } from './service/player.js';

/** Each entry is a flow, and its weight is the share of the requests. */
export interface Scheduler extends Service {
  readonly count: number;
  readonly spread: number;
  readonly every?: number | undefined;
  readonly concurrency: number;
  readonly skipsOverlap: boolean;
}

export class SchedulePlayer extends RehearsedPlayer {
  private readonly slots: Slots;

  constructor(
    private readonly schedule: Scheduler,
    variables: Variables,
  ) {
    super(schedule, variables);
    this.slots = new Slots(schedule.concurrency);
  }

  override obey(order: Order): void {
    if (order.do === 'begin') void this.repeat();
    else if (order.do === 'run') void this.sendRun(now(), order.stopsAfter ?? Infinity);
    else super.obey(order);
  }

  override report(): ComponentReport[] {
    const [own, ...others] = super.report();
    return [{ component: this.service.id, flows: own?.flows?.map((each) => ({ ...each, isScheduled: true })) ?? [] }, ...others];
  }

  /** A run lies at the end of each interval, as in the simulation. */
  private async repeat(): Promise<void> {
    const { every, spread, skipsOverlap } = this.schedule;
    if (!every) return;
    for (let start = now() + every - spread; ; start += every) {
      await sleepUntil(start + spread / this.schedule.count);
      if (!skipsOverlap || this.slots.held === 0) void this.sendRun(start, Infinity);
    }
  }

  private async sendRun(start: number, seconds: number): Promise<void> {
    const { count, spread, entries } = this.schedule;
    for (let sent = 1; sent <= count && now() < start + seconds; sent++) {
      await sleepUntil(start + (spread * sent) / count);
      await this.slots.take();
      let left = Math.random();
      const entry = now() < start + seconds && entries.find(({ weight }) => (left -= weight) < 0);
      void Promise.resolve(entry && this.play(entry, hintsOf())).then(() => {
        this.slots.release();
      });
    }
  }
}

export async function startSchedule(schedule: Scheduler, variables: Variables): Promise<Job> {
  const player = new SchedulePlayer(schedule, variables);
  await connect(player, variables, false);
  await listen('127.0.0.1', Number(variables.PORT), () => Promise.resolve({ status: 200, body: '{}' }));
  return player;
}
