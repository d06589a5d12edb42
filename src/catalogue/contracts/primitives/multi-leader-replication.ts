import type { FaultEvent } from '../../../model/index.js';
import type { Disruption, Distribution, Estimate, Step } from '../../../queueing/network/index.js';
import type { Measured, NetworkBuilder, Visit } from '../behaviour.js';
import { known, unknown } from '../metrics/estimate.js';
import { recordsOf } from '../metrics/records.js';
import { viewOf } from '../view.js';
import { acknowledgement, acknowledged, leaderMetrics, replicationOf, type Leader } from './leader-replication.js';
import { primaryRole } from './leader-roles.js';
import { majorityOf, needsReplicas } from './random-quorum.js';
import { breakdowns, disruption, slow, stationFault } from './server.js';
import { choose, chooseOnce, sequence, spawn } from './steps.js';
import { waitsForEveryReplica } from '../deployment/store-topology.js';

/**
 * Builds a store with multi-leader replication: every machine takes writes and replicates them to the others. No election is needed when a
 * machine fails. Two machines may change the same record before they see each other's write (Gray et al., "The dangers of replication and a
 * solution", SIGMOD 1996).
 */
export function buildMultiLeader(leader: Leader, net: NetworkBuilder): void {
  const machines = leader.followers + 1;
  const primaries = leader.shards.map((_, shard) => {
    const station = net.station({
      owner: leader.id,
      role: 'primary',
      replicas: machines,
      servers: leader.servers,
      queueing: 'per_replica',
      capacity: leader.waiting,
      detection: leader.failover.detect,
      takeover: 0,
      zones: net.zones(leader.component, machines, shard),
      ...breakdowns(viewOf<'placed'>(leader.component)),
    });
    net.register(leader.id, primaryRole(shard), station);
    return station;
  });
  const set = net.replicaSet({
    ...replicationOf(leader, net),
    primaries,
    followers: leader.shards.map(() => null),
    leaders: machines,
    lag: propagationDelay(leader, net, primaries[0] ?? 0),
  });
  net.register(leader.id, 'set', set);
}

/** Time until the other leaders have a write: the acknowledgement when a commit waits for all of them, otherwise the replication lag. */
function propagationDelay(leader: Leader, net: NetworkBuilder, station: number): Distribution {
  return waitsForEveryReplica(leader.topology) ? acknowledgement(leader, net, station) : leader.lag;
}

/** The steps of a request, at any machine of the shard of its key. */
export function visitMultiLeader(leader: Leader, visit: Visit, net: NetworkBuilder): Step {
  const { operation } = visit.call;
  const set = net.lookup(leader.id, 'set');
  if (set === null) return sequence();
  const time = leader.time(visit.call, net.architecture);
  return chooseOnce(
    leader.shards.map((weight, shard) => {
      const station = net.lookup(leader.id, primaryRole(shard)) ?? 0;
      const work: Step = { do: 'serve', station, time, router: null };
      const members = leader.followers + 1;
      const majority = leader.vote && needsReplicas(station, members, majorityOf(members), net);
      if (operation !== 'write') {
        const read = (from: 'primary' | 'follower'): Step => ({ do: 'read', set, shard, from });
        // The machine that serves the read took the last write itself, or is one of the others.
        const newest = choose([
          { weight: 1, step: read('primary') },
          { weight: leader.followers, step: read('follower') },
        ]);
        // Without a majority, the machines serve no reads either.
        const confirmed: Step | null = leader.vote ? { do: 'read', set, shard, from: 'primary', needs: 'primary' } : null;
        return { weight, step: sequence(majority, work, confirmed, newest) };
      }
      const replication = spawn({ do: 'repeat', times: leader.followers, body: work });
      return { weight, step: sequence(majority, work, acknowledged(leader, net, station), { do: 'commit', set, shard }, replication) };
    }),
  );
}

/**
 * Translates a fault. `primary(n)` is the first machine of the nth shard, `replica(n)` the nth other machine of the first shard, and
 * `shard(n)` the whole nth shard.
 */
export function multiLeaderFault(leader: Leader, event: FaultEvent, net: NetworkBuilder): readonly Disruption[] | null {
  const { part, index } = event.target;
  if (part !== 'primary' && part !== 'shard' && part !== 'replica') return stationFault(leader.id, event, net);
  const station = net.lookup(leader.id, primaryRole(part === 'replica' ? 0 : (index ?? 1) - 1));
  if (station === null) return null;
  if (event.fault === 'slow' && part === 'shard') return [disruption(event, [slow(station, event)])];
  const machine = part === 'replica' ? (index ?? 1) : 0;
  if (machine > leader.followers) return null;
  if (event.fault === 'slow') return [disruption(event, [{ ...slow(station, event), replicas: [machine] }])];
  if (event.fault !== 'fail') return null;
  return [disruption(event, [{ effect: 'down', station, replicas: part === 'shard' ? null : [machine] }])];
}

export function multiLeaderMetrics(leader: Leader, measured: Measured): Readonly<Record<string, Estimate>> {
  const index = measured.index('set');
  const set = index === null ? undefined : measured.measurements.replicaSets[index];
  if (!set) return {};
  const hasRecords = recordsOf(measured.architecture, leader.holds) !== null;
  const withoutRecords = unknown('no dataset with a number of records');
  return {
    ...leaderMetrics(leader, measured),
    replica_utilisation: unknown('every machine takes writes'),
    stale_reads: waitsForEveryReplica(leader.topology)
      ? known(0, 'a commit waits for every machine')
      : hasRecords
        ? set.staleReads
        : withoutRecords,
    failover_time: known(leader.failover.detect, 'detection: the other machines already take writes'),
    conflicts: hasRecords ? set.conflicts : withoutRecords,
  };
}
