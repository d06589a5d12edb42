import { sharedBrokers } from '../kinds/messaging/message_queue/brokers.js';
import { isKind, type Architecture, type Component } from '../model/index.js';
import { componentAt } from '../modelling/view.js';

/**
 * Number of machines of a component: replicas times shards. Kinds whose replicas default to 0 count them beside a primary, so the primaries
 * are added. Null for a component without machines of its own.
 */
export function machinesOf(architecture: Architecture, component: Component): number | null {
  const { replicas, shards } = component.properties;
  // A topic runs on the machines of its cluster.
  if (typeof replicas !== 'number' || sharedBrokers(component, (id) => componentAt(architecture, id))) return null;
  // Without redundancy, a load balancer is one machine.
  if (isKind(component, 'load_balancer') && component.properties.redundancy === 'none') return 1;
  const kind = architecture.catalogue.kinds.find((each) => each.name === component.kind);
  const besidePrimary = kind?.properties.find((property) => property.name === 'replicas')?.default === '0';
  return (replicas + (besidePrimary ? 1 : 0)) * (typeof shards === 'number' ? shards : 1);
}
