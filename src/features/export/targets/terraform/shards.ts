/** Names and addresses of database instances. The first shard keeps its instances and their host names when the number of shards changes. */
import type { DatabasePlan } from '../../../../catalogue/aws-resources/plan.js';
import { instancesAddress, shardsAddress } from './database-addresses.js';
import { call, template, type Expression } from './syntax/hcl.js';
import { isSharded } from './links.js';
import type { Scope } from './scope.js';

/** Length limit of database names, with room for the numbers of a shard and a replica. */
const NAME_LENGTH = 50;

/** The common start of the identifiers of a database. */
export function baseName(scope: Scope, { origin }: DatabasePlan): Expression {
  return scope.named(origin.key, NAME_LENGTH);
}

/** The identifier of a primary. `shard` is its key in a database with several shards. */
export function primaryName(scope: Scope, database: DatabasePlan, shard: Expression): Expression {
  const name = baseName(scope, database);
  if (database.layout === 'sharded') return template(name, '-', isSharded(database) ? shard : '1');
  return isSharded(database) ? call('trimsuffix', template(name, '-', shard), '-1') : name;
}

/** The identifier of a read replica. Its key is its number, after that of its shard if there are several. */
export function replicaName(scope: Scope, database: DatabasePlan, replica: Expression): Expression {
  const name = baseName(scope, database);
  if (database.layout === 'sharded') return template(name, isSharded(database) ? '-replica-' : '-replica-1-', replica);
  return template(name, '-replica-', isSharded(database) ? call('trimprefix', replica, '1-') : replica);
}

/** Moves the resources of the first shard between their addresses with one shard and with several. */
export function printShardMoves(scope: Scope, database: DatabasePlan): void {
  const { key } = database.origin;
  const move = (single: string, sharded: string): void => {
    if (isSharded(database)) scope.moved('data.tf', single, sharded);
    else scope.moved('data.tf', sharded, single);
  };
  const secrets = database.follows ? [] : [`aws_secretsmanager_secret.${key}`, `aws_secretsmanager_secret_version.${key}`];
  scope.remark('data.tf', 'The number of shards has changed. The first shard keeps its instances and its password.');
  for (const address of new Set([shardsAddress(database), instancesAddress(database, 'primary'), ...secrets]))
    move(address, `${address}["1"]`);
  const replicas = instancesAddress(database, 'replica');
  for (let number = 1; number <= database.replicas; number++) move(`${replicas}["${number}"]`, `${replicas}["1-${number}"]`);
}
