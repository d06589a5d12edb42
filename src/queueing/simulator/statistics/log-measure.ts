// Measures message brokers (logs) and their consumer groups in a simulation: throughput, lag, waits, duplicates and dead letters. It reads
// the counters of the event loop (the kernel) for one run (a replication), and combines the runs into estimates. Unprocessed messages count
// in the mean times with their ages. An area is the integral of a count over time.
import { average, lazy } from '../../../base/index.js';
import type { GroupMeasure, MessageLog, LogMeasure } from '../../network/index.js';
import type { ReplicationEngine } from '../engine.js';
import { balanceOver, groupBalance, type WorkBalance } from './balance.js';
import { deliveryMeasure, type DeliverySample } from './delivery.js';
import { meanEstimate } from './estimates.js';
import { meanWithAges } from './unfinished.js';
import * as consumer from '../kernel/logs/group-columns.js';
import { LOST_MESSAGES, MISSING_AREA, PARTITION_IMBALANCE, PUBLISHED } from '../kernel/logs/partitions.js';

/** Measurements of a log in one replication. */
export interface LogSample {
  readonly published: number;
  readonly lost: number;
  readonly underReplicated: number;
  readonly imbalance: number;
  /** Publications that failed and were not repeated. */
  readonly unsent: number;
  readonly groups: readonly GroupSample[];
}

interface GroupSample extends DeliverySample, WorkBalance {
  readonly consumed: number;
  readonly lag: number;
  readonly growth: number;
  readonly endsBehind: boolean;
  readonly wait: number | null;
  readonly duplicates: number;
  readonly deadLetters: number;
  readonly dropped: number;
  readonly rebalances: number;
}

/** Ratios of their peaks that the lag and the age of a lasting backlog have. A burst is young at its start, and small at its end. */
const LASTING_BACKLOG = { lag: 0.8, age: 0.5 };

/** `lags` is the timeline of each group. */
export function logSample(
  { groups, retention }: MessageLog,
  index: number,
  kernel: ReplicationEngine,
  seconds: number,
  lags: readonly (readonly number[])[],
): Omit<LogSample, 'unsent'> {
  return {
    published: kernel.log(index, PUBLISHED) / seconds,
    lost: kernel.log(index, LOST_MESSAGES),
    underReplicated: kernel.log(index, MISSING_AREA) / seconds,
    imbalance: kernel.log(index, PARTITION_IMBALANCE),
    groups: groups.map((_, group) => {
      const of = (column: number): number => kernel.group(index, group, column);
      const expired = of(consumer.EXPIRED);
      const expiredAges = expired > 0 ? expired * (retention ?? 0) : 0;
      // An abandoned message has left the queue after a delivery without a success.
      const unprocessed = expired + of(consumer.ABANDONED);
      const unstarted = [of(consumer.UNSTARTED_AGES) + expiredAges, of(consumer.UNSTARTED) + expired] as const;
      const unhandled = [
        of(consumer.UNHANDLED_AGES) + of(consumer.ABANDONED_AGES) + expiredAges,
        of(consumer.UNHANDLED) + unprocessed,
      ] as const;
      const oldest = Math.max(of(consumer.HIGHEST_AGE), of(consumer.OLDEST_AGE), expired > 0 ? (retention ?? 0) : 0);
      const lag = of(consumer.LAG);
      const isAtPeak = (lags[group] ?? []).every((earlier) => lag >= LASTING_BACKLOG.lag * earlier);
      return {
        consumed: of(consumer.HANDLED) / seconds,
        lag: of(consumer.LAG_AREA) / seconds,
        growth: of(consumer.LAG_CHANGE) / seconds,
        endsBehind: isAtPeak && lag > 2 * of(consumer.MESSAGES_IN_PROGRESS) && of(consumer.OLDEST_AGE) >= LASTING_BACKLOG.age * oldest,
        wait: meanWithAges([of(consumer.GROUP_WAITED), of(consumer.GROUP_STARTED)], unstarted),
        mean: meanWithAges([of(consumer.LATENCY_SUM), of(consumer.HANDLED)], unhandled),
        latencies: kernel.groupLatencies(index, group),
        undelivered: { ages: kernel.groupAges(index, group), never: unprocessed + kernel.log(index, LOST_MESSAGES), oldest },
        duplicates: of(consumer.DUPLICATES),
        deadLetters: of(consumer.DEAD),
        dropped: of(consumer.DROPPED),
        rebalances: of(consumer.REBALANCES),
        ...groupBalance(kernel, index, group),
      };
    }),
  };
}

/** Estimates by log over all replications. `samples` is by replication and log. */
export function simulatedLogMeasures(logs: readonly MessageLog[], samples: readonly (readonly LogSample[])[]): readonly LogMeasure[] {
  return logs.map((log, index) => {
    const own = samples.flatMap((sample) => sample[index] ?? []);
    const unsent = own.map((sample) => sample.unsent);
    return {
      published: meanEstimate(own.map((sample) => sample.published)),
      lost: meanEstimate(own.map((sample) => sample.lost)),
      underReplicated: meanEstimate(own.map((sample) => sample.underReplicated)),
      imbalance: meanEstimate(own.map((sample) => sample.imbalance)),
      ...(unsent.length > 0 && { unsent: average(unsent) }),
      groups: log.groups.map((_, group) => groupMeasure(own.flatMap((sample) => sample.groups[group] ?? []))),
    };
  });
}

function groupMeasure(samples: readonly GroupSample[]): GroupMeasure {
  const delivery = lazy(() => deliveryMeasure(samples));
  return {
    consumed: meanEstimate(samples.map((sample) => sample.consumed)),
    lag: meanEstimate(samples.map((sample) => sample.lag)),
    growth: meanEstimate(samples.map((sample) => sample.growth)),
    endsBehind: samples.some((sample) => sample.endsBehind),
    wait: meanEstimate(samples.map((sample) => sample.wait)),
    get latency() {
      return delivery().latency;
    },
    get oldestAge() {
      return delivery().oldestAge;
    },
    duplicates: meanEstimate(samples.map((sample) => sample.duplicates)),
    deadLetters: meanEstimate(samples.map((sample) => sample.deadLetters)),
    dropped: meanEstimate(samples.map((sample) => sample.dropped)),
    rebalances: meanEstimate(samples.map((sample) => sample.rebalances)),
    ...balanceOver(samples),
  };
}
