import type { ExternalCall } from '../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { externalCallsOf, withKeys } from '../../programs/application/external-services.js';
import { call, constant, GAP, path, type Statement } from './code.js';
import { sourceComment } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

/** The paths of the settings for an external service. */
export function externalSettings({ origin, secret }: ExternalCall): readonly [url: string, secret: string] {
  return [`externalUrls.${camel(origin.key)}`, `externalSecrets.${camel(secret)}`];
}

export function externalSecretName({ origin }: ExternalCall): string {
  return `${camel(origin.key)}ApiKey`;
}

/** Imports the secrets of the external services that a region calls. */
export function externalStatements(region: RegionPlan): Statement[] {
  return withKeys({ external: externalCallsOf(region) }).flatMap((service) => {
    const arn = path(`config.${externalSettings(service)[1]}`);
    const secret = call('secretsmanager.Secret.fromSecretCompleteArn', path('this'), `${pascal(service.origin.key)}.ApiKey`, arn);
    return [GAP, sourceComment(service.origin), constant(externalSecretName(service), secret)];
  });
}
