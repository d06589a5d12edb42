import { rtoAfter } from '../../catalogue/kinds/recovery/measured-recovery.js';
import { STRATEGIES } from '../../catalogue/kinds/recovery/strategies.js';
import type { View } from '../../catalogue/contracts/behaviour.js';
import { unknown } from '../../catalogue/contracts/metrics/estimate.js';
import { metricValue } from '../../catalogue/contracts/metrics/units.js';
import type { Results, StrategyFigures } from '../../catalogue/contracts/metrics/results.js';
import { componentAt, viewsOf } from '../../catalogue/contracts/view.js';
import type { Architecture } from '../../model/index.js';
import { servedAfter } from './outage.js';
import { BEFORE, eventAt, lengthOf, problemOf, reactionOf, runOf, trialOf, VERDICT, type Run } from './trials.js';
import { isMeasured } from '../report/recovery.js';

/**
 * Measures the four recovery strategies of every plan in a run that loses its primary region. Uses one of `runs` when it contains such a
 * loss, and otherwise simulates one. Rejects when `simulate` does.
 */
export async function measureStrategies(
  architecture: Architecture,
  solved: Results,
  runs: readonly Results[],
  simulate: (run: Run) => Promise<Results>,
): Promise<readonly StrategyFigures[]> {
  const strategies: StrategyFigures[] = [];
  for (const plan of viewsOf(architecture, 'disaster_recovery')) {
    const measuredRun = runs.find((run) => figuresOf(plan.id, run).some(isMeasured));
    const primary = plan.primary === undefined ? null : componentAt(architecture, plan.primary);
    if (measuredRun) strategies.push(...withBill(figuresOf(plan.id, measuredRun), solved));
    else if (primary) {
      const loss = eventAt(primary, 'fail', null, null, null);
      const duration = BEFORE + reactionOf(architecture, solved, loss).seconds + lengthOf(solved, VERDICT);
      strategies.push(...strategiesAfter(plan, architecture, solved, await simulate(runOf(trialOf(architecture, loss, [], duration)))));
    }
  }
  return strategies;
}

/** The strategies of a plan after a trial that loses its primary region. They have the outage that the scorecard shows for this fault. */
export function strategiesAfter(
  plan: View<'disaster_recovery'>,
  architecture: Architecture,
  solved: Results,
  trial: Results,
): readonly StrategyFigures[] {
  const problem = problemOf(trial);
  const outage = servedAfter(architecture, trial, solved);
  return STRATEGIES.flatMap((strategy) => {
    const figures = [trial, solved].flatMap((results) => figuresOf(plan.id, results)).find((each) => each.strategy === strategy);
    if (!figures) return [];
    const rto = problem === null || figures.rto.unbounded ? rtoAfter(plan, architecture, strategy, outage) : unknown(problem);
    return withBill([{ ...figures, rto: metricValue(rto, 's') }], solved);
  });
}

function figuresOf(plan: string, { strategies = [] }: Results): readonly StrategyFigures[] {
  return strategies.filter((each) => each.plan === plan);
}

/** Takes the costs from the design without a fault. In the run, the second region also pays for the traffic of the first. */
function withBill(strategies: readonly StrategyFigures[], solved: Results): StrategyFigures[] {
  return strategies.map((each) => ({
    ...each,
    cost: figuresOf(each.plan, solved).find(({ strategy }) => strategy === each.strategy)?.cost ?? each.cost,
  }));
}
