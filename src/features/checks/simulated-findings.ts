import type { Architecture, Finding } from '../../model/index.js';
import type { ExpectationResult } from '../../catalogue/contracts/metrics/results.js';
import { expectationSentence, whyText } from '../../catalogue/contracts/scenarios/expectation-text.js';
import { failedExpectation, isFailedExpectation } from './expectations.js';
import { suppress, unusedSuppression } from './suppressions.js';

/** The verdicts of a scenario, or of the design itself for null, in the order of its expectations. */
interface JudgedRun {
  readonly scenario: string | null;
  readonly expectations: readonly ExpectationResult[];
}

/** Replaces the solver's findings about failing expectations by those of the given verdicts. `arch-ignore` comments apply to them. */
export function withSimulatedFindings(findings: readonly Finding[], architecture: Architecture, runs: readonly JudgedRun[]): Finding[] {
  const { code, severity } = failedExpectation;
  const failed = runs.flatMap(({ scenario, expectations }) => {
    const written = architecture.scenarios.find(({ name }) => name === scenario)?.expectations ?? architecture.expectations;
    return written.flatMap(({ source }, index): Finding[] => {
      const result = expectations[index];
      if (result?.passed !== false) return [];
      const origin = scenario === null ? (result.engine === 'simulator' ? ' (simulated)' : '') : ` (simulated in ${scenario})`;
      return [{ code, severity, message: `${expectationSentence(result)}${origin}${whyText(result)}`, source, fixes: [] }];
    });
  });
  const { reported, suppressed } = suppress(failed, architecture, []);
  const isUsedNow = ({ code: own, source }: Finding): boolean =>
    own === unusedSuppression.code &&
    suppressed.some(({ suppression }) => suppression.source.file === source.file && suppression.source.start.line === source.start.line);
  return [...findings.filter((each) => !isFailedExpectation(each) && !isUsedNow(each)), ...reported.filter(isFailedExpectation)];
}
