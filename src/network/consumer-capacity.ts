import type { ConsumerGroup, Log } from './log.js';
import type { Network } from './network.js';
import { replicasWanted, SCALING_TOLERANCE } from './replicas-wanted.js';
import { initialReplicas, targetReplicas, type Scaler } from './scaler.js';
import { LIMITS } from './validity.js';
import type { Visits } from './visits.js';

/** How a log divides its messages among the consumers of a group. */
export type Partitioning = Pick<Log, 'partitions' | 'competing' | 'skew'>;

/** Number of consumers of a group when its station has a number of replicas. */
export function consumersAt({ consumers, perReplica }: Pick<ConsumerGroup, 'consumers' | 'perReplica'>, replicas: number): number {
  return perReplica === undefined ? consumers : Math.min(LIMITS.partitions, perReplica * replicas);
}

/** The consumers of a group by their share of the messages, the largest share first. The busiest partition goes to a consumer with the most partitions. */
function consumerShares({ partitions, competing, skew = 1 }: Partitioning, members: number): { count: number; share: number }[] {
  if (competing) return [{ count: members, share: 1 / members }];
  const readers = Math.min(members, partitions);
  const most = Math.ceil(partitions / readers);
  const busiest = partitions - readers * (most - 1);
  const hot = Math.min(1, Math.max(1, skew) / partitions);
  const usual = (1 - hot) / Math.max(1, partitions - 1);
  return [
    { count: 1, share: hot + (most - 1) * usual },
    { count: busiest - 1, share: most * usual },
    { count: readers - busiest, share: (most - 1) * usual },
  ];
}

/** Share of the messages that the busiest consumer of a group gets. */
export function largestShare(partitioning: Partitioning, members: number): number {
  return consumerShares(partitioning, members)[0]?.share ?? 1;
}

/**
 * Share of the messages that a group cannot process, by the fluid model. `work` is the rate of messages × their handling time. Each
 * partition has one consumer: with five consumers for six partitions, one has two partitions and can fall behind while the others are idle.
 */
export function backlogShare(partitioning: Partitioning, members: number, work: number): number {
  if (members === 0) return 1;
  return consumerShares(partitioning, members).reduce((sum, { count, share }) => sum + count * Math.max(0, share - 1 / work), 0);
}

/**
 * Number of replicas at which a scaler settles, at `factor` times the offered load. A consumer that waits for its calls keeps no server
 * busy, and a consumer without a partition is idle. The scaler sees only the servers, so it can stop while consumers fall behind.
 */
export function settledReplicas(network: Network, scaler: Scaler, demands: Pick<Visits, 'stations' | 'logs'>, factor = 1): number {
  const { station, target, min, max } = scaler;
  const servers = network.stations[station]?.servers ?? 1;
  const offered = (demands.stations[station]?.work ?? 0) * factor;
  const ample = targetReplicas(scaler, servers, offered);
  const groups = (network.logs ?? []).flatMap((log, index) =>
    log.groups.flatMap((group, at) => {
      const { work = [], ownWork = [] } = demands.logs[index] ?? {};
      return group.station === station ? [{ log, group, work: (work[at] ?? 0) * factor, own: (ownWork[at] ?? 0) * factor }] : [];
    }),
  );
  if (groups.length === 0 || !Number.isFinite(offered)) return ample;
  // The decisions of the scaler, until one repeats.
  const tried = new Set<number>();
  let replicas = initialReplicas(network, station);
  while (!tried.has(replicas)) {
    tried.add(replicas);
    let left = 0;
    for (const { log, group, work, own } of groups) left += own * backlogShare(log, consumersAt(group, replicas), work);
    const busy = Math.min(replicas, (offered - left) / servers);
    if (left === 0) replicas = ample;
    else if (Math.abs(busy / replicas / target - 1) > SCALING_TOLERANCE) replicas = replicasWanted(busy, target, min, max);
  }
  return replicas;
}
