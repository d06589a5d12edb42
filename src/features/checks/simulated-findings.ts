import type { Architecture, Finding, Severity } from '../../model/index.js';
import type { ExpectationResult } from '../../catalogue/contracts/metrics/results.js';
import { failsOnGuess, failureMessage } from '../../analysis/judge/index.js';
import { failedExpectation, isCertainFailure, isFailedExpectation } from './expectations.js';
import { suppress, unusedSuppression } from './suppressions.js';
import { isOmission, omissionFindings } from './conditions/omissions.js';
import { conditionRule } from './conditions/rule.js';
import { isDeepEqual } from '../../base/index.js';

/** The verdicts of a scenario, or of the design itself for null, in the order of its expectations. */
interface JudgedRun {
  readonly scenario: string | null;
  readonly expectations: readonly ExpectationResult[];
}

/** Replaces the solver's findings about expectations by those of the given verdicts. `arch-ignore` comments apply to them. */
export function withSimulatedFindings(findings: readonly Finding[], architecture: Architecture, runs: readonly JudgedRun[]): Finding[] {
  const { code } = failedExpectation;
  const failed = runs.flatMap(({ scenario, expectations }) => {
    const written = architecture.scenarios.find(({ name }) => name === scenario)?.expectations ?? architecture.expectations;
    return written.flatMap((expectation, index): Finding[] => {
      const { source } = expectation;
      const result = expectations[index];
      if (result?.passed !== false) return omissionFindings(architecture, expectation, result);
      const origin = scenario === null ? (result.engine === 'simulator' ? ' (simulated)' : '') : ` (simulated in ${scenario})`;
      return [
        {
          code,
          severity: severityOfFailure(result),
          message: failureMessage(result, origin),
          source,
          fixes: [],
        },
      ];
    });
  });
  const { reported, suppressed } = suppress(failed, architecture, []);
  const isUsedNow = ({ code: own, source }: Finding): boolean =>
    own === unusedSuppression.code &&
    suppressed.some(({ suppression }) => suppression.source.file === source.file && suppression.source.start.line === source.start.line);
  // The solver's warning about an omission stays until a run has another finding for its expectation.
  const isReplaced = (own: Finding): boolean =>
    isFailedExpectation(own) || (isOmission(own) && failed.some(({ source }) => isDeepEqual(source, own.source)));
  const added = reported.filter((each) => isFailedExpectation(each) || isOmission(each));
  return [...findings.filter((each) => !isReplaced(each) && !isUsedNow(each)), ...added];
}

function severityOfFailure(result: ExpectationResult): Severity {
  if (failsOnGuess(result)) return conditionRule.severity;
  return isCertainFailure(result) ? failedExpectation.severity : 'warning';
}
