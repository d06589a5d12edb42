// A scenario without a `duration` runs again for longer while the end of its run leaves a verdict about a recovery open.
import { withFields } from '../../base/index.js';
import { copyTable, type Scenario } from '../../model/index.js';
import type { CompiledDesign } from '../../catalogue/contracts/compiled-design.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';
import { isReactionTime } from '../../catalogue/contracts/scenarios/unfinished.js';
import { verdictWith } from '../../catalogue/contracts/scenarios/verdict.js';
import { experimentOf, type ScenarioExperiment } from './experiment.js';

/** The factor from one duration to the next. A recovery far below its limit then costs no run to that limit. */
const GROWTH = 3;

/** A scenario with another duration, and its effects. */
export interface LongerScenario extends ScenarioExperiment {
  readonly scenario: Scenario;
  readonly duration: number;
}

export function longerScenario(scenario: Scenario, compiled: CompiledDesign, duration: number): LongerScenario {
  const longer = { ...scenario, properties: copyTable({ ...scenario.properties, duration }) };
  return { ...experimentOf(longer, compiled), scenario: longer, duration };
}

/** The seconds of the run that follows one of `duration` seconds. Null when no verdict needs it. */
export function nextDuration(verdicts: readonly (ExpectationResult | undefined)[], duration: number): number | null {
  const needed = Math.max(0, ...verdicts.map((each) => (each?.passed === null ? (each.decidingDuration ?? 0) : 0)));
  return needed > duration ? Math.min(needed, GROWTH * duration) : null;
}

/**
 * Yields longer and longer scenarios, and takes the results of each: null for a run that is not affordable. Returns the results of the
 * last run. Only the verdicts about recovery are its own, because calm minutes would dilute the others.
 */
export function* extensionOf(
  scenario: Scenario,
  compiled: CompiledDesign,
  usual: Results,
): Generator<LongerScenario, Results, Results | null> {
  if (scenario.properties.duration !== undefined || !scenario.expectations.some(isReactionTime) || !usual.run) return usual;
  const from = usual.run.simulatedSeconds;
  let last = usual;
  for (let duration = nextDuration(usual.expectations, from); duration !== null; duration = nextDuration(last.expectations, duration)) {
    const longer = yield longerScenario(scenario, compiled, duration);
    if (!longer || longer.error !== undefined) break;
    last = longer;
  }
  const { run, expectations } = last;
  if (last === usual || !run) return usual;
  const verdicts = usual.expectations.map((own, index) => {
    const expectation = scenario.expectations[index];
    if (expectation && isReactionTime(expectation)) return expectations[index] ?? own;
    const period = { from: own.period?.from ?? 0, until: own.period?.until ?? from };
    // The longer run has seen more of an outage that the usual one has cut off.
    const outage = own.outage?.unfinished && expectations[index]?.outage;
    return verdictWith(own, { period, ...(outage && { outage }) });
  });
  return withFields(last, { expectations: () => verdicts, periods: () => usual.periods, run: () => ({ ...run, extendedFrom: from }) });
}

/** The same as `extensionOf`, for a caller that makes each run at once. */
export function extended(
  { scenario, compiled }: { readonly scenario: Scenario | null; readonly compiled: CompiledDesign },
  usual: Results,
  resultsOf: (longer: LongerScenario) => Results | null,
): Results {
  if (!scenario) return usual;
  const extension = extensionOf(scenario, compiled, usual);
  let step = extension.next();
  while (!step.done) step = extension.next(resultsOf(step.value));
  return step.value;
}
