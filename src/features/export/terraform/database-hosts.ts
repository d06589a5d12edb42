/** The host names of a database for its callers, separated by commas, in the order of its shards. */
import type { DatabasePlan } from '../../../catalogue/aws-resources/plan.js';
import { shardOrder } from '../../../catalogue/aws-resources/shard-order.js';
import { access, call, forEach, list, ref, template, type Expression } from './hcl.js';
import { replicaNumbers } from './small.js';

/** `key` is that of the database, or of the one that it follows. */
export function primaryHosts(database: DatabasePlan, key: string): Expression {
  const instances = `aws_db_instance.${key}_primary`;
  if (database.shards.length === 1) return ref(`${instances}.address`);
  const order = explicitOrder(database);
  return call('join', ',', order ? forEach(['shard'], order, ref(`${instances}[shard].address`)) : addressesOf(instances));
}

export function replicaHosts(database: DatabasePlan): Expression {
  const instances = `aws_db_instance.${database.origin.key}_replica`;
  const order = explicitOrder(database);
  if (!order) return call('join', ',', addressesOf(instances));
  const replica = access(ref(instances), template(ref('pair[0]'), '-', ref('pair[1]')));
  return call('join', ',', forEach(['pair'], call('setproduct', order, replicaNumbers(database.replicas)), access(replica, 'address')));
}

/** The list of the shards. Null if a loop over the instances has the same order: Terraform sorts their keys as text. */
function explicitOrder({ shards, sortedAsText }: DatabasePlan): Expression | null {
  const order = shardOrder(shards.length, sortedAsText);
  return order.join() === [...order].sort().join() ? null : list(order);
}

function addressesOf(instances: string): Expression {
  return forEach(['instance'], ref(instances), ref('instance.address'));
}
