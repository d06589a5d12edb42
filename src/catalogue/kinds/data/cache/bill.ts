import { BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { prefixed } from '../../../aws-resources/machine-bill.js';
import { cacheNode } from '../../../aws-resources/offerings.js';
import type { View } from '../../../contracts/behaviour.js';
import { known } from '../../../contracts/metrics/estimate.js';
import { engineOf } from './engines/index.js';

/** Nodes of ElastiCache: the smallest type with enough memory. Redis is billed as Valkey, as the export builds it. */
export function cacheBill(view: View<'cache'>, usage: Usage): Bill {
  const shards = Math.max(1, view.shards);
  const { replicates, aws } = engineOf(view);
  const nodes = shards * (replicates ? Math.max(1, view.replicas) : 1);
  const instance = view.instance === undefined ? cacheNode(view.capacity / shards) : prefixed('cache.', view.instance);
  if (instance === null) return ['a shard exceeds the largest ElastiCache node; write `shards` or `cost`'];
  return new BillBuilder(usage).machines(known(nodes, 'nodes'), `elasticache.${aws.engine}.${instance}`, instance).bill();
}
