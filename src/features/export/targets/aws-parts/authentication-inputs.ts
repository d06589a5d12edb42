// The required inputs of Terraform and the CDK for authentication whose settings the design lacks.
import type { GatewayPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';

interface Setting {
  /** Its group in the context of the CDK. */
  readonly group: string;
  readonly description: string;
  readonly pattern: string;
  readonly example: (region: string) => string;
}

/** Each name is the end of a Terraform variable. */
export const AUTHENTICATION_SETTINGS = {
  token_issuer: {
    group: 'tokenIssuers',
    description: 'URL of the OIDC provider, as in the claim "iss" of its tokens.',
    pattern: '^https://\\S+$',
    example: () => 'https://login.example.com',
  },
  token_audience: {
    group: 'tokenAudiences',
    description: 'Value that the claim "aud" or "client_id" of a token must have.',
    pattern: '^\\S+$',
    example: () => 'replace-me',
  },
  token_scopes: {
    group: 'tokenScopes',
    description: 'Scopes, separated by spaces. A token needs one of them on each route.',
    pattern: '^\\S+( \\S+)*$',
    example: () => 'replace-me',
  },
  authorizer_arn: {
    group: 'authorizers',
    description: 'ARN of the Lambda authorizer. It gets each request in payload format 2.0, and returns "isAuthorized".',
    pattern: '^arn:aws:lambda:[a-z0-9-]+:\\d{12}:function:[\\w-]+$',
    example: (region) => `arn:aws:lambda:${region}:123456789012:function:authorizer`,
  },
  trust_store_arn: {
    group: 'trustStores',
    description: 'ARN of the trust store with the certificate authorities of the clients.',
    pattern: '^arn:aws:elasticloadbalancing:[a-z0-9-]+:\\d{12}:truststore/\\S+$',
    example: (region) => `arn:aws:elasticloadbalancing:${region}:123456789012:truststore/clients/0123456789abcdef`,
  },
} as const satisfies Record<string, Setting>;

export type AuthenticationSetting = keyof typeof AUTHENTICATION_SETTINGS;

export interface AuthenticationInput extends Omit<Setting, 'example'> {
  readonly origin: Origin;
  readonly name: AuthenticationSetting;
  readonly example: string;
}

export function authenticationInputsOf({ code, managed, balancers }: RegionPlan): AuthenticationInput[] {
  const input = (origin: Origin, name: AuthenticationSetting): AuthenticationInput => {
    const setting: Setting = AUTHENTICATION_SETTINGS[name];
    return { ...setting, origin, name, example: setting.example(code) };
  };
  return [
    ...managed.filter((each) => each.is === 'gateway').flatMap((each) => settingsOf(each).map((name) => input(each.origin, name))),
    ...balancers.filter(({ mutualTls }) => mutualTls).map(({ origin }) => input(origin, 'trust_store_arn')),
  ];
}

function settingsOf({ authorization }: GatewayPlan): AuthenticationSetting[] {
  if (authorization?.by === 'function') return ['authorizer_arn'];
  if (authorization?.by !== 'tokens') return [];
  const provider: AuthenticationSetting[] = authorization.users === null ? ['token_issuer', 'token_audience'] : [];
  return authorization.needsScope ? [...provider, 'token_scopes'] : provider;
}
