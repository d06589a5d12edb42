// The cause of a failing expectation, from the measurements that gave its verdict. This needs no further run.
import { systemAt, type Expectation } from '../../model/index.js';
import type { CompiledDesign } from '../../catalogue/contracts/compiled-design.js';
import type { ExpectationResult, Fault, Results } from '../../catalogue/contracts/metrics/results.js';
import { causeText } from '../../catalogue/contracts/scenarios/cause-text.js';
import type { VerdictCause } from '../../catalogue/contracts/scenarios/cause.js';
import { metricOf } from '../../catalogue/contracts/scenarios/expectations.js';
import { atDailyPeak, type Experiment, type Measurements } from '../../queueing/network/index.js';
import { offeredLoad } from '../metrics/offered-load.js';
import { isUtilisation } from '../metrics/simulated.js';
import { costCause, idleCause } from './cost.js';
import { errorCause } from './errors.js';
import { lagCause, missCause, utilisationCause } from './load.js';
import { requestsOf, type Observation } from './observation.js';
import { bottleneckOf, isOverloaded, queuesWithoutLimit } from './resources.js';
import { recoveryPointCause, replicationLagCause, storageCause } from './stored-data.js';

const LATENCY = /^(?:mean|p\d+)$/;
const FAILURES = /^(?:errors|rejected|timed_out|unavailable|refused)$/;
const LAG = /^(?:lag|lag_time|lag_slope|end_to_end)$/;

/** Returns the part of a run that an expectation is judged in. Each part is prepared once, and only when an expectation fails in it. */
export function observer(
  compiled: CompiledDesign,
  whole: Measurements,
  written: Experiment,
  faults: readonly Fault[],
): (expectation: Expectation) => Observation {
  const known = new Map<Measurements, Observation>();
  return ({ period, metric }) => {
    const part = whole.periods?.find(({ period: own }) =>
      own === 'peak' ? !period && isUtilisation(metric) : own.from === period?.from && own.until === period.until,
    );
    const measurements = part?.measurements ?? whole;
    const experiment = whole.run?.atDailyPeak ? atDailyPeak(compiled.network, written) : written;
    const seen = known.get(measurements) ?? {
      compiled,
      measurements,
      experiment,
      faults,
      ...offeredLoad(compiled, measurements, experiment),
    };
    known.set(measurements, seen);
    return seen;
  };
}

/** Undefined when the measurements do not show the cause. A latency without an overload needs traces: see `latency.ts`. */
export function causeOf(expectation: Expectation, results: Results, seen: Observation): VerdictCause | undefined {
  const { metric, subject, comparison } = expectation;
  const [isTooHigh, isTooLow] = [comparison.startsWith('<'), comparison.startsWith('>')];
  const ratioOf = (name: string): number => metricOf({ ...expectation, metric: name }, results)?.value ?? 0;
  if (metric === 'cost' && isTooHigh)
    return costCause(results, subject === null ? undefined : (systemAt(seen.compiled.architecture, subject)?.members ?? [subject]));
  if (subject === null) return metric === 'efficiency' && isTooLow ? idleCause(results) : undefined;
  if (isUtilisation(metric) || metric === 'queue_length') return utilisationCause(subject, metric, results, seen);
  if (metric === (isTooLow ? 'days_to_full' : 'storage_used')) return storageCause(subject, results, seen);
  if (isTooLow) {
    if (metric.endsWith('hit_ratio')) return missCause(subject, seen);
    const isLoss =
      metric === 'availability' || ((metric === 'throughput' || metric === 'apdex') && isExplainedByErrors(expectation, ratioOf));
    if (isLoss) return errorCause(expectation, seen, ratioOf);
    // Users who wait for their answers lose no request.
    const resource = metric === 'throughput' ? bottleneckOf(requestsOf(expectation, seen), seen) : undefined;
    return resource && { type: 'overload', resource };
  }
  if (metric === 'replication_lag') return replicationLagCause(subject, results, seen);
  if (metric === 'rpo') return recoveryPointCause(subject, results, seen);
  if (LAG.test(metric)) return lagCause(subject, seen);
  if (metric === 'limited' || metric === 'throttled') return errorCause({ ...expectation, metric: 'refused' }, seen, ratioOf);
  if (FAILURES.test(metric) || metric === 'recovery_time') return errorCause(expectation, seen, ratioOf);
  if (!LATENCY.test(metric) || !isTooHigh) return undefined;
  const resource = bottleneckOf(requestsOf(expectation, seen), seen);
  // The wait in a limited queue can be short, however high the load is.
  if (resource && isOverloaded(resource) && queuesWithoutLimit(resource, seen)) {
    const load = resource.pool === null ? utilisationCause(resource.component, 'utilisation', results, seen) : undefined;
    const [most] = load?.type === 'utilisation' ? load.flows : [];
    return { type: 'overload', resource, ...(most && (most.route ?? most.share < 1 - 1e-9) && { most }) };
  }
  // The percentile is then the time of a request that timed out.
  const timesOut = ratioOf('timed_out') > (metric === 'mean' ? 0.5 : slowerThan(metric));
  return timesOut ? errorCause({ ...expectation, metric: 'timed_out' }, seen, ratioOf) : undefined;
}

/** The ratio of the requests above a percentile: 0.001 for `p999`. */
export function slowerThan(percentile: string): number {
  return Number((1 - Number(`0.${percentile.slice(1)}`)).toPrecision(6));
}

/** True when a metric would meet its lower limit without the failed requests. */
function isExplainedByErrors({ metric, limit }: Expectation, ratioOf: (metric: string) => number): boolean {
  return ratioOf(metric) >= limit * (1 - ratioOf('errors'));
}

export function withCause(result: ExpectationResult, cause: VerdictCause | undefined): ExpectationResult {
  return cause ? { ...result, cause, why: causeText(cause, result.unit === 's' ? result.value : null) } : result;
}

/** For a failure that is taken back. */
export function withoutCause({ cause: _cause, why: _why, ...result }: ExpectationResult): ExpectationResult {
  return result;
}
