import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { accessOf } from '../../../aws-resources/permissions.js';
import { isKind } from '../../../../model/index.js';
import type { Queue } from './engine.js';

/** True when a function consumes the messages of a queue. */
export function invokesFunctions({ id }: Queue, context: PlanContext): boolean {
  return context.callsTo(id).some((edge) => {
    const caller = context.find(edge.from ?? undefined);
    return caller !== null && isKind(caller, 'function') && (accessOf(edge).has('consume') || accessOf(edge).has('read'));
  });
}

/** Number of billed units of at most `limit` bytes in a message. */
export function chunks(size: number, limit: number): number {
  return Math.max(1, Math.ceil(size / limit));
}
