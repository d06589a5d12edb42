import type { ExternalCall } from '../../../../catalogue/aws-resources/plan-parts.js';
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import {
  EXAMPLE_URL,
  exampleSecret,
  externalSecretsOf,
  externalServicesOf,
  SECRET_PATTERN,
  URL_PATTERN,
} from '../aws-parts/external-services.js';
import { call, ref } from './syntax/hcl.js';
import type { Input } from './input.js';

/** The names of the variables for an external service. */
export function externalInputNames({ origin, secret }: ExternalCall): readonly [url: string, secret: string] {
  return [`${origin.key}_url`, `${secret}_secret_arn`];
}

export function externalInputs(plan: Plan): Input[] {
  const urls = externalServicesOf(plan).map((service): Input => {
    const [name] = externalInputNames(service);
    return {
      name,
      description: `Base URL of the external service ${service.origin.component}.`,
      type: 'string',
      ...(service.url === null ? { example: EXAMPLE_URL } : { default: service.url }),
      condition: call('can', call('regex', URL_PATTERN, ref(`var.${name}`))),
      message: `Use a URL such as ${EXAMPLE_URL}.`,
    };
  });
  const secrets = externalSecretsOf(plan).map((service): Input => {
    const [, name] = externalInputNames(service);
    return {
      name,
      description: `ARN of the secret with the API key of ${service.origin.component}, in Secrets Manager in ${service.code}.`,
      type: 'string',
      example: exampleSecret(service.code),
      condition: call('can', call('regex', `^arn:aws:secretsmanager:${service.code}:${SECRET_PATTERN}`, ref(`var.${name}`))),
      message: `Use the complete ARN of a secret in ${service.code}.`,
    };
  });
  return [...urls, ...secrets];
}
