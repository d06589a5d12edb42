import type { GatewayPlan, RoutePlan } from '../aws-resources/managed-services.js';
import { catchesPreflights } from '../kinds/edge/api_gateway/aws-preflights.js';
import { hash } from '../plan-parts/names.js';
import type { BalancerPlan, TargetPlan } from '../aws-resources/plan.js';
import { rankOf, rulesOf, wildcardPath, type RequestMatch } from '../plan-parts/request-match.js';

/** The priorities in use. ELB has 1 to 50,000, and those up to 1,000 stay free for other rules. */
const PRIORITIES = { first: 1001, count: 49_000, perRank: 120 };

interface ListenerRule {
  readonly key: string;
  readonly target: TargetPlan;
  readonly priority: number;
  readonly path: string;
  readonly method: string | null;
}

/**
 * The rules of a listener. A priority follows from the rule alone, so that another route changes no existing rule: ELB rejects a priority that another
 * rule still has. Paths that are all names of targets do not overlap, and need no order.
 */
export function listenerRules({ origin, targets, isCdnOnly }: BalancerPlan): ListenerRule[] {
  const rules = rulesOf(targets);
  const isOrdered = rules.some(({ match }) => match.source !== 'name');
  const count = isOrdered ? PRIORITIES.perRank : PRIORITIES.count;
  // The default action of a closed origin rejects the request, so its default target needs a rule.
  const last = (isCdnOnly ? targets.slice(0, 1) : []).map((target): ListenerRule => {
    const priority = PRIORITIES.first + PRIORITIES.count - 1;
    return { key: `${origin.key}_r${hash('default')}`, target, priority, path: '/*', method: null };
  });
  const taken = new Set(last.map(({ priority }) => priority));
  const routed = rules.map(({ target, match }): ListenerRule => {
    const key = keyOf(origin.key, target.key, match);
    const first = PRIORITIES.first + (isOrdered ? rankOf(match) * count : 0);
    const offset = Number.parseInt(hash(key), 36);
    let priority = first + (offset % count);
    // A full rank continues in the next one.
    for (let step = 1; taken.has(priority); step++) priority = first + (step < count ? (offset + step) % count : step);
    taken.add(priority);
    return { key, target, priority, path: wildcardPath(match), method: match.method };
  });
  return [...routed, ...last];
}

/** The routes of an HTTP API to one target: the key of each resource, and its route key. */
export function gatewayRoutes({ origin, routes }: GatewayPlan, route: RoutePlan): (readonly [key: string, routeKey: string])[] {
  const matches = route.on === 'function' ? route.matches.flatMap((match) => withRoot(match, routes)) : route.matches;
  const rules = matches.map((match) => [keyOf(origin.key, route.key, match), routeKeyOf(match)] as const);
  return route.isDefault ? [[route.key, '$default'], ...rules] : rules;
}

/** `GET /*` includes the root, which gets a key of its own unless another route has it. */
function withRoot(match: RequestMatch, routes: readonly RoutePlan[]): RequestMatch[] {
  if (match.segments.length > 0 || match.method === null) return [match];
  const isTaken = rulesOf(routes).some(
    ({ match: other }) => wildcardPath(other) === '/' && (other.method ?? match.method) === match.method,
  );
  return isTaken ? [match] : [match, { ...match, segments: [''], hasRest: false }];
}

/** The route keys that take preflights from the authorizer and the targets: one for each route that matches all methods. A written `OPTIONS` route stays. */
export function preflightRoutes({ answersPreflights, authorization, routes }: GatewayPlan): string[] {
  if (!answersPreflights || (authorization === null && !catchesPreflights(routes))) return [];
  const keys = routes.flatMap(({ matches }) => matches.map(routeKeyOf));
  const catching = new Set(['ANY /', 'ANY /{proxy+}', ...keys.filter((key) => key.startsWith('ANY '))]);
  return [...catching].map((key) => key.replace('ANY', 'OPTIONS')).filter((key) => !keys.includes(key));
}

/** A rule for a `route` keeps its key when its target changes, so that it is updated in place. */
function keyOf(proxy: string, target: string, match: RequestMatch): string {
  return match.source === 'name' ? target : `${proxy}_r${hash(JSON.stringify([match.method, match.segments, match.hasRest]))}`;
}

function routeKeyOf({ method, segments, names, hasRest }: RequestMatch): string {
  const parts = segments.map((part, index) => part ?? `{${names?.[index] ?? `p${index + 1}`}}`);
  return `${method ?? 'ANY'} /${[...parts, ...(hasRest ? ['{proxy+}'] : [])].join('/')}`;
}
