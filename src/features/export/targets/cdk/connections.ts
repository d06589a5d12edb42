// The inputs for the components that the stacks only connect to. Only the stack `app` reads them, so networks and data depend on no other system.
import { connectedAt, crossesBorder, keysIn } from '../../../../catalogue/aws-resources/connected.js';
import { programsOf } from '../../programs/application/aws-endpoints.js';
import { descriptionText } from '../../../../catalogue/aws-resources/texts.js';
import type { ConnectedPlan, Dependency, Origin, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { variableName } from '../../programs/application/contract.js';
import { connectionsOf, leftOutCalls } from '../aws-parts/connections/inputs.js';
import {
  connectedCallees,
  getsSecretOf,
  filled,
  GROUP,
  KEY,
  secretField,
  targetField,
  targetsOf,
  wayTo,
  keyUse,
} from '../../programs/application/connection-fields.js';
import type { ExportFile } from '../../output/files.js';
import { call, constant, create, GAP, method, object, path, perform, sum, type Code, type Given, type Statement } from './code.js';
import { printCode } from './print.js';
import { sourceComment } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

interface Caller {
  readonly origin?: Origin;
  readonly calls?: readonly Dependency[];
}

/** The input for a component, or one of its fields. */
export function given(key: string, field?: string): Code {
  return path(`connections.${camel(key)}${field === undefined ? '' : `.${camel(field)}`}`);
}

export function connectedName({ key }: Origin): string {
  return `${camel(key)}Connected`;
}

/** The user pool whose tokens a gateway accepts. */
export function userPoolOf({ regions }: Plan, key: string): Code {
  const region = regions.find((each) => connectedAt(each, key));
  if (!region) return path(`props.data.managed.${camel(key)}`);
  return object([
    ['issuer', sum(`https://cognito-idp.${region.code}.amazonaws.com/`, given(key, 'user_pool_id'))],
    ['clientId', given(key, 'client_id')],
  ]);
}

export function hasConnections(region: RegionPlan): boolean {
  return connectionsOf({ regions: [region] }).length > 0;
}

/** The context `connections`, with empty values or with examples for the required ones. Null without inputs. */
export function connectionsContext(
  plan: Plan,
  missing: 'empty' | 'examples',
): { connections: Record<string, Record<string, string>> } | null {
  const entries = connectionsOf(plan).map(({ key, fields }) => {
    const values = fields.map(({ name, example, isOptional }) => [camel(name), missing === 'empty' || isOptional ? '' : example] as const);
    return [camel(key), Object.fromEntries(values)] as const;
  });
  return entries.length > 0 ? { connections: Object.fromEntries(entries) } : null;
}

export function connectionsFiles(plan: Plan): ExportFile[] {
  const inputs = connectionsOf(plan);
  if (inputs.length === 0) return [];
  const patterns = object(inputs.map(({ key, fields }) => [camel(key), object(fields.map(({ name, pattern }) => [camel(name), pattern]))]));
  const text = `import type { Given } from './constructs/connected';

/** The components that the stacks only connect to, with a regular expression for each of their values. */
export const CONNECTIONS = ${printCode(patterns, 0, 'export const CONNECTIONS = '.length, 1)};

export type Connections = Given<typeof CONNECTIONS>;
`;
  return [{ path: 'lib/connections.ts', text }];
}

/** The modules of the names that the statements of this file use. */
export function connectionModules(lib: string): [string, string][] {
  const names = ['Connected', 'allowBetween', 'allowToAddress', 'joinTargetGroup', 'offer', 'readConnections'];
  return [
    ['CONNECTIONS', `${lib}connections`],
    ['Connections', `${lib}connections`],
    ...names.map((name): [string, string] => [name, `${lib}constructs/connected`]),
  ];
}

function valueOf({ origin }: ConnectedPlan, text: string): Given {
  const [first = '', ...rest] = filled(text, (field) => given(origin.key, field));
  return rest.length === 0 ? first : sum(first, ...rest);
}

/** Reads the inputs, imports their secrets and keys, and adds the rules across the border. */
export function connectionStatements(region: RegionPlan): Statement[] {
  if (!hasConnections(region)) return [];
  const group = (key: string): Code => (connectedAt(region, key) ? given(key, GROUP) : path(`groups.${camel(key)}.securityGroupId`));
  return [
    constant('connections', call('readConnections', path('this'), path('CONNECTIONS'), path('props.connections'))),
    ...[...new Set(programsOf(region).flatMap((each) => connectedCallees(region, each)))].flatMap(constructOf),
    GAP,
    ...region.access
      .filter((rule) => crossesBorder(region, rule))
      .map((rule) => {
        const id = [...keysIn(rule).map(pascal), rule.port].join('.');
        return perform(call('allowBetween', path('this'), id, ...keysIn(rule).map(group), rule.port, rule.reason));
      }),
    ...leftOutCalls(region).map(({ caller, callee }) => {
      const reason = descriptionText(`${caller.component} calls ${callee.component}`);
      return perform(
        call(
          'allowToAddress',
          path('this'),
          `${pascal(caller.key)}.To.${pascal(callee.key)}`,
          group(caller.key),
          given(callee.key),
          reason,
        ),
      );
    }),
    GAP,
  ];
}

/** The construct of a managed service, or of another component with secrets. */
function constructOf(callee: ConnectedPlan): Statement[] {
  const { origin, resource } = callee;
  const { variables, secrets, arns } = wayTo(callee);
  const isManaged = resource?.as === 'managed' && resource.plan.is !== 'volume';
  if (!isManaged && secrets.length === 0) return [];
  const props = object([
    ['links', isManaged ? object(variables.map(([end, text]) => [end.toUpperCase(), valueOf(callee, text)])) : undefined],
    ['secrets', secrets.length > 0 ? object(secrets.map((end) => [end.toUpperCase(), given(origin.key, secretField(end))])) : undefined],
    ['arns', arns.length > 0 ? arns.map((text) => valueOf(callee, text)) : undefined],
    ['keyArn', keyUse(wayTo(callee)) === 'data' ? given(origin.key, KEY) : undefined],
  ]);
  return [GAP, sourceComment(origin), constant(connectedName(origin), create('Connected', path('this'), pascal(origin.key), props))];
}

/** Managed services give their variables and secrets through their constructs, as the built ones do. */
function unmanaged(region: RegionPlan, caller: Caller): ConnectedPlan[] {
  return connectedCallees(region, caller).filter(({ resource }) => resource?.as !== 'managed');
}

export function connectedVariables(region: RegionPlan, caller: Caller): (readonly [string, Given])[] {
  return unmanaged(region, caller).flatMap((callee) =>
    wayTo(callee).variables.map(([end, text]) => [variableName(callee.origin.variablePrefix, end), valueOf(callee, text)] as const),
  );
}

export function connectedSecrets(region: RegionPlan, caller: Caller): { readonly spread: Code }[] {
  return unmanaged(region, caller)
    .filter((callee) => wayTo(callee).secrets.length > 0 && getsSecretOf(caller, callee))
    .map(({ origin }) => ({ spread: method(path(connectedName(origin)), 'secretsAs', origin.variablePrefix.toUpperCase()) }));
}

/** The KMS keys of the given secrets of a caller; undefined without any. */
export function secretKeys(region: RegionPlan, caller: Caller): Code[] | undefined {
  const callees = connectedCallees(region, caller).filter((callee) => wayTo(callee).secrets.length > 0);
  return callees.length > 0 ? callees.map(({ origin }) => given(origin.key, KEY)) : undefined;
}

/** Registers the services with the load balancers beyond the border. */
export function joinStatements({ connected = [] }: RegionPlan): Statement[] {
  return connected.flatMap(({ origin, resource }) =>
    targetsOf(resource).map((target) =>
      perform(
        call(
          'joinTargetGroup',
          path(`${camel(target.service)}Service.service`),
          pascal(target.key),
          given(origin.key, targetField(target)),
        ),
      ),
    ),
  );
}
