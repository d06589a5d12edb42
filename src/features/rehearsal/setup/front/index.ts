// The data of the role `front`.
import { callsByCallee } from '../../../../catalogue/contracts/call-graph.js';
import { callPathTo, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { MAIN_STATION_ROLE } from '../../../../catalogue/contracts/primitives/server.js';
import { serverTimeout } from '../../../../catalogue/kinds/engine-limits.js';
import { isKind, type Component } from '../../../../model/index.js';
import { isApplication } from '../../../export/programs/software.js';
import { bytesOf } from '../../../export/programs/stand-in/calls.js';
import type { Front, Route } from '../../../export/programs/stand-in/program/rehearsal/front/front.js';
import type { Scene } from '../../../export/programs/stand-in/scene.js';
import { requestOf } from '../../../export/programs/stand-in/services.js';
import { formsOf, isFront } from './compiled-calls.js';
import { unplayedProperties } from './stated.js';
import { nameOf, Translation } from './steps.js';
import { upstreamOf } from './upstreams.js';

export { isFront };

const OF_GATES = 'rate_limit burst authentication authorization unauthorized tls';

/**
 * A cache answers with the hit ratio of the steady state, and `tls` is the round trip of its handshake. The lists include the properties
 * that change only a fault or a price.
 */
const PLAYED: Readonly<Record<string, string>> = {
  placed: 'replicas time cores concurrency queue',
  load_balancer: `${OF_GATES} engine type layer algorithm weights sticky health_check passive_check retry burst_delay circuit_breaker
    connection_limit split redundancy failover takeover drain`,
  api_gateway: `${OF_GATES} api_type authentication_time unauthenticated identity_provider validate_requests invalid timeout cache`,
  cdn: `mode origin hit_ratio holds content objects object_size popularity ttl capacity points_of_presence stale_while_revalidate request_quota
    tls compression compress publish_bandwidth`,
  waf: 'mode rules rule_time detection false_positives request_quota rate_limit burst',
  dns: 'routing targets weights locations primary secondary ttl resolvers health_check',
};

/** The HTTP addresses of a component, as `127.0.0.1:PORT`: one for each replica of a program. Empty for a real store. */
type AddressesOf = (id: string) => readonly string[];

/** The imitation of a forwarding component. For a program, it is the common address of its replicas. */
export function frontOf(self: Component, scene: Scene, addressesOf: AddressesOf): { data: Front; unplayed: string[] } {
  const { id } = self;
  const upstreamTo = (callee: Component): Front['upstreams'][number] => upstreamOf(self, callee, addressesOf(callee.id), scene);
  if (!isFront(self)) return { data: { id, routes: [], upstreams: [upstreamTo(self)], limiters: {}, pools: {} }, unplayed: [] };
  const { network, builder } = scene.compiled;
  const translation = new Translation(self, scene, (callee) => addressesOf(callee).length > 0);
  const rows = callsByCallee(scene.architecture).get(id) ?? [];
  const routes = rows.map((row) => ({ ...routeOf(row, self, scene), steps: translation.handler(row) }));
  const { replicas = 1, servers = 1, capacity } = network.stations[builder.lookup(id, MAIN_STATION_ROLE) ?? -1] ?? {};
  const played = Object.entries(PLAYED).flatMap(([kind, names]) => (isKind(self, kind) ? names : []));
  return {
    data: {
      id,
      machine: { cores: Math.max(1, replicas * servers), queue: capacity ?? undefined },
      routes,
      upstreams: [...translation.callees].map(upstreamTo),
      limiters: only(translation.limiters, network.limiters),
      pools: only(translation.pools, network.pools ?? []),
    },
    unplayed: [...new Set([...unplayedProperties(self, played.join(' ')), ...translation.unplayed])],
  };
}

function routeOf(row: CallRow, self: Component, scene: Scene): Omit<Route, 'steps'> {
  const { call, flow } = row;
  const callers = callPathTo(row, 'parent').flatMap((each) => scene.find(each.call.from) ?? []);
  return {
    call: nameOf(row, scene),
    flow: flow.name,
    ...requestOf(flow),
    endpoint: call.endpoint,
    isFirst: !callers.some(isApplication),
    weight: scene.rateOf(row),
    response: bytesOf(row, self, scene).response,
    timeout: serverTimeout(self, call),
    relaysAbort: formsOf(row, scene).some((form) => form.call.relaysCancellation) || isKind(self, 'dns'),
  };
}

function only<T>(indices: ReadonlySet<number>, all: readonly T[]): Record<number, T> {
  return Object.fromEntries([...all.entries()].filter(([index]) => indices.has(index)));
}
