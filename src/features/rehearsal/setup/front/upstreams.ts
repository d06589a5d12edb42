import { dnsFailbackTime } from '../../../../catalogue/contracts/dns-failover.js';
import { MAIN_STATION_ROLE, OWN_ROUTER_ROLE, routerRole } from '../../../../catalogue/contracts/primitives/server.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { healthCheckOf } from '../../../../catalogue/kinds/edge/load_balancer/settings.js';
import { isKind, parsePath, type Component } from '../../../../model/index.js';
import type { ActiveHealthCheck } from '../../../../queueing/network/index.js';
import { isApplication } from '../../../export/programs/software.js';
import type { UpstreamSettings } from '../../../export/programs/stand-in/program/rehearsal/front/front.js';
import type { Scene } from '../../../export/programs/stand-in/scene.js';
import { isFront } from './compiled-calls.js';

/** The way in which a caller reaches the replicas of a callee. The fewest connections come nearest to a shared queue. */
export function upstreamOf(caller: Component, callee: Component, addresses: readonly string[], { compiled }: Scene): UpstreamSettings {
  const { builder, network } = compiled;
  const { id } = callee;
  const balancer = network.routers[builder.lookup(caller.id, routerRole(id)) ?? -1];
  const router = balancer ?? network.routers[builder.lookup(id, OWN_ROUTER_ROLE) ?? -1];
  const hasOwnQueues = network.stations[builder.lookup(id, MAIN_STATION_ROLE) ?? -1]?.queueing === 'per_replica';
  const check = isKind(caller, 'dns') && dnsCheckOf(caller);
  return {
    policy: hasOwnQueues ? 'random' : 'least_connections',
    weights: null,
    ...router,
    ...(check && { check }),
    id,
    addresses,
    checkPath: isApplication(callee) || isFront(callee) ? checkPathOf(caller) : null,
    skipsDead: !balancer,
  };
}

function checkPathOf(caller: Component): string {
  const check = isKind(caller, 'load_balancer') ? healthCheckOf(viewOf<'load_balancer'>(caller)) : viewOf<'dns'>(caller).health_check;
  return parsePath(check?.path ?? '/').bare;
}

function dnsCheckOf(dns: Component): ActiveHealthCheck | null {
  const { routing, health_check: check } = viewOf<'dns'>(dns);
  if (!check || routing === 'simple') return null;
  const { failures, timeout } = check;
  const interval = Math.max(0.01, check.interval);
  return { interval, failures, timeout, successes: Math.max(1, Math.round(dnsFailbackTime(dns, check) / interval)), hasFixedRate: true };
}
