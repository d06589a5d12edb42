import type { Period } from '../../../../model/index.js';
import { secondsInPeriod } from '../../../contracts/scenarios/period.js';
import type { Outage } from '../../../contracts/behaviour.js';

/** The distribution of shards in a cluster. Shard i has its replicas on the nodes i, i + 1 and so on. */
interface Cluster {
  readonly nodes: number;
  readonly shards: number;
  /** Replicas of each shard, including the primary. */
  readonly copies: number;
  /** Bytes on each node. */
  readonly load: number;
}

/** Time in each health status, in seconds. */
export interface HealthTimes {
  /** All shards are available, and some have too few replicas. */
  readonly yellow: number;
  /** At least one shard is unavailable. */
  readonly red: number;
}

/** Seconds until a cluster begins to rebuild the replicas of a failed node: `index.unassigned.node_left.delayed_timeout` (Elasticsearch's default). */
const REBUILD_DELAY = 60;
/** Bytes per second that a node receives during the rebuild: `indices.recovery.max_bytes_per_sec` (Elasticsearch's default, 40mb). */
const REBUILD_BANDWIDTH = 40 * 1024 ** 2;

interface Loss {
  readonly node: number;
  readonly from: number;
  readonly to: number;
  /** Time at which its replicas are rebuilt on other nodes, if there are enough nodes and remaining replicas. */
  readonly rebuilt: number;
}

/** Time in which a cluster was yellow and red until `end`, with temporary failures of nodes. */
export function healthTimes(cluster: Cluster, outages: readonly Outage[], end: number, period: Period): HealthTimes {
  const losses = outages.flatMap(({ from, to, replicas }) =>
    (replicas ?? Array.from({ length: cluster.nodes }, (_, node) => node)).map((node): Loss => ({
      node,
      from,
      to: Math.min(to, end),
      rebuilt: from + REBUILD_DELAY + cluster.load / REBUILD_BANDWIDTH,
    })),
  );
  const times = [...new Set(losses.flatMap(({ from, to, rebuilt }) => [from, to, rebuilt]))]
    .filter((time) => time < end)
    .sort((a, b) => a - b);
  const seconds = { green: 0, yellow: 0, red: 0 };
  times.forEach((from, index) => {
    const to = times[index + 1] ?? end;
    seconds[statusAt((from + to) / 2, cluster, losses)] += secondsInPeriod(from, to, period);
  });
  return seconds;
}

function statusAt(time: number, { nodes, shards, copies }: Cluster, losses: readonly Loss[]): keyof HealthTimes | 'green' {
  const active = losses.filter(({ from, to }) => from <= time && time < to);
  const canRebuild = nodes - new Set(active.map(({ node }) => node)).size >= copies;
  let status: keyof HealthTimes | 'green' = 'green';
  // Shards whose numbers differ by the number of nodes have the same nodes.
  for (let shard = 0; shard < Math.min(shards, nodes); shard++) {
    const hosts = Array.from({ length: copies }, (_, copy) => (shard + copy) % nodes);
    const available = hosts.filter((host) => {
      const loss = active.find(({ node }) => node === host);
      return !loss || (canRebuild && time >= loss.rebuilt && hosts.some((other) => other !== host && isAvailable(other, loss, losses)));
    });
    if (available.length === 0) return 'red';
    if (available.length < copies) status = 'yellow';
  }
  return status;
}

/** True when a node is available from the failure of another one until the replicas of that one are rebuilt. */
function isAvailable(node: number, { from, rebuilt }: Loss, losses: readonly Loss[]): boolean {
  return !losses.some((loss) => loss.node === node && loss.from < rebuilt && loss.to > from);
}
