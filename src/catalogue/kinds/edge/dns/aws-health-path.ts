import { parsePath, type Component } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { healthPath } from '../../../plan-parts/health-path.js';
import { rulesOf, selects, type Matching, type Selection } from '../../../plan-parts/request-match.js';

/** The path that Route 53 requests from a target: the written one, or else that of the load balancer which gets the request. */
export function checkedPath(dns: Component, path: string, target: Component, context: PlanContext): string {
  if (path !== '/' || dns.written.some(({ name, fields }) => name === 'health_check' && fields?.includes('path')))
    return healthPath(path, (message) => {
      context.note(dns, message);
    });
  const behind = pathBehind(target, context);
  if (behind === null)
    context.note(
      dns,
      `\`${target.id}\` counts as down unless \`GET /\` has a status from 200 to 399. Write the \`path\` of the \`health_check\`.`,
      'action',
    );
  return behind ?? path;
}

/** True if the request of a health check ends at a gateway that has no route for it. */
export function lacksRoute(path: string, target: Component, context: PlanContext): boolean {
  const proxy = context.managed(target);
  const request = { method: 'GET', path: parsePath(path).bare };
  const selected = <T extends Pick<Selection, 'matches'>>(targets: readonly T[], matching: Matching): T | undefined =>
    rulesOf(targets).find(({ match }) => selects(match, request, matching))?.target;
  if (proxy?.is === 'gateway') return !proxy.routes.some(({ isDefault }) => isDefault) && !selected(proxy.routes, 'segments and methods');
  const origin = proxy?.is === 'cdn' ? (selected(proxy.origins, 'wildcards') ?? proxy.origins[0]) : undefined;
  const next = context.components.find((each) => context.originOf(each).key === origin?.to);
  return next !== undefined && lacksRoute(path, next, context);
}

/** Follows the default targets of CDNs and gateways. Null if they lead to no health check with HTTP/1.1. */
function pathBehind(target: Component, context: PlanContext): string | null {
  const group = context.balancer(target)?.targets[0];
  if (group) return group.version === 'HTTP1' ? group.health.path : null;
  const proxy = context.managed(target);
  const [first] = proxy?.is === 'cdn' ? proxy.origins : proxy?.is === 'gateway' ? proxy.routes.filter(({ isDefault }) => isDefault) : [];
  const next = context.components.find((each) => context.originOf(each).key === first?.to);
  return next ? pathBehind(next, context) : null;
}
