import { processLimits } from './node-limits.js';
import { threadsWithin, type Limits, type SizedDesign } from './thread-budget.js';

/** The number of threads of this process that may simulate a design at the same time. See `threadsWithin`. */
export function threadCount(design: SizedDesign | null = null, jobs = 1, limits: Limits = processLimits()): number {
  return threadsWithin(limits, design, jobs);
}
