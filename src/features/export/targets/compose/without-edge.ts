import { designWith, type Values } from '../../../../catalogue/plan/deployed-design.js';
import { isKind, type Architecture } from '../../../../model/index.js';

const BY_KIND: Readonly<Record<string, Values>> = {
  users: { from: undefined },
  cdn: { capacity: 0 },
  waf: { mode: 'count', rate_limit: undefined },
  api_gateway: { cache: undefined, authentication: 'none', authorization: 'none', validate_requests: false },
  load_balancer: { circuit_breaker: undefined, shed: undefined, weights: undefined, authorization: 'none' },
};

/** On one machine, users are near, no CDN or WAF takes any of their requests, and proxies only forward and limit them. */
export function withoutEdge(design: Architecture): Architecture {
  return designWith(design, (component) => Object.entries(BY_KIND).find(([kind]) => isKind(component, kind))?.[1] ?? {}).architecture;
}
