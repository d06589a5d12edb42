import type { Results, StrategyFigures } from '../modelling/metrics/results.js';
import { componentAt, viewsOf } from '../modelling/view.js';
import type { Architecture } from '../model/index.js';
import { provenance, withInterval } from './metric-text.js';
import { BEFORE, eventAt, lengthOf, reactionOf, runOf, trialOf, VERDICT, type Run } from './scorecard/trials.js';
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
    const ofPlan = (results: Results): readonly StrategyFigures[] => (results.strategies ?? []).filter((each) => each.plan === plan.id);
    const measuredRun = runs.find((run) => ofPlan(run).some(isMeasured));
    const primary = plan.primary === undefined ? null : componentAt(architecture, plan.primary);
    if (measuredRun) strategies.push(...ofPlan(measuredRun));
    else if (primary) {
      const loss = eventAt(primary, 'fail', null, null, null);
      const duration = BEFORE + reactionOf(architecture, solved, loss).seconds + lengthOf(solved, VERDICT);
      const trial = trialOf(architecture, loss, [], duration);
      strategies.push(...ofPlan(await simulate(runOf(trial))));
    }
  }
  return strategies;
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
      [rpo.method, provenance(rto)].filter((part) => part !== '').join('; '),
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
  const reasons = strategies.flatMap(({ strategy, rpo, rto, cost }) =>
    [rpo, rto, cost].flatMap(({ value, unbounded, method }) =>
      value === null ? [`${unbounded ? 'Unbounded' : 'Undefined'} for ${strategy}: ${method}`] : [],
    ),
  );
  return {
    title: `${architecture}: recovery strategies for the loss of a region`,
    provenance: 'Each plan after a simulated loss of its primary region, including the time of manual steps.',
    sections: [strategySection(strategies)],
    notes:
      strategies.length === 0 ? ['The design has no recovery plan with a primary region and a standby region.'] : [...new Set(reasons)],
  };
}
