// Builds the measure of some calls from their solved rates, outcomes and latencies: that of a flow, an owner or a boundary.
import { memoiseByObject } from '../../base/index.js';
import {
  joinDoubts,
  REQUEST_FAILURE_CAUSES,
  doubtChangesMeans,
  withTimeouts,
  type AccuracyGrade,
  type CallMeasure,
  type RequestFailureCause,
  type Doubt,
  type MeasuredEstimate,
  type LatencyMeasure,
  type Network,
  type ProgramCall,
  type ProgramStep,
  type RetryOverload,
} from '../network/index.js';
import { sourceSolutionAt, type SourceSolution } from './stations/closed-result.js';
import { solvedEstimate, latencyEstimates, mapLatency, withMethodStep, withUnboundedWaits } from './estimates.js';
import { failureMargin } from './accuracy/margins.js';
import { possibleFailureCauses } from './rates/possible-causes.js';
import type { PropagatedDoubts } from './doubts/propagation.js';
import type { MethodCollector, SolutionMethod } from './methods.js';
import type { LatencyResult, CallTimes } from './latency/call-times.js';
import { MIN_VISIBLE_TIMEOUTS, summaryWithTimeouts } from './latency/with-timeouts.js';
import { withErrorOfLabel, withClosedSourceError, type LatencyError } from './accuracy/latency-error.js';
import { accuracyOf, betterAccuracy, errorOfLabel, worseAccuracy } from './accuracy/labels.js';
import { byCause, equalOutcomes, mixOutcomes, type StepOutcome } from './rates/step-outcome.js';
import { stationDemandsOf, type SteadyState, type CallTries } from './rates/steady-state.js';
import type { StateNotes } from './notes.js';

/** The results of all steps of the solver, from which the metrics are read. */
export interface SolvedNetwork {
  readonly state: SteadyState;
  readonly times: CallTimes;
  readonly doubts: PropagatedDoubts;
  /** By autoscaler, the mean replicas over busy and idle times. Null for those of the steady state. */
  readonly meanReplicas: readonly (number | null)[];
  readonly notes: StateNotes;
  readonly retryOverloads: readonly RetryOverload[];
}

/** Returns true when a step visits machines that fail at random. Its solved times assume that all machines are up. */
export function meetsMachineFailures(state: SteadyState, step: ProgramStep): boolean {
  const { stations } = state.network;
  return hasFailures(stations) && [...stationDemandsOf(state, step).keys()].some((station) => stations[station]?.breakdowns);
}

const hasFailures = memoiseByObject((stations: Network['stations']) => stations.some(({ breakdowns }) => breakdowns));

export function closedSourceMethod({ method }: SourceSolution): SolutionMethod | null {
  return method === null ? null : { text: method, overloaded: [] };
}

/** Everything from which the metrics of some calls are computed. */
interface CallMeasureInput {
  readonly times: LatencyResult;
  readonly outcome: StepOutcome;
  readonly rate: number;
  /** Accuracy of the rate. */
  readonly rateAccuracy: AccuracyGrade;
  /** True when the calls have a doubt, or meet random machine failures. */
  readonly isRough: boolean;
  readonly doubt: Doubt | undefined;
  /** Causes of failures that a doubt or a machine failure can change, as bits in the order of `REQUEST_FAILURE_CAUSES`. */
  readonly causes: number;
  readonly closed: SourceSolution;
  readonly method: SolutionMethod;
}

/** Smallest error that is not `exact`. */
const MIN_ERROR = 1e-9;
/** Ratio of failures that is within the rounding errors of the probabilities. */
const ROUNDING = 1e-12;

/**
 * Caches each measure by its latency result, which stays the same object while its inputs are unchanged. The analysis recognises an
 * unchanged measure by its identity, and reuses its metrics.
 */
const callMeasureCache = new WeakMap<LatencyResult, { readonly calls: CallMeasureInput; readonly measure: CallMeasure }>();

export function solvedCallMeasure(calls: CallMeasureInput): CallMeasure {
  if (calls.doubt) return withDoubt(computeMeasure(calls), calls.doubt);
  const before = callMeasureCache.get(calls.times);
  if (before && areEqual(before.calls, calls)) return before.measure;
  const measure = computeMeasure(calls);
  callMeasureCache.set(calls.times, { calls, measure });
  return measure;
}

/** Names the ignored feature in every estimate of the calls. */
function withDoubt(measure: CallMeasure, doubt: Doubt): CallMeasure {
  const marked = (estimate: MeasuredEstimate): MeasuredEstimate => ({ ...estimate, doubt });
  const { latency, errors } = measure;
  if (!doubtChangesMeans(doubt)) {
    const rough = ({ value, method, $clauses, withTimeouts: all }: MeasuredEstimate): MeasuredEstimate => ({
      ...solvedEstimate(value, 'rough', method),
      ...($clauses && { $clauses }),
      doubt,
      ...(all && { withTimeouts: { ...all, accuracy: 'rough' } }),
    });
    return { ...measure, latency: { ...mapLatency(latency, rough), mean: latency.mean }, apdex: rough(measure.apdex) };
  }
  return {
    arrivalRate: measure.arrivalRate,
    throughput: marked(measure.throughput),
    inFlight: marked(measure.inFlight),
    latency: mapLatency(latency, marked),
    errors: byCause((cause) => marked(errors[REQUEST_FAILURE_CAUSES[cause] ?? 'rejected'])),
    availability: marked(measure.availability),
    apdex: marked(measure.apdex),
  };
}

function areEqual(one: CallMeasureInput, other: CallMeasureInput): boolean {
  return (
    one.rate === other.rate &&
    one.rateAccuracy === other.rateAccuracy &&
    one.isRough === other.isRough &&
    one.causes === other.causes &&
    one.method.text === other.method.text &&
    one.method.overloaded.join() === other.method.overloaded.join() &&
    one.closed.accuracy === other.closed.accuracy &&
    one.closed.users === other.closed.users &&
    equalOutcomes(one.outcome, other.outcome)
  );
}

function computeMeasure({
  times,
  outcome: ended,
  rate,
  rateAccuracy,
  isRough,
  doubt,
  causes,
  closed,
  method: { text: method, overloaded },
}: CallMeasureInput): CallMeasure {
  const isOverloaded = overloaded.length > 0;
  const found = withClosedSourceError(times.quality, closed.accuracy, closed.users);
  // Which requests an overloaded queue answers depends on how long it has grown.
  const quality = isRough || times.isUnbounded || isOverloaded ? withErrorOfLabel(found, 'rough') : found;
  // Machine failures are added afterwards, with their own error.
  const isDoubted = isRough && doubt !== undefined;
  const outcome: StepOutcome = isDoubted ? { ...ended, accuracy: 'rough' } : ended;
  const latencyMethod = times.isUnbounded ? `${method}: latency grows without end` : method;
  const { latency, apdex } = latencyEstimates(times.summary, { quality, queues: times.queues }, latencyMethod);
  const ratioAccuracy = (ratio: number): AccuracyGrade =>
    isDoubted ? 'rough' : betterAccuracy(outcome.accuracy, worseAccuracy('fair', accuracyOf(outcome.error / ratio)));
  const fullLatency =
    times.isUnbounded && (outcome.unserved > 0 || (isOverloaded && outcome.ok > 0))
      ? withUnboundedWaits(latency, 1 - times.summary.mass / (outcome.ok + outcome.unserved), latencyMethod)
      : latencyWithTimeouts(latency, times, quality, outcome, ratioAccuracy);
  const hasCalls = rate > 0;
  // When the overload is certain, so are an Apdex of 0 and an infinite number of requests in flight.
  const isSurelyUnbounded = times.isUnbounded && !isRough && ended.accuracy !== 'rough';
  // Shared by all causes that never happen.
  const never = solvedEstimate(hasCalls ? 0 : null, 'exact', method);
  // An error in the ratio of the failures hardly changes that of the answers when there are few.
  const error = Math.max(
    MIN_ERROR,
    outcome.error / outcome.ok,
    outcome.accuracy === 'rough' ? Math.min(errorOfLabel('fair'), 1 - outcome.ok) : 0,
  );
  const answerAccuracy = isDoubted || outcome.ok === 0 ? outcome.accuracy : betterAccuracy(outcome.accuracy, accuracyOf(error));
  const failures = ratioAccuracy(1 - outcome.ok);
  return {
    arrivalRate: solvedEstimate(rate, rateAccuracy, 'traffic equations'),
    throughput: solvedEstimate(rate * outcome.ok, worseAccuracy(answerAccuracy, rateAccuracy), method),
    inFlight: withMethodStep(
      solvedEstimate(
        rate * times.busy,
        worseAccuracy(
          isSurelyUnbounded ? 'fair' : accuracyOf(quality.mean),
          worseAccuracy(rateAccuracy, times.isUnbounded ? 'exact' : betterAccuracy(answerAccuracy, 'fair')),
        ),
        method,
      ),
      "Little's law",
    ),
    latency: isOverloaded ? mapLatency(fullLatency, (each) => ({ ...each, overloaded })) : fullLatency,
    errors: byCause((cause) => {
      const failed = outcome.failed[cause] ?? 0;
      if (hasCalls && (failed > ROUNDING || Number.isNaN(failed))) return solvedEstimate(failed, ratioAccuracy(failed), method);
      return (causes & (1 << cause)) === 0 ? never : { ...never, accuracy: 'rough' };
    }),
    failures:
      failures === 'rough' && !isDoubted && outcome.ok < 1 - ROUNDING
        ? { accuracy: failures, margin: failureMargin(1 - outcome.ok, outcome.error) }
        : { accuracy: failures },
    availability: solvedEstimate(
      hasCalls ? outcome.ok : null,
      answerAccuracy,
      outcome.unserved > 0 ? `${method}: requests beyond the capacity are never answered` : method,
    ),
    apdex: !hasCalls
      ? solvedEstimate(null, 'exact', method)
      : {
          ...apdex,
          accuracy:
            isSurelyUnbounded && apdex.value === 0
              ? 'fair'
              : times.isUnbounded || isOverloaded
                ? 'rough'
                : worseAccuracy(apdex.accuracy, answerAccuracy),
        },
  };
}

function latencyWithTimeouts(
  answered: LatencyMeasure,
  { endings, queues, summary }: LatencyResult,
  ofAnswers: LatencyError,
  { failed }: StepOutcome,
  ratioAccuracy: (ratio: number) => AccuracyGrade,
): LatencyMeasure {
  const timedOut = failed[REQUEST_FAILURE_CAUSES.indexOf('timeout')] ?? 0;
  if (!endings || timedOut < MIN_VISIBLE_TIMEOUTS) return answered;
  // Without answers, their times have no error. The latency is then only as certain as the ratio of the timeouts.
  const quality = summary.mass === 0 ? withErrorOfLabel(ofAnswers, ratioAccuracy(timedOut)) : ofAnswers;
  const { latency } = latencyEstimates(summaryWithTimeouts(endings, timedOut), { quality, queues }, '');
  return withTimeouts(answered, (name) => latency[name]);
}

/** The facts about an owner that apply to all calls to it. */
export interface Callee {
  readonly doubt: Doubt | undefined;
  readonly closed: SourceSolution;
}

export function calleeOf({ state, doubts }: SolvedNetwork, owner: number): Callee {
  return { doubt: doubts.at('owner', owner), closed: sourceSolutionAt(state.closed, 'owners', owner) };
}

/** Reads the solution of calls. The weights add up to 1. */
export interface CallReader<Call> {
  doubt(call: Call): Doubt | undefined;
  meetsMachineFailures(call: Call): boolean;
  causes(call: Call): number;
  outcome(call: Call): StepOutcome;
  times(parts: readonly { readonly call: Call; readonly weight: number }[]): LatencyResult;
  method(calls: readonly Call[]): SolutionMethod;
}

export function callReaderOf({ state, times, doubts }: SolvedNetwork, methods: MethodCollector): CallReader<ProgramCall> {
  return {
    doubt: (call) => doubts.of(call),
    meetsMachineFailures: (call) => meetsMachineFailures(state, call),
    causes: (call) => possibleFailureCauses(state.network, call),
    outcome: (call) => state.outcomes.ofCall(call).attempt,
    times: (parts) => times.calls(parts),
    method: (calls) => methods.of(...calls.map(({ body }) => body)),
  };
}

/** Measures the tries of some calls together. `owners` are their callees. */
export function triesMeasure(
  reached: readonly CallTries[],
  owners: readonly number[],
  solved: SolvedNetwork,
  methods: MethodCollector,
): CallMeasure {
  const callees = owners.map((owner) => calleeOf(solved, owner));
  return measureTogether(reached, callees, callReaderOf(solved, methods));
}

export function measureTogether<Call>(
  reached: readonly { readonly call: Call; readonly rate: number; readonly accuracy: AccuracyGrade }[],
  callees: readonly Callee[],
  reader: CallReader<Call>,
): CallMeasure {
  const rate = reached.reduce((sum, each) => sum + each.rate, 0);
  const unknown = callees.reduce<Doubt | undefined>((found, { doubt }) => joinDoubts(found, doubt), undefined);
  if (rate === 0) return unknown ? withDoubt(noCalls('no calls'), unknown) : noCalls('no calls');
  const parts = reached.map(({ call, rate: part }) => ({ call, weight: part / rate }));
  const only = reached[0];
  const closed = callees
    .map((callee) => callee.closed)
    .reduce((worst, each) => (worst.method === null || worseAccuracy(worst.accuracy, each.accuracy) !== worst.accuracy ? each : worst));
  const doubt = reached.reduce<Doubt | undefined>((found, { call }) => joinDoubts(found, reader.doubt(call)), undefined);
  const isRough = (doubt !== undefined && doubtChangesMeans(doubt)) || reached.some(({ call }) => reader.meetsMachineFailures(call));
  return solvedCallMeasure({
    times: reader.times(parts),
    outcome:
      only && reached.length === 1
        ? reader.outcome(only.call)
        : mixOutcomes(parts.map(({ call, weight }) => [weight, reader.outcome(call)])),
    rate,
    rateAccuracy: reached.reduce<AccuracyGrade>(
      (worst, { accuracy }) => worseAccuracy(worst, accuracy),
      unknown ? 'rough' : closed.accuracy,
    ),
    isRough,
    doubt,
    causes: isRough ? reached.reduce((bits, { call }) => bits | reader.causes(call), 0) : 0,
    closed,
    method: closedSourceMethod(closed) ?? reader.method(parts.map(({ call }) => call)),
  });
}

/** Measures of a flow or component without calls. */
export function noCalls(method: string, rate: number | null = 0): CallMeasure {
  const none = solvedEstimate(null, 'exact', method);
  const flow = solvedEstimate(rate, 'exact', method);
  const latency: LatencyMeasure = { mean: none, p50: none, p90: none, p95: none, p99: none, p999: none };
  const errors: Record<RequestFailureCause, MeasuredEstimate> = byCause(() => none);
  return { arrivalRate: flow, throughput: flow, inFlight: flow, latency, errors, availability: none, apdex: none };
}
