// The variables for domains, certificates and authentication.
import { isReserved } from '../../../../../catalogue/aws-plan/reserved-domains.js';
import { needsDomainInput } from '../../../../../catalogue/aws-plan/sign-in.js';
import type { CdnPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { BalancerPlan, DomainPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { authenticationInputsOf, type AuthenticationSetting } from '../../aws-parts/authentication-inputs.js';
import { binary, call, ref, type Expression } from '../syntax/hcl.js';
import { matches, type Input, type Validation } from './input.js';

const DOMAIN = '^([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?$';

/** The validation of a variable with a domain name. */
function domainValidation(variable: string): Validation {
  return {
    condition: call('can', call('regex', DOMAIN, ref(`var.${variable}`))),
    message: 'Write the domain name in lower case, without a dot at the end.',
  };
}

export function domainInputs({ origin, name }: DomainPlan): Input[] {
  const zone = ref(`var.${origin.key}_zone_id`);
  const isExample = name !== null && isReserved(name);
  return [
    {
      name: `${origin.key}_domain`,
      description: `Domain name of ${origin.component}.${isExample ? ' The name in the design is reserved for examples, so set your own.' : ''}`,
      type: 'string',
      ...(name === null || isExample ? { example: name ?? 'example.com' } : { default: name }),
      ...domainValidation(`${origin.key}_domain`),
    },
    {
      name: `${origin.key}_zone_id`,
      description: `ID of an existing Route 53 hosted zone for the domain of ${origin.component}. With null, a hosted zone is created.`,
      type: 'string',
      default: null,
      condition: binary(binary(zone, '==', null), '||', matches('^Z[A-Z0-9]+$', zone)),
      message: 'The ID of a hosted zone starts with Z.',
    },
  ];
}

/** The certificates of load balancers without a domain, and the names under which a CDN calls them. */
export function originInputs({ balancers, managed, code }: RegionPlan): Input[] {
  const certificates = balancers.flatMap(({ origin, certificate }): Input | [] => {
    const name = `${origin.key}_certificate_arn`;
    if (certificate?.from !== 'given') return [];
    return {
      name,
      description: `ARN of the ACM certificate of ${origin.component} in ${code}. The design has no domain for it, so no certificate is created.`,
      type: 'string',
      example: `arn:aws:acm:${code}:123456789012:certificate/00000000-0000-0000-0000-000000000000`,
      condition: call('startswith', ref(`var.${name}`), `arn:aws:acm:${code}:`),
      message: `Use the ARN of an ACM certificate in ${code}.`,
    };
  });
  return [...certificates, ...managed.filter((plan) => plan.is === 'cdn').flatMap(originNameInputs)];
}

function originNameInputs({ origin, origins }: CdnPlan): Input[] {
  return origins.flatMap((each): Input | [] => {
    const name = `${each.key}_name`;
    if (each.name?.from !== 'given') return [];
    return {
      name,
      description: `Domain name under which ${origin.component} calls the load balancer ${each.to}. It must resolve to that load balancer and be on its certificate.`,
      type: 'string',
      example: `${kebab(each.to)}.example.com`,
      ...domainValidation(name),
    };
  });
}

/** The settings of an OIDC provider: argument, description and example. */
export const OIDC = [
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

export function authenticationSetting({ key }: Origin, name: AuthenticationSetting): Expression {
  return ref(`var.${key}_${name}`);
}

export function authenticationInputs(region: RegionPlan): Input[] {
  return authenticationInputsOf(region).map(({ origin, name, description, pattern, example }) => ({
    name: `${origin.key}_${name}`,
    description: `${origin.component}: ${description}`,
    type: 'string',
    example,
    condition: matches(pattern, authenticationSetting(origin, name)),
    message: `It must have the form of "${example}".`,
  }));
}
