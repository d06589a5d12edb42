import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { LOGINS } from '../../programs/application/connection-fields.js';
import { connectedName, connectedSecrets, connectedVariables, given } from './connections.js';
import { connectedAt, withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { ManagedPlan, UsePlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { DatabasePlan, Dependency, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExternalCall } from '../../../../catalogue/aws-resources/plan-parts.js';
import { apiGrantsOf, externalVariable, withKeys, withUrls } from '../../programs/application/external-services.js';
import { balancerName } from './balancer.js';
import { calledAddress } from './certificate.js';
import { call, choice, inline, method, path, sum, type Code, type Given } from './code.js';
import { variableName } from '../../programs/application/contract.js';
import { externalSecretName, externalSettings } from './external-services.js';
import { cdnsOf, eventsOf, functionsOf, gatewaysOf, isRunning, managedName, schedulesOf } from './managed.js';
import { remoteDatabaseName } from './peerings.js';
import { camel } from '../../output/javascript.js';
import { takesOver } from './environment-size.js';

/** A service or function that calls other components. */
interface Caller {
  readonly origin?: Origin;
  readonly calls: readonly Dependency[];
  readonly uses: readonly UsePlan[];
  readonly external?: readonly ExternalCall[];
}

type Variable = readonly [string, Given] | { readonly spread: Code };

/** The path of a managed service in the stack `app`, which creates it or receives it from the stack `data`. With `region`, it can also be an input. */
export function managedPath(plan: ManagedPlan, region?: RegionPlan): Code {
  if (region && connectedAt(region, plan.origin.key)) return path(connectedName(plan.origin));
  return path(isRunning(plan) ? managedName(plan) : `props.data.managed.${camel(plan.origin.key)}`);
}

function usedBy(region: RegionPlan, caller: Caller): { plan: ManagedPlan; actions: readonly string[] }[] {
  return caller.uses.flatMap(({ key, actions }) =>
    withConnected(region)
      .managed.filter(({ origin }) => origin.key === key)
      .map((plan) => ({ plan, actions })),
  );
}

/** A database that a region calls, and its path in the stack `app`. */
function databaseOf({ databases, distant }: RegionPlan, key: string): { database: DatabasePlan; at: string } | null {
  const here = databases.find(({ origin }) => origin.key === key);
  if (here) return { database: here, at: `props.data.databases.${camel(key)}` };
  const there = distant.find(({ database }) => database.origin.key === key);
  return there ? { database: there.database, at: remoteDatabaseName(there.database) } : null;
}

export function environmentOf(region: RegionPlan, caller: Caller): Variable[] {
  const called = caller.calls.flatMap(({ on, key }): Variable[] => {
    switch (on) {
      case 'service': {
        const callee = region.services.find(({ origin }) => origin.key === key);
        return callee ? [[variableName(callee.origin.variablePrefix, 'url'), `http://${kebab(key)}:${callee.port}`]] : [];
      }
      case 'balancer': {
        const callee = region.balancers.find(({ origin }) => origin.key === key);
        return callee ? [[variableName(callee.origin.variablePrefix, 'address'), calledAddress(callee, balancerName(callee))]] : [];
      }
      case 'cache': {
        const callee = region.caches.find(({ origin }) => origin.key === key);
        return callee
          ? [
              [
                variableName(callee.origin.variablePrefix, 'address'),
                sum(path(`props.data.caches.${camel(key)}.address`), `:${callee.port}`),
              ],
            ]
          : [];
      }
      case 'database': {
        const found = databaseOf(region, key);
        if (!found) return [];
        const { at, database: callee } = found;
        const own = method(path(`${at}.hosts`), 'join', ',');
        // The primary database accepts the writes until the region takes over.
        const leader = region.distant.find(({ database }) => callee.forwards && database.origin.key === callee.follows?.key);
        return [
          [
            variableName(callee.origin.variablePrefix, 'hosts'),
            leader ? choice(takesOver(region), own, method(path(`${remoteDatabaseName(leader.database)}.hosts`), 'join', ',')) : own,
          ],
          ...(leader ? [[variableName(callee.origin.variablePrefix, 'reader_hosts'), own] as const] : []),
          ...(callee.replicas > 0
            ? [[variableName(callee.origin.variablePrefix, 'reader_hosts'), method(path(`${at}.readerHosts`), 'join', ',')] as const]
            : []),
          [variableName(callee.origin.variablePrefix, 'port'), String(callee.port)],
          ...(callee.databaseName === null ? [] : [[variableName(callee.origin.variablePrefix, 'database'), callee.databaseName] as const]),
        ];
      }
    }
  });
  const used = usedBy(region, caller)
    .filter(({ plan }) => plan.is !== 'volume')
    .map(({ plan }): Variable => ({ spread: method(managedPath(plan, region), 'linksAs', plan.origin.variablePrefix.toUpperCase()) }));
  const external = withUrls(caller).map((each): Variable => [externalVariable(each, 'url'), path(`config.${externalSettings(each)[0]}`)]);
  return [...connectedVariables(region, caller), ...called, ...used, ...external];
}

export function secretsOf(region: RegionPlan, caller: Caller): Variable[] {
  const calls = caller.calls.filter(({ hasOwnLogin }) => !hasOwnLogin);
  const called = calls.flatMap(({ on, key, user }): Variable[] => {
    if (on === 'cache') {
      const cache = region.caches.find(({ origin }) => origin.key === key);
      return cache?.engine === 'valkey'
        ? [[variableName(cache.origin.variablePrefix, 'auth_token'), path(`props.data.caches.${camel(key)}.token`)]]
        : [];
    }
    if (on === 'database') {
      const found = databaseOf(region, key);
      if (!found) return [];
      const prefix = found.database.origin.variablePrefix.toUpperCase();
      if (!user) return [{ spread: call(`${found.at}.secretsAs`, prefix) }];
      const database = region.databases.includes(found.database) ? found.at : `props.distant.${camel(key)}`;
      return [{ spread: call('userSecretsAs', path('this'), path(database), user.name, prefix) }];
    }
    return [];
  });
  const used = usedBy(region, caller)
    .filter(({ plan }) => plan.is === 'documents' || plan.is === 'broker')
    .map(({ plan }): Variable => ({ spread: method(managedPath(plan, region), 'secretsAs', plan.origin.variablePrefix.toUpperCase()) }));
  const external = withKeys(caller).map((each): Variable => [externalVariable(each, 'secret'), path(externalSecretName(each))]);
  return [...connectedSecrets(region, caller), ...called, ...used, ...external];
}

/** Permissions of a caller on managed services. */
export function grantsOf(region: RegionPlan, caller: Caller): Code[] {
  return usedBy(region, caller)
    .filter(({ actions }) => actions.length > 0)
    .map(({ plan, actions }) =>
      inline([
        ['on', managedPath(plan, region)],
        ['actions', actions],
      ]),
    );
}

/** Permissions of a caller on APIs of AWS that are no resources of the design. */
export function apisOf(caller: Caller): Code[] | undefined {
  const grants = apiGrantsOf(caller).map((grant) => inline(Object.entries(grant)));
  return grants.length > 0 ? grants : undefined;
}

/** Databases that a caller may log in to with IAM tokens. The database user has the name of the caller. */
export function loginsOf(region: RegionPlan, { calls, origin }: Caller & { readonly origin: Origin }): Code | undefined {
  const called = withConnected(region).databases.filter(
    (database) => database.iamAuthentication && calls.some(({ on, key }) => on === 'database' && key === database.origin.key),
  );
  if (called.length === 0) return undefined;
  return inline([
    ['user', origin.key],
    [
      'databases',
      called.map(({ origin: { key } }) =>
        connectedAt(region, key)
          ? inline([['resourceIds', method(given(key, LOGINS), 'split', ',')]])
          : path(`props.data.databases.${camel(key)}`),
      ),
    ],
  ]);
}

/** True if the stack `app` uses resources of the stack `data`. */
export function needsData(region: RegionPlan): boolean {
  const callers: Caller[] = [...region.services, ...functionsOf(region)];
  const running = new Set(region.managed.filter(isRunning).map(({ origin }) => origin.key));
  const inData = (key: string): boolean =>
    !running.has(key) && [...region.managed, ...region.databases, ...region.caches].some(({ origin }) => origin.key === key);
  return (
    callers.some(
      ({ calls, uses }) =>
        calls.some(({ on, key }) => (on === 'cache' || on === 'database') && inData(key)) || uses.some(({ key }) => inData(key)),
    ) ||
    region.balancers.some(({ signIn }) => signIn?.users) ||
    gatewaysOf(region).some(
      ({ authorization }) => authorization?.by === 'tokens' && authorization.users !== null && inData(authorization.users),
    ) ||
    eventsOf(region).length > 0 ||
    schedulesOf(region).some(({ target }) => inData(target)) ||
    cdnsOf(region).some(({ origins }) => origins.some(({ on, to }) => on === 'bucket' && inData(to))) ||
    region.alarms.some(({ watches }) => inData(watches))
  );
}
