// The expectations that an edit breaks. An expectation whose own text changes is not compared.
import type { Architecture } from '../../model/index.js';
import type { ExpectationResult } from '../../catalogue/contracts/metrics/results.js';
import { verdictsOf } from './index.js';
import { verdictKey } from './key.js';

/** Events that all simulations of one comparison may take: a few seconds of one core. */
export const REGRESSION_EVENTS = 20_000_000;

/** An expectation that does not hold after an edit, and did not fail before it. */
export interface Regression {
  readonly scenario: string | null;
  readonly before: ExpectationResult;
  /** `passed` is false, or null when the budget or the noise leaves the verdict open. */
  readonly after: ExpectationResult;
}

/** The regressions of the design and of its scenarios. */
export function regressionsOf(before: Architecture, after: Architecture, events = REGRESSION_EVENTS): Regression[] {
  return compared(before, after, [...(after.expectations.length > 0 ? [null] : []), ...scenariosOf(before, after)], events);
}

export function scenarioRegressionsOf(before: Architecture, after: Architecture): Regression[] {
  return compared(before, after, scenariosOf(before, after), REGRESSION_EVENTS);
}

function scenariosOf(before: Architecture, after: Architecture): string[] {
  const names = after.scenarios.flatMap(({ name, expectations }) => (expectations.length > 0 ? name : []));
  // The runs of a scenario that the edit does not reach would be the same.
  return names.filter(
    (name) => before.scenarios.some((each) => each.name === name) && verdictKey(before, name) !== verdictKey(after, name),
  );
}

/** Judges each subject after the edit, and before it when an expectation does not hold. Each gets an equal part of the remaining budget. */
function compared(before: Architecture, after: Architecture, subjects: readonly (string | null)[], events: number): Regression[] {
  let left = events;
  return subjects.flatMap((scenario, index) => {
    const share = left / (subjects.length - index) / 2;
    const judged = (design: Architecture): readonly ExpectationResult[] => {
      const { expectations, confirmation } = verdictsOf(design, { simulate: 'undecided', scenario, events: share });
      left -= confirmation?.events ?? 0;
      return expectations;
    };
    const open = judged(after).filter(({ passed }) => passed !== true);
    const former = open.length > 0 ? judged(before) : [];
    return open.flatMap((is) => {
      const was = former.find(({ text }) => text === is.text);
      // An expectation that both designs leave open is named only when a larger budget could tell them apart.
      const isNews = was !== undefined && was.passed !== false && (was.passed !== is.passed || is.overBudget === true);
      return isNews ? [{ scenario, before: was, after: is }] : [];
    });
  });
}
