import { withLatencyCauses } from '../../analysis/causes/latency.js';
import type { Architecture, Expectation } from '../../model/index.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';

/** An expectation of the design with its outcome without faults. All aspects of the scorecard use the same outcome. */
export interface Objective {
  readonly expectation: Expectation;
  readonly result: ExpectationResult;
  /** The result of the solver alone. */
  readonly solved: ExpectationResult;
}

/** An objective fails when the solver or the simulation `run` says so. Otherwise it holds when one of them says so. */
export function objectivesOf(architecture: Architecture, solvedResults: Results, run: Results): readonly Objective[] {
  const verdicts = solvedResults.expectations.map(
    (solved, index) =>
      [false, true].flatMap((outcome) => [solved, run.expectations[index]].find((each) => each?.passed === outcome) ?? [])[0] ?? solved,
  );
  const { expectations } = withLatencyCauses(architecture, { ...solvedResults, expectations: verdicts });
  return architecture.expectations.flatMap((expectation, index) => {
    const [solved, result] = [solvedResults.expectations[index], expectations[index]];
    return solved && result ? [{ expectation, result, solved }] : [];
  });
}

/** The first objective on one of some metrics with an outcome. */
export function firstWith(objectives: readonly Objective[], metrics: RegExp, passed: false | null): ExpectationResult | undefined {
  return objectives.find(({ expectation, result }) => result.passed === passed && metrics.test(expectation.metric))?.result;
}

export function unknownText({ text, reason }: ExpectationResult): string {
  return `\`${text}\` is not known${reason === null ? '' : `: ${reason}`}.`;
}
