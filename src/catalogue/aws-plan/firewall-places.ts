import { isKind, type Component } from '../../model/index.js';
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { Traffic } from '../plan/traffic.js';

/**
 * Moves each `waf` to the components that can have a web ACL. One in front of an API gateway goes to the load balancers behind that, and one behind
 * a load balancer goes to that load balancer.
 */
export function withPlacedFirewalls(traffic: Traffic, byId: ReadonlyMap<string, Component>, note: PlanContext['note']): Traffic {
  const is = (id: string | null, kind: string): boolean => {
    const component = byId.get(id ?? '');
    return component !== undefined && isKind(component, kind);
  };
  const placesOf = (waf: string, target: string): readonly string[] => {
    if (is(target, 'load_balancer') || is(target, 'cdn')) return [target];
    const others = is(target, 'api_gateway')
      ? traffic.edges.filter(({ from, to }) => from === target && !is(to, 'identity_provider')).map(({ to }) => to)
      : traffic.edges.filter(({ to }) => to === waf).map(({ from }) => from ?? '');
    const balancers = others.filter((id) => is(id, 'load_balancer'));
    const component = byId.get(waf);
    if (component)
      for (const id of balancers)
        note(component, `AWS WAF cannot be attached to \`${target}\`, so it checks all requests of \`${id}\` instead.`);
    return balancers.length > 0 && balancers.length === others.length ? balancers : [...balancers, target];
  };
  const guards = [...traffic.guards].map(([waf, targets]) => [waf, [...new Set(targets.flatMap((each) => placesOf(waf, each)))]] as const);
  return { ...traffic, guards: new Map(guards) };
}
