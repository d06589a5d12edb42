// The inputs that Terraform and the CDK need for the external services of a plan.
import type { ExternalCall } from '../../../../catalogue/aws-resources/plan-parts.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { EXTERNAL_VARIABLES } from '../../../../catalogue/kinds/external/external_service/address.js';
import { table } from '../../output/markdown.js';

/** The beginning of a URL with a scheme, and the complete ARN of a secret after its region, as regular expressions. */
export const URL_PATTERN = '^[a-zA-Z][a-zA-Z0-9+]*://\\S+$';
export const SECRET_PATTERN = '\\d{12}:secret:.+-[A-Za-z0-9]{6}$';

export const EXAMPLE_URL = 'https://api.example.com';

export function exampleSecret(code: string): string {
  return `arn:aws:secretsmanager:${code}:123456789012:secret:api-key-AbCdEf`;
}

/** The external services that a region calls. */
export function externalCallsOf({ services, managed }: RegionPlan): ExternalCall[] {
  const calls = [...services, ...managed.filter((each) => each.is === 'function')].flatMap(({ external = [] }) => external);
  return [...new Map(calls.map((call) => [call.secret, call])).values()];
}

interface Caller {
  readonly external?: readonly ExternalCall[];
}

export function withUrls({ external = [] }: Caller): ExternalCall[] {
  return external.filter(({ lacksUrl }) => !lacksUrl);
}

export function withKeys({ external = [] }: Caller): ExternalCall[] {
  return external.filter(({ lacksKey }) => !lacksKey);
}

/** The permissions of a caller on APIs of AWS that the design states as external services. */
export function apiGrantsOf({ external = [] }: Caller): NonNullable<ExternalCall['grant']>[] {
  return external.flatMap(({ grant }) => grant ?? []);
}

/** Each external service with an address, once. All regions use the same address. */
export function externalServicesOf({ regions }: Plan): ExternalCall[] {
  return [...new Map(withUrls({ external: regions.flatMap(externalCallsOf) }).map((call) => [call.origin.key, call])).values()];
}

/** The secret of each external service in each region that calls it. */
export function externalSecretsOf({ regions }: Plan): (ExternalCall & { readonly code: string })[] {
  return regions.flatMap((region) => withKeys({ external: externalCallsOf(region) }).map((call) => ({ ...call, code: region.code })));
}

export function externalVariable({ origin }: ExternalCall, what: keyof typeof EXTERNAL_VARIABLES): string {
  return `${origin.variablePrefix.toUpperCase()}_${EXTERNAL_VARIABLES[what]}`;
}

/** The section of the README. `inputs` has the names of the settings for the address and for the ARN of the secret. */
export function externalSection(plan: Plan, inputs: (call: ExternalCall) => readonly [url: string, secret: string]): string[] {
  const rows = plan.regions.flatMap((region) =>
    externalCallsOf(region).flatMap((call) => {
      const quoted = ([url, secret]: readonly [string, string]): string[] => [
        call.lacksUrl ? '' : `\`${url}\``,
        call.lacksKey ? '' : `\`${secret}\``,
      ];
      const variables = quoted([externalVariable(call, 'url'), externalVariable(call, 'secret')]).filter(Boolean);
      return variables.length > 0 ? [[`\`${call.origin.component}\``, region.code, ...quoted(inputs(call)), variables.join(', ')]] : [];
    }),
  );
  if (rows.length === 0) return [];
  return [
    [
      '## External services',
      'Store the API key of each service in Secrets Manager, with the default KMS key, and set the ARN of that secret. A function gets the ARN as `…_API_KEY_ARN`, and reads the key itself.',
      table(['Service', 'Region', 'Setting for its address', 'Setting for the ARN', 'Variables of its callers'], rows),
      ...(plan.regions.some(({ vpc }) => vpc !== 'none')
        ? [
            'Callers in a VPC reach the port of its `url` in the design, or else 443, through the routes of their private subnets. Tasks read a new key when they restart.',
          ]
        : []),
    ].join('\n\n'),
  ];
}
