// The division of a request's work. It depends on counted events only, so it is the same with any number of threads and with any store.
import { inTurns } from './in-turns.js';
import { sum } from './sums.js';

/** The `error` of a run that a budget has declined or ended. */
export const OVER_BUDGET = 'The run is too large for the budget of events.';

export interface Task<Value> {
  /** Its entry in `leftOut`. */
  readonly name: string;
  /** The events without which it cannot finish. It is not started with fewer. Default: 0. */
  readonly least?: number;
  /** Does the work, one step after the other, and spends from `share`. */
  readonly run: (share: Budget) => Promise<Value>;
  /** For a value that its share has left open: the events with which the task should run again. Otherwise null. */
  readonly needs?: (value: Value, share: Budget) => number | null;
}

/** Events that can be spent. Work that runs side by side needs a `part` each, or `left` would depend on its order. */
export class Budget {
  spent = 0;
  /** The tasks of `share` that were not started, or stayed open. */
  readonly leftOut: string[] = [];
  private readonly paid: Set<string>;

  constructor(
    readonly events: number,
    /** The most simultaneous tasks. No result depends on it. */
    readonly atOnce = 1,
    private readonly whole?: Budget,
  ) {
    this.paid = new Set(whole?.paid);
  }

  get left(): number {
    return Math.max(0, this.events - this.spent);
  }

  spend(events: number): void {
    // A sum of whole numbers does not depend on their order.
    this.spent += Math.ceil(events);
    this.whole?.spend(events);
  }

  /** Pays for work that later runs share, such as the content of a large cache. */
  spendOnce(key: string, events: number): void {
    if (!this.paid.has(key)) this.spent += Math.ceil(events);
    this.paid.add(key);
    this.whole?.spendOnce(key, events);
  }

  /** A budget for some of the work. This one pays what the part spends, and keeps the rest. */
  part(events: number): Budget {
    return new Budget(Math.floor(Math.min(events, this.left)), this.atOnce, this);
  }

  /**
   * Runs tasks side by side, in rounds. A round takes the cheapest tasks that fit, and divides the remaining events before it starts. What
   * they do not spend goes to the next round. Returns the last value of each task, and null for one that was not started.
   */
  async share<Value>(tasks: readonly Task<Value>[], onValue?: (value: Value, index: number) => void): Promise<(Value | null)[]> {
    const states = tasks.map((task, index) => ({
      task,
      index,
      least: Math.ceil(task.least ?? 0),
      isOpen: true,
      value: null as Value | null,
    }));
    for (;;) {
      const open = states.filter(({ isOpen }) => isOpen);
      const round = affordable(open, this.left);
      if (round.length === 0) {
        this.leftOut.push(...open.map(({ task }) => task.name));
        return states.map(({ value }) => value);
      }
      const spare = (this.left - sum(round.map(({ least }) => least))) / round.length;
      // The largest start first, so that the threads end together.
      const turns = round.sort((a, b) => b.least - a.least).map((state) => ({ state, share: this.part(state.least + spare) }));
      await inTurns(turns, this.atOnce, async ({ state, share }) => {
        const value = await state.task.run(share);
        const needs = state.task.needs?.(value, share) ?? null;
        state.value = value;
        state.isOpen = needs !== null;
        // A task that has spent nothing would do the same with the same share.
        state.least = Math.max(Math.ceil(needs ?? 0), share.spent === 0 && needs !== null && needs <= state.least ? share.events + 1 : 1);
        onValue?.(value, state.index);
      });
    }
  }
}

function affordable<T extends { readonly least: number }>(tasks: readonly T[], events: number): T[] {
  let total = 0;
  return tasks.toSorted((a, b) => a.least - b.least).filter(({ least }) => (total += least) <= events && total < Infinity);
}
