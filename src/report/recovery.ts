import { rtoAfter } from '../kinds/recovery/measured-recovery.js';
import { STRATEGIES } from '../kinds/recovery/strategies.js';
import type { View } from '../modelling/behaviour.js';
import { unknown } from '../modelling/metrics/estimate.js';
import { metricValue } from '../modelling/metrics/units.js';
import type { Results, StrategyFigures } from '../modelling/metrics/results.js';
import { componentAt, viewsOf } from '../modelling/view.js';
import type { Architecture } from '../model/index.js';
import { provenance, withInterval } from './metric-text.js';
import { servedAfter } from './scorecard/outage.js';
import { BEFORE, eventAt, lengthOf, problemOf, reactionOf, runOf, trialOf, VERDICT, type Run } from './scorecard/trials.js';
import { reportMarkdown, reportText, type Report, type Section } from './sections.js';
import type { TextFormat } from './text.js';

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

export function isMeasured({ rto }: StrategyFigures): boolean {
  return rto.accuracy === 'simulated';
}

export function strategySection(strategies: readonly StrategyFigures[]): Section {
  return {
    title: 'Recovery strategies',
    head: ['', 'Strategy', 'rpo', 'By the plan', 'Writes lost', 'rto', 'By the plan', 'Standby cost', 'From'],
    align: ['left', 'left', 'right', 'right', 'right', 'right', 'right', 'right', 'left'],
    rows: strategies.map(({ plan, strategy, rpo, rto, lostWrites, planned, cost }) => [
      plan,
      strategy,
      withInterval(rpo),
      withInterval(planned.rpo),
      withInterval(lostWrites),
      withInterval(rto),
      withInterval(planned.rto),
      withInterval(cost),
      [...new Set([rpo.method, provenance(rto), `cost: ${cost.method}`])].filter((part) => part !== '').join('; '),
    ]),
  };
}

export function strategiesText(architecture: string, strategies: readonly StrategyFigures[], format?: TextFormat): string {
  return reportText(reportOf(architecture, strategies), format);
}

export function strategiesMarkdown(architecture: string, strategies: readonly StrategyFigures[]): string {
  return reportMarkdown(reportOf(architecture, strategies));
}

function reportOf(architecture: string, strategies: readonly StrategyFigures[]): Report {
  return {
    title: `${architecture}: recovery strategies for the loss of a region`,
    provenance: 'Each plan after a simulated loss of its primary region, including the time of manual steps.',
    sections: [strategySection(strategies)],
    notes: strategies.length === 0 ? ['The design has no recovery plan with a primary region and a standby region.'] : [],
  };
}
