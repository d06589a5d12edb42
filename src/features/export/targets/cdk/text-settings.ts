// The groups of required texts in the context that only some designs have.
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import { ARCHIVE_PATTERN, archiveOf, exampleArchive } from '../../programs/application/archives.js';
import { programsOf } from '../../programs/application/aws-endpoints.js';
import { authenticationInputsOf } from '../aws-parts/authentication-inputs.js';
import {
  EXAMPLE_URL,
  exampleSecret,
  externalSecretsOf,
  externalServicesOf,
  SECRET_PATTERN,
  URL_PATTERN,
} from '../../programs/application/external-services.js';
import { camel } from '../../output/javascript.js';

export interface TextSetting {
  readonly group: string;
  readonly key: string;
  /** The same within a group. */
  readonly pattern: string;
  /** The value in the design. */
  readonly value?: string | null;
  readonly example: string;
}

export function textSettingsOf(plan: Plan): ReadonlyMap<string, readonly TextSetting[]> {
  const all: TextSetting[] = [
    ...plan.regions
      .flatMap(programsOf)
      .filter(archiveOf)
      .map((program) => ({
        group: 'archives',
        key: camel(program.origin.key),
        pattern: ARCHIVE_PATTERN,
        example: exampleArchive(program),
      })),
    ...externalServicesOf(plan).map(({ origin, url }) => ({
      group: 'externalUrls',
      key: camel(origin.key),
      pattern: URL_PATTERN,
      value: url,
      example: EXAMPLE_URL,
    })),
    ...externalSecretsOf(plan).map(({ secret, code }) => ({
      group: 'externalSecrets',
      key: camel(secret),
      pattern: `^arn:aws:secretsmanager:[a-z0-9-]+:${SECRET_PATTERN}`,
      example: exampleSecret(code),
    })),
    ...plan.regions.flatMap(authenticationInputsOf).map((input) => ({ ...input, key: camel(input.origin.key) })),
  ];
  return Map.groupBy(all, ({ group }) => group);
}

/** The entries of each group. Values that the design does not have are empty, or examples. */
export function textContext(plan: Plan, missing: 'empty' | 'examples'): Record<string, (readonly [key: string, value: string])[]> {
  const entry = ({ key, value, example }: TextSetting): readonly [string, string] => [key, value ?? (missing === 'empty' ? '' : example)];
  return Object.fromEntries([...textSettingsOf(plan)].map(([group, settings]) => [group, settings.map(entry)]));
}
