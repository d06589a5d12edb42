// The last stage of a column: the verdicts, the load limit and the error budget of its scorecard.
import { flowBudgets } from '../../analysis/error-budget/flow-budget.js';
import { withLikelyRanges } from '../../analysis/origins/likely-ranges.js';
import { withRemarks } from '../../analysis/verdict/remarks.js';
import type { Budget } from '../../base/budget.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';
import { notRun } from '../../catalogue/contracts/metrics/run-gap.js';
import type { Architecture } from '../../model/index.js';
import { measure, type Measured } from '../scorecard/measure.js';
import { baselineOf, type Simulate } from '../scorecard/runs.js';
import type { KeyedVerdict, SimulatedColumn } from './column.js';
import { statementsOf } from './criteria.js';
import { userLoadsOf, loadsOf, totalLoad } from './loads.js';

/** `onStep` gets the progress from 0 to 1, and the column whenever it has more values. */
export async function simulatedColumnOf(
  design: Architecture,
  solved: Results,
  runner: { readonly simulate: Simulate; readonly budget: Budget },
  onStep: (ratio: number, column: SimulatedColumn | null) => void,
): Promise<SimulatedColumn> {
  let beforeTrials: SimulatedColumn | undefined;
  const onMeasured = (measured: Measured, ratio: number): void => {
    const column = beforeTrials ? null : withoutBudgets(measured);
    if (column?.limit) beforeTrials = column;
    onStep(ratio, column);
  };
  const simulate: Simulate = (run, share) =>
    run.isOnlyForGrades ? Promise.resolve(notRun(solved, 'pending')) : runner.simulate(run, share);
  const measured = await measure(baselineOf(design, solved), { solved, simulate, budget: runner.budget, onMeasured });
  return { ...(beforeTrials ?? withoutBudgets(measured)), budgets: flowBudgets(measured.baseline, measured.trials, measured.scenarioRuns) };
}

/** The load limit follows all verdicts, so a verdict that is missing beside it is not pending. */
function withoutBudgets({ baseline, scenarios, limit, isLimitConfirmed }: Measured): SimulatedColumn {
  const { architecture, results } = baseline;
  const steady: readonly ExpectationResult[] = limit
    ? withLikelyRanges(architecture, withRemarks(architecture, { ...results, expectations: baseline.verdicts }, { solved: results }))
        .expectations
    : [];
  const verdicts = statementsOf(architecture).flatMap(({ key, scenario, expectation }): KeyedVerdict | [] => {
    const outcome = scenarios.find(({ name }) => name === scenario?.name);
    const index = (scenario ?? architecture).expectations.indexOf(expectation);
    const result = (scenario ? outcome?.expectations : steady)?.[index];
    if (result) return { key, result };
    return limit ? { key, result: outcome?.problem ?? results.error ?? 'the run has no result' } : [];
  });
  const rate = typeof limit?.load === 'number' ? limit.load * totalLoad(userLoadsOf(loadsOf(architecture))).mean : null;
  return { verdicts, limit: limit && { limit, rate, isConfirmed: isLimitConfirmed }, budgets: null };
}
