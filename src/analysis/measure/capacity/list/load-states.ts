// Lists the times at which the resources of a design are compared with their limits: normal operation, the peak of its load shapes, the run
// of each schedule, and each moment of a scenario. A load state has the steady load of one such time, and the runs that add to it.
import { lazy } from '../../../../base/index.js';
import type { DemandTime } from '../../../../catalogue/contracts/capacity/resource-use.js';
import type { RunResults } from '../../../../catalogue/contracts/metrics/results.js';
import type { RuleContext } from '../../../../catalogue/contracts/rule.js';
import { scenarioDurationOf } from '../../../../catalogue/contracts/scenarios/duration.js';
import { scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import type { Architecture, Scenario } from '../../../../model/index.js';
import {
  lastingPeak,
  loadShapesOf,
  sourceRates,
  type DisruptionEffect,
  type NetworkExperiment,
  type NetworkMeasurements,
} from '../../../../queueing/network/index.js';
import { compiledOf, type DesignCompilation } from '../../../compile/compile.js';
import { demandedAt, demandedInResults, demandedInRun, hitRatioInResults, type DesignLoad } from '../../call-rates.js';
import { BASELINE_EXPERIMENT } from '../../scenarios/experiment.js';
import { solvedRunsOf, type SolvedRun } from '../../schedules/solved-run.js';
import type { MeasuredResource } from '../measured-resource.js';
import { courseIn, offeredAtMoment, scenarioCourseOf, withSlowServices, type ScenarioMoment } from '../moments.js';
import { resourceNeedsAt } from '../needs.js';
import { loadsAtMoment } from '../worst-moment.js';
import { ActiveRun } from './active-run.js';

/** A design with the hit ratios and the demanded load of its normal operation. */
export interface ListedDesign extends Pick<RuleContext, 'results'> {
  readonly hitRatio: (store: number) => number;
  readonly compiled: DesignCompilation;
  readonly demanded: () => DesignLoad;
}

/** `results` are those of the solver for normal operation. */
export function listedDesignOf(architecture: Architecture, results: RunResults | null): ListedDesign {
  const compiled = compiledOf(architecture);
  const demanded = lazy(() => demandedInResults(compiled, results));
  return { compiled, results, demanded, hitRatio: (store) => hitRatioInResults(store, compiled, results) };
}

/** The same for the results of any run. `usual` gives the measurements of normal operation. */
export function listedDesignOfRun(compiled: DesignCompilation, results: RunResults | null, usual: () => NetworkMeasurements): ListedDesign {
  const demanded = lazy(() => demandedInRun(compiled, usual(), BASELINE_EXPERIMENT));
  return { compiled, results, demanded, hitRatio: (store) => usual().stores[store]?.hitRatio.value ?? 0 };
}

/** Each function computes its answer at the first call. */
export interface LoadState {
  readonly when: DemandTime;
  readonly scenario: Scenario | null;
  /** The factor on the users of each source, without load shapes, and the active faults. */
  readonly load: NetworkExperiment['load'];
  readonly effects: readonly DisruptionEffect[];
  /** Seconds until the last of these faults ends. */
  readonly duration: number;
  /** The demanded load without the runs. */
  readonly steady: () => DesignLoad;
  /** The demanded load at other rates of the sources, with the service times and the routes of this state. */
  readonly demandedAt: (rates: readonly number[]) => DesignLoad;
  /** The load that never stops: without surges and load shapes, and with each schedule at its mean rate. */
  readonly lasting: () => DesignLoad;
  /** The resources of the queueing network under the steady load. */
  readonly resources: () => readonly MeasuredResource[];
  readonly runs: readonly ActiveRun[];
  /** The longest time for which a scenario has this load. Infinity outside of scenarios. */
  readonly seconds: () => number;
  /** The demanded loads of a scenario in some seconds before this time. Empty when it has not run for so long. */
  readonly loadsBefore?: (seconds: number) => DesignLoad[];
}

/** The states outside of scenarios, with normal operation first. */
export function usualStatesOf(design: ListedDesign): LoadState[] {
  const { compiled, demanded, results } = design;
  const stateAt = (when: DemandTime, steady: () => DesignLoad, runs: readonly ActiveRun[] = []): LoadState => ({
    when,
    scenario: null,
    load: [],
    effects: [],
    duration: Infinity,
    steady,
    demandedAt: (rates) => demandedAt(compiled.network, rates, design.hitRatio),
    lasting: demanded,
    resources: lazy(() => withScaledCapacities(resourceNeedsAt({ compiled, results, demanded: steady }, 1), runs)),
    runs,
    seconds: () => Infinity,
  });
  const peak = loadShapesOf(compiled.network).map(lastingPeak);
  const runs = solvedRunsOf(compiled, peak).filter(hasOwnState);
  return [
    stateAt({ type: 'normal' }, demanded),
    ...(peak.some((factor) => factor > 1)
      ? [
          stateAt(
            { type: 'peak' },
            lazy(() => demandedTimes(design, peak)),
          ),
        ]
      : []),
    ...runs.map((run) =>
      stateAt(
        { type: 'run', name: run.id },
        lazy(() => demandedTimes(design, run.load().with(run.source, 0))),
        [new ActiveRun(run, () => compiled.network, design.hitRatio)],
      ),
    ),
  ];
}

/** Gives some resources the capacity that autoscaling can reach during a run. */
function withScaledCapacities(resources: readonly MeasuredResource[], [run]: readonly ActiveRun[]): readonly MeasuredResource[] {
  if (!run?.solved.compiled.network.scalers) return resources;
  const scaled = run.solved.demands().all;
  return resources.map((each) => {
    const { type, size, capacity } = scaled.find(({ resource }) => resource.slot === each.slot)?.resource ?? each;
    return capacity > each.capacity ? { ...each, type, size, capacity } : each;
  });
}

/** False for a run that is spread over its whole interval, and for a single run that a scenario starts. */
function hasOwnState(run: SolvedRun): boolean {
  const { every, spread } = scheduleOf(run.view);
  return every === null ? !run.isStartedByScenario() : spread < every;
}

function demandedTimes({ compiled, demanded, hitRatio }: ListedDesign, factors: NetworkExperiment['load']): DesignLoad {
  const rates = demanded().sources.map((rate, source) => rate * (factors[source] ?? 1));
  return demandedAt(compiled.network, rates, hitRatio);
}

/** The effects that change a demand or a limit. */
const LOAD_EFFECTS: ReadonlySet<DisruptionEffect['effect']> = new Set(['down', 'away', 'slow', 'surge', 'shift', 'run']);

/** The states of a scenario: the first moment of each load. `experiment` saves its translation, when the caller has it. */
export function scenarioStatesOf(design: ListedDesign, scenario: Scenario, experiment?: NetworkExperiment): LoadState[] {
  const { compiled } = design;
  const course = experiment ? courseIn(compiled.network, scenario, experiment) : scenarioCourseOf(compiled, scenario);
  const { load } = course.experiment;
  const lasting = lazy(() => demandedTimes(design, load));
  const loads = Map.groupBy(course.moments, ({ effects }) => JSON.stringify(effects.filter(({ effect }) => LOAD_EFFECTS.has(effect))));
  return [...loads.values()].flatMap((moments): LoadState[] => {
    const [moment] = moments;
    if (!moment) return [];
    const started = new Set(moment.effects.flatMap((each) => (each.effect === 'run' ? each.source : [])));
    const runs = started.size > 0 ? solvedRunsOf(compiled, load).filter(({ source }) => started.has(source)) : [];
    const network = lazy(() => withSlowServices(compiled.network, moment.slow));
    const at = lazy(() => withSentRates(moment, design, started));
    return [
      {
        when: { type: 'scenario', name: scenario.name, at: moment.moment },
        scenario,
        load,
        effects: moment.effects,
        duration: durationOf(moment, course.experiment),
        steady: lazy(() => offeredAtMoment(design, at(), 'lasting')),
        demandedAt: (rates) => demandedAt(network(), rates, design.hitRatio, moment.shifted),
        lasting,
        resources: lazy(() => loadsAtMoment(design, at(), 'lasting')),
        runs: runs.map((run) => new ActiveRun(run, network, design.hitRatio)),
        seconds: () => Math.max(...moments.map((each) => endOfLoad(each.moment, course.experiment, scenario) - each.moment)),
        loadsBefore: (seconds) => {
          const first = course.moments.findLastIndex((each) => each.moment <= moment.moment - seconds);
          const earlier = first < 0 ? [] : course.moments.slice(first).filter((each) => each.moment < moment.moment);
          return earlier.map((each) => offeredAtMoment(design, withSentRates(each, design, started), 'lasting'));
        },
      },
    ];
  });
}

/** The first time after a moment at which one of its disruptions ends, or else the end of the scenario. */
function endOfLoad(moment: number, { disruptions }: NetworkExperiment, scenario: Scenario): number {
  const ends = disruptions
    .filter(({ at, effects }) => at <= moment && effects.some(({ effect }) => effect !== 'run' && LOAD_EFFECTS.has(effect)))
    .map(({ at, duration }) => at + (duration ?? Infinity));
  return ends.reduce((first, end) => (end > moment ? Math.min(first, end) : first), Math.max(moment, scenarioDurationOf(scenario) ?? 0));
}

function durationOf({ moment, effects }: ScenarioMoment, { disruptions }: NetworkExperiment): number {
  const active = disruptions.filter((each) => each.effects.some((effect) => LOAD_EFFECTS.has(effect.effect) && effects.includes(effect)));
  return active.length > 0 ? Math.max(...active.map(({ at, duration }) => at + (duration ?? Infinity) - moment)) : Infinity;
}

/** Users who wait for their answers send their solved rate. A started run replaces the mean rate of its schedule. */
function withSentRates(moment: ScenarioMoment, { compiled, demanded }: ListedDesign, started: ReadonlySet<number>): ScenarioMoment {
  const { network } = compiled;
  const written = sourceRates(network, { load: [], disruptions: [] });
  const rates = moment.rates.map((rate, source) => {
    if (started.has(source)) return 0;
    return network.sources[source]?.load.type === 'closed' && rate > 0
      ? (rate * (demanded().sources[source] ?? 0)) / (written[source] ?? 1)
      : rate;
  });
  return { ...moment, rates };
}
