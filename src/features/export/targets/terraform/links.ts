import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { connectedArns, connectedSecrets, connectedVariables, givenOr, keysOf } from './connections.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { UsePlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { CachePlan, DatabasePlan, Dependency, Origin, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExternalCall } from '../../../../catalogue/aws-resources/plan-parts.js';
import { shardOrder } from '../../../../catalogue/plan-parts/shard-order.js';
import { apiGrantsOf, externalVariable, withKeys, withUrls } from '../aws-parts/external-services.js';
import { calledHost } from './domain.js';
import { fromStep } from './cluster-migration.js';
import { externalInputNames } from './external-services.js';
import { variableName } from '../../programs/application/contract.js';
import { expression, call, choice, object, ref, template, type Expression } from './syntax/hcl.js';
import { primaryHosts, replicaHosts } from './database-hosts.js';
import { arnsOf, linksOf } from './managed-links.js';
import { statement } from './policy.js';
import { keyArn } from './security.js';
import type { Scope } from './scope.js';
import { arnIn, takesOver } from './take-over.js';
import { leaseVariables } from './leases.js';

/** An environment variable with the address of a callee. */
export interface Variable {
  readonly name: string;
  readonly value: Expression | string;
}

/** A secret that ECS passes to a container. */
export interface SecretLink {
  readonly name: string;
  readonly arn: Expression;
}

/** A caller that gets addresses: a service or a function. */
interface Caller {
  readonly origin?: Origin;
  readonly calls: readonly Dependency[];
  readonly uses: readonly UsePlan[];
  readonly external?: readonly ExternalCall[];
}

export function serviceEnvironmentOf(region: RegionPlan, service: ServicePlan): Variable[] {
  return [{ name: 'PORT', value: String(service.port) }, ...leaseVariables(region, service), ...environmentOf(region, service)];
}

export function environmentOf(region: RegionPlan, caller: Caller): Variable[] {
  const variables: Variable[] = connectedVariables(region, caller);
  for (const { on, key } of caller.calls) {
    const findIn = <T extends { readonly origin: { readonly key: string } }>(all: readonly T[]): T | undefined =>
      all.find(({ origin }) => origin.key === key);
    switch (on) {
      case 'service': {
        const callee = findIn(region.services);
        if (callee)
          variables.push({ name: variableName(callee.origin.variablePrefix, 'url'), value: `http://${kebab(key)}:${callee.port}` });
        break;
      }
      case 'balancer': {
        const callee = findIn(region.balancers);
        if (callee)
          variables.push({
            name: variableName(callee.origin.variablePrefix, 'address'),
            value: template(calledHost(callee), `:${callee.listener.port}`),
          });
        break;
      }
      case 'cache': {
        const callee = findIn(region.caches);
        if (callee)
          variables.push({
            name: variableName(callee.origin.variablePrefix, 'address'),
            value: template(cacheAddress(callee), `:${callee.port}`),
          });
        break;
      }
      case 'database': {
        const callee = findIn(databasesOf(region));
        if (callee) variables.push(...databaseVariables(region, callee));
        break;
      }
    }
  }
  for (const { key } of caller.uses) {
    const used = region.managed.find(({ origin }) => origin.key === key);
    if (!used) continue;
    for (const [what, value] of linksOf(used)) variables.push({ name: variableName(used.origin.variablePrefix, what), value });
  }
  for (const service of withUrls(caller))
    variables.push({ name: externalVariable(service, 'url'), value: ref(`var.${externalInputNames(service)[0]}`) });
  return variables;
}

/** The databases that services of a region call: its own, and those of other regions. */
function databasesOf({ databases, distant }: RegionPlan): DatabasePlan[] {
  return [...databases, ...distant.map(({ database }) => database)];
}

function databaseVariables(region: RegionPlan, database: DatabasePlan): Variable[] {
  const { key, variablePrefix } = database.origin;
  const writeTarget = database.forwards ? database.follows : null;
  const primaries = (of: string): Expression => primaryHosts(database, of);
  return [
    {
      name: variableName(variablePrefix, 'hosts'),
      value: writeTarget ? choice(takesOver(region), primaries(key), primaries(writeTarget.key)) : primaries(key),
    },
    ...(writeTarget ? [{ name: variableName(variablePrefix, 'reader_hosts'), value: primaries(key) }] : []),
    ...(database.replicas > 0
      ? [
          {
            name: variableName(variablePrefix, 'reader_hosts'),
            // A small environment has no read replicas, so reads go to the primary.
            value: call('coalesce', replicaHosts(database), primaries(key)),
          },
        ]
      : []),
    { name: variableName(variablePrefix, 'port'), value: String(database.port) },
    ...(database.databaseName === null ? [] : [{ name: variableName(variablePrefix, 'database'), value: database.databaseName }]),
  ];
}

export function secretsOf(scope: Pick<Scope, 'plan'>, region: RegionPlan, caller: Caller): SecretLink[] {
  const documents = caller.uses.flatMap(({ key }): SecretLink[] => {
    const used = region.managed.find(({ origin }) => origin.key === key);
    if (used?.is === 'broker')
      return [{ name: variableName(used.origin.variablePrefix, 'credentials'), arn: ref(`aws_secretsmanager_secret.${key}.arn`) }];
    if (used?.is !== 'documents') return [];
    // A replica of a cluster in another region has the users of its source. AWS copies their secret to this region.
    const home = scope.plan.regions.find((each) => each.key === used.follows?.region);
    const arn = ref(`aws_secretsmanager_secret.${used.follows?.key ?? key}.arn`);
    return [{ name: variableName(used.origin.variablePrefix, 'credentials'), arn: home ? arnIn(arn, home, region) : arn }];
  });
  const calls = caller.calls.filter(({ hasOwnLogin }) => !hasOwnLogin);
  const others = calls.flatMap(({ on, key, user }): SecretLink[] => {
    if (on === 'cache') {
      const cache = region.caches.find(({ origin }) => origin.key === key);
      return cache && hasToken(cache)
        ? [{ name: variableName(cache.origin.variablePrefix, 'auth_token'), arn: ref(`aws_secretsmanager_secret.${key}.arn`) }]
        : [];
    }
    if (on !== 'database') return [];
    const database = databasesOf(region).find(({ origin }) => origin.key === key);
    if (!database) return [];
    return shardOrder(database.shards.length, database.sortedAsText).map((shard, position) => ({
      name: variableName(database.origin.variablePrefix, isSharded(database) ? `${position + 1}_credentials` : 'credentials'),
      arn: user ? userArn(scope, region, user) : credentialsArn(scope, region, database, shard),
    }));
  });
  const external = withKeys(caller).map((service) => ({
    name: externalVariable(service, 'secret'),
    arn: ref(`var.${externalInputNames(service)[1]}`),
  }));
  return [...connectedSecrets(region, caller), ...others, ...documents, ...external];
}

/** Services whose data is encrypted with the KMS key of the region. Their callers need permission on the key. */
const ENCRYPTED_WITH_REGION_KEY = new Set(['table', 'bucket', 'queue', 'topic', 'stream']);

/** The permissions of a caller on managed services: one statement for each service, and one for the KMS key. */
export function grantsOf(scope: Scope, region: RegionPlan, caller: Caller): Expression[] {
  const granted = caller.uses.flatMap(({ key, actions }) => {
    const used = withConnected(region).managed.find(({ origin }) => origin.key === key);
    return used && actions.length > 0 ? [{ used, actions }] : [];
  });
  return [
    ...granted.map(({ used, actions }) => statement(actions, connectedArns(region, used.origin.key) ?? arnsOf(region, used))),
    ...granted
      .filter(({ used, actions }) => used.is === 'spark' && actions.includes('emr-serverless:StartJobRun'))
      .map(({ used }) => passRole(givenOr(region, used.origin.key, 'job_role_arn', `aws_iam_role.${used.origin.key}_jobs.arn`))),
    ...(granted.some(({ used }) => ENCRYPTED_WITH_REGION_KEY.has(used.is))
      ? [statement(['kms:Decrypt', 'kms:GenerateDataKey'], keysOf(region, caller, 'data', keyArn(scope, region, 'data')))]
      : []),
    ...apiGrantsOf(caller).map(({ actions, resources }) => statement(actions, resources)),
  ];
}

/** Lets a caller pass the role of a job to EMR Serverless. This is needed to start the job. */
function passRole(role: Expression): Expression {
  const condition = object([['StringEquals', object([['iam:PassedToService', 'emr-serverless.amazonaws.com']])]]);
  return statement(['iam:PassRole'], [role], { condition });
}

/** True if a cache has an auth token. Memcached has none. */
export function hasToken(cache: CachePlan): boolean {
  return cache.engine === 'valkey';
}

/** True if a database has several shards. Its resources then use `for_each` over the shards. */
export function isSharded(database: DatabasePlan): boolean {
  return database.shards.length > 1;
}

export function cacheAddress(cache: CachePlan): Expression {
  const { key } = cache.origin;
  // `configuration_endpoint` already includes the port.
  if (cache.engine === 'memcached') return ref(`aws_elasticache_cluster.${key}.cluster_address`);
  const endpoint = (type: string): Expression => ref(`aws_elasticache_replication_group.${key}.${type}_endpoint_address`);
  return cache.clustered ? expression(fromStep(cache, 'clients', endpoint('configuration'), endpoint('primary'))) : endpoint('primary');
}

/** The label of the secret of a generated user. */
export function userLabel(database: string, name: string): string {
  return `${database}__${name}`;
}

function userArn({ plan }: Pick<Scope, 'plan'>, region: RegionPlan, { database, name }: NonNullable<Dependency['user']>): Expression {
  const arn = ref(`aws_secretsmanager_secret.${userLabel(database, name)}.arn`);
  const home = plan.regions.find(({ databases }) => databases.some(({ origin }) => origin.key === database));
  return home && home.key !== region.key ? arnIn(arn, home, region) : arn;
}

/**
 * The secret of a database. A database that replicates one in another region, or that is called from another region, uses the secret of its source,
 * which AWS copies to this region.
 */
function credentialsArn(scope: Pick<Scope, 'plan'>, region: RegionPlan, database: DatabasePlan, shard: string): Expression {
  const { follows } = database;
  const home = scope.plan.regions.find((each) => each.key === follows?.region);
  const source = home?.databases.find(({ origin }) => origin.key === follows?.key);
  if (home && source) return arnIn(credentialsArn(scope, home, source, shard), home, region);
  const distant = region.distant.find((each) => each.database.origin.key === database.origin.key);
  const there = scope.plan.regions.find((each) => each.key === distant?.region);
  const called = there?.databases.find(({ origin }) => origin.key === database.origin.key);
  if (there && called) return arnIn(credentialsArn(scope, there, called, shard), there, region);

  const { key } = database.origin;
  return ref(`aws_secretsmanager_secret.${key}${isSharded(database) ? `["${shard}"]` : ''}.arn`);
}
