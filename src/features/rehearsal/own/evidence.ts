// The observations for one link, and the calls that the design expects for them.
import type { Entry } from '../../export/programs/stand-in/program/service.js';
import type { Assessment, UntestedReason } from './comparison.js';
import type { Exchange } from './tap.js';
import { firstTries, type Assumptions, type Program, type WrittenCall } from './written.js';

/** A request or a message that has reached the program. */
export interface Arrival extends Exchange {
  /** The entries that it can be. Null stands for a health check. Equal lists are one object. */
  readonly entries: readonly (Entry | null)[];
}

/** The lists join all replicas, in the order of the starts. */
export interface Evidence {
  readonly program: Program;
  readonly callee: string;
  readonly written: readonly WrittenCall[];
  readonly arrivals: readonly Arrival[];
  readonly calls: readonly Exchange[];
  /** The times of the first fault, and of the first at another callee or at the program itself. */
  readonly firstFault: number;
  readonly firstOtherFault: number;
}

export const MOST: Assumptions = { fails: false, misses: true, usesFallbacks: true, fillsBatches: false };
export const LEAST: Assumptions = { fails: false, misses: false, usesFallbacks: false, fillsBatches: true };

/** The fewest calls from which a ratio is compared. */
export const MIN_CALLS = 10;

/** The standard deviations that random branches may add to a count. */
const DEVIATIONS = 4;
/** The share and the number of calls that may have no request, such as those at the start of a program. */
const STRAY_SHARE = 0.1;
const STRAY_CALLS = 2;

export interface Expected {
  readonly mean: number;
  /** A count within this distance of the mean agrees with the design. */
  readonly margin: number;
}

/** The first tries for some arrivals. `pick` chooses among the entries of an arrival that names none. */
export function expectedTries(
  { program, callee }: Evidence,
  arrivals: readonly Arrival[],
  assumed: Assumptions,
  pick: (...values: number[]) => number,
): Expected {
  let mean = 0;
  let variance = 0;
  for (const [entries, { length }] of Map.groupBy(arrivals, (each) => each.entries)) {
    const tries = (values: Assumptions): number[] =>
      entries.map((entry) => {
        if (!entry) return 0;
        const runs = entry.trigger === undefined ? 1 : pick(1, entry.runs);
        return runs * firstTries(entry.steps, callee, program, values);
      });
    const own = pick(...tries(assumed));
    mean += length * own;
    // The Bhatia-Davis bound, for a count between zero and its maximum.
    variance += length * own * Math.max(0, pick(...tries({ ...assumed, takesAllBranches: true })) - own);
  }
  return { mean, margin: Math.max(DEVIATIONS * Math.sqrt(variance), STRAY_SHARE * mean) + STRAY_CALLS };
}

export const isAnswered = ({ outcome }: Exchange): boolean => outcome === 'answered';
export const isLost = ({ outcome }: Exchange): boolean => outcome === 'failed' || outcome === 'abandoned';
export const untested = (reason: UntestedReason): Assessment => ({ type: 'untested', reason });
