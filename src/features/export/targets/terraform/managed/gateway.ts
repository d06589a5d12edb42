import type { GatewayPlan, RoutePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import { printAuthorizer, routeAuthorization } from '../authentication.js';
import { domainsTo, type RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { BASELINE, CORS } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { gatewayRoutes, preflightRoutes } from '../../../../../catalogue/aws-plan/listener-rules.js';
import { printCertificate } from '../certificate.js';
import { domainName } from '../domain.js';
import { binary, call, choice, comment, forEach, list, nested, object, ref, template, type Body } from '../syntax/hcl.js';
import { calledFunction } from '../managed-links.js';
import { printLogGroup } from '../log-group.js';
import { subnetIds, subnetsOf } from '../network.js';
import type { Scope } from '../scope.js';
import { ZONE_WITHOUT_VPC_LINKS } from '../../../../../catalogue/providers/aws/vpc-link-zones.js';

const FILE = 'edge.tf';

const CORS_BLOCK = nested('cors_configuration', [
  ['allow_origins', CORS.allowOrigins],
  ['allow_methods', CORS.allowMethods],
  ['allow_headers', CORS.allowHeaders],
  ['expose_headers', CORS.exposeHeaders],
  ['max_age', CORS.maxAge],
]);

export function printGateway(scope: Scope, region: RegionPlan, plan: GatewayPlan): void {
  const { origin, throttle } = plan;
  const { key } = origin;
  scope.heading(FILE, origin, 'API Gateway');
  scope.resource(
    FILE,
    'aws_apigatewayv2_api',
    key,
    [['name', scope.named(key, 128)], ['protocol_type', 'HTTP'], plan.answersPreflights && CORS_BLOCK, null, ['tags', scope.tags(origin)]],
    region,
  );
  const api = ref(`aws_apigatewayv2_api.${key}.id`);
  if (plan.routes.some(({ on }) => on === 'balancer')) {
    scope.resource(
      FILE,
      'aws_apigatewayv2_vpc_link',
      key,
      [
        ['name', scope.named(key, 128)],
        ['security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
        ...linkSubnets(scope, region),
        null,
        ['tags', scope.tags(origin)],
      ],
      region,
    );
  }
  printAuthorizer(scope, region, plan);
  for (const route of plan.routes) printRoute(scope, region, plan, route);
  const preflights = preflightRoutes(plan);
  if (preflights.length > 0) {
    scope.remark(FILE, 'The API answers CORS preflights itself. These routes have no target.');
    const body: Body = [
      ['for_each', call('toset', preflights)],
      null,
      ['api_id', api],
      ['route_key', ref('each.key')],
      ['authorization_type', 'NONE'],
    ];
    scope.resource(FILE, 'aws_apigatewayv2_route', `${key}__preflight`, body, region);
  }
  printLogGroup(scope, region, FILE, origin, `${key}_requests`, '-requests');
  scope.resource(
    FILE,
    'aws_apigatewayv2_stage',
    key,
    [
      ['api_id', api],
      ['name', '$default'],
      ['auto_deploy', true],
      null,
      ['tags', scope.tags(origin)],
      nested('access_log_settings', [
        ['destination_arn', ref(`aws_cloudwatch_log_group.${key}_requests.arn`)],
        ['format', call('jsonencode', object(Object.entries(BASELINE.requestLog)))],
      ]),
      nested('default_route_settings', [
        ['detailed_metrics_enabled', true],
        ['throttling_rate_limit', throttle.rate],
        ['throttling_burst_limit', throttle.burst],
      ]),
    ],
    region,
  );
  printCustomDomains(scope, region, plan);
  scope.output(`${key}_url`, `URL of ${origin.component}.`, ref(`aws_apigatewayv2_api.${key}.api_endpoint`));
}

function linkSubnets(scope: Scope, region: RegionPlan): Body {
  const zone = ZONE_WITHOUT_VPC_LINKS.get(region.code);
  if (!zone) return [['subnet_ids', subnetIds(scope, region, 'private')]];
  const id = choice(binary(ref('subnet.availability_zone_id'), '==', zone.id), '', ref('subnet.id'));
  return [
    null,
    comment(`API Gateway has no VPC links in ${zone.id}.`),
    ['subnet_ids', call('compact', forEach(['subnet'], subnetsOf(scope, region, 'private'), id))],
  ];
}

/** The custom domains of an API gateway. */
function printCustomDomains(scope: Scope, region: RegionPlan, { origin }: GatewayPlan): void {
  const { key } = origin;
  const domains = domainsTo(scope.plan, key);
  if (domains.length === 0) return;
  printCertificate(
    scope,
    region,
    origin,
    domains.map((domain) => domain.origin.key),
  );
  scope.resource(
    FILE,
    'aws_apigatewayv2_domain_name',
    key,
    [
      ['for_each', call('toset', list(domains.map(domainName)))],
      null,
      ['domain_name', ref('each.key')],
      null,
      ['tags', scope.tags(origin)],
      nested('domain_name_configuration', [
        ['certificate_arn', ref(`aws_acm_certificate_validation.${key}.certificate_arn`)],
        ['endpoint_type', 'REGIONAL'],
        ['security_policy', 'TLS_1_2'],
      ]),
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_apigatewayv2_api_mapping',
    key,
    [
      ['for_each', ref(`aws_apigatewayv2_domain_name.${key}`)],
      null,
      ['api_id', ref(`aws_apigatewayv2_api.${key}.id`)],
      ['domain_name', ref('each.value.id')],
      ['stage', ref(`aws_apigatewayv2_stage.${key}.id`)],
    ],
    region,
  );
}

function printRoute(scope: Scope, region: RegionPlan, plan: GatewayPlan, route: RoutePlan): void {
  const { key } = plan.origin;
  const api = ref(`aws_apigatewayv2_api.${key}.id`);
  const target = region.managed.find(({ origin }) => origin.key === route.to);
  scope.resource(
    FILE,
    'aws_apigatewayv2_integration',
    route.key,
    [
      ['api_id', api],
      ...(route.on === 'balancer'
        ? ([
            ['integration_type', 'HTTP_PROXY'],
            ['integration_method', 'ANY'],
            ['integration_uri', ref(`aws_lb_listener.${route.to}_main.arn`)],
            ['connection_type', 'VPC_LINK'],
            ['connection_id', ref(`aws_apigatewayv2_vpc_link.${key}.id`)],
            ['payload_format_version', '1.0'],
          ] as const)
        : ([
            ['integration_type', 'AWS_PROXY'],
            ['integration_method', 'POST'],
            ['integration_uri', target?.is === 'function' ? ref(`${calledFunction(target)}.arn`) : undefined],
            ['payload_format_version', plan.payloadFormat],
          ] as const)),
      ['timeout_milliseconds', route.timeoutMs],
      [
        'request_parameters',
        route.clientHeader === null ? undefined : object([[`overwrite:header.${route.clientHeader}`, '$context.identity.sourceIp']]),
      ],
    ],
    region,
  );
  for (const [label, routeKey] of gatewayRoutes(plan, route))
    scope.resource(
      FILE,
      'aws_apigatewayv2_route',
      label,
      [
        ['api_id', api],
        ['route_key', routeKey],
        ['target', template('integrations/', ref(`aws_apigatewayv2_integration.${route.key}.id`))],
        ...routeAuthorization(plan),
      ],
      region,
    );
  if (route.on !== 'function') return;
  scope.resource(
    FILE,
    'aws_lambda_permission',
    route.key,
    [
      ['action', 'lambda:InvokeFunction'],
      ['function_name', ref(`aws_lambda_function.${route.to}.function_name`)],
      ['qualifier', target?.is === 'function' && target.provisioned > 0 ? ref(`aws_lambda_alias.${route.to}.name`) : undefined],
      ['principal', 'apigateway.amazonaws.com'],
      ['source_arn', template(ref(`aws_apigatewayv2_api.${key}.execution_arn`), '/*')],
    ],
    region,
  );
}
