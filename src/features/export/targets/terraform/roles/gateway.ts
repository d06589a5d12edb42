import { gatewayRoutes, preflightRoutes } from '../../../../../catalogue/aws-plan/listener-rules.js';
import { CORS } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { connectedAt } from '../../../../../catalogue/aws-resources/connected.js';
import type { GatewayPlan, RoutePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import { domainsTo, type RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ZONE_WITHOUT_VPC_LINKS } from '../../../../../catalogue/providers/aws/vpc-link-zones.js';
import type { AuthenticationSetting } from '../../aws-parts/authentication-inputs.js';
import { functionArn } from '../references/managed.js';
import { hostName, subnetIds } from '../references/network.js';
import { addCertificate } from '../resources/certificate.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf, record } from '../syntax/blocks.js';
import { binary, call, choice, forEach, ref, template, type Expression } from '../syntax/hcl.js';
import { connectedOr, connectionField } from '../variables/connections.js';
import { authenticationSetting } from '../variables/entries.js';
import { alarmsInput } from './alarm-inputs.js';

const AUTHORIZATION_TYPES = { tokens: 'JWT', function: 'CUSTOM', iam: 'AWS_IAM' } as const;

export function callGateway(root: Root, region: RegionPlan, plan: GatewayPlan): void {
  const { origin, authorization } = plan;
  const { key } = origin;
  const gateway = new Call(root, 'gateway', region, origin);
  const domains = domainsTo(root.plan, key).map((domain) => domain.origin.key);
  const routes = plan.routes.flatMap((route) =>
    gatewayRoutes(plan, route).map(([label, request]) => [label, record({ request, target: route.to })] as const),
  );
  const preflights = preflightRoutes(plan);
  gateway.name('api', key, 128);
  gateway.pass({
    rate_limit: plan.throttle.rate,
    burst: plan.throttle.burst,
    link_subnet_ids: plan.routes.some(({ on }) => on === 'balancer') ? linkSubnets(root, region) : undefined,
    authorization: authorization && routes.length > 0 ? AUTHORIZATION_TYPES[authorization.by] : 'NONE',
    tokens: tokensInput(root, region, plan),
    authorizer_arn: authorization?.by === 'function' ? authenticationSetting(origin, 'authorizer_arn') : undefined,
    domains:
      domains.length > 0
        ? call(
            'toset',
            domains.map((domain) => hostName(domain)),
          )
        : undefined,
    certificate_arn: addCertificate(root, region, origin, domains),
    targets: mapOf(plan.routes.map((route) => [route.to, targetOf(root, region, route)])),
    payload_format: plan.payloadFormat,
    routes: mapOf(routes),
    cors: plan.answersPreflights ? CORS_INPUT : undefined,
    preflight_routes: preflights.length > 0 ? call('toset', preflights) : undefined,
    alarms: alarmsInput(gateway, 'AWS/ApiGateway'),
  });
  root.output(`${key}_url`, `URL of ${origin.component}.`, root.module(key, 'url'));
}

const CORS_INPUT = record({
  allow_origins: CORS.allowOrigins,
  allow_methods: CORS.allowMethods,
  allow_headers: CORS.allowHeaders,
  expose_headers: CORS.exposeHeaders,
  max_age: CORS.maxAge,
});

/** API Gateway has no VPC links in some zones. */
function linkSubnets(root: Root, region: RegionPlan): Expression {
  const zone = ZONE_WITHOUT_VPC_LINKS.get(region.code);
  if (!zone) return subnetIds(root, region, 'private');
  const id = choice(binary(ref('subnet.availability_zone_id'), '==', zone.id), '', ref('subnet.id'));
  return call('compact', forEach(['subnet'], root.network(region, 'private_subnets'), id));
}

function tokensInput(root: Root, region: RegionPlan, { origin, authorization, routes }: GatewayPlan): Expression | undefined {
  if (authorization?.by !== 'tokens') return undefined;
  const { users, needsScope } = authorization;
  const setting = (name: AuthenticationSetting): Expression => authenticationSetting(origin, name);
  return record({
    issuer: users === null ? setting('token_issuer') : issuerOf(root, region, users),
    audience: [users === null ? setting('token_audience') : connectedOr(region, users, 'client_id', root.module(users, 'client_id'))],
    scopes: needsScope && routes.length > 0 ? call('split', ' ', setting('token_scopes')) : undefined,
  });
}

function issuerOf(root: Root, region: RegionPlan, pool: string): Expression {
  if (!connectedAt(region, pool)) return template('https://', root.module(pool, 'issuer'));
  return template(`https://cognito-idp.${region.code}.amazonaws.com/`, connectionField(pool, 'user_pool_id'));
}

function targetOf(root: Root, region: RegionPlan, { to, timeoutMs, clientHeader }: RoutePlan): Expression {
  const lambda = region.managed.filter((plan) => plan.is === 'function').find(({ origin }) => origin.key === to);
  return record({
    arn: lambda ? functionArn(root, lambda) : root.module(to, 'listener_arn'),
    timeout_ms: timeoutMs,
    function:
      lambda && record({ name: root.module(to, 'name'), alias: lambda.provisioned > 0 ? root.module(to, 'alias.name') : undefined }),
    client_header: clientHeader,
  });
}
