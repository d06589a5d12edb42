// Takes the verdict from an expectation that a fault could affect which the run has not simulated.
import type { Expectation } from '../../model/index.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';
import { omissionsFor } from '../../catalogue/contracts/scenarios/omissions.js';

/** Metrics that a fault lowers. It raises the others. */
const LOWERED = /^(?:availability|apdex|throughput|(?:byte_)?hit_ratio|offload|capacity|days_to_full|tolerated_losses)$/;

/** The result of an expectation, which is not known unless it fails, and the missing fault would move it further from its limit. */
export function withOmittedFaults(result: ExpectationResult, expectation: Expectation, results: Results): ExpectationResult {
  const { subject, metric, comparison, limit, period } = expectation;
  const reasons = omissionsFor(subject, results, period?.until ?? Infinity);
  if (reasons.length === 0) return result;
  const isTooHigh = comparison === '==' ? (result.value ?? Infinity) > limit : comparison.startsWith('<');
  if (result.passed === false && isTooHigh !== LOWERED.test(metric))
    return { ...result, reason: [result.reason ?? [], reasons].flat().join('; ') };
  // No longer run can decide it.
  const { uncertain: _, needsSimulation: __, provisional: ___, ...rest } = result;
  const own = result.ignored || result.value === null ? (result.reason ?? []) : [];
  return { ...rest, passed: null, lacksFault: true, reason: reasons.concat(own).join('; ') };
}
