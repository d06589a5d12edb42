import { mean } from '../../network/index.js';
import type { Backlog } from './dispersion.js';
import type { Offered, Overflow, Served, Waits } from './offered-load.js';

/** Number of requests in the queue, for each server, below which random arrivals matter more than the backlog. */
const MIN_QUEUE = 3;

/**
 * The queue that a backlog of the callers causes, in the fluid limit. The backlog arrives at the peak rate of the station that held it up.
 * The queue grows while that exceeds the capacity, and the spare capacity empties it afterwards. Null when the station keeps up.
 */
export function overflowOf({ services, work: all, rate: total }: Offered, backlog: Backlog, servers: number): Overflow | null {
  if (backlog.peak <= 1 || all >= servers) return null;
  const { time, peak } = backlog;
  const held = services.filter(({ stream }) => stream.pattern.backlog?.time === time);
  const own = held.reduce((sum, each) => sum + each.rate * mean(each.time), 0) / servers;
  const share = held.reduce((sum, { rate }) => sum + rate, 0) / total;
  const idle = 1 - all / servers;
  const rising = time / (peak - 1);
  const excess = (own * (peak - 1) - idle) * rising;
  // The queue holds one visit of each request at a time.
  const visits = held.reduce((sum, { rate, stream }) => sum + rate * stream.rounds, 0) / (share * total);
  const max = excess / visits;
  if (excess < (MIN_QUEUE * all) / total) return null;
  const probability = backlog.rate * (rising + excess / idle + share * time);
  return probability < 1 ? { probability, max, peak: 1 + idle / own } : null;
}

/** Adds the wait in an overflow to those of a station. */
export function withOverflow(served: Served, { probability, max }: Overflow, rate: number): Served {
  const longer = ({ wait, meanWait }: Waits): Waits => ({
    wait: { type: 'uniform', probability, max, rest: { wait, meanWait } },
    meanWait: meanWait + (probability * max) / 2,
  });
  const { batches } = served.waitsByRequest ?? {};
  const waits = longer(served);
  return {
    ...served,
    ...waits,
    ...(batches && {
      waitsByRequest: {
        batches: { single: longer(batches.single), batched: longer(batches.batched), last: longer(batches.last), servers: batches.servers },
      },
    }),
    queueLength: rate * waits.meanWait,
    accuracy: 'rough',
    tail: 'rough',
    errors: null,
    method: `${served.method}, with the backlog of a burst (fluid limit)`,
  };
}
