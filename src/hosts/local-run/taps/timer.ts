import { hintsOf } from '../../../features/export/programs/stand-in/program/context.js';
import { byWeight } from '../../../features/export/programs/stand-in/program/random.js';
import { Resources } from '../../../features/export/programs/stand-in/program/rehearsal/store/resources.js';
import { sleep } from '../../../features/export/programs/stand-in/program/time.js';
import type { PlayedTiming } from '../../../features/rehearsal/own/tap.js';

/** Plays the designed work of a real store or provider, for the taps of all its callers. */
export class Timer {
  private readonly resources: Resources;

  /** `clock` has the time of the plan. */
  constructor(
    private readonly timing: PlayedTiming,
    private readonly clock: () => number,
  ) {
    this.resources = new Resources({ ...timing, limiters: {} });
  }

  /** The call takes the time of a designed one of its sort, from its caller where the design has one. */
  async play(caller: string, isChange: boolean): Promise<void> {
    const { calls, pauses, slowdowns } = this.timing;
    const own = calls.filter(({ from }) => from === caller);
    const known = own.length > 0 ? own : calls;
    const work = (byWeight(known.filter((each) => each.isChange === isChange)) ?? byWeight(known))?.work ?? [];
    const pause = pauses.find(({ from, until }) => from <= this.clock() && this.clock() < until);
    if (pause) await sleep(pause.until - this.clock());
    this.resources.slowdown = slowdowns.findLast(({ at }) => at <= this.clock())?.factor ?? 1;
    await this.resources.run(work, hintsOf());
  }
}
