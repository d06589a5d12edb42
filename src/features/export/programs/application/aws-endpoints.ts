// The common names of addresses on AWS. Their values come from the variables that each service of AWS has under names of its own.
import type { FunctionPlan, ManagedPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { DatabasePlan, Origin, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { endpointVariables, variableName, type Endpoint } from './contract.js';
import { telemetryVariables } from './sidecars.js';
import { resourcesOf } from '../../../../catalogue/aws-resources/connected.js';
import { describedAs } from '../../../../catalogue/aws-resources/plan-parts.js';
import { aliasesOf } from './aliases.js';

export type ProgramPlan = ServicePlan | FunctionPlan;

export function programsOf({ services, managed }: RegionPlan): ProgramPlan[] {
  return [...services, ...managed.filter((each) => each.is === 'function')];
}

export function isFunction(plan: ProgramPlan): plan is FunctionPlan {
  return 'is' in plan;
}

/** The expressions of Terraform or of the CDK. */
export interface Expressions<T> {
  /** The variables that the caller has. */
  readonly variables: ReadonlyMap<string, T | string>;
  /** The variable of a managed service, by the end of its name. */
  link(plan: ManagedPlan, end: string): T | string;
  join(...parts: readonly (T | string)[]): T;
  /** Appends a text to each host of a list with commas. */
  appendToEach(hosts: T | string, text: string): T;
  /** The host of a URL with HTTPS and without a path. */
  hostOf(url: T | string): T;
}

/** The first label of the regional endpoint of a service (docs.aws.amazon.com/general/latest/gr/rande.html). */
const APIS: Partial<Record<ManagedPlan['is'], string>> = {
  bucket: 's3',
  keyspace: 'cassandra',
  queue: 'sqs',
  stream: 'kinesis',
  table: 'dynamodb',
  topic: 'sns',
  users: 'cognito-idp',
};

const HTTPS = 443;

/** The common variables that a caller does not have yet. */
export function commonVariables<T>(region: RegionPlan, caller: ProgramPlan, of: Expressions<T>): [string, T | string][] {
  if (isFunction(caller) && caller.lacksCommonNames) return [];
  const keys = new Set([...caller.calls, ...caller.uses].map(({ key }) => key));
  const each = <P extends { readonly origin: Origin }>(
    all: readonly P[],
    endpoint: (plan: P) => Endpoint<T | string>,
  ): [string, T | string][] =>
    all.flatMap((plan) => (keys.has(plan.origin.key) ? endpointVariables(plan.origin.variablePrefix, endpoint(plan)) : []));
  return [
    ...new Map<string, T | string>([
      ...(isFunction(caller) ? [] : telemetryVariables(caller)),
      ...each([...region.databases, ...region.distant.map(({ database }) => database)], (database) => databaseEndpoint(database, of)),
      ...each(region.services, ({ origin, port }) => ({ address: `${kebab(origin.key)}:${port}` })),
      ...each(region.balancers, ({ origin, listener }) => {
        const needsTls = listener.port === HTTPS;
        const address = of.variables.get(variableName(origin.variablePrefix, 'address')) ?? '';
        return { url: of.join(needsTls ? 'https://' : 'http://', address), needsTls };
      }),
      ...each(region.caches, () => ({ needsTls: true })),
      ...each(region.managed, (plan) => managedEndpoint(region, plan, of)),
    ]),
  ].filter(([name]) => !of.variables.has(name));
}

/** The aliases of these variables of a caller. */
export function callerAliases(region: RegionPlan, caller: ProgramPlan, names: readonly string[]): Map<string, string> {
  if (isFunction(caller) && caller.lacksCommonNames) return new Map();
  const keys = new Set([...caller.calls, ...caller.uses].map(({ key }) => key));
  const built = [...resourcesOf(region).map(({ plan }) => plan), ...region.distant.map(({ database }) => database)];
  const callees = [
    ...built.filter(({ origin }) => keys.has(origin.key)),
    ...(region.connected ?? []).filter(({ callers }) => callers.includes(caller.origin.key)),
    ...(caller.external ?? []),
  ];
  // A renamed callee keeps its variables. A replica or a copy has the ID of its original before the `@`.
  return aliasesOf(
    names,
    callees.map(({ origin }) => ({ id: describedAs(origin).replace(/@.*/, ''), prefix: origin.variablePrefix })),
  );
}

function databaseEndpoint<T>({ origin, port, shards, replicas, forwards }: DatabasePlan, of: Expressions<T>): Endpoint<T> {
  const addresses = (end: string, isOneHost: boolean): T | undefined => {
    const hosts = of.variables.get(variableName(origin.variablePrefix, end));
    if (hosts === undefined) return undefined;
    return isOneHost && !forwards ? of.join(hosts, `:${port}`) : of.appendToEach(hosts, `:${port}`);
  };
  const address = addresses('hosts', shards.length === 1);
  return { address, readAddress: addresses('reader_hosts', shards.length * replicas === 1) ?? address, needsTls: true };
}

/** Null for a service with its own address. */
export function regionalHost({ code }: RegionPlan, { is }: ManagedPlan): string | null {
  return APIS[is] === undefined ? null : `${APIS[is]}.${code}.amazonaws.com`;
}

function managedEndpoint<T>(region: RegionPlan, plan: ManagedPlan, of: Expressions<T>): Endpoint<T | string> {
  const port = `:${plan.port ?? HTTPS}`;
  const host = regionalHost(region, plan);
  if (host !== null) return { address: host + port, needsTls: true };
  if (plan.is === 'documents' || plan.is === 'graph') return { address: of.join(of.link(plan, 'HOST'), port), needsTls: true };
  if (plan.is === 'search') return { address: of.join(of.hostOf(of.link(plan, 'ENDPOINT')), port), needsTls: true };
  if (plan.is === 'gateway') return { address: of.join(of.hostOf(of.link(plan, 'URL')), port), needsTls: true };
  return { needsTls: plan.is === 'kafka' };
}
