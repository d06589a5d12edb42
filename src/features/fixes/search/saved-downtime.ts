// Runs the trials of one risk on an edited design, and compares them with the error budget of the written one.
import { singleFaults } from '../../../analysis/measure/index.js';
import {
  deploymentKey,
  deploymentTrials,
  flowBudgets,
  inconclusiveRunReason,
  simulateShortRun,
  trialSelection,
  tryFault,
  withScenario,
  type FaultlessBaseline,
  type TrialOutcome,
} from '../../../analysis/probe/index.js';
import { sum } from '../../../base/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Architecture, Scenario } from '../../../model/index.js';
import { flowRisksOf, type FlowRisk } from '../../risks/scorecard/fix-targets.js';
import type { RiskFix } from '../../risks/weaknesses/risk-fix.js';
import type { EditRunSettings } from './edit-simulations.js';

export interface SavedDowntime extends Pick<RiskFix, 'saved'> {
  /** The ratio of the bad seconds of all measured flows that is gone. Null when they have no measured time. */
  readonly removed: number | null;
}

type Settings = Pick<EditRunSettings, 'seed' | 'events'>;

/** `risks` are the entries of one risk in all flows and zones. Null when a run has measured nothing. */
export async function savedDowntimeOf(
  risks: readonly FlowRisk[],
  edited: FaultlessBaseline,
  settings: Settings,
): Promise<SavedDowntime | null> {
  const rest = risks[0] && (await remainingRisksOf(risks[0], edited, settings));
  if (!rest) return null;
  const flows = [...Map.groupBy(risks, ({ flow }) => flow)].map(([flow, before]) => {
    const after = rest.filter((each) => each.flow === flow);
    // A flow without a measured harm, such as that of a rare schedule, says nothing about the others.
    return { flow, before, after, isMeasured: [...before, ...after].every(({ problem }) => problem === undefined) };
  });
  const saved = flows.map(({ flow, before, after, isMeasured }) => {
    const difference = (unit: 'secondsPerYear' | 'secondsEach', total: (values: number[]) => number): number | null => {
      const totalOf = (own: readonly FlowRisk[]): number => total(own.map((each) => each[unit] ?? 0));
      return isMeasured && [...before, ...after].every((each) => each[unit] !== null) ? totalOf(before) - totalOf(after) : null;
    };
    return {
      flow,
      secondsPerYear: difference('secondsPerYear', sum),
      secondsEach: difference('secondsEach', (values) => Math.max(0, ...values)),
    };
  });
  const measured = flows.filter(({ isMeasured }) => isMeasured);
  const [before, after] = [measured.flatMap((each) => each.before), measured.flatMap((each) => each.after)];
  const unit = (['secondsPerYear', 'secondsEach'] as const).find((name) => [...before, ...after].every((each) => each[name] !== null));
  const totalOf = (own: readonly FlowRisk[]): number => sum(own.map((each) => (unit ? (each[unit] ?? 0) : 0)));
  return { saved, removed: totalOf(before) > 0 ? 1 - totalOf(after) / totalOf(before) : null };
}

async function remainingRisksOf({ type, subject }: FlowRisk, baseline: FaultlessBaseline, settings: Settings): Promise<FlowRisk[] | null> {
  const { architecture } = baseline;
  const isFault = type !== 'scenario' && type !== 'deployment' && type !== 'steady';
  // The zones of a region are one risk here, because an edit moves machines between them.
  const faults = singleFaults(architecture).filter(
    ({ target }) => isFault && target.component === subject && (target.part === 'zone') === (type === 'zone'),
  );
  const trials: TrialOutcome[] = [];
  for (const fault of faults) {
    const outcome = await tryFault(baseline, fault, (scenario, _, design) => Promise.resolve(runOnce(design, scenario, settings)));
    if (outcome.problem !== null) return null;
    trials.push(outcome);
  }
  const runs = new Map<string, RunResults>();
  if (type === 'scenario' || type === 'deployment') {
    const key = type === 'scenario' ? subject : deploymentKey(subject);
    const scenario = type === 'scenario' ? architecture.scenarios.find(({ name }) => name === key) : deploymentTrials(baseline).get(key);
    if (scenario) runs.set(key, runOnce(architecture, scenario, settings));
  }
  if ([...runs.values()].some((run) => inconclusiveRunReason(run) !== null)) return null;
  return flowRisksOf(flowBudgets(baseline, trials, runs)).filter((each) => each.type === type && each.subject === subject);
}

function runOnce(design: Architecture, scenario: Scenario, { seed, events }: Settings): RunResults {
  const select = trialSelection({ design, scenario });
  return simulateShortRun(withScenario(design, scenario), { scenario: scenario.name, seed, records: false, select }, events);
}
