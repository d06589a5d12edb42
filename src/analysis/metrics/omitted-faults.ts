// The faults that could affect an expectation, and that the run has not simulated.
import type { Expectation } from '../../model/index.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { omissionsFor } from '../../catalogue/contracts/scenarios/omissions.js';
import type { Caveat, LimitEstimate } from '../../catalogue/contracts/scenarios/caveat.js';

/** Metrics that a fault lowers. It raises the others. */
const LOWERED = /^(?:availability|apdex|throughput|(?:byte_)?hit_ratio|offload|capacity|days_to_full|tolerated_losses)$/;

/** A missing fault opens every verdict, except a failure that it would make worse. */
export function omittedFaultCaveat(estimate: LimitEstimate, expectation: Expectation, results: Results): Caveat | null {
  const { subject, metric, comparison, limit, period } = expectation;
  const reasons = omissionsFor(subject, results, period?.until ?? Infinity);
  if (reasons.length === 0) return null;
  const isTooHigh = comparison === '==' ? (estimate.value ?? Infinity) > limit : comparison.startsWith('<');
  const worsens = isTooHigh !== LOWERED.test(metric);
  return { type: 'omitted-fault', effect: worsens ? 'opens-pass' : 'opens', text: reasons.join('; ') };
}
