// A browser never adds a token or a signature by itself, so any origin may call. Cookies need a list of origins, which the design lacks.
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { RoutePlan } from '../../../aws-resources/managed-services.js';
import type { ComponentView } from '../../../contracts/behaviour.js';

type Gateway = ComponentView<'api_gateway'>;

/** True if the gateway answers CORS preflights itself. It then replaces the CORS headers of its targets. */
export function answersPreflights(view: Gateway, routes: readonly RoutePlan[], context: PlanContext): boolean {
  const { id, component, authentication } = view;
  if (context.isPrivate(id) || context.callsTo(id).every(({ from }) => from !== null)) return false;
  if (authentication === 'none') return answersWithoutAuthorizer(view, routes, context);
  if (authentication !== 'oidc' && authentication !== 'api_key') return false;
  context.note(component, WITHOUT_INTEGRATION);
  return true;
}

// docs.aws.amazon.com/apigateway/latest/developerguide/http-api-cors.html. An integration would get requests without credentials.
const WITHOUT_INTEGRATION =
  'Its routes for CORS preflights have no integration, although AWS documents them with one. Test a preflight after the deployment. If it fails, attach an integration that only answers 204.';

/** Servers that get every method answer for themselves, and can then allow cookies. So do the targets of a written `OPTIONS` route. */
function answersWithoutAuthorizer({ id, component }: Gateway, routes: readonly RoutePlan[], context: PlanContext): boolean {
  const hasOwnAnswer = context.callsFrom(id).some(({ calls }) => calls.some(({ route }) => route?.method === 'OPTIONS'));
  const reachServers = routes.every(({ on, matches }) => on === 'balancer' && matches.every(({ method }) => method === null));
  if (hasOwnAnswer || reachServers) return false;
  context.note(
    component,
    'It answers CORS preflights for any origin, without cookies, and replaces the CORS headers of your code. To answer them yourself, add a flow with a `route` such as "OPTIONS /*".',
  );
  if (catchesPreflights(routes)) context.note(component, WITHOUT_INTEGRATION);
  return true;
}

/** True if a route would pass preflights to its target. The API answers only those that match no route with one. */
export function catchesPreflights(routes: readonly RoutePlan[]): boolean {
  return routes.some(({ isDefault, matches }) => isDefault || matches.some(({ method }) => method === null));
}
