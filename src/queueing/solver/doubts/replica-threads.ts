// The formulas put the threads or connections of all replicas into one pool. Behind a load balancer, a request waits for those of one replica.
import { dividedAmong } from '../../network/index.js';
import { RARELY_LIMITING } from '../rates/pools.js';
import type { SteadyState } from '../rates/steady-state.js';
import { erlangC } from '../stations/erlang.js';
import { atPart, RARE_FAILURES, type Finding } from './finding.js';

export function replicaThreads(state: SteadyState): Finding[] {
  const { network, pools, stations } = state;
  return (network.pools ?? []).flatMap((pool, index) => {
    const station = dividedAmong(network, pool);
    // An overload of all threads together is one of each replica.
    if (station === null || (pools.waits[index]?.unserved ?? 0) > 0) return [];
    const each = pool.replicas?.each ?? pool.size;
    const busiest = ((pools.inUse[index] ?? 0) * (stations[station]?.imbalance ?? 1) * each) / pool.size;
    const waiting = erlangC(each, busiest);
    if (pool.queueTimeout !== undefined && waiting > RARE_FAILURES) return [atPart(network, 'pool', index, 'queue_timeout')];
    // The queue of M/M/c has n or more requests with the probability C ρⁿ.
    if (pool.waiting !== null && waiting * Math.min(1, busiest / each) ** ((pool.waiting * each) / pool.size) > RARE_FAILURES)
      return [atPart(network, 'pool', index, 'replica_queues')];
    if (pool.codel && waiting > RARE_FAILURES) return [atPart(network, 'pool', index, 'codel')];
    if (busiest >= each) return [atPart(network, 'pool', index, 'critical_pool')];
    return waiting > RARELY_LIMITING ? [atPart(network, 'pool', index, 'replica_threads')] : [];
  });
}
