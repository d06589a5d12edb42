import { solveArchitecture } from '../../../analysis/judge/index.js';
import { isDeepEqual, memoiseByObject } from '../../../base/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Architecture } from '../../../model/index.js';

/** The exports of a design and their judgements share its results. */
export const solvedOnce = memoiseByObject(solveArchitecture);

const lastDeployed = new WeakMap<Architecture, Architecture>();

/** Solves the deployed form of a design. The choice of alarms and the judgement each derive that form, and share one solution. */
export function solvedAsDeployed(design: Architecture, deployed: Architecture): RunResults {
  const known = [design, lastDeployed.get(design)].find((each) => isDeepEqual(each, deployed)) ?? deployed;
  lastDeployed.set(design, known);
  return solvedOnce(known);
}
