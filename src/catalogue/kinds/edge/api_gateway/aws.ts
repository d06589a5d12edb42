import { isKind } from '../../../../model/index.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { cloudKind, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import { kebab, slug } from '../../../plan-parts/names.js';
import type { GatewayPlan, RoutePlan } from '../../../aws-resources/managed-services.js';
import { GATEWAY_CLIENT_HEADER } from '../../../aws-resources/firewall.js';
import { flowsOf, noteShorterTimeouts, timeoutOf } from '../../../plan-parts/proxy-calls.js';
import { routed, warningFor, type Destination, type Note } from '../../../plan-parts/routing.js';
import { withoutFinalSlash } from '../../../plan-parts/request-match.js';
import { isSocket } from '../../../contracts/connection-protocol.js';
import { authorizationOf } from './aws-authorization.js';
import { answersPreflights } from './aws-preflights.js';
import { withParameterNames } from './aws-parameters.js';
import { throttleOf } from './aws-throttle.js';
import { caused, explaining, lacking, omitting } from '../../../plan-parts/note.js';

type Gateway = ComponentView<'api_gateway'>;

export const apiGatewayOnAws = cloudKind<'api_gateway'>({
  kind: 'api_gateway',
  phase: 'gateways',
  plan: planGateway,
  describe: (built) => {
    if (built?.as !== 'managed' || built.plan.is !== 'gateway') return null;
    const { routes, throttle } = built.plan;
    return `API Gateway (HTTP API): ${routes.length} ${routes.length === 1 ? 'route' : 'routes'}, ${throttle.rate} requests/s`;
  },
});

/** Minimum and maximum timeout of an integration of an HTTP API, in milliseconds (docs.aws.amazon.com/apigateway/latest/developerguide/limits.html). */
const TIMEOUT = { least: 50, most: 30_000 };

function planGateway(view: Gateway, context: PlanContext): PlannedResource {
  const { component } = view;
  const origin = context.originOf(component);
  const note: Note = (message, warning) => {
    context.note(component, message, warning);
  };
  const targets = routed(targetsOf(view, context, note), 'segments and methods', context.components, note);
  const routes = withParameterNames(targets, note).map((target): RoutePlan => {
    const { to, on, matches, isDefault, clientHeader } = target;
    noteProtocols(target, note);
    return {
      key: context.newKey(`${origin.key}_${to}`),
      to,
      on,
      matches,
      isDefault,
      timeoutMs: timeoutMsOf(view, target, note),
      clientHeader,
    };
  });
  if (routes.length === 0) {
    context.note(component, 'It is not exported, because it has no route.');
    return null;
  }
  if (view.tls === 'passthrough')
    context.note(component, explaining(['tls'], '`tls: passthrough` is exported as `terminate`, because API Gateway reads the requests.'));
  if (typeof view.rate_limit === 'number' && routes.some(({ matches }) => matches.length > 0))
    note(explaining(['rate_limit'], '`rate_limit` applies to each route of an HTTP API, so more requests pass in total.'));
  return {
    as: 'managed',
    plan: {
      is: 'gateway',
      origin,
      port: null,
      routes,
      throttle: throttleOf(view, context),
      timeoutMs: Math.max(...routes.map(({ timeoutMs }) => timeoutMs)),
      authorization: authorizationOf(view, context, note),
      answersPreflights: answersPreflights(view, routes, context),
      payloadFormat: payloadFormatOf(view, routes, context),
    },
  };
}

/** The format 1.0 has the event of a REST API (docs.aws.amazon.com/apigateway/latest/developerguide/http-api-develop-integrations-lambda.html). */
function payloadFormatOf(view: Gateway, routes: readonly RoutePlan[], context: PlanContext): GatewayPlan['payloadFormat'] {
  const { component, payload_format: written } = view;
  if (routes.every(({ on }) => on !== 'function')) {
    if (written !== undefined)
      context.note(component, omitting(explaining(['payload_format'], '`payload_format` is not exported, because it calls no function.')));
    return '2.0';
  }
  if ((written ?? (view.api_type === 'rest' ? 'v1' : 'v2')) === 'v2') return '2.0';
  context.note(
    component,
    'Its functions get the payload format 1.0, which has the fields of a REST API. Header names can be in lower case.',
  );
  return '1.0';
}

type Target = Destination & Pick<RoutePlan, 'to' | 'on' | 'clientHeader'>;

function targetsOf({ id, component }: Gateway, context: PlanContext, note: Note): Target[] {
  return context.callsFrom(id).flatMap(({ to, calls }): Target | [] => {
    const callee = context.find(to);
    if (!callee || isKind(callee, 'identity_provider') || isKind(callee, 'waf')) return [];
    const balancer = context.balancer(callee);
    if ((!balancer && context.managed(callee)?.is !== 'function') || context.placeOf(callee).key !== context.placeOf(component).key) {
      note(
        lacking(to, `It has no route to \`${to}\`, because that is not an exported load balancer or function in its region.`),
        warningFor(calls),
      );
      return [];
    }
    if (balancer?.certificate) {
      note(
        `It has no route to \`${to}\`, because it cannot verify the certificate there. Write \`tls: none\` in \`${to}\`.`,
        warningFor(calls),
      );
      return [];
    }
    return {
      id: to,
      name: kebab(slug(callee.name)),
      calls: calls.map((call) => ({ ...call, route: withoutFinalSlash(call.route) })),
      readsParameters: !balancer,
      onward: balancer?.targets ?? [],
      to: context.originOf(callee).key,
      on: balancer ? 'balancer' : 'function',
      clientHeader: balancer?.firewall?.rate?.header === GATEWAY_CLIENT_HEADER ? GATEWAY_CLIENT_HEADER : null,
    };
  });
}

function timeoutMsOf({ timeout }: Gateway, target: Target, note: Note): number {
  const wanted = Math.round(timeoutOf(target.calls, { preset: timeout, limit: timeout }) * 1000);
  const timeoutMs = Math.min(TIMEOUT.most, Math.max(TIMEOUT.least, wanted));
  if (timeoutMs !== wanted) note(`API Gateway supports timeouts of 50 ms to 30 s: ${timeoutMs} ms instead of ${wanted} ms.`);
  noteShorterTimeouts(target, timeoutMs / 1000, note);
  return timeoutMs;
}

function noteProtocols({ calls }: Target, note: Note): void {
  const streams = calls.filter(({ protocol }) => protocol === 'grpc' || isSocket(protocol));
  if (streams.length > 0)
    note(
      caused(
        { type: 'protocol', flows: streams.map(({ flow }) => flow) },
        `The calls of ${flowsOf(streams)} fail, because an HTTP API carries no gRPC, sockets or event streams. Use a load balancer.`,
      ),
      'broken',
    );
}
