// Queues and pools whose formula is used outside of its domain.
import type { SteadyState } from '../rates/steady-state.js';
import { atPart, atStations, type Finding } from './finding.js';

export function domains(state: SteadyState): Finding[] {
  const { network, stations, pools } = state;
  return [
    ...atStations(state, (station) => (stations[station]?.isOutsideDomain ? 'high_variation' : undefined)),
    ...pools.waits.flatMap(({ isOutsideDomain }, pool) => (isOutsideDomain ? atPart(network, 'pool', pool, 'high_variation') : [])),
  ];
}
