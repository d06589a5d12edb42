// The formulas have a fixed number of replicas.
import type { SteadyState } from '../rates/steady-state.js';
import { followsLag } from '../stations/scaling.js';
import { atPart, type Finding } from './finding.js';

export function lagScaling({ network }: SteadyState): Finding[] {
  return (network.scalers ?? []).filter(followsLag).map(({ station }) => atPart(network, 'station', station, 'lag_scaling'));
}
