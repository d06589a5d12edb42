// The variables of a program on AWS that Secrets Manager holds.
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { DerivedVariable } from '../../../../catalogue/contracts/program.js';
import { secretsOf } from '../../targets/terraform/links.js';
import type { ProgramPlan } from './aws-endpoints.js';
import { LOGIN_VARIABLES } from './contract.js';

export interface SecretSource {
  /** The variable with the whole secret. */
  readonly secret: string;
  /** A JSON key. Empty for the whole secret. */
  readonly field: string;
}

/** The source of each secret variable, by its name. */
export function secretSources(plan: Plan, region: RegionPlan, caller: ProgramPlan): Map<string, SecretSource> {
  const generated = secretsOf({ plan }, region, caller).map(({ name }) => name);
  const sources = new Map([...generated, ...caller.program.secrets].map((secret) => [secret, { secret, field: '' }]));
  for (const name of generated)
    for (const { secret, login, field } of LOGIN_VARIABLES)
      if (name.endsWith(secret)) sources.set(name.slice(0, -secret.length) + login, { secret: name, field });
  return sources;
}

export function hasSecret({ terms }: DerivedVariable, sources: ReadonlyMap<string, SecretSource>): boolean {
  return terms.some((term) => typeof term !== 'string' && sources.has(term.variable));
}
