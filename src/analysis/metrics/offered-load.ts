import type { CompiledDesign } from '../../catalogue/contracts/compiled-design.js';
import { sourceRates, visits, type Experiment, type Measurements, type Visits } from '../../queueing/network/index.js';

/** The rate of each source, and the offered load with the measured hit ratios. */
export function offeredLoad(
  { network, roles }: CompiledDesign,
  measurements: Measurements,
  experiment: Experiment,
): { readonly rates: readonly number[]; readonly offered: Visits } {
  // In a closed system, users wait for responses: their measured request rate counts, not the rate without waiting.
  const rates = sourceRates(network, experiment).map((rate, index) => {
    const source = network.sources[index];
    const owner = source && roles.get(source.owner)?.get('owner');
    const measured = owner === undefined ? null : measurements.owners[owner]?.arrivalRate.value;
    return source?.load.type === 'closed' && typeof measured === 'number' ? measured : rate;
  });
  return { rates, offered: visits(network, rates, (store) => measurements.stores[store]?.hitRatio.value ?? 0) };
}
