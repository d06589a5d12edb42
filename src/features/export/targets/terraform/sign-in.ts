import type { BalancerPlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { needsDomainInput, signInDomains } from '../../../../catalogue/aws-plan/sign-in.js';
import { domainValidation } from './domain.js';
import { list, nested, ref, template, type Item } from './syntax/hcl.js';
import type { Input } from './input.js';
import type { Scope } from './scope.js';

/** The settings of an OIDC provider: argument, description and example. */
const OIDC = [
  ['issuer', 'Issuer', 'https://login.example.com'],
  ['authorization_endpoint', 'Authorization endpoint', 'https://login.example.com/authorize'],
  ['token_endpoint', 'Token endpoint', 'https://login.example.com/token'],
  ['user_info_endpoint', 'User info endpoint', 'https://login.example.com/userinfo'],
  ['client_id', 'Client ID', 'replace-me'],
  ['client_secret', 'Client secret', 'replace-me'],
] as const;

/** The variables for the name and the authentication of a load balancer. */
export function signInInputs(balancer: BalancerPlan): Input[] {
  const { key, component } = balancer.origin;
  const domain = needsDomainInput(balancer) ? [domainInput(balancer)] : [];
  if (balancer.signIn?.users !== null) return domain;
  const provider = OIDC.map(([name, what, example]): Input => ({
    name: `${key}_oidc_${name}`,
    description: `${what} for the OIDC authentication of ${component}.`,
    type: 'string',
    example,
    ...(name === 'client_secret' && { sensitive: true }),
  }));
  return [...domain, ...provider];
}

function domainInput({ origin: { key, component }, signIn }: BalancerPlan): Input {
  const input = { name: `${key}_domain`, type: 'string' } as const;
  if (typeof signIn?.users === 'string')
    return { ...input, description: `Domain name of ${component}. Users return to it after they sign in.`, example: 'app.example.com' };
  return {
    ...input,
    description: `Domain name under which programs call ${component}. It must resolve to that load balancer and be on its certificate.`,
    example: `${kebab(key)}.example.com`,
    ...domainValidation(input.name),
  };
}

/** The app client of a load balancer. It needs a secret and the authorization code flow. */
export function printSignInClient(scope: Scope, region: RegionPlan, balancer: BalancerPlan): void {
  const { origin, signIn } = balancer;
  if (!signIn?.users) return;
  scope.resource(
    'edge.tf',
    'aws_cognito_user_pool_client',
    origin.key,
    [
      ['name', scope.named(origin.key, 128)],
      ['user_pool_id', ref(`aws_cognito_user_pool.${signIn.users}.id`)],
      ['generate_secret', true],
      ['allowed_oauth_flows_user_pool_client', true],
      ['allowed_oauth_flows', list(['code'])],
      ['allowed_oauth_scopes', list(['openid'])],
      ['callback_urls', list(signInDomains(balancer).map((key) => template('https://', ref(`var.${key}_domain`), '/oauth2/idpresponse')))],
      ['supported_identity_providers', list(['COGNITO'])],
      ['prevent_user_existence_errors', 'ENABLED'],
    ],
    region,
  );
}

/** The action that authenticates a request before it is forwarded. Each rule of a listener needs its own. */
export function signInAction(name: 'default_action' | 'action', { origin: { key }, signIn }: BalancerPlan): Item | false {
  if (!signIn) return false;
  if (signIn.users === null)
    return nested(name, [
      ['type', 'authenticate-oidc'],
      ['order', 1],
      nested(
        'authenticate_oidc',
        OIDC.map(([each]) => [each, ref(`var.${key}_oidc_${each}`)]),
      ),
    ]);
  return nested(name, [
    ['type', 'authenticate-cognito'],
    ['order', 1],
    nested('authenticate_cognito', [
      ['user_pool_arn', ref(`aws_cognito_user_pool.${signIn.users}.arn`)],
      ['user_pool_client_id', ref(`aws_cognito_user_pool_client.${key}.id`)],
      ['user_pool_domain', ref(`aws_cognito_user_pool_domain.${signIn.users}.domain`)],
    ]),
  ]);
}
