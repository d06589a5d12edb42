import { solveArchitecture } from '../analysis/solve.js';
import type { Results } from '../catalogue/contracts/metrics/results.js';
import { applySeverities, checkArchitecture, isFailedExpectation, withEqualJoined, type Severities } from '../features/checks/index.js';
import type { Architecture, Finding } from '../model/index.js';

export interface FindingOptions {
  readonly severities?: Severities;
  /** Joins the equal findings of a design with `defaults: assumed`. */
  readonly joinsEqual?: boolean;
  /** Leaves out the findings about failing expectations, for an output that has their verdicts. */
  readonly showsVerdicts?: boolean;
}

export interface Solved {
  readonly architecture: Architecture;
  readonly results: Results;
  /** The findings of the design rules. The rules run at the first access. */
  readonly findings: readonly Finding[];
}

/** Computes the metrics of a design from formulas. It does not load the simulator. */
export function solve(architecture: Architecture, options: FindingOptions = {}): Solved {
  const results = solveArchitecture(architecture);
  let findings: readonly Finding[] | undefined;
  return {
    architecture,
    results,
    get findings() {
      return (findings ??= findingsOf(architecture, results, options));
    },
  };
}

function findingsOf(
  architecture: Architecture,
  results: Results,
  { severities = {}, joinsEqual, showsVerdicts }: FindingOptions,
): readonly Finding[] {
  const found = checkArchitecture(architecture, results).filter((each) => !showsVerdicts || !isFailedExpectation(each));
  const findings = applySeverities(found, severities);
  return joinsEqual ? withEqualJoined(findings, architecture) : findings;
}
