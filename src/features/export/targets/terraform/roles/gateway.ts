import type { GatewayPlan, RoutePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { gatewayRoutes } from '../../../../../catalogue/aws-plan/listener-rules.js';
import type { Expression } from '../syntax/hcl.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { argumentsOf, at, blocksAt, mapOf, record } from './printed.js';

export function callGateway(calls: Calls, region: RegionPlan, plan: GatewayPlan): void {
  const { key } = plan.origin;
  const gateway = new Call(calls, 'gateway', region, plan.origin);
  takeGroup(gateway);
  const api = gateway.take(`aws_apigatewayv2_api.${key}`, 'this', { id: 'id', api_endpoint: 'url', execution_arn: 'execution_arn' });
  gateway.name('api', at(api, 'name'), key);
  gateway.take(`aws_cloudwatch_log_group.${key}_requests`, 'requests');
  for (const type of ['stage', 'api_mapping']) gateway.take(`aws_apigatewayv2_${type}.${key}`, 'this');
  const domain = gateway.take(`aws_apigatewayv2_domain_name.${key}`, 'this', { '*': 'domains' });
  const [tokens] = blocksAt(gateway.take(`aws_apigatewayv2_authorizer.${key}`, 'this[0]'), 'jwt_configuration');
  const routes = plan.routes.flatMap((route) =>
    gatewayRoutes(plan, route).map(([label, request]) => ({
      label,
      request,
      target: route.to,
      printed: gateway.take(`aws_apigatewayv2_route.${label}`, `this["${label}"]`),
    })),
  );
  gateway.pass({
    rate_limit: plan.throttle.rate,
    burst: plan.throttle.burst,
    link_subnet_ids: at(gateway.take(`aws_apigatewayv2_vpc_link.${key}`, 'this[0]'), 'subnet_ids'),
    authorization: at(routes[0]?.printed, 'authorization_type') ?? 'NONE',
    tokens:
      tokens &&
      record({ issuer: at(tokens, 'issuer'), audience: at(tokens, 'audience'), scopes: at(routes[0]?.printed, 'authorization_scopes') }),
    authorizer_arn: at(gateway.take(`aws_lambda_permission.${key}`, 'authorizer[0]'), 'function_name'),
    domains: at(domain, 'for_each'),
    certificate_arn: at(domain, 'domain_name_configuration.certificate_arn'),
    targets: mapOf(plan.routes.map((route) => [route.to, takeTarget(gateway, route)])),
    payload_format: plan.payloadFormat,
    routes: mapOf(routes.map(({ label, request, target }) => [label, record({ request, target })])),
    cors: argumentsOf(blocksAt(api, 'cors_configuration')[0]),
    preflight_routes: at(gateway.take(`aws_apigatewayv2_route.${key}__preflight`, 'preflight'), 'for_each'),
    alarms: takeAlarms(gateway, 'AWS/ApiGateway'),
  });
}

function takeTarget(gateway: Call, { key, to, timeoutMs, clientHeader }: RoutePlan): Expression {
  const permission = gateway.take(`aws_lambda_permission.${key}`, `target["${to}"]`);
  return record({
    arn: at(gateway.take(`aws_apigatewayv2_integration.${key}`, `this["${to}"]`), 'integration_uri'),
    timeout_ms: timeoutMs,
    function: permission && record({ name: at(permission, 'function_name'), alias: at(permission, 'qualifier') }),
    client_header: clientHeader,
  });
}
