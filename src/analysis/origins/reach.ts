// The reach of a changed value. Load also spreads against the calls, so only a solution shows that an expectation is outside it.
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { metricOf } from '../../catalogue/contracts/scenarios/expectations.js';
import type { Expectation } from '../../model/index.js';

/** The ratio by which the iterations of the solver move a metric. */
const NOISE = 1e-6;

/** True when two solutions agree in the value of an expectation and in the traffic of its subject. `index` is its position. */
export function isUnmoved(expectation: Expectation, index: number, solved: Results, other: Results): boolean {
  const valuesIn = (results: Results): number[] => [
    results.expectations[index]?.value ?? NaN,
    ...['mean', 'throughput'].map((metric) => metricOf({ ...expectation, metric }, results)?.value ?? -1),
  ];
  const after = valuesIn(other);
  return valuesIn(solved).every((value, at) => Math.abs((after[at] ?? NaN) - value) <= NOISE * Math.abs(value));
}
