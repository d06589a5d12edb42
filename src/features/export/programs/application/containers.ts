// The contract in Compose and Kubernetes.
import { programOf, type DerivedVariable } from '../../../../catalogue/contracts/program.js';
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import { isKind } from '../../../../model/index.js';
import type { Link, LinkVariable, Part, Workload } from '../../../../catalogue/plan/types.js';
import { isApplication } from '../software.js';
import { endpointVariables, variableName, withoutClashes } from './contract.js';
import { aliasesOf } from './aliases.js';
import type { ProxyContext } from '../proxy-targets.js';
import { connectionWarnings } from './omitted-attributes.js';
import { derivedVariables, refuseFaults, type Site } from './references.js';

export type Host = Pick<Part, 'component' | 'name'>;

interface Values<T> {
  /** A text that the target must not expand. */
  text(value: string): T;
  /** A key in the user's file of secrets. */
  secret(key: string): T;
  /** The variables of its links. Its `env` and its `secrets` replace them. */
  readonly linked?: Readonly<Record<string, T | string>>;
}

/** Completes the variables that a target has generated for a program: with the common names for its callees, its `env` and its `secrets`. */
export function containerVariables<T>(
  { component, name }: Host,
  generated: Readonly<Record<string, T | string>>,
  callees: readonly Host[],
  values: Values<T>,
  note: (message: string) => void,
): Record<string, T | string> {
  const common = callees.flatMap((callee) => commonVariables(callee, generated));
  // Owners append their variables to the exported ones, where further lines would conflict.
  const keyed = { ...Object.fromEntries(common), ...generated };
  const all = withAliases(keyed, callees);
  const { env, secrets } = withoutClashes(programOf(component, note), Object.keys(all), note);
  return {
    ...values.linked,
    ...all,
    ...Object.fromEntries(env.map(([variable, value]) => [variable, values.text(value)])),
    // No generated key has two underscores in a row.
    ...Object.fromEntries(secrets.map((variable) => [variable, values.secret(variableName(name, '_') + variable)])),
  };
}

/** The variables for the references of a program that has `environment`. */
export function containerReferences(
  { plan: { architecture: design, parts }, note }: ProxyContext,
  workload: Workload,
  environment: object,
  { hasNoTls = false } = {},
): DerivedVariable[] {
  const { id, component, program } = workload;
  refuseFaults(component, design);
  const site: Site = {
    hasNoTls,
    applicationAt: (stream) => [kebab(slug(design.name)), workload.name, kebab(slug(stream.id))].join('.'),
    design,
    names: new Set(Object.keys(environment)),
    prefixesOf: (callee) => [parts.get(callee.id)?.name ?? ''],
  };
  const derived = derivedVariables(id, program, site);
  for (const warning of connectionWarnings(id, program, site)) note(id, warning, 'action');
  return derived;
}

/** The variables of the links of a program. `valueOf` gives those that depend on the target, or null for one that it lacks. */
export function linkVariables<T>(
  links: readonly Link[],
  valueOf: (variable: LinkVariable) => T | string | null,
): Record<string, T | string> {
  const all = links.flatMap(({ variables }) => variables);
  const entries = all.flatMap((variable) => {
    const value = variable.value ?? valueOf(variable);
    return value === null ? [] : [[variableName(variable.of.name, variable.end), value] as const];
  });
  return withAliases(
    Object.fromEntries(entries),
    all.map(({ of }) => of),
  );
}

function withAliases<T>(keyed: Readonly<Record<string, T | string>>, callees: readonly Host[]): Record<string, T | string> {
  const aliases = aliasesOf(
    Object.keys(keyed),
    callees.map(({ component, name }) => ({ id: component.id, prefix: name })),
  );
  return { ...Object.fromEntries([...aliases].map(([variable, alias]) => [alias, keyed[variable] ?? ''])), ...keyed };
}

function commonVariables<T>({ component, name }: Host, generated: Readonly<Record<string, T | string>>): [string, T | string][] {
  const valueOf = (end: string): T | string | undefined => generated[variableName(name, end)];
  const address = valueOf('ADDRESS') ?? valueOf('CONSUMER_ADDRESS');
  const speaksHttp = isApplication(component) || isKind(component, 'load_balancer') || isKind(component, 'api_gateway');
  return endpointVariables(name, {
    address,
    ...(isKind(component, 'sql_database') && { readAddress: address }),
    ...(speaksHttp && typeof address === 'string' && { url: `http://${address}` }),
    needsTls: valueOf('CA_CERTIFICATE') !== undefined,
  });
}

/** Compose expands `$NAME`, and Kubernetes `$(NAME)` in arguments. Both read `$$` as one dollar sign. */
export function unexpanded(text: string): string {
  return text.replaceAll('$', () => '$$');
}
