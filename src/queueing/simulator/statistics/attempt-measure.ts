// Measures the attempts per second of each call, with its retries. It reads the counters of the simulator's event loop (the kernel) for one
// run (a replication), and averages the runs. Call steps with the same `counter` are added up.
import { addAttempts, type AttemptRates, type NetworkMeasurements } from '../../network/index.js';
import type { ReplicationEngine } from '../engine.js';
import { FAILED_TRIES, FINISHED_TRIES, CALL_TRIES } from '../kernel/calls.js';
import type { SimulationModel } from '../program/model.js';

/** The numbers of attempts so far, by the `counter` of their calls. A restart of the kernel does not reset them. */
export function attemptCounts({ code }: SimulationModel, kernel: ReplicationEngine): AttemptRates[] {
  const sums: AttemptRates[] = [];
  code.calls.steps.forEach(({ counter }, call) => {
    if (counter === undefined) return;
    const of = (column: number): number => kernel.tries(call, column);
    addAttempts(sums, counter, { attempted: of(CALL_TRIES), finished: of(FINISHED_TRIES), failed: of(FAILED_TRIES) }, 1);
  });
  return sums;
}

/** The attempts per second between two counts. */
export function attemptSample(before: readonly AttemptRates[], after: readonly AttemptRates[], seconds: number): AttemptRates[] {
  return after.map((own, counter) => {
    const rate = (field: keyof AttemptRates): number => Math.max(0, own[field] - (before[counter]?.[field] ?? 0)) / seconds;
    return { attempted: rate('attempted'), finished: rate('finished'), failed: rate('failed') };
  });
}

/** The means over the replications. */
export function attemptMeasures(
  samples: readonly Required<Pick<NetworkMeasurements, 'attempts'>>[],
): Pick<NetworkMeasurements, 'attempts'> {
  const means: AttemptRates[] = [];
  for (const { attempts } of samples) {
    for (const [counter, own] of attempts.entries()) addAttempts(means, counter, own, 1 / samples.length);
  }
  return samples.length > 0 ? { attempts: means } : {};
}
