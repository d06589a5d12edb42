// A month averages out the chance in the requests of a run. So a run decides a cost only when it contradicts the solver.
import type { Expectation } from '../../model/index.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';
import { evaluate, metricOf } from '../../catalogue/contracts/scenarios/expectations.js';

/** The verdict on the solved cost, when that is within twice the margin of the simulated one. Null otherwise. */
export function bySolvedBill(expectation: Expectation, results: Results, solved: () => Results): ExpectationResult | null {
  if (!results.run || results.run.abortedAt !== undefined) return null;
  const { value, ci, unit } = metricOf(expectation, results) ?? {};
  if (unit !== 'USD/mo' || !value || !ci) return null;
  const verdict = evaluate(expectation, solved());
  const agrees = verdict.passed !== null && !verdict.provisional && Math.abs((verdict.value ?? Infinity) - value) <= ci[1] - ci[0];
  return agrees ? { ...verdict, engine: 'solver' } : null;
}
