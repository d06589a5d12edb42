import type { Accuracy } from '../../network/index.js';
import type { Reach } from './reach.js';

/** Rates of the sources, and how the rates of closed ones were computed. */
export interface Closed {
  readonly rates: readonly number[];
  readonly accuracy: Extract<Accuracy, 'exact' | 'fair' | 'rough'>;
  readonly method: string | null;
  /** Number of the users of the smallest closed source. The fewer they are, the less their waits resemble those of open queues. */
  readonly users: number;
  /** The parts of the network that closed sources affect. All of it when absent. */
  readonly reach?: Reach;
}

/** The result for open sources, and for the parts of a network that closed ones do not affect. */
export const OPEN: Closed = { rates: [], accuracy: 'exact', method: null, users: Infinity };

/** The result that applies to a part of the network. */
export function closedAt(closed: Closed, part: keyof Reach, index: number): Closed {
  return closed.reach?.[part].has(index) === false ? OPEN : closed;
}
