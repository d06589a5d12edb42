import { INFRASTRUCTURE } from '../../clouds/infrastructure.js';
import type { View } from '../behaviour.js';

type Machine = Pick<View<'placed'>, 'instance' | 'concurrency' | 'component'>;

/**
 * Requests that a machine serves at once. A `concurrency` in the text counts. Without it, a machine serves `perCore` requests on each
 * virtual CPU of its `instance`. `usual` is the default of the standard kind: another value comes from a kind of the user.
 */
export function concurrencyOf({ instance, concurrency, component }: Machine, usual: number, perCore = 1): number {
  const isSet = concurrency !== usual || component.written.some(({ name }) => name === 'concurrency');
  const cores = instance === undefined || isSet ? null : INFRASTRUCTURE.cores(instance);
  return Math.max(1, Math.round(cores === null ? concurrency : perCore * cores));
}
