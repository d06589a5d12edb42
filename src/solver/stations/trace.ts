import type { Queue } from './queue.js';
import type { Waiting } from './waiting.js';

/** Squared coefficient of variation below which services count as constant. */
const CONSTANT_SCV = 0.05;

/**
 * Waits of requests that arrive at the times of a repeated trace, with constant service times: the nth request begins when it has arrived
 * and the one c before it is done. Requests of a trace arrive in bursts, which formulas for independent gaps ignore.
 * @param gaps - Interarrival times with a mean of 1.
 */
export function solveTrace({ rate, servers, service, scv }: Queue, gaps: readonly number[]): Waiting {
  const count = gaps.length;
  const starts = new Float64Array(2 * count);
  let now = 0;
  let total = 0;
  let squares = 0;
  let delayed = 0;
  // The second pass starts with the queue that the first one left.
  for (let at = 0; at < 2 * count; at++) {
    now += (gaps[at % count] ?? 0) / rate;
    const start = Math.max(now, at < servers ? 0 : (starts[at - servers] ?? 0) + service);
    starts[at] = start;
    if (at < count) continue;
    const wait = start - now;
    total += wait;
    squares += wait ** 2;
    if (wait > 1e-9 * service) delayed += 1;
  }
  const meanWait = total / count;
  const probability = delayed / count;
  const meanIfAny = delayed > 0 ? total / delayed : 0;
  return {
    loss: 0,
    wait:
      delayed > 0 ? { type: 'exponential', probability, mean: meanIfAny, scv: squares / delayed / meanIfAny ** 2 - 1 } : { type: 'none' },
    meanWait,
    queueLength: rate * meanWait,
    accuracy: scv < CONSTANT_SCV ? 'fair' : 'rough',
    tail: 'rough',
    method: 'along the trace, with constant service times',
  };
}
