// A long queue holds up many calls of a pool at once, so the pool is full more often than with independent calls.
import type { Station } from '../../network/index.js';
import { peakedLoss } from './erlang.js';
import type { Offered, Served } from './offered-load.js';
import type { PoolCalls } from './pool-queue.js';
import type { PoolWait } from './pool-wait.js';
import { waitProbability } from './waiting.js';

/** A queue on the way of the calls of a pool, with the visits of each call. */
export interface VisitedQueue {
  readonly station: Station;
  readonly served: Served;
  readonly offered: Offered;
  readonly visits: number;
}

/** Part of the variance of the queues that remains when the pool cuts their peaks. Fitted to random designs. */
const KEPT_VARIANCE = 0.5;
/** Variance of the queues, as a ratio of the mean number of calls, below which calls count as independent. */
const MIN_VARIANCE = 0.2;
/** Ratio of rejections above which a pool shortens the queues too much for this estimate. The same for a limited queue. */
const MAX_LOSS = 0.02;
const FULL_QUEUE = 1e-3;
/** Possible error of the length of the long queues. */
const ERROR = 0.2;

/** Ratio of the calls that a pool without waiting places rejects, when `busy` calls are inside on average. */
export function stallLoss({ rate, size, arrivals, outside }: PoolCalls, busy: number, queues: readonly VisitedQueue[]): number {
  const variance = queues.reduce((sum, queue) => sum + varianceAt(queue, rate, busy), 0);
  if (!(busy < size) || variance <= MIN_VARIANCE * busy) return 0;
  const peaks = 1 + Math.max(0, arrivals - 1) / 2 + (KEPT_VARIANCE * variance) / busy;
  return peakedLoss(size, busy, outside * peaks);
}

/** Variance of the number of calls that wait in a queue whose wait is 0 or exponential. Parallel visits of a call count once. */
function varianceAt({ station, served, offered, visits }: VisitedQueue, rate: number, busy: number): number {
  const { wait, meanWait, loss, utilisation } = served;
  if (!(meanWait > 0 && meanWait < Infinity) || wait.type === 'uniform' || loss > FULL_QUEUE) return 0;
  const batch = 1 + (2 * offered.batchAhead) / offered.rate;
  const waiting = Math.min(busy, rate * Math.max(Math.min(1, visits), visits / batch) * meanWait);
  const queues = station.queueing === 'central' ? 1 : station.replicas;
  return (waiting ** 2 * (2 / Math.max(1e-3, waitProbability(wait, utilisation)) - 1)) / queues;
}

/** Raises the rare rejections of a pool to a ratio. */
export function atLeastLoss(wait: PoolWait, loss: number): PoolWait {
  const raised = Math.min(MAX_LOSS, loss);
  return raised > wait.loss ? { ...wait, loss: raised, accuracy: 'rough', error: Math.max(wait.error, ERROR) } : wait;
}
