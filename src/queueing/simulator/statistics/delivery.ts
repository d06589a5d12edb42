// Estimates the delivery latency of a consumer group from simulated runs (replications): the time from the publication of a message until
// the group has processed it. Messages that are unfinished or never processed count too, so that a stuck queue does not look fast.
//
// A shortcut simulates only some of the messages, so the interval of its oldest age is widened. Shards are saved parts of a divided
// simulation.
import { average } from '../../../base/index.js';
import { PERCENTILES, type MeasuredEstimate, type GroupMeasure } from '../../network/index.js';
import { meanEstimate, latencyMeasure } from './estimates.js';
import { simulatedCountIn, quantileOf, sumOfHistograms, type Histogram } from './histogram.js';
import { VISIBLE_AGE_FACTOR } from './unfinished.js';

/** The messages of a group in one replication. */
export interface DeliverySample {
  readonly mean: number | null;
  /** The times of the processed messages. */
  readonly latencies: Histogram | null;
  readonly undelivered: {
    /** The ages of the messages that are unfinished at the end. */
    readonly ages: Histogram | null;
    /** Number of the messages that are never processed: dead letters, and expired or lost ones. */
    readonly never: number;
    /** The highest age of an unfinished message at any moment. */
    readonly oldest: number;
  };
}

type Percentile = keyof typeof PERCENTILES;

const withoutInterval = (value: number | null, method: string): MeasuredEstimate => ({ value, ci: null, accuracy: 'simulated', method });

export function deliveryMeasure(samples: readonly DeliverySample[]): Pick<GroupMeasure, 'latency' | 'oldestAge'> {
  const of = percentilesOf(samples);
  const mean = meanEstimate(samples.map((sample) => sample.mean));
  return {
    latency: { mean, p50: of('p50'), p90: of('p90'), p95: of('p95'), p99: of('p99'), p999: of('p999') },
    oldestAge: oldestAge(samples),
  };
}

/** A message that is never processed is later than all others. An unfinished one counts with its age where that raises a percentile. */
function percentilesOf(samples: readonly DeliverySample[]): (name: Percentile) => MeasuredEstimate {
  const ended = latencyMeasure(samples.map(({ latencies, undelivered }) => pooledTimes([latencies], undelivered.never)));
  const all = latencyMeasure(samples.map(({ latencies, undelivered }) => pooledTimes([latencies, undelivered.ages], undelivered.never)));
  const ratios = samples.map(({ latencies, undelivered: { never } }) => (never > 0 ? never / (never + (latencies?.total ?? 0)) : 0));
  const least = Math.max(Math.min(...ratios), meanEstimate(ratios).ci?.[0] ?? 0);
  const missing = `${Number((100 * average(ratios)).toPrecision(2))}% of the messages that leave the queue are not processed`;
  return (name) => {
    const tail = 1 - PERCENTILES[name];
    if (ratios.some((ratio) => ratio > tail))
      return least > tail
        ? withoutInterval(Infinity, missing)
        : withoutInterval(null, `${missing}, and only some replications reach this percentile`);
    return (all[name].value ?? 0) > VISIBLE_AGE_FACTOR * (ended[name].value ?? 0) ? all[name] : ended[name];
  };
}

/** The sum of some histograms, with a number of values beyond its last bin. */
function pooledTimes(histograms: readonly (Histogram | null)[], beyond: number): Omit<DeliverySample, 'undelivered'> {
  const all = sumOfHistograms(histograms.filter((each) => each !== null));
  return { mean: null, latencies: all.total > 0 ? { ...all, total: all.total + beyond } : null };
}

function oldestAge(samples: readonly DeliverySample[]): MeasuredEstimate {
  const found = meanEstimate(samples.map(({ mean, undelivered }) => (mean === null ? null : undelivered.oldest)));
  return found.ci ? { ...found, ci: [found.ci[0], found.ci[1] + average(samples.map(unseenAge))] } : found;
}

/** Number of the slowest simulated messages that give the slope of the tail. */
const TAIL_SAMPLE_SIZE = 100;

/** Seconds that the messages which a shortcut leaves out may add. With an exponential tail, a maximum grows with the logarithm of the count. */
function unseenAge({ latencies, undelivered: { oldest } }: DeliverySample): number {
  if (!latencies?.weight) return 0;
  const count = Math.max(2, simulatedCountIn(latencies));
  const rank = Math.min(TAIL_SAMPLE_SIZE, count);
  const highest = quantileOf(latencies, 1 - 0.5 / count) ?? oldest;
  const slope = (highest - (quantileOf(latencies, 1 - rank / count) ?? 0)) / Math.log(rank);
  return Math.max(0, highest + slope * Math.log(latencies.weight) - oldest);
}
