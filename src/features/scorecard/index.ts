import { problemOf, type TrialOutcome } from '../../analysis/trials/outcome.js';
import { singleFaults } from '../../analysis/trials/single-faults.js';
import { lengthOf } from '../../analysis/trials/timing.js';
import { appliesToFaults, scenarioOf, withScenario } from '../../analysis/trials/trial.js';
import { inTurns } from '../../base/index.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { runGapOf } from '../../catalogue/contracts/metrics/run-gap.js';
import { compiledOf } from '../../analysis/compile.js';
import { solveAtPeak } from '../../analysis/solve.js';
import { dailyPeak, shapesOf } from '../../queueing/network/index.js';
import { variantOf, type Architecture, type Finding } from '../../model/index.js';
import { otherNotes } from '../../catalogue/contracts/metrics/missing-notes.js';
import { viewsOf } from '../../catalogue/contracts/view.js';
import { documentationOf } from '../report/about.js';
import { metricText } from '../report/metric-text.js';
import { strategiesAfter } from './strategies.js';
import { verdictOf } from '../report/verdict.js';
import { worstAnomalies } from './anomalies.js';
import { partitionOutcomes, partitionRuns } from './partitions.js';
import { availability } from './availability.js';
import type { Scorecard, ScoreLine } from './card.js';
import { concurrency } from './concurrency.js';
import { consistency, storesOf } from './consistency.js';
import { efficiency } from './efficiency.js';
import { rowOf } from './fault-outcome.js';
import { faultTolerance } from './faults.js';
import { scalability } from './scalability.js';
import { attackOn, attackSeconds, security } from './security.js';
import { firstStepsOf } from './first-steps.js';
import { baselineOf, runTrial, type Run, type Simulate } from './runs.js';
import { systemSummaryOf } from '../report/systems.js';
import { unlessAssumed, withOrigins, withoutAssumedVerdicts } from './assumed.js';
import { withRemarks } from '../../analysis/verdict/remarks.js';

export type { Scorecard } from './card.js';
export type { Run } from './runs.js';
export { scorecardHtml, scorecardMarkdown, scorecardSummary, scorecardText } from './print.js';

export interface ScorecardInput {
  readonly architecture: Architecture;
  /** The solver's results. */
  readonly solved: Results;
  readonly findings: readonly Finding[];
  /** Runs a simulation. When it rejects, for example after a cancellation, the scorecard rejects as well. */
  readonly simulate: Simulate;
  /** Maximum number of simultaneous simulations. */
  readonly atOnce: number;
  /** Called with the progress from 0 to 1. */
  readonly onProgress?: (ratio: number) => void;
}

/** Number of replications without faults. */
const REPLICATIONS = 3;
/** Minimum number of responses of the rarest flow in each replication, which percentiles need. */
const PERCENTILES = 2000;

/**
 * Computes the scorecard. The design is solved at growing load, and simulated without faults, with each machine, zone and region failing
 * alone, and under attack. It never fails because of the design: an unknown value is null and has a reason.
 */
export async function scorecardOf(occasion: ScorecardInput): Promise<Scorecard> {
  const { architecture, solved: written, findings, simulate, atOnce, onProgress } = occasion;
  // The simulations stay at the peak of a daily curve, and are compared with the solved values at that load.
  const isDaily = shapesOf(compiledOf(architecture).network).some(({ type }) => type === 'diurnal');
  const solved = isDaily ? solveAtPeak(architecture, dailyPeak) : written;
  const baseline = await baselineOf(architecture, written, simulate);
  const { expectations } = withRemarks(architecture, { ...written, expectations: baseline.verdicts }, { solved: written });
  const faults = singleFaults(architecture);
  const [first, ...others] = attackOn(architecture);
  const seconds = attackSeconds(solved);
  const attack = first && scenarioOf([first, ...others], first.at + seconds, []);
  const planned: Run[] = [
    { architecture, scenario: null, replications: REPLICATIONS, duration: lengthOf(solved, PERCENTILES), records: true },
    ...(attack ? [{ architecture: withScenario(architecture, attack), scenario: attack.name, replications: 1 }] : []),
  ];
  const cuts = partitionRuns(baseline);
  let done = 0;
  const advance = (): void => onProgress?.(++done / (planned.length + faults.length + cuts.length));
  const faultless = await inTurns(planned, atOnce, (each) => simulate(each).finally(advance));
  const trials = await inTurns(faults, atOnce, (fault) => runTrial(baseline, fault, simulate).finally(advance));
  const partitioned = await inTurns(cuts, atOnce, (each) => simulate(each).finally(advance));

  const [run = solved, underAttack] = faultless;
  const runs = [...faultless, ...trials.map((each) => each.run)];
  const objectives = architecture.expectations.flatMap((expectation, index) => {
    const result = expectations[index];
    return result ? { expectation, result, solved: written.expectations[index] ?? result } : [];
  });
  const leftOut = expectations.filter((each) => each.passed === false && appliesToFaults(each)).map(({ text }) => text);
  const failed = trials.map((outcome) => {
    const { component, part } = outcome.event.target;
    const plans = viewsOf(architecture, 'disaster_recovery').filter(({ primary }) => part === null && primary === component);
    const strategies = plans.flatMap((plan) => strategiesAfter(plan, architecture, written, outcome));
    const chosen = strategies.filter((each) => plans.some(({ id, strategy }) => id === each.plan && strategy === each.strategy));
    return { ...outcome, strategies, plans: chosen };
  });
  const { line, growth, isOverloaded } = scalability(architecture, written, objectives);
  const details = {
    faults: failed.map((fault) => withoutAssumedVerdicts(rowOf(fault, architecture), architecture)),
    stores: storesOf(architecture, run, failed),
    anomalies: worstAnomalies([run, ...trials.map((each) => each.run), ...partitioned]),
    partitions: partitionOutcomes(architecture, run, partitioned),
  };
  const fromRun = (each: ScoreLine): ScoreLine => unlessComplete(each, run);
  // A missing metric matters only where a verdict needs it, and that verdict names it.
  const notes = [...runs.flatMap(({ error }) => error ?? []), ...otherNotes(run)];
  const card = {
    architecture: architecture.name,
    ...variantOf(architecture),
    lines: [
      line,
      fromRun(concurrency(architecture, solved, run)),
      fromRun(consistency(architecture, run, details)),
      faultTolerance(architecture, details.faults, { leftOut, isOverloaded }),
      fromRun(availability(architecture, run, objectives)),
      fromRun(efficiency(architecture, written, isDaily ? written : run, objectives)),
      security(architecture, findings, underAttack ? { run: underAttack, seconds } : null),
    ].map((each) => unlessAssumed(withOrigins(each, written), architecture)),
    expectations,
    growth,
    leftOut,
    ...details,
    strategies: failed.flatMap(({ strategies }) => strategies),
    gaps: [solved, ...runs].flatMap((each) => runGapOf(each) ?? []).map(({ cause, reason }) => ({ cause, reason })),
    notes: [...new Set([...judgement(trials), ...notes])],
    ...(architecture.systems && systemSummaryOf(problemOf(run) === null ? run : written)),
    ...documentationOf(architecture),
  };
  return { ...card, firstSteps: firstStepsOf(card, findings) };
}

/** Takes a good grade away when the run behind it did not end. */
function unlessComplete(line: ScoreLine, run: Results): ScoreLine {
  const problem = problemOf(run);
  if (problem === null || line.verdict.grade !== 'good') return line;
  return { ...line, verdict: verdictOf('unrated', 'not known', `The simulation without faults has no result: ${problem}.`) };
}

function judgement(trials: readonly TrialOutcome[]): string[] {
  if (trials.length === 0) return ['No fault was simulated, because the design has no machine that can fail alone.'];
  const times = trials.map(({ trial }) => trial.from - trial.at);
  const [least, most] = [Math.min(...times), Math.max(...times)].map((time) => metricText(time, 's'));
  return [
    `Each fault is permanent. Expectations are evaluated from ${least === most ? '' : `${least ?? ''} to `}${most ?? ''} after it, the time of the slowest failover, takeover, rebalance or health check that responds to it, or the end of its backlog${trials.every(({ scales }) => scales) ? '' : '. At this load, the run does not wait for autoscaling'}.`,
  ];
}
