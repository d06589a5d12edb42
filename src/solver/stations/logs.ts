import type { Accuracy, Estimate, GroupMeasure, LogMeasure, Network } from '../../network/index.js';
import { estimate, NOT_SOLVED } from '../estimates.js';

/**
 * Results about logs: the publishing rate, and the groups whose lag grows without limit. The lag of other groups depends on the order
 * within partitions, which only a simulation follows. `shares` returns, by log, the ratio of messages that each group can handle.
 */
export function logMeasures(
  network: Network,
  published: readonly number[],
  shares: (log: number) => readonly number[] = () => [],
  accuracy: (log: number) => Accuracy = () => 'exact',
): readonly LogMeasure[] {
  const none = NOT_SOLVED;
  const faultless = (what: string): Estimate => estimate(0, 'exact', `no ${what} without faults`);
  return (network.logs ?? []).map((log, index) => ({
    published: estimate(published[index] ?? null, accuracy(index), published.length > 0 ? 'traffic equations' : 'not solved'),
    lost: faultless('losses'),
    underReplicated: faultless('missing replicas'),
    imbalance: none,
    groups: log.groups.map(({ station = -1 }, group) => ({
      ...progress(published[index] ?? 0, shares(index)[group] ?? 1, none),
      duplicates: faultless('duplicates'),
      deadLetters: none,
      dropped: none,
      rebalances: network.stations[station]?.breakdowns && !log.competing ? none : faultless('rebalances'),
    })),
  }));
}

/** Relative lack of capacity below which consumers count as fast enough. */
const BEHIND = 1e-3;

function progress(rate: number, share: number, none: Estimate): Pick<GroupMeasure, 'consumed' | 'lag' | 'wait' | 'latency'> {
  const unknown = { mean: none, p50: none, p90: none, p95: none, p99: none, p999: none };
  if (share > 1 - BEHIND) return { consumed: none, lag: none, wait: none, latency: unknown };
  const endless = estimate(Infinity, 'fair', 'consumers fall behind without end');
  return {
    consumed: estimate(rate * share, 'rough', 'capacity of the consumers and their callees'),
    lag: endless,
    wait: endless,
    latency: { mean: endless, p50: endless, p90: endless, p95: endless, p99: endless, p999: endless },
  };
}
