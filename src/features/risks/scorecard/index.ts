import {
  ERROR_METRICS,
  flowBudgets,
  TOLERATED_ERROR_RATIO,
  inconclusiveRunReason,
  type TrialOutcome,
  appliesToFaults,
  withSimulatedRemarks,
} from '../../../analysis/probe/index.js';
import { Budget } from '../../../base/budget.js';
import { skippedSentences } from '../../../base/skipped-candidates.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { assumedStructureField, assumptionsOf, runGapOf, notesWithoutMissingMetrics } from '../../../analysis/measure/index.js';
import { compiledOf } from '../../../analysis/compile/index.js';
import { solveAtPeak } from '../../../analysis/judge/index.js';
import { isDailyShape, dailyPeak, loadShapesOf } from '../../../queueing/network/index.js';
import { variantOf, type Architecture, type Finding } from '../../../model/index.js';
import { viewsOf } from '../../../catalogue/contracts/view.js';
import { documentationOf } from '../../report/about.js';
import { metricText } from '../../report/metric-text.js';
import { strategiesAfter } from './strategies.js';
import { verdictOf } from '../../report/verdict.js';
import { anomaliesOf } from '../../report/anomalies.js';
import { worstAnomalies } from './anomalies.js';
import { partitionOutcomes } from './partitions.js';
import { availability } from './availability.js';
import { withDoubt, computed, type Scorecard, type ScoreLine } from './card.js';
import { concurrency } from './concurrency.js';
import { consistency, storesOf } from './consistency.js';
import { downtimeReason } from './downtime-reason.js';
import { efficiency } from './efficiency.js';
import { mostUrgentFirst, withBudget, withUncounted } from './error-budget.js';
import { rowOf, totalOf } from './fault-outcome.js';
import { faultTolerance } from './faults.js';
import { beforeLoadLimit, scalability, type Scalability } from './scalability.js';
import { attackSeconds } from './attack.js';
import { security } from './security.js';
import { withRunOverloads } from './scheduled-runs.js';
import { riskRows } from './rows/index.js';
import { RISK_SECTIONS } from './rows/ranked-risk.js';
import { measure, unmeasured, type Measured } from './measure.js';
import { baselineOf } from './runs.js';
import { objectivesOf } from './objectives.js';
import { withScenarios } from './with-scenarios.js';
import { withWeaknesses } from './with-weaknesses.js';
import { survives } from './wording.js';
import { systemSummaryOf } from '../../report/systems.js';
import { unlessAssumed, withOrigins, withoutAssumedVerdicts } from './assumed.js';
import type { ReportExtent } from '../weaknesses/extent.js';
import type { Simulate } from '../weaknesses/run.js';

export type { Scorecard } from './card.js';
export { scorecardHtml, scorecardMarkdown, scorecardText } from './print.js';

interface SolvedInput {
  readonly architecture: Architecture;
  /** The solver's results. */
  readonly solved: RunResults;
  readonly findings: readonly Finding[];
}

export interface ScorecardInput extends SolvedInput {
  /** Runs a simulation. When it rejects, the scorecard skips the trial. After a `fatal` error or in another run, it rejects as well. */
  readonly simulate: Simulate;
  /** The seed of `simulate`. Default: 1. */
  readonly seed?: number;
  /** Default: `whole`. */
  readonly extent?: ReportExtent;
  /** False leaves out the trials that are no losses. Default: true. */
  readonly search?: boolean;
  /** A cap on all runs, or Infinity. */
  readonly budget: Budget;
  readonly onPartial?: ((card: Scorecard, ratio: number) => void) | undefined;
  /** Called with the progress from 0 to 1. */
  readonly onProgress?: (ratio: number) => void;
}

/** About the most cards that the trials of a design give before the last one. */
const PARTIAL_CARDS = 20;

/**
 * Computes the scorecard from the runs without a fault, the design's own scenarios and the fixed list of trials. It never fails because of
 * the design: an unknown value is null and has a reason.
 */
export async function scorecardOf(input: ScorecardInput): Promise<Scorecard> {
  const { architecture, solved: written, simulate, budget, extent = 'whole', search = true, onProgress, onPartial } = input;
  const solved = atSimulatedLoad(input);
  const baseline = baselineOf(architecture, written);
  let solutions: Solutions | undefined;
  let steps = 0;
  const cardAt = (measured: Measured, errorBudget?: Scorecard['errorBudget']): Scorecard => {
    if (measured.limit) solutions ??= solutionsOf(measured, input);
    return cardOf(input, solved, measured, budget, solutions, errorBudget);
  };
  const onMeasured = (measured: Measured, ratio: number): void => {
    // The work of a card grows with its trials, so a large design has no card after each of them.
    if (!measured.limit || steps++ % Math.ceil((1 + (measured.table?.rows.length ?? 0)) / PARTIAL_CARDS) === 0)
      onPartial?.(cardAt(measured), ratio);
    onProgress?.(ratio);
  };
  onPartial?.(cardAt(unmeasured(baseline, extent)), 0);
  const measured = await measure(baseline, { solved, simulate, budget, extent, search, onMeasured });
  onProgress?.(1);
  return cardAt(measured, mostUrgentFirst(flowBudgets(measured.baseline, measured.trials, measured.scenarioRuns)));
}

/** The scorecard before any simulation. */
export function solvedScorecardOf(input: SolvedInput): Scorecard {
  return cardOf(input, atSimulatedLoad(input), unmeasured(baselineOf(input.architecture, input.solved)), new Budget(0));
}

/** The simulations stay at the peak of a daily curve, and are compared with the solved values at that load. */
function atSimulatedLoad({ architecture, solved }: SolvedInput): RunResults {
  return hasDailyCurve(architecture) ? solveAtPeak(architecture, dailyPeak) : solved;
}

function hasDailyCurve(architecture: Architecture): boolean {
  return loadShapesOf(compiledOf(architecture).network).some(isDailyShape);
}

function isMissing({ absence }: RunResults): boolean {
  return absence !== undefined;
}

/** The parts of a card that take many solutions. */
interface Solutions {
  readonly expectations: Scorecard['expectations'];
  readonly scaling: Scalability | null;
}

function solutionsOf(
  { baseline: { architecture, results, verdicts }, limit }: Measured,
  { seed = 1, extent = 'whole' }: ScorecardInput,
): Solutions {
  const judged = { ...results, expectations: verdicts };
  // A summary needs conditions only for a failure, which can rest on a guess.
  const hasRemarks = extent === 'whole' || verdicts.some(({ passed }) => passed === false);
  const { expectations } = hasRemarks ? withSimulatedRemarks(architecture, judged, { solved: results, seed }) : judged;
  return {
    expectations,
    scaling: limit && scalability(architecture, results, objectivesOf(architecture, expectations), limit, extent),
  };
}

function cardOf(
  { architecture, solved: written, findings }: SolvedInput,
  solved: RunResults,
  measured: Measured,
  budget: Budget,
  solutions?: Solutions,
  errorBudget: Scorecard['errorBudget'] = [],
): Scorecard {
  const { baseline, healthy, attack, trials, partitioned, table, found } = measured;
  const expectations = (solutions?.expectations ?? baseline.verdicts).map((each, at) =>
    withBudget(each, architecture.expectations[at], errorBudget),
  );
  const run = isMissing(healthy) ? solved : healthy;
  const runs = [healthy, ...(attack ? [attack] : []), ...trials.map((each) => each.run)].filter((each) => !isMissing(each));
  const objectives = objectivesOf(architecture, expectations);
  const leftOut = expectations.filter((each) => each.passed === false && appliesToFaults(each)).map(({ text }) => text);
  const failed = trials.map((outcome) => {
    const { component, part } = outcome.event.target;
    const plans = viewsOf(architecture, 'disaster_recovery').filter(({ primary }) => part === null && primary === component);
    const strategies = plans.flatMap((plan) => strategiesAfter(plan, architecture, written, outcome));
    const chosen = strategies.filter((each) => plans.some(({ id, strategy }) => id === each.plan && strategy === each.strategy));
    return { ...outcome, strategies, plans: chosen };
  });
  const { line, growth, isOverloaded } = solutions?.scaling ?? beforeLoadLimit(architecture, solved);
  const cuts = partitioned.flatMap((each) => (inconclusiveRunReason(each) === null ? { run: each, plans: [] } : []));
  const cutLosses = cuts.map((cut) => ({ fault: cut.run.faults[0]?.text ?? '', ...totalOf(cut, architecture) }));
  const listed = trials.filter(({ trial }) => table?.rows.some(({ fault }) => fault === trial.fault));
  const anomalies = worstAnomalies([run, ...listed.map((each) => each.run)].flatMap(anomaliesOf));
  const details = {
    scenarios: measured.scenarios,
    faults: failed.map((fault) => withoutAssumedVerdicts(rowOf(fault, architecture), architecture, written)),
    stores: storesOf(architecture, run, [...failed, ...cuts]),
    anomalies: worstAnomalies([run, ...trials.map((each) => each.run), ...partitioned].flatMap(anomaliesOf)),
    partitions: partitionOutcomes(architecture, run, partitioned),
  };
  const fromRun = (each: ScoreLine): ScoreLine => unlessComplete(each, healthy);
  // A missing metric matters only where a verdict needs it, and that verdict names it.
  const notes = [...runs.flatMap(({ error }) => error ?? []), ...notesWithoutMissingMetrics(run)];
  const card = {
    architecture: architecture.name,
    ...variantOf(architecture),
    lines: [
      measured.isLimitConfirmed ? line : unconfirmed(line),
      fromRun(concurrency(architecture, solved, run)),
      fromRun(consistency(architecture, run, details, cutLosses)),
      faultTolerance(architecture, details.faults, { leftOut, isOverloaded }),
      fromRun(availability(architecture, run, objectives, errorBudget)),
      fromRun(efficiency(architecture, written, hasDailyCurve(architecture) ? written : run, objectives)),
      security(architecture, findings, attack && { run: attack, seconds: attackSeconds(solved) }),
    ].map((each) => unlessAssumed(withOrigins(withRunOverloads(each, architecture), written), architecture)),
    errorBudget,
    expectations,
    growth,
    leftOut,
    ...details,
    strategies: failed.flatMap(({ strategies }) => strategies),
    gaps: [solved, ...runs].flatMap((each) => runGapOf(each) ?? []).map(({ cause, reason }) => ({ cause, reason })),
    budget: {
      events: Number.isFinite(budget.events) ? budget.events : budget.spent,
      spent: budget.spent,
      trials: trials.length,
      decided: details.faults.filter((each) => survives(each) !== null).length,
      leftOut: measured.leftOut,
    },
    ...(measured.skipped && { skipped: measured.skipped }),
    ...assumedStructureField(architecture),
    notes: [...new Set([...judgement(trials), ...skippedSentences(measured.skipped), ...notes])],
    ...(architecture.systems && systemSummaryOf(inconclusiveRunReason(run) === null ? run : written)),
    ...documentationOf(architecture),
  };
  const rated = { ...card, lines: card.lines.map((each) => withScenarios(each, card, architecture)), ...(table && { table }) };
  const searched = found ? withWeaknesses(rated, found, assumptionsOf(architecture).length > 0) : rated;
  const rows = riskRows(searched, {
    architecture,
    solved: written,
    findings,
    anomalies,
    scheduled: measured.scheduled,
    cuts: cutLosses,
  });
  const reason = downtimeReason(errorBudget[0], architecture);
  return {
    ...searched,
    ...rows,
    lines: searched.lines.map((each) => withUncounted(each, rows.risks)),
    ...(reason !== null && { downtimeReason: reason }),
    ...(measured.pending.length > 0 && { pending: mayLoseRequests(baseline) ? RISK_SECTIONS : measured.pending }),
  };
}

/** True when the error budget, which needs all trials, may add a row for the requests that fail without a fault. */
function mayLoseRequests({ results, verdicts }: Measured['baseline']): boolean {
  const isLossy = Object.values(results.flows).some(({ availability: share }) => 1 - (share?.value ?? 1) > TOLERATED_ERROR_RATIO / 2);
  return (
    isLossy ||
    verdicts.some(({ passed, metric = '', caveats }) => !passed && ERROR_METRICS.test(metric) && !caveats?.includes('typical-failures'))
  );
}

/** Takes a good grade away when the run behind it did not end. */
function unlessComplete(line: ScoreLine, run: RunResults): ScoreLine {
  const problem = inconclusiveRunReason(run);
  if (isMissing(run)) return unconfirmed(line, `not confirmed without faults: ${problem ?? ''}`);
  if (problem === null || line.verdict.grade !== 'good') return line;
  return { ...line, verdict: verdictOf('unrated', 'not known', `The simulation without faults has no result: ${problem}.`) };
}

/** A line with solved values in place of simulated ones. */
function unconfirmed(line: ScoreLine, method = 'not confirmed by a run'): ScoreLine {
  const figures = line.figures.map(({ name, figure }) => ({
    name,
    figure: figure.accuracy === 'simulated' ? computed(figure.value, figure.unit, method, 'rough') : figure,
  }));
  return withDoubt({ ...line, figures }, 'No simulation has confirmed this.');
}

function judgement(trials: readonly TrialOutcome[]): string[] {
  if (trials.length === 0) return ['No fault was simulated, because the design has no machine that can fail alone.'];
  const times = trials.map(({ trial }) => trial.from - trial.at);
  const [least, most] = [Math.min(...times), Math.max(...times)].map((time) => metricText(time, 's'));
  return [
    `Each fault is permanent. Expectations are evaluated from ${least === most ? '' : `${least ?? ''} to `}${most ?? ''} after it, the time of the slowest failover, takeover, rebalance or health check that responds to it, or the end of its backlog${trials.every(({ scales }) => scales) ? '' : '. Autoscaling takes longer than the run waits'}.`,
  ];
}
