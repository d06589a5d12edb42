// Finds where and why requests fail, for a failed expectation on errors or availability. The result names one component and one mechanism,
// such as a full queue, a timeout, a rate limit or a fault.
//
// The engines (solver and simulator) count the failures of a call together with those of its callees. So the code walks the tree of steps
// of a request, and subtracts the callees' failures at each call. The rest arises at that call, and is an origin. Its kind is `rejected`,
// `timeout`, `unavailable` or `refused`. Retries and fallbacks scale the origins below them. The origins are then grouped by component and
// mechanism, and the largest group is reported.
import { sumBy } from '../../../base/index.js';
import { isReadOnlyCopy, isKind, property, type Expectation } from '../../../model/index.js';
import type { Failure, Redelivery, VerdictCause } from '../../../catalogue/contracts/scenarios/cause.js';
import { INSTANCE_CONNECTIONS_ROLE } from '../../../catalogue/contracts/primitives/guard-roles.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import {
  REQUEST_FAILURE_CAUSES,
  handlingTime,
  stepsInSequence,
  type ProgramCall,
  type RequestFailureCause,
  type Network,
  type Station,
  type ProgramStep,
} from '../../../queueing/network/index.js';
import { memoryFailureOf } from './memory.js';
import {
  weightedAwaitedSteps,
  observedComponentOf,
  blamedFaultAt,
  hitRatioIn,
  largestBy,
  outerCalls,
  requestStepsOf,
  type CauseObservation,
  type WeightedStep,
} from './observation.js';
import { rawAnomalyCountOf } from '../../measure/anomalies/counts.js';
import { consumerColdStartOf } from './cold-start.js';
import {
  busiestConsumerGroup,
  deadlockOn,
  exceededSocketLimit,
  busyQueueOn,
  isPoolWithoutQueue,
  resourceAt,
  slowestComponentIn,
} from './resources.js';

/** Saturation from which a queue is named as the reason of timeouts. */
const MIN_BUSY_SATURATION = 0.8;

/** A place at which requests fail. */
interface FailureOrigin {
  readonly component: string;
  readonly kind: RequestFailureCause;
  /** Failures for each execution of a step. */
  readonly share: number;
  /** Equal for the origins of one mechanism at one component. */
  readonly key: string;
  /** The limit of the call at which a timeout arises. */
  readonly timeout?: number | null;
  /** Describes the mechanism. It is a function, because only the largest origin is described. */
  readonly failure: () => Failure | null;
}

/** The kind of failure that each metric counts. */
const FAILURE_KINDS: Readonly<Record<string, RequestFailureCause>> = {
  rejected: 'rejected',
  timed_out: 'timeout',
  unavailable: 'unavailable',
  refused: 'refused',
};

/** The main origin of the failures of an expectation's subject. `ratioOf` returns a metric of that subject by its name. */
export function errorCause(
  expectation: Expectation,
  observation: CauseObservation,
  ratioOf: (metric: string) => number,
): VerdictCause | undefined {
  const requests = requestStepsOf(expectation, observation);
  const flow = observation.compiled.network.flows.findIndex(({ name }) => name === expectation.subject);
  const rateOf = (step: ProgramStep): number =>
    (flow < 0 && step.do === 'call' ? observation.measurements.owners[step.owner] : observation.measurements.flows[flow])?.arrivalRate
      .value ?? 0;
  const origins = requests.flatMap(({ step, weight }) =>
    scaled(originsIn(step, '', observation, observation.faults.length > 0 ? weight * rateOf(step) : 0), weight),
  );
  // The metrics of a store also count the instances that get no connection, and so never call it.
  const connections = observation.compiled.builder.lookup(expectation.subject ?? '', INSTANCE_CONNECTIONS_ROLE) ?? -1;
  origins.push(...refusedInstances(connections, observation.measurements.pools?.[connections]?.rejected.value ?? 0, observation));
  const isAny = !Object.hasOwn(FAILURE_KINDS, expectation.metric);
  // The measured ratio of each kind is divided among its origins.
  const candidates = Object.entries(FAILURE_KINDS).flatMap(([metric, kind]) => {
    const own = origins.filter((each) => each.kind === kind);
    return (isAny || metric === expectation.metric) && own.length > 0 ? scaled(own, ratioOf(metric) / totalShare(own)) : [];
  });
  const group = largestGroup(candidates);
  /** The share of the requests that count as errors without any kind of failure, because they still wait. */
  const stuck = isAny ? Object.keys(FAILURE_KINDS).reduce((rest, metric) => rest - ratioOf(metric), ratioOf('errors')) : 0;
  const resource = stuck > totalShare(group) ? busyQueueOn(requests, observation) : undefined;
  // No request waits at a pool without a queue. The requests that are still in progress hold its places.
  if (resource && !isPoolWithoutQueue(resource, observation))
    return { type: 'errors', component: resource.component, share: stuck, failure: { by: 'overload', resource } };
  const origin = largestBy(group, ({ share }) => share);
  const failure = origin?.failure();
  return origin && failure ? { type: 'errors', component: origin.component, share: totalShare(group), failure } : undefined;
}

/** The place at which most executions of some steps fail. */
export function mainFailureIn(
  steps: readonly WeightedStep[],
  observation: CauseObservation,
): Pick<Redelivery, 'component' | 'share' | 'failure'> | null {
  const total = sumBy(steps, ({ weight }) => weight);
  const group = largestGroup(steps.flatMap(({ step, weight }) => scaled(originsIn(step, '', observation), weight / total)));
  const origin = largestBy(group, ({ share }) => share);
  const failure = origin?.failure();
  return origin && failure ? { component: origin.component, share: Math.min(1, totalShare(group)), failure } : null;
}

function largestGroup(origins: readonly FailureOrigin[]): readonly FailureOrigin[] {
  return largestBy(Map.groupBy(origins, ({ component, key }) => `${component} ${key}`).values(), totalShare) ?? [];
}

function totalShare(origins: readonly FailureOrigin[]): number {
  return origins.reduce((sum, { share }) => sum + share, 0);
}

function scaled(origins: readonly FailureOrigin[], factor: number): FailureOrigin[] {
  return origins.map((each) => ({ ...each, share: each.share * factor })).filter(({ share }) => share > 0);
}

/**
 * The origins of the failures in a step. `due` is the rate at which requests would reach the step if none failed before it. It is 0 when
 * that does not matter or is not known.
 */
function originsIn(step: ProgramStep, component: string, observation: CauseObservation, due = 0): FailureOrigin[] {
  const { measurements, compiled } = observation;
  const origin = (
    kind: RequestFailureCause,
    share: number | null | undefined,
    failure: Failure,
    key: string = failure.by,
  ): FailureOrigin[] => (share ? [{ component, kind, share, key, failure: () => failure }] : []);
  if (step.do === 'call') {
    // A request that has failed earlier on its way does not fail here too.
    const arrivals = measurements.owners[step.owner]?.arrivalRate.value ?? due;
    return arrivals < due / 2 ? scaled(originsOfCall(step, observation, arrivals), arrivals / due) : originsOfCall(step, observation, due);
  }
  if (step.do === 'repeat' && step.whileConflict !== undefined) return originsOfConflicts(step.body, observation);
  if (step.do === 'shed') return origin('refused', measurements.shedders?.[step.shedder]?.refused.value, { by: 'shedding' });
  if (step.do === 'refuse') {
    if (step.isError) return origin('refused', step.probability, { by: 'stated_errors' });
    const callee = observation.compiled.builder.component(component);
    if (step.cause === undefined && callee && isReadOnlyCopy(callee)) return origin('refused', step.probability, { by: 'unpromoted' });
    const memory = step.probability === 1 && callee && memoryFailureOf(callee, observation.compiled.architecture);
    if (memory) return origin(step.cause ?? 'refused', 1, memory);
    const by = step.cause === 'unavailable' ? 'outage' : step.cause === 'rejected' ? 'sockets' : 'policy';
    const resource = by === 'sockets' ? exceededSocketLimit(component, observation) : undefined;
    return origin(step.cause ?? 'refused', step.probability, resource ? { by: 'sockets', resource } : { by });
  }
  if (step.do === 'limit') {
    const [limiter, measure] = [compiled.network.limiters[step.limiter], measurements.limiters[step.limiter]];
    if (!limiter) return [];
    // A request can take a part of a token.
    const tokens = step.tokens ?? 1;
    const rate = Math.max(measure?.arrivalRate?.value ?? 0, (observation.offered.limiters[step.limiter] ?? 0) / tokens);
    const failure: Failure = {
      by: 'rate_limit',
      limit: limiter.rate / tokens,
      clients: limiter.clients,
      rate,
      ...(limiter.name && { quota: limiter.name }),
    };
    return origin('refused', measure?.refused.value, failure, `limiter ${step.limiter}`);
  }
  // A `collect` step makes one call for a whole batch, so the rate of its items does not apply inside it.
  const inner = step.do === 'collect' ? 0 : due;
  const steps = (due > 0 ? measuredSplitTargets(step, component, observation) : null) ?? weightedAwaitedSteps(step, observation);
  return steps.flatMap((each) => scaled(originsIn(each.step, component, observation, inner * each.weight), each.weight));
}

/**
 * The failures of a write that has used up its retries after conflicts. `loop` has the steps after a conflict. The share treats the
 * conflicts of a request as independent.
 */
function originsOfConflicts(loop: ProgramStep, observation: CauseObservation): FailureOrigin[] {
  const [call] = stepsInSequence(loop);
  if (call?.do !== 'call' || !call.isConflict) return [];
  const component = observedComponentOf(observation, call.owner);
  const own: FailureOrigin = { component, kind: 'rejected', share: 1, key: 'conflicts', failure: () => ({ by: 'conflicts' }) };
  const exhausted = (rawAnomalyCountOf(component, 'aborts', observation)?.ratio.value ?? 0) ** (1 + call.retries);
  return scaled(call.onFailure ? originsIn(call.onFailure, component, observation) : [own], exhausted);
}

/** The targets of a step that splits traffic, with their measured shares, which a failover changes. Null for any other step. */
export function measuredSplitTargets(split: ProgramStep, component: string, observation: CauseObservation): WeightedStep[] | null {
  if (split.do !== 'choose' || (split.split === undefined && !split.balanced)) return null;
  const targets = split.choices.flatMap(({ step }) => {
    const owner = outerCalls({ step, weight: 1 }, observation)[0]?.step.owner;
    // DNS counts the requests to a dead target a second time, under its own name.
    if (owner === undefined || observedComponentOf(observation, owner) === component) return [];
    return { step, weight: observation.measurements.owners[owner]?.arrivalRate.value ?? 0 };
  });
  const total = sumBy(targets, ({ weight }) => weight);
  return total > 0 ? targets.map(({ step, weight }) => ({ step, weight: weight / total })) : null;
}

/** The engines count the failures of a call with those of its callees. The rest arises at the call itself. */
function originsOfCall(call: ProgramCall, observation: CauseObservation, due: number): FailureOrigin[] {
  const { measurements } = observation;
  const component = observedComponentOf(observation, call.owner);
  // The caller has given up before a longer timeout inside ends.
  const origins = originsIn(call.body, component, observation, due).filter(({ timeout }) => (timeout ?? 0) <= (call.timeout ?? Infinity));
  const add = (kind: RequestFailureCause, share: number | null | undefined, key: string, failure: FailureOrigin['failure']): void => {
    if (share && share > 0) origins.push({ component, kind, share, key, failure, ...(kind === 'timeout' && { timeout: call.timeout }) });
  };
  const { pool, breaker } = call;
  if (pool !== undefined && observation.compiled.network.pools?.[pool]?.kept?.holders) {
    // Idle instances keep out some functions and not others, so the ratio of the whole pool does not apply.
    const inside = totalShare(origins.filter(({ kind }) => kind === 'rejected'));
    return [...origins, ...refusedInstances(pool, (measurements.owners[call.owner]?.errors.rejected.value ?? 0) - inside, observation)];
  }
  if (pool !== undefined)
    add('rejected', measurements.pools?.[pool]?.rejected.value, 'pool', () => {
      const resource = resourceAt(observation, 'pool', pool);
      return resource && { by: 'pool', resource };
    });
  const fault = blamedFaultAt(observation, [component]);
  if (breaker !== undefined)
    add('refused', measurements.breakers?.[breaker]?.refused.value, fault === undefined ? 'breaker' : 'fault', () =>
      fault === undefined
        ? { by: 'breaker', caller: observation.compiled.network.breakers?.[breaker]?.owner ?? '' }
        : { by: 'fault', fault },
    );
  for (const kind of REQUEST_FAILURE_CAUSES) {
    // `owners` has the measurements of each callee.
    const rest = (measurements.owners[call.owner]?.errors[kind].value ?? 0) - totalShare(origins.filter((each) => each.kind === kind));
    const own = rest > 0 ? mechanismOf(call, kind, fault, observation) : null;
    if (own) add(kind, rest, own.key, own.failure);
  }
  const failing = Math.min(1, totalShare(origins));
  if (call.onFailure) return scaled(originsIn(call.onFailure, component, observation), failing ** (1 + call.retries));
  return call.retries > 0 ? scaled(origins.map(retried), failing ** call.retries) : origins;
}

/** The invocations whose instance gets no connection from a pool that functions share. Empty for any other pool. */
function refusedInstances(pool: number, share: number, observation: CauseObservation): FailureOrigin[] {
  const kept = observation.compiled.network.pools?.[pool]?.kept;
  if (!kept?.holders || !(share > 0)) return [];
  const functions = kept.holders.map(({ owner }) => owner);
  const failure = (): Failure | null => {
    const resource = resourceAt(observation, 'pool', pool);
    return resource && { by: 'connection_limit', connections: kept.limit, functions, resource };
  };
  return [{ component: kept.database, kind: 'rejected', share, key: 'instances', failure }];
}

function retried(origin: FailureOrigin): FailureOrigin {
  const failure = (): Failure | null => {
    const own = origin.failure();
    return own?.by === 'timeout' ? { ...own, isRetried: true } : own;
  };
  return { ...origin, failure };
}

/**
 * The mechanism by which a call itself causes one kind of failure. Null without one: the engines count all calls to a component together,
 * so the failures then belong to other flows.
 */
function mechanismOf(
  call: ProgramCall,
  kind: RequestFailureCause,
  fault: string | undefined,
  observation: CauseObservation,
): Pick<FailureOrigin, 'key' | 'failure'> | null {
  const { network } = observation.compiled;
  const { timeout, pool } = call;
  if (kind === 'timeout' && timeout !== null) {
    return { key: 'timeout', failure: () => timeoutFailure(call, timeout, fault, observation) };
  }
  const stations = ownStations(call.body, observation).flatMap((index) =>
    network.stations[index] ? { ...network.stations[index], index } : [],
  );
  const limited = stations.filter(({ capacity, queueTimeout, codel }) =>
    kind === 'rejected' ? capacity !== null || queueTimeout !== undefined : kind === 'refused' && codel !== undefined,
  );
  const sockets = kind === 'rejected' ? exceededSocketLimit(observedComponentOf(observation, call.owner), observation) : undefined;
  if (sockets) return { key: 'sockets', failure: () => ({ by: 'sockets', resource: sockets }) };
  const full = kind === 'rejected' ? fullJobQueue(call, observation) : null;
  if (full) return { key: 'queue', failure: () => full };
  const crash =
    kind === 'unavailable'
      ? observation.crashes?.find(({ component }) => component === observedComponentOf(observation, call.owner))
      : undefined;
  if (crash && crash.count > stoppedReplicas(crash.component, observation))
    return { key: 'crashes', failure: () => ({ by: 'crashes', crash }) };
  if (fault !== undefined && kind !== 'timeout') return { key: 'fault', failure: () => ({ by: 'fault', fault }) };
  const station = largestBy(limited, ({ index }) => observation.measurements.stations[index]?.utilisation.value ?? 0);
  if (station) return { key: 'queue', failure: () => fullStationFailure(station, kind, observation) };
  const guard = pool === undefined ? undefined : network.pools?.[pool];
  if (pool !== undefined && (kind === 'refused' ? guard?.codel : kind === 'rejected' && (guard?.queueTimeout ?? guard?.kept))) {
    const failure = (): Failure | null => {
      const resource = resourceAt(observation, 'pool', pool);
      return resource && { by: 'pool', resource };
    };
    return { key: 'pool', failure };
  }
  return kind === 'unavailable' ? downtimeOf(stations, network) : null;
}

/** Describes the timeouts of a call, with the fault, the busy resource or the cold start that explains them. */
function timeoutFailure(call: ProgramCall, timeout: number, fault: string | undefined, observation: CauseObservation): Failure {
  const inside = fault ?? blamedFaultAt(observation, awaitedCalleesOf(call, observation));
  const busy =
    busyQueueOn([{ step: call, weight: 1 }], observation, (saturation) => saturation >= MIN_BUSY_SATURATION) ??
    deadlockOn(call, observation);
  const [time, heldFor] = [handlingTime(call.body, hitRatioIn(observation)), slowestComponentIn([{ step: call, weight: 1 }], observation)];
  const isElsewhere = heldFor !== undefined && heldFor !== observedComponentOf(observation, call.owner);
  const callee = observation.compiled.builder.component(observedComponentOf(observation, call.owner));
  const isDefault = callee && isKind(callee, 'function') && !isSet(callee, 'timeout') && property(callee, 'timeout') === timeout;
  const separated = inside === undefined ? [] : separatedIn(call, observation);
  const [coldStart] = awaitedCalleesOf(call, observation).flatMap((id) => consumerColdStartOf(id, observation) ?? []);
  const waitsForStart =
    coldStart && time < timeout && coldStart.seconds + time > timeout && awaitedCalleesOf(call, observation).includes(coldStart.component);
  return {
    by: 'timeout',
    timeout,
    time,
    ...(waitsForStart && { coldStart }),
    ...(isDefault && { isDefault }),
    ...(isElsewhere && { heldFor }),
    ...(inside === undefined ? busy && { busy } : { fault: inside }),
    ...(separated.length > 0 && { separated }),
  };
}

/** Names the limit of a station (a group of servers with a queue) that rejects requests: its connections, its concurrency or its queue. */
function fullStationFailure(
  station: Station & { readonly index: number },
  kind: RequestFailureCause,
  observation: CauseObservation,
): Failure | null {
  const resource = resourceAt(observation, 'station', station.index);
  if (!resource) return null;
  const { owner, servers, capacity } = station;
  const component = observation.compiled.builder.component(owner);
  const connections = component && property(component, 'connections');
  if (capacity !== null && connections === servers + capacity) return { by: 'connection_limit', connections, resource };
  return capacity === 0 ? { by: 'concurrency_limit', resource } : { by: 'queue', places: kind === 'rejected' ? capacity : null, resource };
}

/** The most replicas of a component that one of the blamed faults stops itself. */
function stoppedReplicas(component: string, { compiled: { network }, experiment, faults }: CauseObservation): number {
  const effects = experiment.disruptions.flatMap((each) => (faults.some(({ at }) => at === each.at) ? each.effects : []));
  const stopped = effects
    .filter((each) => each.effect === 'down')
    .filter(({ station }) => network.stations[station]?.owner === component)
    .map(({ station, replicas }) => replicas?.length ?? network.stations[station]?.replicas ?? 0);
  return Math.max(0, ...stopped);
}

/** A bounded queue fills because of a fault at its consumers, or else because of their load. */
function fullJobQueue(call: ProgramCall, observation: CauseObservation): Failure | null {
  const log = observation.compiled.network.logs?.find(({ owner }) => owner === observedComponentOf(observation, call.owner));
  const places = log?.jobs?.places ?? null;
  if (!log || places === null) return null;
  const fault = blamedFaultAt(
    observation,
    log.groups.map(({ name }) => name),
  );
  if (fault !== undefined) return { by: 'fault', fault };
  const resource = busiestConsumerGroup(log.owner, observation);
  return resource ? { by: 'queue', places, resource } : null;
}

/** The components on the path of a call that a blamed network partition cuts off. */
function separatedIn(call: ProgramCall, observation: CauseObservation): string[] {
  const way = new Set(awaitedCalleesOf(call, observation));
  const cut = observation.experiment.disruptions
    .filter(({ at }) => observation.faults.some((fault) => fault.at === at))
    .flatMap(({ effects }) =>
      effects.flatMap((each) => (each.effect === 'cut' && each.only ? observedComponentOf(observation, each.to) : [])),
    );
  return [...way].filter((id) => cut.includes(id));
}

/** Random machine failures or process crashes, when the stations have one of them. */
function downtimeOf(stations: readonly Station[], { processes = [] }: Network): Pick<FailureOrigin, 'key' | 'failure'> | null {
  const breaks = stations.some(({ breakdowns }) => breakdowns !== undefined);
  if (!breaks && !stations.some(({ owner }) => processes.some((each) => each.owner === owner))) return null;
  const by = breaks ? 'machine_failures' : 'crashes';
  return { key: by, failure: () => ({ by }) };
}

function ownStations(step: ProgramStep, observation: CauseObservation): number[] {
  if (step.do === 'serve') return [step.station];
  return step.do === 'call' ? [] : weightedAwaitedSteps(step, observation).flatMap((each) => ownStations(each.step, observation));
}

/** The components that a step calls and waits for, directly or through others. */
export function awaitedCalleesOf(step: ProgramStep, observation: CauseObservation): string[] {
  const inner = weightedAwaitedSteps(step, observation).flatMap((each) => awaitedCalleesOf(each.step, observation));
  return step.do === 'call' ? [observedComponentOf(observation, step.owner), ...inner] : inner;
}
