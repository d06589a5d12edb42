import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { hasDataTiering, isCacheNode } from '../../../aws-resources/instance-classes.js';
import { cacheNode } from '../../../aws-resources/offerings.js';
import type { Cache } from './engine.js';

/** The node type of ElastiCache: the one in `instance`, or the smallest that holds a shard. */
export function nodeTypeOf(view: Cache, shards: number, allowsTiering: boolean, context: PlanContext): string {
  if (view.instance !== undefined) {
    const named = view.instance.replace(/^cache\./, '');
    if (isCacheNode(named) && (allowsTiering || !hasDataTiering(named))) return `cache.${named}`;
    context.note(view.component, '`instance` is not a node type of ElastiCache, so the export chooses one by `capacity`.');
  }
  const each = view.capacity / shards;
  const chosen = cacheNode(each);
  if (chosen !== null) return chosen;
  const largest = 'cache.r7g.16xlarge';
  context.note(view.component, `A shard exceeds the memory of the largest ElastiCache node, \`${largest}\`. Add shards.`);
  return largest;
}
