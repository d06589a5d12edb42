import type { Component } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { healthPath } from '../../../plan-parts/health-path.js';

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

/** Follows the default targets of CDNs and gateways. Null if they lead to no health check with HTTP/1.1. */
function pathBehind(target: Component, context: PlanContext): string | null {
  const group = context.balancer(target)?.targets[0];
  if (group) return group.version === 'HTTP1' ? group.health.path : null;
  const proxy = context.managed(target);
  const [first] = proxy?.is === 'cdn' ? proxy.origins : proxy?.is === 'gateway' ? proxy.routes : [];
  const next = context.components.find((each) => context.originOf(each).key === first?.to);
  return next ? pathBehind(next, context) : null;
}
