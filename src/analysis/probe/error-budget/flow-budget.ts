// Computes the error budget of each flow for the report: the bad seconds a year that its availability objective allows, and the risks that
// use them up. A risk is one cause of failed requests, such as a lost machine or a deployment. A bad second is one in which all requests
// fail, or two in which half of them do.
//
// Formulas give each risk a frequency and a duration. A measured harm replaces that estimate where a scenario or a trial has run. A trial
// is a simulated scenario with one permanent fault. `usual` is the availability of the flow without a fault.
import { sum } from '../../../base/index.js';
import { requiredAvailability } from '../../../catalogue/contracts/metrics/required-availability.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { isKind, SECONDS_PER_YEAR, type Component } from '../../../model/index.js';
import { compiledOf, type DesignCompilation } from '../../compile/compile.js';
import { inconclusiveRunReason, type TrialOutcome } from '../trials/outcome.js';
import type { FaultlessBaseline } from '../trials/trial.js';
import { deploymentKey } from './deployment-trials.js';
import {
  deploymentExplanation,
  isWrongCredentials,
  scenarioExplanation,
  steadyExplanation,
  trialExplanation,
  type RiskExplanation,
} from './explanation.js';
import {
  machineOccurrence,
  zoneOrRegionOccurrence,
  yearlyDowntimeRangeOf,
  type FaultOccurrence,
} from '../../measure/downtime/frequencies.js';
import { outlastsTrial } from '../trials/reaction.js';
import { badSecondsIn, harmInTrial } from './measured-harm.js';
import { rankedRisks, yearlyBadSecondsOf, type DowntimeRange, type DowntimeRisk } from '../../measure/downtime/risk.js';
import { componentRisk, faultlessSuccessRatio, solvedRisksOf } from '../../measure/downtime/solved-risks.js';

/** A risk with the results of its simulations. */
interface TriedRisk extends DowntimeRisk {
  /** The trials of the risk, by their `fault`. */
  readonly faults: readonly string[];
  /** The largest ratio of the requests that keep failing in one of them. */
  readonly lastingShare?: number;
  /** The reason why a trial or the scenario has measured nothing. */
  readonly problem?: string;
}

export interface BudgetRisk extends TriedRisk, RiskExplanation {
  /** The range of `secondsPerYear`, from that of a typical frequency. */
  readonly range: DowntimeRange | null;
}

export interface FlowBudget {
  readonly flow: string;
  /** The strictest expectation on its availability or errors, with the bad seconds a year that it allows. */
  readonly objective: { readonly text: string; readonly allowedSeconds: number } | null;
  /** The counted bad seconds a year. */
  readonly secondsPerYear: number;
  /** The range of `secondsPerYear`. */
  readonly range: DowntimeRange;
  /** The availability with the counted risks. Bugs, operators and the other risks only lower it. */
  readonly ceiling: number;
  /** The largest first. A risk that is known to do no harm is left out. */
  readonly risks: readonly BudgetRisk[];
}

/** Bad seconds a year that count as no harm. */
const HARMLESS_SECONDS = 0.5;
/** The ratio from which a formula agrees with a trial. */
const AGREEMENT = 0.75;

/** `scenarios` has the runs of the design's own scenarios, by name, and those of `deploymentTrials`. */
export function flowBudgets(
  baseline: FaultlessBaseline,
  trials: readonly TrialOutcome[],
  scenarios: ReadonlyMap<string, RunResults>,
): FlowBudget[] {
  const { architecture, results, verdicts } = baseline;
  const compiled = compiledOf(architecture);
  const trialsOf = Map.groupBy(trials, ({ event }) => event.target.component);
  const trialsFor = ({ type, subject, zone }: DowntimeRisk): TrialOutcome[] =>
    (trialsOf.get(subject) ?? []).filter(({ event }) => (type !== 'zone' && type !== 'region') || event.target.index === (zone ?? null));
  const runFor = ({ type, subject }: DowntimeRisk): RunResults | undefined =>
    scenarios.get(type === 'deployment' ? deploymentKey(subject) : subject);
  return architecture.flows.flatMap(({ name: flow, origin }): FlowBudget | [] => {
    const solved = solvedRisksOf(compiled, flow);
    const judged = verdicts.find(
      (each, at) => each.subject === flow && each.metric === 'availability' && !architecture.expectations[at]?.isYearly,
    );
    const usual = judged?.value ?? results.flows[flow]?.availability?.value ?? null;
    if (!solved || usual === null || viewAt(architecture, origin, 'users')?.malicious) return [];
    const known = new Set(solved.risks.map(({ subject }) => subject));
    // A trial can find harm from a component that the flow does not call, such as the host of its server.
    const others = [...trialsOf].flatMap(([id, own]) => {
      const component =
        known.has(id) || !own.some((each) => harmInTrial(each, flow, usual)?.until(SECONDS_PER_YEAR))
          ? null
          : componentAt(architecture, id);
      return component ? componentRisk(component, 0, compiled) : [];
    });
    const outages = [...solved.risks, ...others].map((risk): TriedRisk => {
      if (risk.type !== 'scenario' && risk.type !== 'deployment') return withTrials(risk, trialsFor(risk), flow, usual, baseline);
      return risk.secondsEach === null ? withRun(risk, runFor(risk), flow, usual) : { ...risk, faults: [] };
    });
    const explanationOf = (risk: DowntimeRisk): RiskExplanation => {
      const own = { baseline, flow, usual };
      if (risk.type === 'steady') return steadyExplanation(own);
      if (risk.type === 'scenario') return scenarioExplanation(risk.subject, runFor(risk), own);
      return risk.type === 'deployment' ? deploymentExplanation(risk, runFor(risk), own) : trialExplanation(risk, trialsFor(risk), own);
    };
    const objective = objectiveOf(flow, baseline);
    const failed = 1 - faultlessSuccessRatio(usual, solved);
    // Refusing wrong credentials is no harm. It still counts under an objective, whose metric includes every refused request.
    const isIntended = !objective && isWrongCredentials(failed, baseline, flow);
    const steady = steadyRisk(flow, isIntended ? 0 : failed * (SECONDS_PER_YEAR - yearlyBadSecondsOf(outages)));
    const all = rankedRisks([...outages, steady]).map((risk) => ({ ...risk, range: yearlyDowntimeRangeOf(risk) }));
    const endOf = (end: 0 | 1): number => Math.min(SECONDS_PER_YEAR, sum(all.map(({ range }) => range?.[end] ?? 0)));
    return {
      flow,
      objective,
      secondsPerYear: yearlyBadSecondsOf(all),
      range: [endOf(0), endOf(1)],
      ceiling: 1 - yearlyBadSecondsOf(all) / SECONDS_PER_YEAR,
      risks: all.filter((risk) => !isHarmless(risk)).map((risk) => ({ ...risk, ...explanationOf(risk) })),
    };
  });
}

function isHarmless({ secondsPerYear, secondsEach, lastingShare, problem }: TriedRisk): boolean {
  if (problem !== undefined) return false;
  return secondsPerYear === null ? (secondsEach ?? lastingShare) === 0 : secondsPerYear < HARMLESS_SECONDS;
}

function objectiveOf(flow: string, { architecture }: FaultlessBaseline): FlowBudget['objective'] {
  const objectives = architecture.expectations.flatMap((each) => {
    const least = each.subjectKind === 'flow' && each.subject === flow && each.metric !== 'unavailable' ? requiredAvailability(each) : null;
    // No design runs for a year without an error. So a limit of 100% describes the time between faults, and is no yearly objective.
    return least === null || (least >= 1 && !each.isYearly) ? [] : { text: each.text, allowedSeconds: (1 - least) * SECONDS_PER_YEAR };
  });
  return objectives.sort((a, b) => a.allowedSeconds - b.allowedSeconds)[0] ?? null;
}

/** The row for the requests that fail without any fault. */
function steadyRisk(subject: string, secondsPerYear: number): TriedRisk {
  return {
    type: 'steady',
    subject,
    timesPerYear: null,
    frequency: 'stated',
    secondsEach: null,
    secondsPerYear,
    method: 'formula',
    faults: [],
  };
}

function unmeasuredText(usual: number): string {
  return usual < 0.5 ? 'most requests fail even without this fault' : 'the run has not measured the flow';
}

/** Gives a risk the bad seconds that the run of its scenario has measured. */
function withRun(risk: DowntimeRisk, run: RunResults | undefined, flow: string, usual: number): TriedRisk {
  const problem = run ? inconclusiveRunReason(run) : 'the scenario has no run';
  const secondsEach = run && problem === null ? badSecondsIn(run, flow, usual) : null;
  if (secondsEach === null) return { ...risk, faults: [], problem: problem ?? unmeasuredText(usual) };
  const { atMost: _, timesPerYear, ...rest } = risk;
  const secondsPerYear = timesPerYear === null ? null : timesPerYear * secondsEach;
  return { ...rest, timesPerYear, secondsEach, secondsPerYear, method: 'simulation', faults: [] };
}

/** Gives a risk the bad seconds that its trials have measured, each weighted by the frequency of its fault. */
function withTrials(
  risk: DowntimeRisk,
  trials: readonly TrialOutcome[],
  flow: string,
  usual: number,
  baseline: FaultlessBaseline,
): TriedRisk {
  const compiled = compiledOf(baseline.architecture);
  const faults = trials.map(({ trial }) => trial.fault);
  const component = componentAt(compiled.design, risk.subject);
  if (!component || trials.length === 0) return { ...risk, faults };
  const measured = trials.flatMap((outcome) => {
    const harm = harmInTrial(outcome, flow, usual);
    return harm ? { outcome, ...harm } : [];
  });
  if (measured.length < trials.length)
    return { ...risk, faults, problem: trials.find(({ problem }) => problem)?.problem ?? unmeasuredText(usual) };
  const { atMost, ...tried } = { ...risk, faults, lastingShare: Math.max(...measured.map(({ lasting }) => lasting)) };
  if (!risk.timesPerYear) return tried;
  const secondsPerYear = sum(
    measured.map(({ outcome, until }) => {
      const { timesPerYear, lasts } = occurrenceOf(component, outcome, trials.length, compiled);
      // The trial skips the manual steps of a recovery plan (`wait`), so they are added here. `until` gives the bad seconds of a fault that
      // is repaired after some seconds.
      const wait = atMost === undefined ? 0 : Math.min(lasts, outcome.trial.wait);
      return timesPerYear * (wait + until(lasts - wait));
    }),
  );
  // A trial that ends before a slow failover does not show a lasting outage. The formula has that failover, if it covers the measured harm.
  const isCutShort = measured.every(
    ({ outcome: { event, overloads }, recovers }) => recovers || (overloads.length === 0 && outlastsTrial(baseline, event)),
  );
  if (isCutShort && atMost === undefined && measured.some(({ recovers }) => !recovers)) {
    const observed = sum(
      measured.map(
        ({ outcome, until }) =>
          occurrenceOf(component, outcome, trials.length, compiled).timesPerYear * until(outcome.trial.duration - outcome.trial.at),
      ),
    );
    const solved = risk.secondsPerYear ?? 0;
    if (solved >= AGREEMENT * observed && solved < AGREEMENT * secondsPerYear) return { ...tried, lastingShare: 0 };
  }
  // A trial can underestimate the harm. It has no second failure at the same time, and it ends before a growing queue has made all answers
  // useless. The higher value of the formula then stays.
  const isPartial = risk.type === 'machine' || measured.some(({ recovers }) => !recovers);
  if (isPartial && secondsPerYear < (risk.secondsPerYear ?? 0)) return tried;
  return { ...tried, secondsEach: secondsPerYear / risk.timesPerYear, secondsPerYear, method: 'simulation' };
}

/** The frequency of the fault of a trial, and the time until its repair. */
function occurrenceOf(component: Component, { event }: TrialOutcome, trials: number, compiled: DesignCompilation): FaultOccurrence {
  if (isKind(component, 'region')) return zoneOrRegionOccurrence(component, event);
  if (event.target.part === 'primary') return machineOccurrence(component, compiled, 'primary');
  return machineOccurrence(component, compiled, trials > 1 ? 'other' : 'all');
}
