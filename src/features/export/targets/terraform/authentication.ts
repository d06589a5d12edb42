// The authorizers of API gateways, and the client certificates of load balancers.
import type { GatewayPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { authenticationInputsOf, type AuthenticationSetting } from '../aws-parts/authentication-inputs.js';
import { givenOr, issuerOf } from './connections.js';
import { call, list, nested, ref, template, type Body, type Expression, type Item } from './syntax/hcl.js';
import { matches, type Input } from './input.js';
import type { Scope } from './scope.js';

const FILE = 'edge.tf';

function variable({ key }: Origin, name: AuthenticationSetting): Expression {
  return ref(`var.${key}_${name}`);
}

export function authenticationInputs(region: RegionPlan): Input[] {
  return authenticationInputsOf(region).map(({ origin, name, description, pattern, example }) => ({
    name: `${origin.key}_${name}`,
    description: `${origin.component}: ${description}`,
    type: 'string',
    example,
    condition: matches(pattern, variable(origin, name)),
    message: `It must have the form of "${example}".`,
  }));
}

export function printAuthorizer(scope: Scope, region: RegionPlan, { origin, authorization }: GatewayPlan): void {
  const { key } = origin;
  const print = (body: Body): void => {
    scope.resource(FILE, 'aws_apigatewayv2_authorizer', key, [['api_id', ref(`aws_apigatewayv2_api.${key}.id`)], ...body], region);
  };
  if (authorization?.by === 'tokens') {
    const { users } = authorization;
    const audience =
      users === null ? variable(origin, 'token_audience') : givenOr(region, users, 'client_id', `aws_cognito_user_pool_client.${users}.id`);
    print([
      ['name', 'tokens'],
      ['authorizer_type', 'JWT'],
      ['identity_sources', list(['$request.header.Authorization'])],
      nested('jwt_configuration', [
        ['audience', list([audience])],
        ['issuer', users === null ? variable(origin, 'token_issuer') : issuerOf(region, users)],
      ]),
    ]);
  }
  if (authorization?.by !== 'function') return;
  const arn = variable(origin, 'authorizer_arn');
  // Without identity sources, the function also decides on requests without a session, such as a login.
  print([
    ['name', 'sessions'],
    ['authorizer_type', 'REQUEST'],
    ['authorizer_uri', template(`arn:aws:apigateway:${region.code}:lambda:path/2015-03-31/functions/`, arn, '/invocations')],
    ['authorizer_payload_format_version', '2.0'],
    ['authorizer_result_ttl_in_seconds', 0],
    ['enable_simple_responses', true],
  ]);
  scope.resource(
    FILE,
    'aws_lambda_permission',
    key,
    [
      ['action', 'lambda:InvokeFunction'],
      ['function_name', arn],
      ['principal', 'apigateway.amazonaws.com'],
      ['source_arn', template(ref(`aws_apigatewayv2_api.${key}.execution_arn`), '/*')],
    ],
    region,
  );
}

const ROUTE_TYPES = { tokens: 'JWT', function: 'CUSTOM', iam: 'AWS_IAM' } as const;

/** The arguments that protect a route. */
export function routeAuthorization({ origin, authorization }: GatewayPlan): Body {
  if (authorization === null) return [['authorization_type', 'NONE']];
  const needsScope = authorization.by === 'tokens' && authorization.needsScope;
  return [
    ['authorization_type', ROUTE_TYPES[authorization.by]],
    ['authorizer_id', authorization.by === 'iam' ? undefined : ref(`aws_apigatewayv2_authorizer.${origin.key}.id`)],
    ['authorization_scopes', needsScope ? call('split', ' ', variable(origin, 'token_scopes')) : undefined],
  ];
}

export function mutualAuthentication({ origin, mutualTls }: BalancerPlan): Item | false {
  if (!mutualTls) return false;
  return nested('mutual_authentication', [
    ['mode', 'verify'],
    ['trust_store_arn', variable(origin, 'trust_store_arn')],
  ]);
}
