// The formula of cold starts needs Poisson arrivals.
import { instanceChoices } from '../../network/index.js';
import type { SteadyState } from '../rates/steady-state.js';
import { atStep, type Finding } from './finding.js';

export function coldStarts({ network: { flows, stations } }: SteadyState): Finding[] {
  return flows
    .flatMap(({ body }) => instanceChoices(body))
    .flatMap((step) => (step.instances.isGuessed ? [atStep(step, 'regular_cold_starts', stations[step.instances.station]?.owner)] : []));
}
