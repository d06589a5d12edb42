// Builds the stories of a simulated scenario. A story is an incident timeline: the events from a fault, or a group of overlapping faults,
// to the recovery. The stories are stored in the results, where reports and the diagnosis read them.
//
// The events are the start and end of each fault, the system's reactions (failovers, scaling), the symptoms (backlogs, retries), and the
// end of the outage of each flow. The simulation has several replications, which are independent repetitions. An event that occurs in
// several of them appears once, with its median time. A disruption is the change that a fault makes to the queueing network.
import { behaviourOf } from '../../../catalogue/kinds/registry.js';
import { withFields } from '../../../base/index.js';
import type { FaultEvent, Scenario } from '../../../model/index.js';
import { shownSaturationSeries } from '../../measure/results/shown-saturation.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Story, StoryEvent, TimedStoryEvent } from '../../../catalogue/contracts/metrics/story.js';
import { MAIN_STATION_ROLE, namesAllReplicas } from '../../../catalogue/contracts/primitives/server.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import {
  APDEX_THRESHOLD,
  type TimedDisruption,
  type NetworkExperiment,
  type FaultRun,
  type NetworkMeasurements,
  type Network,
} from '../../../queueing/network/index.js';
import type { DesignCompilation } from '../../compile/compile.js';
import { lagTimelinesOf, laggingSteps, type LagTimeline } from '../../measure/scenarios/consumer-lag.js';
import { flowTimelineOf } from '../../measure/scenarios/flow-timeline.js';
import { disruptionsOf, experimentOf } from '../../measure/scenarios/experiment.js';
import { outagesInTimeline } from '../../measure/scenarios/recovery.js';
import { measuredMakespan } from '../../measure/schedules/measured-makespan.js';
import { solvedRunsOf } from '../../measure/schedules/solved-run.js';
import { laggingQueuesIn } from './index.js';
import { failedBeforeFaults, findRecoveryObstacles, retriedTargetIn, type ActiveFault, type RecoveryEvidence } from './obstacles.js';
import { reactionEventsIn } from './reactions.js';
import { seriesByComponent, type StoryWindow } from './series.js';
import { starvationsDuring } from './starvation.js';
import { lagEventsIn, symptomEventsIn } from './symptoms.js';

/** Adds the stories of the faults to results that have their outages. */
export function withStories(
  results: RunResults,
  compiled: DesignCompilation,
  measurements: NetworkMeasurements,
  scenario: Scenario,
  experiment: NetworkExperiment,
): RunResults {
  return withFields(results, { stories: () => storiesOf(results, compiled, measurements, scenario, experiment) });
}

function storiesOf(
  results: RunResults,
  compiled: DesignCompilation,
  measurements: NetworkMeasurements,
  scenario: Scenario,
  experiment: NetworkExperiment,
): RunResults['stories'] {
  const { timeline, run, faultRuns } = measurements;
  const solvedErrors = (flow: number): number => flowTimelineOf(flow, compiled, measurements, experiment)?.solvedErrors ?? 0;
  if (!timeline || !run || !faultRuns) return undefined;
  const { step } = timeline;
  const steps = Math.min(...faultRuns.map(({ flows }) => flows[0]?.answers.length ?? 0));
  // An aborted replication ends before the others.
  const seconds = run.abortedAt ?? run.simulatedSeconds;
  const faults = activeFaults(scenario, compiled, measurements, experiment).filter(({ at }) => at < seconds);
  const groups = groupOverlappingFaults(faults, results, faultRuns);
  if (groups.length === 0) return undefined;
  const disruptions = faults.flatMap((fault) => fault.disruptions);
  const reactions = compiled.architecture.components.flatMap(
    (component) => behaviourOf(component)?.reactions?.(viewOf(component), disruptions, compiled.builder, scenario) ?? [],
  );
  // The simulator does not record these events. Components predict them from their settings, such as the expiry of a DNS record.
  const announced = [...reactions, ...(experimentOf(scenario, compiled).overflows ?? [])];
  const runs = faultRuns.map((each) => seriesByComponent(each, compiled, results, step));
  const consumers = lagTimelinesOf(compiled, measurements, experiment);
  const saturationOf = (id: string): number[] => shownSaturationSeries(results.timeline, id)?.map((each) => each ?? 0) ?? [];
  const utilisationOf = (id: string): number[] => results.timeline?.series[`components.${id}.utilisation`]?.map((each) => each ?? 0) ?? [];
  const starts = groups.map(([first]) => first?.at ?? 0);
  const indexOf = (time: number): number => Math.min(steps, Math.floor(time / step));
  return groups.map((own, index): Story => {
    const [from = 0, next] = starts.slice(index);
    const until = next ?? seconds;
    const window: StoryWindow = {
      step,
      from,
      until,
      first: indexOf(from),
      end: next === undefined ? steps : indexOf(next),
      usual: indexOf(starts[0] ?? 0),
      scale: measurements.run?.shortcut?.scale,
    };
    const symptoms = symptomEventsIn(runs, window);
    const measured = faultRuns.map((each, replication) => [
      ...reactionEventsIn(each, compiled.network, window),
      ...(symptoms[replication] ?? []),
    ]);
    const lags = lagEventsIn(runs, window).map(({ event, times }) => ({
      ...event,
      ...rangeOf([event.at, ...times]),
      ...(times.length > 0 && times.length < runs.length && { replications: times.length }),
    }));
    const lagging = laggingQueuesIn({ stories: [{ faults: [], events: lags }] });
    const acting = faults.flatMap((fault) =>
      own.includes(fault) || (fault.at < from && fault.end > from) ? (scenario.events[fault.index] ?? []) : [],
    );
    const events = [
      ...faultEvents(own, results).filter(({ at }) => at < seconds),
      ...announced.filter(({ at }) => at >= from && at < until),
      ...mergeReplications(measured).filter((event) => !isOfDeadComponent(event, disruptions, compiled)),
      ...lags,
      ...starvationsDuring(acting, compiled.architecture, lagging, runs, window).filter(({ at }) => at >= from),
      ...flowEvents(
        results,
        compiled,
        { network: compiled.network, runs, saturationOf, utilisationOf, window, faults, announced },
        solvedErrors,
        consumers,
      ),
    ];
    // The sort is stable: at the same time, a fault precedes its effects.
    return { faults: own.map((fault) => fault.index), events: events.sort((a, b) => a.at - b.at) };
  });
}

/** The time at which a disruption ends, or Infinity without an end. The flush of a cache ends at once. */
export function endOfDisruption({ at, duration, effects }: TimedDisruption): number {
  return effects.every(({ effect }) => effect === 'flush') ? at : at + (duration ?? Infinity);
}

/** The faults of a scenario that apply to the network, in the order of their start. */
function activeFaults(
  { events }: Scenario,
  compiled: DesignCompilation,
  measurements: NetworkMeasurements,
  { load }: NetworkExperiment,
): ActiveFault[] {
  const { faultRuns: runs = [] } = measurements;
  return events
    .flatMap((event, index) => {
      const disruptions = disruptionsOf(event, compiled);
      if (typeof disruptions === 'string') return [];
      const lost = event.target.part === 'zone' ? lostComponents(disruptions, compiled.network, runs) : [];
      const end =
        endOfScheduledRun(event, compiled, measurements, { load, disruptions }) ?? Math.max(event.at, ...disruptions.map(endOfDisruption));
      return [{ index, at: event.at, end, disruptions, lost }];
    })
    .sort((a, b) => a.at - b.at);
}

/**
 * For an event that starts a scheduled job: the measured end of the job, or Infinity when it outlasts the scenario. Undefined for other
 * events.
 */
function endOfScheduledRun(
  { fault, target, at }: FaultEvent,
  compiled: DesignCompilation,
  measured: NetworkMeasurements,
  own: NetworkExperiment,
): number | undefined {
  const run = fault === 'run' ? solvedRunsOf(compiled, own.load).find(({ id }) => id === target.component) : undefined;
  if (!run) return undefined;
  const { value, atLeast = Infinity } = measuredMakespan(run, measured, own);
  const last = (measured.run?.simulatedSeconds ?? 0) - (measured.timeline?.step ?? 0);
  return at + (value ?? (at + atLeast < last ? atLeast : Infinity));
}

/**
 * Groups the faults into stories. A fault joins the previous group while an earlier fault has yet to end, a flow is down, or a failover is
 * under way.
 */
function groupOverlappingFaults(faults: readonly ActiveFault[], { outages = {} }: RunResults, runs: readonly FaultRun[]): ActiveFault[][] {
  const periods = [
    ...[...faults, ...runs.flatMap(({ takeovers }) => takeovers)].filter(({ end }) => end < Infinity),
    ...Object.values(outages).flatMap((own) => own.map(({ from, until }) => ({ at: from, end: until ?? Infinity }))),
  ];
  const groups: ActiveFault[][] = [];
  for (const fault of faults) {
    const last = groups.at(-1);
    if (last && (last[0]?.at === fault.at || periods.some(({ at, end }) => at < fault.at && fault.at <= end))) last.push(fault);
    else groups.push([fault]);
  }
  return groups;
}

/** The events that a component causes itself, and that a dead component therefore cannot have. */
const COMPONENT_ACTIONS: ReadonlySet<StoryEvent['type']> = new Set([
  'replicas_removed',
  'replicas_returned',
  'breaker_opened',
  'breaker_closed',
  'rebalanced',
]);

/** True for an action of a component whose machines are all down. The simulator keeps its timers running, without an effect on requests. */
function isOfDeadComponent(event: StoryEvent, disruptions: readonly TimedDisruption[], { builder }: DesignCompilation): boolean {
  if (!COMPONENT_ACTIONS.has(event.type) || !('component' in event)) return false;
  const station = builder.lookup(event.component, MAIN_STATION_ROLE);
  return disruptions.some(
    ({ at, duration, effects }) =>
      at <= event.at &&
      event.at < at + (duration ?? Infinity) &&
      effects.some((effect) => effect.effect === 'down' && effect.station === station && effect.replicas === null),
  );
}

/** The start and the end of each fault, the components that it takes down, and the alert that detects it. */
function faultEvents(faults: readonly ActiveFault[], results: RunResults): TimedStoryEvent[] {
  return faults.flatMap(({ index: fault, at, end, lost }): TimedStoryEvent[] => {
    const alert = results.faults[fault]?.detected;
    return [
      { type: 'fault_began', fault, at },
      ...lost.map((component) => ({ type: 'component_down', component, at }) as const),
      ...(end > at ? [{ type: 'fault_ended', fault, at: end } as const] : []),
      ...(alert ? [{ type: 'alert_fired', fault, alert: alert.alert, at: at + alert.after } as const] : []),
    ];
  });
}

/**
 * Merges the events of the replications, so that each appears once. Its time and each of its numbers are the median of the replications
 * that have it.
 */
function mergeReplications(byReplication: readonly (readonly TimedStoryEvent[])[]): StoryEvent[] {
  const keyOf = (event: TimedStoryEvent): string =>
    [
      event.type,
      'component' in event && event.component,
      'target' in event && event.target,
      'cause' in event && event.cause,
      event.type === 'scaled' && event.to > event.from,
    ].join(' ');
  const numbered = byReplication.flatMap((events) =>
    [...Map.groupBy(events, keyOf)].flatMap(([key, own]) => own.map((event, turn) => ({ key: `${key} ${turn}`, event }))),
  );
  return [...Map.groupBy(numbered, ({ key }) => key).values()].flatMap((own) => {
    const events = own.map(({ event }) => event);
    const [first] = events;
    if (!first) return [];
    const numbers = events.flatMap((event) =>
      Object.entries(event).filter((field): field is [string, number] => typeof field[1] === 'number'),
    );
    const medians = [...Map.groupBy(numbers, ([name]) => name)].map(
      ([name, all]) => [name, medianOf(all.map(([, value]) => value))] as const,
    );
    return [
      { ...first, ...Object.fromEntries(medians), ...rangeOf(events.map(({ at }) => at)), ...countOf(events.length, byReplication.length) },
    ];
  });
}

/** The upper one of two middle values, so that a count stays whole. */
function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

function rangeOf(times: readonly number[]): Pick<StoryEvent, 'range'> {
  const range = [Math.min(...times), Math.max(...times)] as const;
  return range[1] > range[0] ? { range } : {};
}

function countOf(replications: number, all: number): Pick<StoryEvent, 'replications'> {
  return replications < all ? { replications } : {};
}

/**
 * The end of each outage of a flow: a recovery, or the reasons for its absence. The time is that of the metric `recovery_time`, which needs
 * the requests of all replications to find a small loss.
 */
function flowEvents(
  { outages = {}, faults }: RunResults,
  { architecture, network }: DesignCompilation,
  evidence: RecoveryEvidence,
  solvedErrorsOf: (flow: number) => number,
  consumersByFlow: readonly (readonly LagTimeline[])[],
): StoryEvent[] {
  const { runs, window } = evidence;
  return architecture.flows.flatMap(({ name: flow }, index) =>
    (outages[flow] ?? [])
      .filter(({ from, until }) => (until ?? Infinity) > window.from && from < window.until)
      .map(({ from, until }): StoryEvent => {
        const apdexThreshold = network.flows[index]?.apdexThreshold ?? APDEX_THRESHOLD;
        const solvedErrors = solvedErrorsOf(index);
        const consumers = consumersByFlow[index] ?? [];
        // An outage can also start at the end of a fault, when consumers return.
        const starts = [...faults.map(({ at }) => at), ...(outages[flow] ?? []).map((each) => each.from)];
        // For each replication: the end of its outage, null without an end, and undefined without an outage.
        const ends = runs.map(({ run }) => {
          const flowTimeline = run.flows[index];
          const lags = consumers.map((each) => ({ ...each, lag: run.lags[each.log]?.[each.group] ?? [] }));
          const own = flowTimeline
            ? outagesInTimeline({ ...flowTimeline, step: window.step, replications: 1, solvedErrors }, starts, apdexThreshold, lags)
            : [];
          return own.findLast((each) => each.from < (until ?? Infinity) && (each.until ?? Infinity) > from)?.until;
        });
        if (until !== null) {
          const retried = retriedTargetIn(index, from, until, evidence);
          return {
            type: 'flow_recovered',
            flow,
            ...(retried !== undefined && { retried }),
            at: until,
            ...rangeOf([until, ...ends.filter((end) => end != null)]),
          };
        }
        if (failedBeforeFaults(index, evidence))
          return { type: 'flow_not_recovered', flow, causes: [{ type: 'failed_before' }], at: window.until };
        const down = runs.filter((_, replication) => ends[replication] === null);
        // A single replication of a rare flow may have too few requests to show an outage, or a recovery.
        const recovered = ends.filter((end) => end != null).length;
        const behind = consumers.filter(
          (each) => laggingSteps(each, window.step, runs.length / (window.scale ?? 1), window.usual, apdexThreshold)[window.end - 1],
        );
        const causes = findRecoveryObstacles(index, { ...evidence, runs: down.length > 0 ? down : runs }, behind);
        return {
          type: 'flow_not_recovered',
          flow,
          causes,
          at: window.until,
          ...(down.length > 0 && countOf(runs.length - recovered, runs.length)),
        };
      }),
  );
}

/**
 * The components that a fault leaves without a machine. A component is not lost when a standby or a follower takes over. The loss of a
 * primary is reported by the failover events instead.
 */
function lostComponents(disruptions: readonly TimedDisruption[], { stations }: Network, runs: readonly FaultRun[]): string[] {
  const down = disruptions.flatMap(({ at, effects }) => effects.flatMap((each) => (each.effect === 'down' ? { ...each, at } : [])));
  const isLost = (index: number, replicas: number): boolean =>
    down.some((each) => each.station === index && namesAllReplicas(each.replicas, replicas));
  const byOwner = Map.groupBy([...stations.entries()], ([, { owner }]) => owner);
  return [...byOwner].flatMap(([component, own]) => {
    if (!own.every(([index, { replicas }]) => isLost(index, replicas))) return [];
    const hasTakeover = runs.some(({ takeovers }) =>
      takeovers.some(({ owner, at }) => owner === component && down.some((each) => each.at === at)),
    );
    return hasTakeover ? [] : component;
  });
}
