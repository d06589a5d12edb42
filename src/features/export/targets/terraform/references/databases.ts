// The outputs of the modules of RDS and Aurora. Hosts are separated by commas, in the order of the shards.
import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { shardOrder } from '../../../../../catalogue/plan-parts/shard-order.js';
import { isSharded } from '../../../programs/application/aws-values.js';
import type { Root } from '../root/root.js';
import { access, call, forEach, list, ref, template, type Expression } from '../syntax/hcl.js';
import { replicaNumbers } from '../variables/small.js';

/** The output with the instance or the cluster of each shard. */
function shardsOutput(database: DatabasePlan): string {
  return isAurora(database) ? 'clusters' : 'primaries';
}

/** The instances or clusters with the data, by shard; for a database with one shard, that one. */
export function shardsOf(root: Root, database: DatabasePlan): Expression {
  return root.module(database.origin.key, shardsOutput(database) + (isSharded(database) ? '' : '["1"]'));
}

/** `key` is that of the database, or of the one that it follows. */
export function primaryHosts(root: Root, database: DatabasePlan, key = database.origin.key): Expression {
  if (isAurora(database)) return clusterHosts(root, database, 'endpoint');
  if (!isSharded(database)) return root.module(key, 'host');
  const order = explicitOrder(database);
  const hosts = order
    ? forEach(['shard'], order, root.module(key, 'primaries[shard].address'))
    : addressesOf(root.module(key, 'primaries'));
  return call('join', ',', hosts);
}

export function replicaHosts(root: Root, database: DatabasePlan): Expression {
  if (isAurora(database)) return clusterHosts(root, database, 'reader_endpoint');
  const replicas = root.module(database.origin.key, 'replicas');
  const order = explicitOrder(database);
  if (!order) return call('join', ',', addressesOf(replicas));
  const replica = access(replicas, template(ref('pair[0]'), '-', ref('pair[1]')));
  return call('join', ',', forEach(['pair'], call('setproduct', order, replicaNumbers(database.replicas)), access(replica, 'address')));
}

/** The endpoints of a cluster follow its failovers. */
function clusterHosts(root: Root, database: DatabasePlan, endpoint: 'endpoint' | 'reader_endpoint'): Expression {
  const { key } = database.origin;
  if (!isSharded(database)) return root.module(key, endpoint === 'endpoint' ? 'host' : 'reader_host');
  return call('join', ',', forEach(['shard'], list(database.shards), root.module(key, `clusters[shard].${endpoint}`)));
}

/** The list of the shards. Null if a loop over the instances has the same order: Terraform sorts their keys as text. */
function explicitOrder({ shards, sortedAsText }: DatabasePlan): Expression | null {
  const order = shardOrder(shards.length, sortedAsText);
  return order.join() === [...order].sort().join() ? null : list(order);
}

function addressesOf(instances: Expression): Expression {
  return forEach(['instance'], instances, ref('instance.address'));
}

/** The ARN of the generated password of a store. `shard` is set for a database with several shards. */
export function secretArn(root: Root, key: string, shard?: string): Expression {
  return root.module(key, shard === undefined ? 'secret_arn' : `secrets["${shard}"].arn`);
}

/** An output of the call that creates the users of a database. */
export function usersOutput(root: Root, database: string, output: string): Expression {
  return root.module(database, output, USERS);
}

/** The suffix of that call. */
export const USERS = '-users';
