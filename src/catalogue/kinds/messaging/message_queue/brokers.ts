import { hostIdOf, isKind, type Component } from '../../../../model/index.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { selector } from '../../../contracts/selector.js';
import { inMemoryFailoverTime } from '../../../contracts/deployment/in-memory.js';
import { primaryRole } from '../../../contracts/primitives/leader-roles.js';
import { MAIN_STATION_ROLE } from '../../../contracts/primitives/server.js';
import { memberCountOf } from '../../../contracts/deployment/roles.js';
import { viewWith, componentAt, viewOf, viewsOf } from '../../../contracts/view.js';
import { engineOf } from './engines/index.js';

type Queue = ComponentView<'message_queue'>;
type Find = (id: string) => Component | null;

/** The cluster of brokers that contains a queue; null for a queue outside of a cluster. */
export function clusterOf({ component }: Queue, find: Find): Queue | null {
  const id = hostIdOf(component) ?? component.container;
  const container = id === null ? null : find(id);
  if (!container || !isKind(container, 'message_queue')) return null;
  const cluster = viewOf<'message_queue'>(container);
  return engineOf(cluster).hasTopics ? cluster : null;
}

/** The queue whose brokers store the messages: the cluster of which the queue is a topic, or the queue itself. A cluster has topics of its own engine only. */
export function brokersFor(queue: Queue, find: Find): Queue {
  const host = queue.runs_in === undefined ? null : find(queue.runs_in);
  if (host && !isKind(host, 'message_queue')) return asBrokers(host, queue);
  const cluster = clusterOf(queue, find);
  return cluster?.engine === queue.engine ? brokersFor(cluster, find) : queue;
}

/** The nodes of a Redis cache or key-value store, as the brokers of a queue. */
function asBrokers(host: Component, queue: Queue): Queue {
  return viewWith(queue, {
    id: host.id,
    name: host.name,
    component: host,
    replicas: memberCountOf(host),
    failover: inMemoryFailoverTime(host),
  });
}

/** The station that serves the messages of the brokers. In a key-value store, it is that of the primary. */
export function brokerStation({ id }: Pick<Queue, 'id'>, lookup: (component: string, role: string) => number | null): number | null {
  return lookup(id, MAIN_STATION_ROLE) ?? lookup(id, primaryRole(0));
}

/** The cluster of a topic; null for components with machines of their own. */
export function sharedBrokers(component: Component, find: Find): Component | null {
  if (!isKind(component, 'message_queue')) return null;
  const keeper = brokersFor(viewOf<'message_queue'>(component), find).component;
  return keeper.id === component.id ? null : keeper;
}

/** All queues on the brokers of each queue, including the queue itself, in the order of the design. */
export const queuesOnBrokers = selector((architecture) =>
  Map.groupBy(viewsOf(architecture, 'message_queue'), (queue) => brokersFor(queue, (id) => componentAt(architecture, id)).id),
);
