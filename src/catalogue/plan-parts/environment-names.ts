/** The part of resource names that keeps the environments of a design apart. */
import type { Architecture } from '../../model/index.js';
import { ENVIRONMENT_LENGTH, hash, slug } from './names.js';

/** The environment in the names of an export without one. No environment of a design gets this key. */
export const BASE_ENVIRONMENT = 'prod';

/** A valid key, in Terraform and in the CDK. */
export const ENVIRONMENT_KEY = new RegExp(`^[a-z][a-z0-9]{0,${ENVIRONMENT_LENGTH - 1}}$`);

/** Keys of common names that are too long or reserved. */
const ABBREVIATIONS: ReadonlyMap<string, string> = new Map([
  ['prod', 'prd'],
  ['production', 'prd'],
  ['development', 'dev'],
  ['integration', 'int'],
  ['acceptance', 'acc'],
  ['performance', 'perf'],
]);

/** The key of an environment: its name, or an abbreviation that no other environment of the design has, or its start with a hash. */
export function environmentKey(name: string, { environments = [] }: Pick<Architecture, 'environments'>): string {
  if (name !== BASE_ENVIRONMENT && ENVIRONMENT_KEY.test(name)) return name;
  const short = ABBREVIATIONS.get(name);
  const isTaken = environments.some((each) => each.name !== name && (ABBREVIATIONS.get(each.name) ?? each.name) === short);
  if (short !== undefined && !isTaken) return short;
  return slug(name).replaceAll('_', '').slice(0, 4) + hash(name).slice(-4);
}
