// Simulates the expectations that depend on a scheduled job, such as a nightly batch: the job's duration (makespan), and the metrics of
// other requests while it runs. In this file, a run is one execution of such a job, and a `SolvedRun` is the solver's estimate of it.
//
// A run that is long enough, and leaves no backlog, is simulated as a constant extra load, which is how the solver treats it. Any other run
// is simulated once from its start, and the metrics count only while it works. An expectation that several jobs affect is not answered
// here.
import type { ExpectationResult, MetricValue } from '../../../catalogue/contracts/metrics/results.js';
import { sumBy } from '../../../base/index.js';
import { meetsLimit, expectedMetricOf } from '../../../catalogue/contracts/scenarios/expectations.js';
import { verdictWithout } from '../../../catalogue/contracts/scenarios/verdict.js';
import { table, type Expectation, type Period, type Scenario } from '../../../model/index.js';
import { isFlatOrDaily, dailyPeak, loadShapesOf, type NetworkExperiment } from '../../../queueing/network/index.js';
import type { DesignCompilation } from '../../compile/compile.js';
import { spareRate } from '../../measure/schedules/demands.js';
import { compileWithLastingLoads } from '../../measure/schedules/lasting-load.js';
import { autoscalerText, lateScalerOf } from '../../measure/schedules/measured-limit.js';
import { runAffectsSubject } from '../../measure/schedules/worst-run-metrics.js';
import { solvedRunsOf, type SolvedRun } from '../../measure/schedules/solved-run.js';
import {
  isJudgedDuringRuns,
  isOutcomeMetric,
  isOwnSubject,
  componentsOnPathOf,
  metricSubjectOf,
} from '../../measure/schedules/values-during.js';
import { SHORTEST_RUN } from '../../../catalogue/contracts/metrics/batch-transfer.js';
import { isUtilisationMetric } from '../../measure/metrics/simulated.js';
import { pollsOf } from '../../compile/records/state/polls.js';
import { experimentOf } from '../../measure/scenarios/experiment.js';
import { simulatedDuration } from '../../measure/scenarios/started-run.js';
import { simulatedAnswersOf, verdictFromAnswers, type SimulatedAnswers } from './answers.js';
import type { SimulatorQuestion } from './confirmation.js';
import { rejudge } from '../verdict/judge.js';
import type { EventBudget, SimulationSubject } from './run-sequence.js';

export interface ScheduledJobAnswers extends SimulatedAnswers {
  /** The measured durations that contradict the solved ones, by the id of their schedule. */
  readonly makespans: ReadonlyMap<string, MetricValue>;
}

/** Answers the questions (expectations for the simulator) that depend on exactly one scheduled job. */
export function answersDuringScheduledJobs(
  compiled: DesignCompilation,
  questions: readonly SimulatorQuestion[],
  budget: EventBudget,
): ScheduledJobAnswers {
  const shapes = loadShapesOf(compiled.network);
  const peaks = shapes.map(dailyPeak);
  const runs = shapes.every(isFlatOrDaily) ? solvedRunsOf(compiled, peaks) : [];
  const decides = (run: SolvedRun, { expectation }: SimulatorQuestion): boolean =>
    expectation.metric === 'makespan'
      ? expectation.subject === run.id
      : isJudgedDuringRuns(expectation.metric) && runAffectsSubject(run, expectation);
  const verdicts = new Map<number, ExpectationResult>();
  const makespans = new Map<string, MetricValue>();
  let last: SimulatedAnswers['last'] = null;
  for (const run of runs) {
    // The questions that this job decides, and no other one.
    const own = questions.filter(
      (each) =>
        each.isWanted &&
        // One run has none of the failures of a year.
        !each.expectation.isYearly &&
        (each.expectation.metric === 'makespan' || each.solved?.caveats?.includes('scheduled-run')) &&
        runs.every((other) => decides(other, each) === (other === run)),
    );
    if (own.length === 0) continue;
    // The simulator raises each daily curve to its peak.
    const load = run.load().map((factor, source) => factor / (peaks[source] ?? 1));
    for (const [isSteady, asked] of Map.groupBy(own, ({ expectation }) => hasSteadyState(run, expectation))) {
      // A job that polls a table needs pending rows, and the table is empty at the start of a simulation.
      if (!isSteady && pollsOf(compiled.design).some(({ take }) => take.flow.origin === run.id)) continue;
      const answers = isSteady
        ? simulatedAnswersOf(constantLoadSubject(run, load), asked, budget)
        : answersOfOneRun(run, load, asked, budget);
      last = answers.last ?? last;
      for (const { index, solved, expectation } of asked)
        if (solved) verdicts.set(index, namingRun(verdictFromAnswers(answers, index, solved, budget), solved, expectation, run));
      const makespan = answers.last?.results.components[run.id]?.metrics.makespan;
      if (!isSteady && makespan && contradictsSolver(run, makespan)) makespans.set(run.id, makespan);
    }
  }
  return { verdicts, last, end: { cause: 'done' }, makespans };
}

/** True for a measured duration that the solver's limit does not explain, and for an unfinished run that has outlasted the solved one. */
function contradictsSolver(run: SolvedRun, { value, atLeast = 0, limitedBy }: MetricValue): boolean {
  const solved = run.course();
  return value === null ? atLeast > 2 * solved.makespan : limitedBy !== solved.limitedBy;
}

/** True when a run can be judged as a constant load: it lasts long enough, leaves no backlog, and no autoscaler follows it. */
function hasSteadyState(run: SolvedRun, { metric }: Expectation): boolean {
  // `course` is the solved timing of the run. It is closed when the job's `concurrency` sets the pace of its requests.
  const { isClosed, backlogs } = run.course();
  const lasts = run.isLong() || (isClosed && !isUtilisationMetric(metric));
  return metric !== 'makespan' && lasts && backlogs.length === 0 && run.scalingTime() === 0;
}

/** The design with the load of a run as a constant one. */
function constantLoadSubject(run: SolvedRun, load: NetworkExperiment['load']): SimulationSubject {
  return {
    compiled: compileWithLastingLoads(run.compiled.design, [run.lastingLoad()]),
    scenario: null,
    experiment: { load, disruptions: [] },
    notes: [],
    duration: null,
  };
}

/** Ratio by which the measured duration of a run may differ from the period in which other flows were judged. */
const PERIOD_TOLERANCE = 0.1;
const FAILURE_METRICS = ['rejected', 'refused', 'timed_out', 'unavailable'];

/**
 * Simulates one run. The requests of other flows count until its solved end. A second simulation corrects a period that the first shows to
 * be wrong.
 */
function answersOfOneRun(
  run: SolvedRun,
  load: NetworkExperiment['load'],
  questions: readonly SimulatorQuestion[],
  budget: EventBudget,
): SimulatedAnswers {
  const { working, makespan } = run.course();
  // `working` is the part of the makespan in which the job loads its resources.
  const solvedPeriod = (each: Expectation): Period => periodOf(run, each, working, false);
  const first = answersInPeriods(run, load, questions, budget, solvedPeriod);
  const { results } = first.last ?? {};
  if (!results) return first;
  const measured = makespan === working ? (results.components[run.id]?.metrics.makespan?.value ?? working) : working;
  const seconds = Math.abs(measured / working - 1) > PERIOD_TOLERANCE ? measured : working;
  // Requests that still wait at the end of a period count as failed, although they get their answers later.
  const failsOnlyByWaiting = (each: Expectation): boolean => {
    const ratioOf = (metric: string): number => expectedMetricOf({ ...each, metric, period: solvedPeriod(each) }, results)?.value ?? 0;
    const [failed, errors] = [sumBy(FAILURE_METRICS, ratioOf), ratioOf('errors')];
    const couldHold = meetsLimit(each.comparison.startsWith('>') ? 1 - failed : failed, each.comparison, each.limit);
    return isOutcomeMetric(each.metric) && couldHold && failed <= errors / 2 && (errors > 0 || seconds < working);
  };
  const corrected = (each: Expectation): Period => periodOf(run, each, seconds, failsOnlyByWaiting(each));
  const again = questions.filter(({ expectation: each }) => hasPeriod(run, each) && corrected(each).until !== solvedPeriod(each).until);
  if (again.length === 0) return first;
  const second = answersInPeriods(run, load, again, budget, corrected);
  const isAgain = (index: number): boolean => again.some((each) => each.index === index);
  const verdicts = [
    ...[...first.verdicts].filter(([index]) => !isAgain(index)),
    ...[...second.verdicts].filter(([index]) => isAgain(index)),
  ];
  return { ...second, last: second.last ?? first.last, verdicts: new Map(verdicts) };
}

/** True when an expectation is judged only while the job works: a utilisation, or a metric of another subject than the job. */
function hasPeriod(run: SolvedRun, expectation: Expectation): boolean {
  return isUtilisationMetric(expectation.metric) || !isOwnSubject(run, metricSubjectOf(expectation));
}

/** Simulates a scenario that starts the job at time 0, and judges each expectation in its own period. */
function answersInPeriods(
  run: SolvedRun,
  load: NetworkExperiment['load'],
  questions: readonly SimulatorQuestion[],
  budget: EventBudget,
  periodFor: (expectation: Expectation) => Period,
): SimulatedAnswers {
  const { compiled, id } = run;
  const { source } = run.view.component;
  if (run.course().makespan === Infinity) return { verdicts: new Map(), last: null, end: { cause: 'done' } };
  const expectations = compiled.design.expectations.map((each, index) => {
    const isShared = hasPeriod(run, each);
    return isShared && questions.some((question) => question.index === index) ? { ...each, period: periodFor(each) } : each;
  });
  const until = Math.max(SHORTEST_RUN, ...expectations.map(({ period }) => period?.until ?? 0));
  const event = {
    at: 0,
    duration: null,
    fault: 'run',
    target: { component: id, part: null, index: null },
    other: null,
    amount: null,
    source,
  };
  const scenario: Scenario = {
    name: id,
    title: null,
    properties: table(),
    load: [],
    events: [event],
    expectations,
    source,
    nameSource: source,
  };
  const experiment = { ...experimentOf(scenario, compiled).experiment, load: load.with(run.source, 0) };
  const asked = questions.map((each) => ({ ...each, expectation: expectations[each.index] ?? each.expectation }));
  const answers = simulatedAnswersOf(
    { compiled, scenario, experiment, notes: [], duration: Math.max(until, simulatedDuration(scenario, compiled) ?? 0) },
    asked,
    budget,
  );
  // The rest of an unfinished run could still break a limit.
  const isComplete = answers.last?.results.components[id]?.metrics.makespan?.value !== null;
  return { ...answers, verdicts: new Map([...answers.verdicts].filter(([, { passed }]) => isComplete || !passed)) };
}

/** Factor on the solved time in which the requests behind a backlog are answered. */
const DRAIN_MARGIN = 1.5;

/** The time in which a run loads the path of an expectation. `withDrain` adds the time until its backlogs are gone. */
function periodOf(run: SolvedRun, expectation: Expectation, working: number, withDrain: boolean): Period {
  const { backlogs } = run.course();
  const { all, delay } = run.demands();
  const path = componentsOnPathOf(run, expectation, isOutcomeMetric(expectation.metric) ? 'mean' : expectation.metric);
  const [busiest] = all.filter(({ resource }) => path.has(resource.component)).sort((a, b) => spareRate(a) - spareRate(b));
  const from = busiest?.queue?.delay ? Math.floor(delay) : 0;
  // `longest` is the longest wait in a backlog. `usual` is the saturation of its resource without the job, which slows the drain.
  const drains = withDrain ? backlogs.map(({ longest, usual }) => (usual < 1 ? longest * Math.max(1, usual / (1 - usual)) : 0)) : [];
  return { from, until: from + Math.max(SHORTEST_RUN, Math.ceil(working + DRAIN_MARGIN * Math.max(0, ...drains))) };
}

/** Adds to a simulated verdict that it applies while the job runs, and the reason for a failure. */
function namingRun(simulated: ExpectationResult, solved: ExpectationResult, expectation: Expectation, run: SolvedRun): ExpectationResult {
  const { id } = run;
  const verdict = verdictWithout(simulated, 'period', 'window');
  if (verdict.engine === 'solver') return verdict;
  const whyOf = (): string => {
    const scaler = lateScalerOf(run, componentsOnPathOf(run, metricSubjectOf(expectation), expectation.metric));
    if (scaler) return `${id} waits for ${autoscalerText(scaler)}`;
    // The measured duration has the solver's limit only when it agrees with the solved one.
    return (verdict.metric === 'makespan' ? undefined : solved.why) ?? `the limit breaks while ${id} runs`;
  };
  const details = verdict.passed === false ? { why: verdict.why ?? whyOf() } : {};
  return rejudge(verdict, {
    type: 'scheduled-run',
    effect: 'remark',
    details,
    ...(verdict.metric !== 'makespan' && { text: `this is the value while ${id} runs` }),
  });
}
