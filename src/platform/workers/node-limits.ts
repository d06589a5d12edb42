import { readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import type { Limits } from './thread-budget.js';

/** The processors and the memory that this process may use. */
export function processLimits(): Limits {
  const group = controlGroupLimits(readOrEmpty);
  // Without a limit, Node returns 0, undefined or 2^64, depending on its version.
  const constrained = process.constrainedMemory() || Infinity;
  return {
    processors: Math.min(availableParallelism(), group.processors),
    memory: Math.min(totalmem(), constrained, group.memory),
  };
}

/**
 * The lowest limits of the process's control group and of the groups above it, in versions 1 and 2 of Linux's cgroups. Node ignores the CPU
 * quota before version 22.12. `read` returns an empty text for a missing file.
 */
export function controlGroupLimits(read: (file: string) => string): Limits {
  let [processors, memory] = [Infinity, Infinity];
  for (const [, controllers = '', group = ''] of read('/proc/self/cgroup').matchAll(/^\d+:([^:\n]*):(\/.*)$/gm)) {
    const names = controllers.split(',');
    const parts = group.split('/').filter((part) => part !== '');
    // A container has its own group at the root of the mount.
    for (let depth = 0; depth <= parts.length; depth++) {
      const numbers = (mount: string, file: string): number[] =>
        read(['/sys/fs/cgroup' + mount, ...parts.slice(0, depth), file].join('/'))
          .split(' ')
          .map(Number);
      if (controllers === '') {
        processors = lower(processors, ...numbers('', 'cpu.max'));
        for (const file of ['memory.max', 'memory.high']) memory = lower(memory, ...numbers('', file));
      }
      if (names.includes('cpu'))
        processors = lower(processors, ...numbers('/cpu', 'cpu.cfs_quota_us'), ...numbers('/cpu', 'cpu.cfs_period_us'));
      if (names.includes('memory')) memory = lower(memory, ...numbers('/memory', 'memory.limit_in_bytes'));
    }
  }
  return { processors, memory };
}

/** The lower one of a limit and an amount per period. An amount of `max` or -1 is no limit. */
function lower(limit: number, amount = NaN, period = 1): number {
  return amount > 0 && period > 0 ? Math.min(limit, amount / period) : limit;
}

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    // Other systems have no control groups, and a group need not have every controller.
    return '';
  }
}
