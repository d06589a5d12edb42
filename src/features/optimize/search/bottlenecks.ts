import { counted } from '../../../base/index.js';
import { capacityText, stationName, worstStations } from '../../checks/load.js';
import { groupLoads } from '../../../catalogue/kinds/messaging/message_queue/consumers.js';
import { isShared } from '../../../catalogue/kinds/messaging/message_queue/members.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import { viewsOf } from '../../../catalogue/contracts/view.js';

/** The part of a component that is overloaded first. */
export interface Bottleneck {
  readonly id: string;
  readonly name: string;
  readonly rate: number;
  /** The offered work relative to the capacity. */
  readonly load: number;
  readonly capacity: string;
}

/** The bottleneck of each component. A consumer of a queue is also limited by its partitions, and by the calls for which it waits. */
export function bottlenecksOf(context: RuleContext): Bottleneck[] {
  const worst = new Map<string, Bottleneck>();
  for (const loaded of worstStations(context)) {
    const { component, rate, load } = loaded;
    const name = stationName({ ...loaded, component: { ...component, name: component.id } });
    worst.set(component.id, { id: component.id, name, rate, load, capacity: capacityText(loaded) });
  }
  for (const queue of viewsOf(context.architecture, 'message_queue')) {
    for (const { component, members, partitioning, demand, load } of groupLoads(queue, context)) {
      const { id } = component;
      if (load <= (worst.get(id)?.load ?? 0)) continue;
      const capacity = `${counted(members, 'consumer')} ${isShared(queue) ? '' : `on ${counted(partitioning.partitions, 'partition')} `}of ${queue.id}`;
      worst.set(id, { id, name: id, rate: demand.rate, load, capacity });
    }
  }
  return [...worst.values()];
}
