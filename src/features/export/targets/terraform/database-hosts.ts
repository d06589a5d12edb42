/** The host names of a database for its callers, separated by commas, in the order of its shards. */
import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan } from '../../../../catalogue/aws-resources/plan.js';
import { shardOrder } from '../../../../catalogue/plan-parts/shard-order.js';
import { shardsAddress } from './database-addresses.js';
import { access, call, forEach, list, ref, template, type Expression } from './syntax/hcl.js';
import { replicaNumbers } from './small.js';

/** `key` is that of the database, or of the one that it follows. */
export function primaryHosts(database: DatabasePlan, key: string): Expression {
  if (isAurora(database)) return clusterHosts(database, 'endpoint');
  const instances = `aws_db_instance.${key}_primary`;
  if (database.shards.length === 1) return ref(`${instances}.address`);
  const order = explicitOrder(database);
  return call('join', ',', order ? forEach(['shard'], order, ref(`${instances}[shard].address`)) : addressesOf(instances));
}

export function replicaHosts(database: DatabasePlan): Expression {
  if (isAurora(database)) return clusterHosts(database, 'reader_endpoint');
  const instances = `aws_db_instance.${database.origin.key}_replica`;
  const order = explicitOrder(database);
  if (!order) return call('join', ',', addressesOf(instances));
  const replica = access(ref(instances), template(ref('pair[0]'), '-', ref('pair[1]')));
  return call('join', ',', forEach(['pair'], call('setproduct', order, replicaNumbers(database.replicas)), access(replica, 'address')));
}

/** The endpoints of a cluster follow its failovers. */
function clusterHosts(database: DatabasePlan, endpoint: 'endpoint' | 'reader_endpoint'): Expression {
  const clusters = shardsAddress(database);
  if (database.shards.length === 1) return ref(`${clusters}.${endpoint}`);
  return call('join', ',', forEach(['shard'], list(database.shards), ref(`${clusters}[shard].${endpoint}`)));
}

/** The list of the shards. Null if a loop over the instances has the same order: Terraform sorts their keys as text. */
function explicitOrder({ shards, sortedAsText }: DatabasePlan): Expression | null {
  const order = shardOrder(shards.length, sortedAsText);
  return order.join() === [...order].sort().join() ? null : list(order);
}

function addressesOf(instances: string): Expression {
  return forEach(['instance'], ref(instances), ref('instance.address'));
}
