// Explains why a latency exceeds its limit. A short simulation traces every request, and the time on the critical path (the waits that
// determine a request's latency) is summed by component and activity. For a percentile, only the requests near that percentile count. The
// cause names the largest one or two delays.
//
// `withSimulatedCauses` is the entry point for all causes that need further simulations. It first lets `fault-window.ts` find the faults to
// blame and their time window, and then traces the latencies in that window.
import { completed } from '../../../base/index.js';
import {
  systemAt,
  calledName,
  subjectPath,
  type Architecture,
  type CallStep,
  type Expectation,
  type Period,
  type Span,
} from '../../../model/index.js';
import type { ExpectationResult, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Delay, CauseResource, VerdictCause } from '../../../catalogue/contracts/scenarios/cause.js';
import { peakPeriod } from '../../../queueing/network/index.js';
import { planSimulation } from '../../../queueing/simulator/index.js';
import type { TaskRecord } from '../../../queueing/simulator/tracing/task-record.js';
import type { LatencyPart, LatencySplit } from '../explain/explanation.js';
import { FlowLatencyHistogram } from '../explain/flow-latencies.js';
import { shortenedToEvents } from '../explain/index.js';
import { requestScope, TimeUseResolver, type TraceScope } from '../explain/time-uses.js';
import { tracedRun } from '../explain/traced-run.js';
import { faultsOf } from '../../measure/scenarios/experiment.js';
import { prepareRun } from '../../measure/scenarios/prepared-run.js';
import { needsCauseRuns, needsTraces } from '../runs/needs-simulation.js';
import { hasChangingLoad, observationSource, shareAbovePercentile, withCause } from './index.js';
import { utilisationCause } from './load.js';
import { blamedFaultAt, largestBy, type CauseObservation } from './observation.js';
import { busiestConsumerGroup, resourceAt } from './resources.js';
import { routeToCall } from './route.js';
import { withFaultWindowCauses } from './fault-window.js';

/** Simulator events of the traced run in a steady state. They take less than half a second. */
const TRACE_EVENTS = 300_000;
/** A scenario or a load shape runs once in full, unless that takes more events than this. */
const MAX_TRACE_EVENTS = 3_000_000;
/** A percentile is represented by the requests just above it. They are at most this share of all requests. */
const MAX_PERCENTILE_BAND = 0.05;
/** Least share of the latency for which the second largest delay is named. */
const MIN_SECOND_DELAY_SHARE = 0.25;

export interface TraceOptions {
  readonly seed?: number;
  readonly events?: number;
  readonly signal?: { readonly aborted: boolean } | undefined;
}

/**
 * Adds the causes that need further runs: those of latencies, and of failures under faults or a changing load. Without such a failure it
 * simulates nothing.
 */
export function withSimulatedCauses(architecture: Architecture, judged: RunResults, options: TraceOptions = {}): RunResults {
  const { seed = 1, signal } = options;
  const run = judged.expectations.some(needsCauseRuns) ? prepareRun(architecture, { scenario: judged.scenario, seed }) : null;
  const results = run ? withFaultWindowCauses({ ...run, options: { ...run.options, ...(signal && { signal }) } }, judged) : judged;
  const { expectations } = architecture.scenarios.find(({ name }) => name === results.scenario) ?? architecture;
  const wanted = new Map(
    expectations.flatMap((expectation, index) => {
      const result = results.expectations[index];
      return result && needsTraces(result) ? [[expectation, result.cause] as const] : [];
    }),
  );
  if (wanted.size === 0 || results.error !== undefined) return results;
  const causes = latencyCauses(architecture, wanted, results, options);
  const explained = (result: ExpectationResult, index: number): ExpectationResult => {
    const expectation = expectations[index];
    return withCause(result, expectation && causes.get(expectation));
  };
  return { ...results, expectations: results.expectations.map(explained) };
}

/** Makes one traced run for all `wanted` expectations. The map has the cause that is known so far, with its faults and its window. */
function latencyCauses(
  architecture: Architecture,
  wanted: ReadonlyMap<Expectation, VerdictCause | undefined>,
  results: RunResults,
  { seed = 1, events = TRACE_EVENTS, signal }: TraceOptions,
): ReadonlyMap<Expectation, VerdictCause | undefined> {
  const none = new Map<Expectation, VerdictCause>();
  const sites: CallStep[] = [];
  const run = prepareRun(architecture, { scenario: results.scenario, seed }, sites);
  if (!run) return none;
  const { compiled } = run;
  const options = shortenedToEvents(
    compiled.network,
    run.experiment,
    { ...run.options, staysAtPeak: run.options.duration === null },
    events,
  );
  const plan = planSimulation(compiled.network, run.experiment, options);
  if (typeof plan === 'string' || plan.events > MAX_TRACE_EVENTS) return none;
  const peak = hasChangingLoad(compiled.network, plan.atDailyPeak) ? peakPeriod(compiled.network, plan.duration) : null;
  const periodOf = (each: Expectation): Period | undefined => wanted.get(each)?.during ?? each.period ?? peak ?? undefined;
  const periods = Map.groupBy(
    [...wanted.keys()].flatMap((each) => periodOf(each) ?? []),
    ({ from, until }) => `${from} ${until}`,
  );
  const experiment = { ...run.experiment, periods: [...periods.values()].flatMap((equal) => equal.slice(0, 1)) };
  const asked = [...wanted.keys()];
  // `question` extends the cache key of the traced run with the inputs of the collectors.
  const question = asked.map((each) => [
    each.metric,
    subjectPath(each),
    each.subjectKind,
    each.period?.from,
    each.period?.until,
    membersOf(each, architecture),
  ]);
  const traced = completed(
    tracedRun({ compiled, sites, experiment, options: { ...options, ...(signal && { signal }) } }, question, (calls) => {
      const collectors = asked.map((each) =>
        latencyCollectorOf(each, architecture, new TimeUseResolver(compiled, sites, calls), (call) => sites[calls[call]?.site ?? -1]),
      );
      return {
        add: (flow, request) => {
          for (const { add } of collectors) add(flow, request);
        },
        summary: () => collectors.map(splitOf),
      };
    }),
  );
  if (!traced?.summary) return none;
  const { measurements, summary } = traced;
  return new Map(
    asked.map((expectation, index) => {
      const split = summary[index];
      const [tested, period] = [wanted.get(expectation), periodOf(expectation)];
      const faults = faultsOf(run.scenario).filter(({ text }) => tested?.during?.faults.includes(text));
      const observation = observationSource(compiled, measurements, experiment, faults)({ ...expectation, ...(period && { period }) });
      const cause = split ? causeIn(split, percentileOf(expectation), expectation, results, observation) : undefined;
      const { during, overloaded, diagnosis } = tested ?? {};
      return [
        expectation,
        cause && { ...cause, ...(during && { during }), ...(overloaded && { overloaded }), ...(diagnosis && { diagnosis }) },
      ];
    }),
  );
}

/** Collects the requests of a flow, or the calls of a component or a system, in the period of an expectation. */
interface LatencyCollector {
  readonly expectation: Expectation;
  readonly latencies: FlowLatencyHistogram;
  readonly add: (flow: number, request: TaskRecord) => void;
}

function percentileOf({ metric }: Expectation): string | null {
  return metric === 'mean' ? null : metric === 'apdex' ? 'p95' : metric;
}

/**
 * The parts of the latency of the requests just above the percentile. The very slowest are left out, because they can have another cause.
 */
function splitOf({ expectation, latencies }: LatencyCollector): LatencySplit | null {
  const percentile = percentileOf(expectation);
  const to = percentile === null ? 1 : shareAbovePercentile(percentile);
  return latencies.between(percentile === null ? 0 : to - Math.min(MAX_PERCENTILE_BAND, to / 2), to);
}

function membersOf({ subject, subjectKind }: Expectation, architecture: Architecture): readonly string[] {
  return subject === null || subjectKind === 'flow' ? [] : (systemAt(architecture, subject)?.members ?? [subject]);
}

function latencyCollectorOf(
  expectation: Expectation,
  architecture: Architecture,
  uses: TimeUseResolver,
  siteOf: (call: number) => CallStep | undefined,
): LatencyCollector {
  const { subject, subjectKind, endpoint, period, source } = expectation;
  const members = membersOf(expectation, architecture);
  const scopes = architecture.flows.map(({ origin, nameSource }) => requestScope(origin, nameSource));
  const latencies = new FlowLatencyHistogram(requestScope(subject ?? '', source), uses);
  const addCalls = (task: TaskRecord, scope: TraceScope): void => {
    for (const child of [...task.marks.flatMap((mark) => mark.child ?? []), ...(task.branches ?? [])]) {
      const inner = uses.enter(scope, child.call);
      const site = siteOf(child.call);
      if (!site || !members.includes(site.to) || (endpoint !== undefined && calledName(site) !== endpoint)) addCalls(child, inner);
      else if (child.end < Infinity) latencies.add(child, inner);
    }
  };
  const add = (flow: number, request: TaskRecord): void => {
    const scope = scopes[flow];
    if (!scope || (period && (request.end < period.from || request.end > (period.until ?? Infinity)))) return;
    const { name, origin = '' } = architecture.flows[flow] ?? {};
    if (subjectKind === 'flow' ? name === subject : members.includes(origin)) latencies.add(request, scope);
    else if (subjectKind !== 'flow') addCalls(request, scope);
  };
  return { expectation, latencies, add };
}

/** Turns the largest parts of a latency into a cause, and adds the resource, the route and the fault of each. */
function causeIn(
  split: LatencySplit,
  percentile: string | null,
  expectation: Expectation,
  results: RunResults,
  observation: CauseObservation,
): VerdictCause | undefined {
  const { architecture } = observation.compiled;
  const flows = architecture.flows.filter(({ name }) => expectation.subjectKind !== 'flow' || name === expectation.subject);
  const delayOf = ({ part, seconds }: { readonly part: LatencyPart; readonly seconds: number }): Delay => {
    const { component, caller, source } = part;
    const resource = resourceOf(part, observation);
    const route = routeToCall((call) => isSameSpan(call.source, source), flows, membersOf(expectation, architecture), {
      architecture,
      figures: results,
    });
    const load = part.activity === 'queue' ? utilisationCause(component, 'utilisation', results, observation) : undefined;
    const [most] = load?.type === 'utilisation' ? load.flows : [];
    const fault = blamedFaultAt(observation, [component]);
    return {
      component,
      in: activityOf(part),
      seconds,
      ...(caller !== null && { caller }),
      ...(resource && { resource }),
      ...(most && expectation.subjectKind === 'flow' && most.flow !== expectation.subject && { loadedBy: most.flow }),
      ...(route && { route }),
      ...(fault !== undefined && { fault }),
    };
  };
  const groups = Map.groupBy(split.parts, (part) => JSON.stringify([activityOf(part), part.component, part.caller, part.resource]));
  const delays = [...groups.values()]
    .flatMap((parts) => (parts[0] ? { part: parts[0], seconds: parts.reduce((sum, { seconds }) => sum + seconds, 0) } : []))
    .sort((a, b) => b.seconds - a.seconds)
    .filter(({ seconds }, index) => index === 0 || (index === 1 && seconds >= MIN_SECOND_DELAY_SHARE * split.seconds))
    .map(delayOf);
  return delays.length > 0 ? { type: 'latency', percentile, total: split.seconds, delays } : undefined;
}

function activityOf({ activity }: LatencyPart): Delay['in'] {
  return activity === 'timed_out_try' || activity === 'failed_try' || activity === 'backoff' ? 'retries' : activity;
}

/** The busiest of the queues or pools that a part can stand for, such as those of several shards. */
function resourceOf({ activity, component, resource }: LatencyPart, observation: CauseObservation): CauseResource | undefined {
  if (activity === 'publish' && resource !== null) return busiestConsumerGroup(component, observation);
  const { stations, pools = [] } = observation.compiled.network;
  const all =
    activity === 'queue'
      ? stations.flatMap(({ owner, role }, index) =>
          owner === component && role === (resource ?? '') ? (resourceAt(observation, 'station', index) ?? []) : [],
        )
      : activity === 'pool' || activity === 'lock'
        ? pools.flatMap(({ owner, name = null }, index) =>
            owner === component && name === resource ? (resourceAt(observation, 'pool', index) ?? []) : [],
          )
        : [];
  return largestBy(all, ({ utilisation }) => utilisation);
}

function isSameSpan(a: Span, b: Span): boolean {
  return (
    a.file === b.file && a.start.line === b.start.line && a.start.character === b.start.character && a.end.character === b.end.character
  );
}
