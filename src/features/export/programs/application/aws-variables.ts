// The variables that Terraform and the CDK give a service or a function.
import { streamReadersOf } from '../../../../catalogue/aws-plan/stream-leases.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { Origin } from '../../../../catalogue/aws-resources/plan-parts.js';
import type { ConnectedPlan, DatabasePlan, Dependency, Plan, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import type { VariableTerm } from '../../../../catalogue/contracts/program.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { callerAliases, commonVariables, isFunction, type ProgramPlan } from './aws-endpoints.js';
import { isSecretField, listLoginFields, listSecrets, secretSources, type Secret } from './aws-secrets.js';
import { join, linksOf, listDatabases, partsOf, type Caller, type Deferred, type Value } from './aws-values.js';
import { connectedCallees, filled, wayTo } from './connection-fields.js';
import { variableName } from './contract.js';
import { externalVariable, withUrls } from './external-services.js';
import { joined, pieceOf } from './references.js';

export interface Variable {
  readonly name: string;
  readonly value: Value;
}

interface Generated {
  readonly variables: Variable[];
  readonly secrets: Secret[];
}

/** The variables that the export sets. A container gets the values of the secrets, and a function their ARNs. */
export function generatedVariables(plan: Plan, region: RegionPlan, caller: ProgramPlan): Generated & { aliases: Map<string, string> } {
  const { variables, secrets } = keyedVariables(plan, region, caller);
  const aliases = callerAliases(
    region,
    caller,
    [...variables, ...secrets].map(({ name }) => name),
  );
  const withAliases = <T extends { readonly name: string }>(all: readonly T[]): T[] => [
    ...all.flatMap((each) => (aliases.has(each.name) ? { ...each, name: aliases.get(each.name) } : [])),
    ...all,
  ];
  const derived = deriveVariables(plan, region, caller, variables);
  const isGiven = ({ name }: { readonly name: string }): boolean => !caller.program.omitted?.includes(name);
  return {
    variables: [...withAliases(variables).filter(isGiven), ...derived.variables],
    secrets: [...withAliases(secrets).filter(isGiven), ...derived.secrets],
    aliases,
  };
}

export function takenNames(plan: Plan, region: RegionPlan, caller: ProgramPlan): string[] {
  const { variables, secrets } = generatedVariables(plan, region, caller);
  return [...variables, ...secrets].map(({ name }) => name);
}

function keyedVariables(plan: Plan, region: RegionPlan, caller: ProgramPlan): Generated {
  const own = [...(isFunction(caller) ? [] : serviceVariables(region, caller)), ...listAddresses(region, caller)];
  const variables = new Map(own.map(({ name, value }) => [name, value]));
  const common = commonVariables<Deferred>(withConnected(region), caller, {
    variables,
    link: ({ origin }, end) => variables.get(variableName(origin.variablePrefix, end)) ?? '',
    join,
    appendToEach: (hosts, text) => ({ is: 'each host', hosts, text }),
    hostOf: (url) => ({ is: 'host of', url }),
  });
  const secrets = listSecrets(plan, region, caller);
  return {
    variables: [...common.map(([name, value]) => ({ name, value })), ...own],
    secrets: isFunction(caller)
      ? secrets.map(({ name, arn }) => ({ name: `${name}_ARN`, arn }))
      : [...secrets.flatMap(listLoginFields), ...secrets],
  };
}

function serviceVariables(region: RegionPlan, service: ServicePlan): Variable[] {
  const applications = streamReadersOf(region, service).map(({ stream, nameEnd }) =>
    variableOf(stream, 'application', join({ is: 'prefix' }, nameEnd)),
  );
  return [{ name: 'PORT', value: String(service.port) }, ...applications];
}

function variableOf({ origin }: { readonly origin: Origin }, end: string, value: Value): Variable {
  return { name: variableName(origin.variablePrefix, end), value };
}

/** The addresses of the callees of a component. */
export function listAddresses(region: RegionPlan, caller: Caller): Variable[] {
  const used = caller.uses.flatMap(({ key }) => region.managed.find(({ origin }) => origin.key === key) ?? []);
  return [
    ...connectedCallees(region, caller).flatMap(connectedAddresses),
    ...caller.calls.flatMap((dependency) => calledAddresses(region, dependency)),
    ...used.flatMap((plan) => linksOf(plan).map(([end, value]) => variableOf(plan, end, value))),
    ...withUrls(caller).map((service): Variable => ({ name: externalVariable(service, 'url'), value: { is: 'external url', service } })),
  ];
}

function connectedAddresses(callee: ConnectedPlan): Variable[] {
  return wayTo(callee).variables.map(([end, text]) => {
    const [first = '', ...rest] = filled(text, (field): Deferred => ({ is: 'connection', key: callee.origin.key, field }));
    return variableOf(callee, end, rest.length === 0 ? first : join(first, ...rest));
  });
}

function calledAddresses(region: RegionPlan, { on, key }: Dependency): Variable[] {
  const among = <T extends { readonly origin: Origin }>(all: readonly T[]): T[] =>
    all.filter(({ origin }) => origin.key === key).slice(0, 1);
  switch (on) {
    case 'service':
      return among(region.services).map((plan) => variableOf(plan, 'url', `http://${kebab(key)}:${plan.port}`));
    case 'balancer':
      return among(region.balancers).map((plan) => variableOf(plan, 'address', join({ is: 'balancer', plan }, `:${plan.listener.port}`)));
    case 'cache':
      return among(region.caches).map((plan) => variableOf(plan, 'address', join({ is: 'cache', plan }, `:${plan.port}`)));
    case 'database':
      return among(listDatabases(region)).flatMap(databaseAddresses);
  }
}

function databaseAddresses(database: DatabasePlan): Variable[] {
  const source = database.forwards ? database.follows?.key : undefined;
  const primaries: Value = { is: 'primaries', database };
  return [
    variableOf(database, 'hosts', source === undefined ? primaries : { is: 'forwarded', database, source }),
    ...(source === undefined ? [] : [variableOf(database, 'reader_hosts', primaries)]),
    ...(database.replicas > 0 ? [variableOf(database, 'reader_hosts', { is: 'replicas', database })] : []),
    variableOf(database, 'port', String(database.port)),
    ...(database.databaseName === null ? [] : [variableOf(database, 'database', database.databaseName)]),
  ];
}

/** The variables for the references in `env`. ECS cannot join a secret with a text, so such a value is a secret of its own. */
function deriveVariables(plan: Plan, region: RegionPlan, caller: ProgramPlan, generated: readonly Variable[]): Generated {
  const derived: Generated = { variables: [], secrets: [] };
  if (!caller.program.derived) return derived;
  const sources = secretSources(plan, region, caller);
  const valueOf = (term: VariableTerm): Value => {
    if (typeof term === 'string') return term;
    const value = sources.get(term.variable) ?? generated.find(({ name }) => name === term.variable)?.value;
    if (value === undefined) throw new Error(`${caller.origin.key} has no variable ${term.variable}`);
    if (!term.piece || sources.has(term.variable)) return value;
    return (typeof value === 'string' ? pieceOf(value, term.piece) : undefined) ?? { is: 'piece', address: value, piece: term.piece };
  };
  for (const { name, terms, isComposed } of caller.program.derived) {
    const parts = joined<Deferred>(terms.map(valueOf).flatMap(partsOf));
    const secret = parts.find(isSecretField);
    if (secret) derived.secrets.push({ name, arn: isComposed ? { is: 'composed', name, parts } : secret });
    else derived.variables.push({ name, value: parts.length > 1 ? join(...parts) : (parts[0] ?? '') });
  }
  return derived;
}
