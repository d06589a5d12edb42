// The authorizers of API gateways, and the client certificates of load balancers.
import type { GatewayPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan, Origin, Plan } from '../../../../catalogue/aws-resources/plan.js';
import { AUTHENTICATION_SETTINGS, authenticationInputsOf, type AuthenticationSetting } from '../aws-parts/authentication-inputs.js';
import { call, method, object, path, type Code } from './code.js';
import { userPoolOf } from './connections.js';
import { camel, pascal } from '../../output/javascript.js';

function setting({ key }: Origin, name: AuthenticationSetting): Code {
  return path(`config.${AUTHENTICATION_SETTINGS[name].group}.${camel(key)}`);
}

/** The lines of the README on the required settings. */
export function authenticationSteps({ regions }: Plan): string[] {
  const inputs = regions.flatMap(authenticationInputsOf);
  return inputs.map(({ group, origin, description }) => `- Set \`${group}.${camel(origin.key)}\`: ${description}`);
}

/** The props that protect the routes of a `Gateway`. */
export function authorizerProps(plan: Plan, { origin, authorization }: GatewayPlan): (readonly [string, Code | true | undefined])[] {
  if (authorization === null) return [];
  if (authorization.by === 'iam') return [['signed', true]];
  if (authorization.by === 'function') return [['authorizerArn', setting(origin, 'authorizer_arn')]];
  const provider = object([
    ['issuer', setting(origin, 'token_issuer')],
    ['clientId', setting(origin, 'token_audience')],
  ]);
  return [
    ['users', authorization.users === null ? provider : userPoolOf(plan, authorization.users)],
    ['scopes', authorization.needsScope ? method(setting(origin, 'token_scopes'), 'split', ' ') : undefined],
  ];
}

export function mutualAuthentication({ origin, mutualTls }: BalancerPlan): Code | undefined {
  if (!mutualTls) return undefined;
  const arn = setting(origin, 'trust_store_arn');
  return object([
    ['mutualAuthenticationMode', path('elbv2.MutualAuthenticationMode.VERIFY')],
    ['trustStore', call('elbv2.TrustStore.fromTrustStoreArn', path('this'), `${pascal(origin.key)}.TrustStore`, arn)],
  ]);
}
