// The least delay of a job whose cluster is down.
import type { Estimate } from '../../../../queueing/network/index.js';
import type { Measured } from '../../../contracts/behaviour.js';
import { unknown } from '../../../contracts/metrics/estimate.js';

/** The longest time of the measured period in which all machines of a cluster are down, in seconds. */
export function longestOutage(cluster: string, measured: Measured): number {
  const stopped = measured.stoppedSteps(cluster);
  const step = measured.measurements.timeline?.step ?? 0;
  let longest = 0;
  let current = 0;
  for (const [index, isStopped] of stopped.entries()) {
    const { from, until } = measured.period;
    current = isStopped && from <= index * step && index * step < (until ?? Infinity) ? current + step : 0;
    longest = Math.max(longest, current);
  }
  return longest;
}

/** Replaces a time by a higher lower bound. The time itself depends on the phase of the schedule, which a scenario does not have. */
export function delayedTo(atLeast: number, usual: Estimate): Estimate {
  if (atLeast <= (usual.value ?? 0)) return usual;
  return { ...unknown('no run ends while its cluster is down, and a scenario does not simulate the runs'), atLeast };
}
