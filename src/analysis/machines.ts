import { sharedBrokers } from '../catalogue/kinds/messaging/message_queue/brokers.js';
import { isKind, property, type Architecture, type Component } from '../model/index.js';
import { hasTrait } from '../catalogue/contracts/traits.js';
import { componentAt, viewOf } from '../catalogue/contracts/view.js';
import { redundancyOf } from '../catalogue/kinds/edge/load_balancer/settings.js';

/** Number of machines of a component, over all shards and with its primaries. Null for a component without machines of its own. */
export function machinesOf(architecture: Architecture, component: Component): number | null {
  // A topic runs on the machines of its cluster.
  if (property(component, 'replicas') === undefined || sharedBrokers(component, (id) => componentAt(architecture, id))) return null;
  // The shards of a cluster share its nodes.
  const shards = property(component, 'nodes') === undefined ? Number(property(component, 'shards') ?? 1) : 1;
  return machinesPerShard(component) * shards;
}

/** Kinds that run one machine even with `replicas: 0`. */
const NEVER_EMPTY = ['cache', 'key_value_store', 'block_storage'] as const;

/** Number of machines that can serve one shard of a component. */
export function machinesPerShard(component: Component): number {
  const nodes = property(component, 'nodes');
  if (typeof nodes === 'number') return nodes;
  if (isKind(component, 'load_balancer') && redundancyOf(viewOf<'load_balancer'>(component)) === 'none') return 1;
  const replicas = Number(property(component, 'replicas') ?? 1);
  if (hasTrait(component, 'counts_followers')) return replicas + 1;
  return NEVER_EMPTY.some((kind) => isKind(component, kind)) ? Math.max(1, replicas) : replicas;
}

/** Number of the machines that are standbys or followers of a serving one. */
export function standbysOf(component: Component, machines: number): number {
  const hasOneActive =
    hasTrait(component, 'counts_followers') ||
    isKind(component, 'cache') ||
    (isKind(component, 'load_balancer') && redundancyOf(viewOf<'load_balancer'>(component)) === 'active_passive');
  return hasOneActive && machines > 0 ? machines - machines / machinesPerShard(component) : 0;
}
