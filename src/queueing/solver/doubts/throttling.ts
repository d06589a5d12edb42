// The formulas do not know the periods of a CPU limit.
import { throttlingBound } from '../rates/cpu-quota.js';
import type { SteadyState } from '../rates/steady-state.js';
import { serviceVariation } from '../stations/offered-load.js';
import { atStations, type Finding } from './finding.js';

/** Ratio of throttled periods that no percentile shows. */
const RARE_THROTTLING = 1e-5;
/** Squared coefficient of variation, of services and of arrivals, up to which the bound holds. */
const EXPONENTIAL = 1.01;

export function throttling(state: SteadyState): Finding[] {
  return atStations(state, (index) => {
    const [station, load] = [state.network.stations[index], state.offered[index]];
    if (!station?.quota || !load || load.work === 0) return undefined;
    const isBounded = !load.isPeriodic && load.batchAhead === 0 && Math.max(serviceVariation(load), load.variation.arrivals) <= EXPONENTIAL;
    const isRare =
      isBounded && station.quota.isAtFullSpeed && throttlingBound(station, load, state.stations[index]?.imbalance) < RARE_THROTTLING;
    return isRare ? undefined : 'cpu_throttling';
  });
}
