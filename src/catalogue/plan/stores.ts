import { isKind, type Component } from '../../model/index.js';
import { viewOf } from '../contracts/view.js';
import { engineOfComponent } from '../kinds/engine-registry.js';
import { engineOf } from '../kinds/messaging/message_queue/engines/index.js';
import { softwareMakerOf } from '../kinds/registry.js';
import type { Traffic } from './traffic.js';
import type { Part, Store } from './types.js';

export function storesOf(parts: readonly Part[], { called }: Traffic): Store[] {
  const onBrokers = Map.groupBy(parts, ({ brokers }) => brokers);
  return (onBrokers.get(null) ?? [])
    .filter(({ component }) => softwareMakerOf(component))
    .map((part) => {
      const others = onBrokers.get(part.id) ?? [];
      // A queue that contains other queues, and that no flow calls, is a cluster and not a topic.
      const isQueue = isKind(part.component, 'message_queue') && (others.length === 0 || called.has(part.id));
      return { ...part, resource: resourceOf(part.component), queues: isQueue ? [part, ...others] : others };
    });
}

/** True for a queue with partitions, which each group of consumers reads in full. */
export function isLog(queue: Component): boolean {
  return !engineOf(viewOf<'message_queue'>(queue)).hasCompetingConsumers;
}

function resourceOf(component: Component): Store['resource'] {
  if (isKind(component, 'object_storage')) return 'bucket';
  if (!engineOfComponent(component)?.isRegionalApi) return null;
  if (!isKind(component, 'message_queue')) return 'table';
  return isLog(component) ? 'stream' : 'queue';
}
