import type { Budget } from './budget.js';
import { work } from './work.js';

/** Runs simulations in this thread with `most` events, or with the rest of a budget, which pays for them. */
export function charged<T>(budget: Budget, most: number, simulate: (events: number) => T): T {
  const before = work.charged;
  const result = simulate(Math.min(most, budget.left));
  budget.spend(work.charged - before);
  return result;
}
