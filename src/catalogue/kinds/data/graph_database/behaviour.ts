import type { Architecture, Called } from '../../../../model/index.js';
import type { Distribution, Estimate } from '../../../../queueing/network/index.js';
import type { Behaviour, Measured, View } from '../../../contracts/behaviour.js';
import { derive, known, rough, unknown } from '../../../contracts/metrics/estimate.js';
import { storageUse } from '../../../contracts/metrics/storage-use.js';
import {
  buildLeader,
  FLUSH,
  leaderFault,
  leaderMetrics,
  visitLeader,
  type Leader,
} from '../../../contracts/primitives/leader-replication.js';
import { readerFailover } from '../../../contracts/primitives/reader-failover.js';
import { sequence } from '../../../contracts/primitives/steps.js';
import { storeTime } from '../../../contracts/primitives/data-times.js';
import { recordsOf } from '../../../contracts/metrics/records.js';
import { distributionOf } from '../../../contracts/primitives/service-time.js';
import { isStated } from '../../../contracts/stated.js';
import { engineOf } from './engines/index.js';
import { concurrencyOf } from '../../../contracts/deployment/machine.js';
import { graphTopologyOf } from '../../../contracts/deployment/store-topology.js';

type Graph = View<'graph_database'>;

/** Operations that do not traverse edges. */
const WRITES: ReadonlySet<string> = new Set(['write', 'scan']);

export const graphDatabase: Behaviour<'graph_database'> = {
  build: (view, net) => {
    buildLeader(graphLeader(view), net);
  },

  visit: (view, visit, net) => visit.answered(sequence(visitLeader(graphLeader(view), visit, net), visit.then())),

  fault: (view, event, net) => leaderFault(graphLeader(view), event, net),

  derivedDisruptions: (view, disruptions, net) => readerFailover(graphLeader(view), disruptions, net),

  measure: (view, measured) => ({
    ...leaderMetrics(graphLeader(view), measured),
    ...storageUse(measured, view, view.storage, 1),
    ...byDepth(view, measured),
    vertices_visited: known(
      verticesOf(view, view.hops, measured.architecture),
      'sum of fan-out^k over the hops, at most the limit and the graph',
    ),
  }),
};

/** The p99 for other depths. Each vertex takes the same time, so other numbers of vertices shift the distribution. The queueing time is left unchanged. */
function byDepth(view: Graph, measured: Measured): Readonly<Record<'p99_one_hop' | 'p99_two_hops' | 'p99_three_hops', Estimate>> {
  const p99 = measured.calls()?.latency.p99;
  const at = (hops: number): Estimate => {
    if (!p99) return unknown('no flow calls it');
    const difference =
      (verticesOf(view, hops, measured.architecture) - verticesOf(view, view.hops, measured.architecture)) * Math.max(0, view.vertex_time);
    return rough(derive('p99 + difference in vertices × time per vertex', [p99], (time) => Math.max(0, time + difference)));
  };
  return { p99_one_hop: at(1), p99_two_hops: at(2), p99_three_hops: at(3) };
}

/** Vertices that a query visits: the first vertex, its neighbours, their neighbours and so on: 1 + f + f² + … + f^h, at most the limit and the whole graph. */
function verticesOf(view: Graph, depth: number, architecture: Architecture): number {
  const hops = Math.max(0, Math.round(depth));
  const limit = Math.min(view.limit ?? Infinity, recordsOf(architecture, view.holds)?.count ?? Infinity);
  let total = 1;
  let layer = 1;
  for (let hop = 1; hop <= hops && total < limit; hop++) {
    layer *= Math.max(0, view.fan_out);
    total += layer;
  }
  return Math.min(total, limit);
}

function timeOf(view: Graph, call: Called, architecture: Architecture): Distribution {
  const first = storeTime(view, call, architecture);
  const others = (verticesOf(view, view.hops, architecture) - 1) * Math.max(0, view.vertex_time);
  if (WRITES.has(call.operation ?? '') || others <= 0) return first;
  return { type: 'sum', parts: [first, { type: 'constant', value: others }] };
}

export function graphLeader(view: Graph): Leader {
  const servers = concurrencyOf(view);
  const topology = graphTopologyOf(view);
  const { queue, sharedStorage } = engineOf(view);
  const hasOwnFailover = isStated(view.component, 'failover', { detect: 5, promote: 2 });
  return {
    id: view.id,
    component: view.component,
    holds: view.holds,
    followers: topology.replicas,
    shards: [1],
    servers,
    waiting: view.queue ?? queue(servers),
    topology,
    flush: FLUSH,
    lag: distributionOf(view.lag),
    failover: sharedStorage && !hasOwnFailover ? sharedStorage.failover : view.failover,
    vote: topology.needsMajority ? { stepsDown: view.failover.detect, confirmsReads: false } : null,
    patience: Infinity,
    readFrom: view.read_from,
    backup: view.backup,
    time: (call, architecture) => timeOf(view, call, architecture),
  };
}
