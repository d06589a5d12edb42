// The variables of a program on AWS that Secrets Manager holds.
import { hasToken } from '../../../../catalogue/aws-resources/elasticache.js';
import type { Origin } from '../../../../catalogue/aws-resources/plan-parts.js';
import type { DatabasePlan, Dependency, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { DerivedVariable } from '../../../../catalogue/contracts/program.js';
import { shardOrder } from '../../../../catalogue/plan-parts/shard-order.js';
import type { ProgramPlan } from './aws-endpoints.js';
import { isSharded, listDatabases, type Caller, type SecretArn, type SecretField, type Value } from './aws-values.js';
import { connectedCallees, getsSecretOf, secretField, wayTo } from './connection-fields.js';
import { LOGIN_VARIABLES, variableName } from './contract.js';
import { externalVariable, withKeys } from './external-services.js';

export interface Secret {
  readonly name: string;
  readonly arn: SecretArn;
}

/** The secrets of the callees of a component. */
export function listSecrets(plan: Plan, region: RegionPlan, caller: Caller): Secret[] {
  const connected = connectedCallees(region, caller)
    .filter((callee) => getsSecretOf(caller, callee))
    .flatMap((callee) =>
      wayTo(callee).secrets.map((end) => secretOf(callee, end, { is: 'connection', key: callee.origin.key, field: secretField(end) })),
    );
  return [
    ...connected,
    ...caller.calls.filter(({ hasOwnLogin }) => !hasOwnLogin).flatMap((dependency) => calledSecrets(plan, region, dependency)),
    ...caller.uses.flatMap(({ key }) => usedSecrets(plan, region, key)),
    ...withKeys(caller).map((service): Secret => ({ name: externalVariable(service, 'secret'), arn: { is: 'external secret', service } })),
  ];
}

function secretOf({ origin }: { readonly origin: Origin }, end: string, arn: SecretArn): Secret {
  return { name: variableName(origin.variablePrefix, end), arn };
}

function calledSecrets(plan: Plan, region: RegionPlan, { on, key, user }: Dependency): Secret[] {
  if (on === 'cache') {
    const cache = region.caches.find(({ origin }) => origin.key === key);
    return cache && hasToken(cache) ? [secretOf(cache, 'auth_token', { is: 'password', store: key })] : [];
  }
  const database = on === 'database' ? listDatabases(region).find(({ origin }) => origin.key === key) : undefined;
  if (!database) return [];
  return shardOrder(database.shards.length, database.sortedAsText).map((shard, position) =>
    secretOf(
      database,
      isSharded(database) ? `${position + 1}_credentials` : 'credentials',
      user ? userArn(plan, region, user) : credentialsArn(plan, region, database, shard),
    ),
  );
}

function usedSecrets({ regions }: Plan, region: RegionPlan, key: string): Secret[] {
  const used = region.managed.find(({ origin }) => origin.key === key);
  if (used?.is === 'broker') return [secretOf(used, 'credentials', { is: 'password', store: key })];
  if (used?.is !== 'documents') return [];
  // A replica of a cluster in another region has the users of its source.
  const home = regions.find((each) => each.key === used.follows?.region);
  return [secretOf(used, 'credentials', copyIn(region, home, { is: 'password', store: used.follows?.key ?? key }))];
}

/** A secret of the region `home`, which AWS copies to the regions that read it. */
function copyIn(region: RegionPlan, home: RegionPlan | undefined, arn: SecretArn): SecretArn {
  return home && home.key !== region.key ? { is: 'copy', arn, from: home.code, to: region.code } : arn;
}

function userArn({ regions }: Plan, region: RegionPlan, { database, name }: NonNullable<Dependency['user']>): SecretArn {
  const home = regions.find(({ databases }) => databases.some(({ origin }) => origin.key === database));
  return copyIn(region, home, { is: 'user', database, name });
}

/** A database that replicates one in another region, or that is called from another region, has the secret of that one. */
function credentialsArn(plan: Plan, region: RegionPlan, database: DatabasePlan, shard: string): SecretArn {
  const { key } = database.origin;
  const distant = region.distant.find((each) => each.database.origin.key === key);
  for (const source of [database.follows, distant && { region: distant.region, key }]) {
    const home = plan.regions.find((each) => each.key === source?.region);
    const original = home?.databases.find(({ origin }) => origin.key === source?.key);
    if (home && original) return copyIn(region, home, credentialsArn(plan, home, original, shard));
  }
  return { is: 'password', store: key, shard: isSharded(database) ? shard : undefined };
}

/** The variables for the user and the password in a secret. */
export function listLoginFields({ name, arn }: Secret): (Secret & { readonly arn: SecretField })[] {
  return LOGIN_VARIABLES.filter(({ secret }) => name.endsWith(secret)).map(({ secret, login, field }) => ({
    name: name.slice(0, -secret.length) + login,
    arn: { is: 'field', secret: name, arn, field },
  }));
}

/** The source of each secret variable, by its name. */
export function secretSources(plan: Plan, region: RegionPlan, caller: ProgramPlan): Map<string, SecretField> {
  const generated = listSecrets(plan, region, caller);
  const own = caller.program.secrets.map((name): Secret => ({ name, arn: { is: 'own secret', name } }));
  const sources = new Map(
    [...generated, ...own].map(({ name, arn }): [string, SecretField] => [name, { is: 'field', secret: name, arn, field: '' }]),
  );
  for (const { name, arn } of generated.flatMap(listLoginFields)) sources.set(name, arn);
  return sources;
}

export function isSecretField(value: Value): value is SecretField {
  return typeof value !== 'string' && value.is === 'field';
}

export function hasSecret({ terms }: DerivedVariable, sources: ReadonlyMap<string, SecretField>): boolean {
  return terms.some((term) => typeof term !== 'string' && sources.has(term.variable));
}
