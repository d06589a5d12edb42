import { isKind, type Component } from '../../../model/index.js';
import { groupRole, LOG } from '../../../modelling/primitives/log-roles.js';
import { MAIN } from '../../../modelling/primitives/server.js';
import type { Demand } from '../../../network/index.js';
import type { View } from '../../../modelling/behaviour.js';
import type { RuleContext } from '../../../modelling/rule.js';
import { viewOf } from '../../../modelling/view.js';
import { membersOf, partitionsOf } from './behaviour.js';

interface Group {
  readonly component: Component;
  readonly members: number;
}

/** The share of the messages of the consumer with the most partitions. */
export function largestShare(members: number, partitions: number): number {
  return Math.ceil(partitions / Math.min(members, partitions)) / partitions;
}

/** The number of partitions, but at least one for each consumer. */
export function partitionsFor(queue: View<'message_queue'>, members: number): number {
  return Math.max(partitionsOf(queue, members), members);
}

/** The reason why consumers with enough total capacity fall behind: some of them have one partition more than the others. */
export function unevenText(members: number, partitions: number, work: number): string {
  if (work >= Math.min(members, partitions)) return '';
  return `, because ${members} consumers share ${partitions} partitions unevenly`;
}

/** The consuming components of a queue, with their numbers of consumers. */
export function groupsOf(queue: View<'message_queue'>, context: RuleContext): Group[] {
  return context
    .callees(queue.id)
    .filter((component) => isKind(component, 'placed') && component.id !== queue.dead_letter)
    .map((component) => ({ component, members: membersOf(queue, viewOf<'placed'>(component)) }));
}

export interface GroupLoad extends Group {
  readonly partitions: number;
  /** Consumers of each replica. */
  readonly servers: number;
  readonly demand: Omit<Demand, 'square'>;
  /** The load of the consumer with the most partitions. From 1 on, its lag grows. */
  readonly load: number;
}

/** The loads of the consuming components of a queue. Functions are left out, because they scale automatically. */
export function groupLoads(queue: View<'message_queue'>, context: RuleContext): GroupLoad[] {
  return groupsOf(queue, context).flatMap(({ component, members }): GroupLoad[] => {
    if (members === 0 || isKind(component, 'function')) return [];
    const index = context.compiled.builder.lookup(component.id, MAIN);
    const served = index === null ? undefined : context.offered().stations[index];
    if (index === null || !served) return [];
    const demand = consumerLoad(queue.id, component.id, served, context);
    if (!Number.isFinite(demand.work)) return [];
    const { servers } = context.compiled.builder.stationAt(index);
    const partitions = partitionsOf(queue, members);
    return [{ component, members, partitions, servers, demand, load: demand.work * largestShare(members, partitions) }];
  });
}

/** The load of a queue on a consumer, which is busy until all its calls have returned. The load of all callers is used when it is higher. */
function consumerLoad(queue: string, consumer: string, served: Demand, context: RuleContext): Omit<Demand, 'square'> {
  const { builder } = context.compiled;
  const published = context.offered().logs[builder.lookup(queue, LOG) ?? -1];
  const work = published?.work[builder.lookup(queue, groupRole(consumer)) ?? -1] ?? 0;
  return published && work > served.work * (1 + 1e-9) ? { rate: published.rate, work } : served;
}
