// The messages on the disks of a queue, and the time until the disks are full.
import type { Estimate } from '../../../../queueing/network/index.js';
import type { Measured } from '../../../contracts/behaviour.js';
import { derive, known } from '../../../contracts/metrics/estimate.js';
import { queuesOnBrokers } from './brokers.js';
import type { Queue } from './engine.js';
import { slopesOn } from './lag-slope.js';
import { isShared } from './members.js';
import { messageReplicas, storedSize } from './messages.js';

/** A smaller growth of a backlog, as a share of the published messages, is an error of rounding. */
const ROUNDING = 1e-9;

/**
 * The growth of the stored messages per second, until they are those of the whole retention time. A log keeps each message. A queue with
 * competing consumers deletes a processed one, so only its backlog grows. `slope` is that of the lag, and absent without consumers.
 */
function growthOf(queue: Queue, rate: number, slope = rate): number {
  if (!isShared(queue)) return rate;
  return slope > ROUNDING * rate ? slope : 0;
}

function bytesOfMessage(queue: Queue, host: Queue): number {
  return storedSize(queue) * messageReplicas(queue, host.replicas);
}

/** Bytes with all replicas. `lag` and `slope` are those of the slowest group. */
export function diskUsed(queue: Queue, host: Queue, published: Estimate, lag: Estimate, slope: Estimate): Estimate {
  const size = bytesOfMessage(queue, host);
  if (published.value && growthOf(queue, published.value, slope.value ?? undefined) === 0 && lag.value !== Infinity)
    return derive('lag × compressed size × replicas', [lag], (messages) => messages * size);
  return derive('rate × compressed size × retention × replicas', [published], (rate) => rate * queue.retention * size);
}

/** Time until the disks are full. The data of all topics on the same brokers counts. */
export function timeToFull(view: Queue, host: Queue, published: Estimate, measured: Measured): Estimate {
  const queues = queuesOnBrokers(measured.architecture).get(host.id) ?? [view];
  const rates = queues.map(({ id }) =>
    id === view.id ? published : (measured.callsOf(id)?.arrivalRate ?? known(0, 'no flow publishes to it')),
  );
  const slopes = new Map(isShared(view) ? slopesOn(host, measured).map(([{ id }, { value }]) => [id, value ?? undefined]) : []);
  const after = (...each: readonly number[]): number =>
    fillTime(
      queues.map((queue, index) => {
        const rate = each[index] ?? 0;
        const growth = growthOf(queue, rate, slopes.get(queue.id));
        return { growth: growth * bytesOfMessage(queue, host), until: growth > 0 ? queue.retention * (rate / growth) : 0 };
      }),
      host.storage * Math.max(1, host.replicas),
    );
  const filled = derive(`storage / (${isShared(view) ? 'growth of the lag' : 'rate'} × compressed size × replicas)`, rates, after);
  return filled.value === Infinity ? { ...filled, method: 'its data fits on the disks' } : filled;
}

interface TopicData {
  /** New bytes per second. */
  readonly growth: number;
  /** Seconds until the growth ends. */
  readonly until: number;
}

/** Seconds from the first message until the storage is full; infinite when all data fits. */
export function fillTime(topics: readonly TopicData[], storage: number): number {
  let [time, size] = [0, 0];
  for (const { until } of topics.toSorted((a, b) => a.until - b.until)) {
    const growth = topics.reduce((sum, each) => sum + (each.until > time ? each.growth : 0), 0);
    if (size + growth * (until - time) > storage) return time + (storage - size) / growth;
    size += growth * (until - time);
    time = until;
  }
  return Infinity;
}
