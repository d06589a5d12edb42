// Builds the final result of a simulation from its samples. A sample has the values of one replication, an independent random run. Each
// metric becomes a mean with a 95 % confidence interval, and the timelines (`course`) are averaged step by step.
//
// The lists follow the indices of the network: an owner is a component, a station a queue with servers, and a store a cache.
import { average, lazy } from '../../../base/index.js';
import { LONGEST_USUAL_TIMEOUT, TYPICAL_TIMEOUT } from '../../../model/index.js';
import { attemptMeasures } from './attempt-measure.js';
import {
  REQUEST_FAILURE_CAUSES,
  type CallMeasure,
  type RequestFailureCause,
  type MeasuredEstimate,
  type FaultRun,
  type NetworkMeasurements,
  type ScalerMeasure,
  type RunTimeline,
  type CapacityUsage,
} from '../../network/index.js';
import { balanceOver } from './balance.js';
import { meanEstimate, outcomeEstimate, ratioEstimate } from './estimates.js';
import { simulatedGuardMeasures } from './guard-measure.js';
import { countAbove, binLowerBound, type Histogram } from './histogram.js';
import { simulatedLogMeasures } from './log-measure.js';
import { intervalNotes, independentPeriods } from '../independent-periods.js';
import type { SimulationModel } from '../program/model.js';
import type { CallSample, ReplicationSample } from './sample.js';
import { latencyWithTimeouts } from './timeouts.js';
import { withUnfinished } from './unfinished.js';
import { anomalyMeasures } from './anomaly-measure.js';
import { simulatedBufferMeasures } from './buffer-measure.js';
import { completionMeasureOf, requestFatesOf } from './completion.js';

/** Estimates over all replications: means with 95% confidence intervals. */
export function measurementsFromSamples(
  model: SimulationModel,
  samples: readonly ReplicationSample[],
  timeline: RunTimeline | null,
  facts: { wallSeconds: number; abortedAt: number | null; notes: readonly string[]; relaxation: readonly number[] },
): NetworkMeasurements {
  const { network } = model;
  const flows = network.flows.length;
  // A queue needs its relaxation time to forget its state. That limits the independent stretches of a run, which an interval needs.
  const periods = independentPeriods(network, facts.relaxation, samples);
  const calls = model.thresholds.map((_, row) =>
    callMeasure(
      samples.map((sample) => sample.calls[row]),
      periods.calls[row],
      model.canFail,
    ),
  );
  const over = <T>(
    list: readonly unknown[],
    pick: (sample: ReplicationSample, index: number) => T | undefined,
  ): ((read: (item: T) => number | null, periods?: number) => MeasuredEstimate)[] =>
    list.map((_, index) => (read, independent) => {
      const values = samples.map((sample) => pick(sample, index));
      return meanEstimate(
        values.map((item) => (item === undefined ? null : read(item))),
        independent,
      );
    });
  // Anomalies, such as stale reads, come from the consistency check (`ledger`).
  const followed = samples.flatMap(({ anomalies }) => (anomalies ? [anomalies] : []));
  const usages = samples.map(({ usage }) => usage);
  return {
    engine: 'simulator',
    flows: calls.slice(0, flows),
    owners: calls.slice(flows, flows + network.owners.length),
    ...(network.boundaries && { boundaries: calls.slice(flows + network.owners.length) }),
    ...attemptMeasures(samples),
    stations: over(network.stations, (sample, index) => sample.stations[index]).map((of, index) => ({
      arrivalRate: of((item) => item.arrivalRate),
      utilisation: of((item) => item.utilisation),
      queueLength: of((item) => item.queueLength, periods.stations[index]),
      wait: of((item) => item.wait, periods.stations[index]),
      imbalance: of((item) => item.imbalance),
    })),
    stores: over(network.stores, (sample, index) => sample.stores[index]).map((of) => ({
      lookups: of((item) => item.lookups),
      hitRatio: of((item) => item.hitRatio),
      evictions: of((item) => item.evictions),
      expirations: of((item) => item.expirations),
      entries: of((item) => item.entries),
    })),
    routers: over(network.routers, (sample, index) => sample.routers[index]).map((of) => ({
      routed: of((item) => item.routed),
      imbalance: of((item) => item.imbalance),
      healthy: of((item) => item.healthy),
    })),
    limiters: over(network.limiters, (sample, index) => sample.limiters[index]).map((of) => ({
      refused: of((item) => item.refused),
      arrivalRate: of((item) => item.arrivalRate),
    })),
    replicaSets: over(network.replicaSets, (sample, index) => sample.replicaSets[index]).map((of) => ({
      writes: of((item) => item.writes),
      lostWrites: of((item) => item.lostWrites),
      staleReads: of((item) => item.staleReads),
      conflicts: of((item) => item.conflicts),
      lag: of((item) => item.lag),
      failoverTime: of((item) => item.failoverTime),
      failovers: of((item) => item.failovers),
      leaderless: of((item) => item.leaderless),
      copyAge: of((item) => item.copyAge),
    })),
    ...(network.logs
      ? {
          logs: simulatedLogMeasures(
            network.logs,
            samples.map((sample) => sample.logs),
          ),
        }
      : {}),
    ...(network.scalers ? { scalers: scalerMeasures(network.scalers, samples) } : {}),
    ...simulatedBufferMeasures(network, samples),
    ...simulatedGuardMeasures(
      network,
      samples.map((sample) => sample.guards),
    ),
    ...(network.ledger && followed.length > 0 && { anomalies: anomalyMeasures(network.ledger, followed) }),
    ...(usages.length > 0 && { usage: estimatedUsage(usages) }),
    timeline,
    ...faultRunsOf(samples),
    run: {
      events: samples.reduce((sum, sample) => sum + sample.events, 0),
      simulatedSeconds: Math.max(0, ...samples.map((sample) => sample.seconds)),
      warmup: samples[0]?.warmup ?? 0,
      wallSeconds: facts.wallSeconds,
      ...(facts.abortedAt === null ? {} : { abortedAt: facts.abortedAt }),
      replications: samples.length,
    },
    notes: [...facts.notes, ...intervalNotes(network, facts.relaxation, periods, samples.length)],
  };
}

/** Returns measurements without values and with an error. Every list has its normal length and every value is null. */
export function errorMeasurements(network: SimulationModel['network'], error: string): NetworkMeasurements {
  const nothing = meanEstimate([]);
  const call = callMeasure([]);
  return {
    engine: 'simulator',
    flows: network.flows.map(() => call),
    owners: network.owners.map(() => call),
    ...(network.boundaries && { boundaries: network.boundaries.map(() => call) }),
    stations: network.stations.map(() => ({
      arrivalRate: nothing,
      utilisation: nothing,
      queueLength: nothing,
      wait: nothing,
      imbalance: nothing,
    })),
    stores: network.stores.map(() => ({ lookups: nothing, hitRatio: nothing, evictions: nothing, expirations: nothing, entries: nothing })),
    routers: network.routers.map(() => ({ routed: nothing, imbalance: nothing, healthy: nothing })),
    limiters: network.limiters.map(() => ({ refused: nothing })),
    replicaSets: network.replicaSets.map(() => ({
      writes: nothing,
      lostWrites: nothing,
      staleReads: nothing,
      conflicts: nothing,
      lag: nothing,
      failoverTime: nothing,
      failovers: nothing,
      leaderless: nothing,
      copyAge: nothing,
    })),
    ...(network.logs ? { logs: simulatedLogMeasures(network.logs, []) } : {}),
    ...(network.scalers ? { scalers: scalerMeasures(network.scalers, []) } : {}),
    ...simulatedBufferMeasures(network, []),
    ...simulatedGuardMeasures(network, []),
    timeline: null,
    run: null,
    notes: [error],
    error,
  };
}

function scalerMeasures(scalers: readonly unknown[], samples: readonly ReplicationSample[]): readonly ScalerMeasure[] {
  return scalers.map((_, index) => {
    const own = samples.flatMap((sample) => sample.scalers[index] ?? []);
    return {
      instances: meanEstimate(own.map((sample) => sample.instances)),
      maxInstances: meanEstimate(own.map((sample) => sample.most)),
      lag: meanEstimate(own.map((sample) => sample.lag)),
      changes: meanEstimate(own.map((sample) => sample.changes)),
    };
  });
}

export function callMeasure(samples: readonly (CallSample | undefined)[], periods = Infinity, canFail = false): CallMeasure {
  const known = samples.filter((sample) => sample !== undefined);
  const of = (read: (sample: CallSample) => number | null): MeasuredEstimate => meanEstimate(known.map(read));
  // Where no request can fail, an error ratio of 0 is exact, and its interval is not widened.
  const requests = canFail ? known.reduce((sum, { outcomes }) => sum + outcomes, 0) : 0;
  const outcome = (read: (sample: CallSample) => number | null): MeasuredEstimate => outcomeEstimate(known.map(read), requests);
  const errors = Object.fromEntries(
    REQUEST_FAILURE_CAUSES.map((cause, index) => [cause, outcome((sample) => sample.errors[index] ?? null)]),
  );
  const completions = known.flatMap(({ completion }) => completion ?? []);
  // Percentiles are computed on demand. They take most of the time, and a fault trial reads only those of a few flows.
  const latency = lazy(() => withUnfinished(latencyWithTimeouts(known, periods), known, periods));
  return {
    arrivalRate: of((sample) => sample.arrivalRate),
    throughput: of((sample) => sample.throughput),
    inFlight: meanEstimate(
      known.map((sample) => sample.inFlight),
      periods,
    ),
    get latency() {
      return latency();
    },
    errors: errors as Record<RequestFailureCause, MeasuredEstimate>,
    availability: outcome((sample) => sample.availability),
    ...timelyShares(known),
    ...(completions.length > 0 && { completion: completionMeasureOf(completions), fates: requestFatesOf(completions) }),
    ...balanceOver(known),
    apdex: ratioEstimate(
      known.map((sample) => sample.apdex),
      periods,
    ),
  };
}

/** The mean of some lists at each of their first places. A missing value counts as 0. */
function meansOf(lists: readonly (readonly number[] | undefined)[], length = lists[0]?.length ?? 0): number[] {
  const means: number[] = [];
  for (let at = 0; at < length; at++) {
    let sum = 0;
    for (const list of lists) sum += list?.[at] ?? 0;
    means.push(sum / lists.length);
  }
  return means;
}

/** The usage over all replications. */
function meanUsage(usages: readonly CapacityUsage[]): CapacityUsage {
  const [first, second] = usages;
  if (first && !second) return first;
  const over = (list: keyof CapacityUsage): number[] => meansOf(usages.map((usage) => usage[list]));
  return { rates: over('rates'), demands: over('demands'), replicas: over('replicas') };
}

function estimatedUsage(usages: readonly CapacityUsage[]): CapacityUsage<MeasuredEstimate> {
  const mean = meanUsage(usages);
  return { ...mean, demands: mean.demands.map((_, part) => meanEstimate(usages.map(({ demands }) => demands[part] ?? 0))) };
}

function faultRunsOf(samples: readonly ReplicationSample[]): Pick<NetworkMeasurements, 'faultRuns'> {
  const faultRuns = samples.flatMap(
    ({ reactions, course: { throughput, p99, service, utilisation, queueLength, instances, lags, oldestAges } }): FaultRun[] => {
      if (!reactions || !service) return [];
      const flows = service.map((each, flow) => ({ ...each, answers: throughput[flow] ?? [], p99: p99[flow] ?? [] }));
      return [{ ...reactions, flows, utilisation, queueLength, instances, lags, ...(oldestAges.length > 0 && { oldestAges }) }];
    },
  );
  return faultRuns.length > 0 ? { faultRuns } : {};
}

/** Timelines of all replications, averaged by step. */
export function meanTimelineOf(samples: readonly ReplicationSample[], step: number): RunTimeline | null {
  const [first] = samples;
  if (!first) return null;
  const steps = Math.min(...samples.map((sample) => sample.course.inFlight.length));
  const averaged = (read: (sample: ReplicationSample) => readonly number[] | undefined): number[] => meansOf(samples.map(read), steps);
  // The ratio comes from the counts of all replications. A mean of their ratios would count a step without requests as one without errors.
  const errorsOf = (flow: number): Pick<RunTimeline['flows'][number], 'errors' | 'failures'> => {
    const answers = averaged(({ course }) => course.throughput[flow]);
    const failures = averaged(({ course }) => course.failures[flow]);
    return { failures, errors: failures.map((failed, at) => (failed > 0 ? failed / (failed + (answers[at] ?? 0)) : 0)) };
  };
  return {
    step,
    ...(first.course.observed && { observed: averaged((sample) => sample.course.observed) }),
    flows: first.course.throughput.map((_, flow) => ({
      throughput: averaged((sample) => sample.course.throughput[flow]),
      p99: Array.from({ length: steps }, (__, at) => {
        const known = samples.map((sample) => sample.course.p99[flow]?.[at] ?? null).filter((value) => value !== null);
        return known.length > 0 ? average(known) : null;
      }),
      ...errorsOf(flow),
      latencySums: averaged(({ course }) => course.latencySums[flow]),
      ...(first.course.service && {
        service: {
          failures: averaged((sample) => sample.course.service?.[flow]?.failures),
          inFlight: averaged((sample) => sample.course.service?.[flow]?.inFlight),
        },
      }),
    })),
    stations: first.course.utilisation.map((_, station) => ({
      utilisation: averaged((sample) => sample.course.utilisation[station]),
      queueLength: averaged((sample) => sample.course.queueLength[station]),
      ...(first.course.stopped[station]?.length ? { stopped: averaged((sample) => sample.course.stopped[station]) } : {}),
    })),
    callsInFlight: first.course.callsInFlight.map((_, owner) => averaged(({ course }) => course.callsInFlight[owner])),
    ...(first.course.poolQueues && {
      poolQueues: first.course.poolQueues.map((_, pool) => averaged(({ course }) => course.poolQueues?.[pool])),
    }),
    usage: Array.from({ length: steps }, (_, at) => meanUsage(samples.flatMap(({ course }) => course.usage[at] ?? []))),
    ...(first.course.traffic && {
      traffic: {
        owners: first.course.traffic.owners.map((_, owner) => ({
          waits: averaged((sample) => sample.course.traffic?.owners[owner]?.waits),
          seconds: averaged((sample) => sample.course.traffic?.owners[owner]?.seconds),
        })),
        calls: first.course.traffic.calls.map((_, group) => ({
          tries: averaged((sample) => sample.course.traffic?.calls[group]?.tries),
          failures: averaged((sample) => sample.course.traffic?.calls[group]?.failures),
          answers: averaged((sample) => sample.course.traffic?.calls[group]?.answers),
        })),
      },
    }),
    ...(first.course.instances.length > 0
      ? { instances: first.course.instances.map((_, scaler) => averaged((sample) => sample.course.instances[scaler])) }
      : {}),
    ...(first.course.published.length > 0
      ? { published: first.course.published.map((_, log) => averaged((sample) => sample.course.published[log])) }
      : {}),
    ...(first.course.oldestAges.length > 0 && {
      oldestAges: first.course.lags.map((groups, log) =>
        groups.map((_, group) => averaged(({ course }) => course.oldestAges[log]?.[group])),
      ),
    }),
    ...(first.course.lags.length > 0
      ? { lags: first.course.lags.map((groups, log) => groups.map((_, group) => averaged((sample) => sample.course.lags[log]?.[group]))) }
      : {}),
  };
}

function timelyShares(samples: readonly CallSample[]): Pick<CallMeasure, 'timely' | 'inTime'> {
  const timely = shareAnsweredWithin(TYPICAL_TIMEOUT, samples);
  if (timely === null) return {};
  const inTime = shareAnsweredWithin(LONGEST_USUAL_TIMEOUT, samples);
  return inTime === null ? { timely } : { timely, inTime };
}

/**
 * The ratio of the calls that were answered within a timeout. A call that has waited longer at the end counts as not answered. Null when no
 * call took that long.
 */
function shareAnsweredWithin(timeout: number, samples: readonly CallSample[]): number | null {
  const overdue = (times: Histogram | null | undefined): number =>
    times && binLowerBound(times.first + times.bins.length) > timeout ? countAbove(times, timeout) : 0;
  if (samples.every(({ latencies, unfinished }) => overdue(latencies) + overdue(unfinished?.waits) === 0)) return null;
  const shares = samples.map(({ latencies, unfinished, availability, errors }) => {
    if (!latencies || !availability) return 0;
    const ended = (latencies.total * errors.reduce<number>((sum, each) => sum + (each ?? 0), availability)) / availability;
    return (latencies.total - overdue(latencies)) / (ended + overdue(unfinished?.waits));
  });
  return average(shares);
}
