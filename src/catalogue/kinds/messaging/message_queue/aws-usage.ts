import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { accessOf } from '../../../aws-resources/permissions.js';
import { isKind, type Component } from '../../../../model/index.js';
import { maxDeliveries, type Queue, type QueueEngine } from './engine.js';

/** The components that consume the messages of a queue. */
export function consumersOnAws({ id }: Queue, context: PlanContext): Component[] {
  return context.callsTo(id).flatMap((edge) => {
    const caller = context.find(edge.from ?? undefined);
    return caller && (accessOf(edge).has('consume') || accessOf(edge).has('read')) ? [caller] : [];
  });
}

export function invokesFunctions(view: Queue, context: PlanContext): boolean {
  return consumersOnAws(view, context).some((each) => isKind(each, 'function'));
}

/** Deliveries of a message that always fails: by SQS, or to a function. */
export function deliveriesOnAws(view: Queue, engine: QueueEngine, consumer?: Component): number {
  return view.delivery === 'at_most_once' ? 1 : (maxDeliveries(view, engine, consumer) ?? engine.maxReceives);
}

/** Number of billed units of at most `limit` bytes in a message. */
export function chunks(size: number, limit: number): number {
  return Math.max(1, Math.ceil(size / limit));
}
