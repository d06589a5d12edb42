import { machineFor } from '../../providers/infrastructure.js';
import { isKind, type Component } from '../../../model/index.js';
import type { View } from '../behaviour.js';
import { viewOf } from '../view.js';

type Machine = Pick<View<'placed'>, 'instance' | 'concurrency' | 'component'>;

/**
 * Requests that a machine serves at once. A `concurrency` in the text counts. Without it, a machine serves `perCore` requests on each
 * virtual CPU of its `instance`, and one for each of its `workers`: the lower number of the two. `usual` is the default of the standard kind: another value comes from a kind of the user.
 */
export function concurrencyOf({ instance, concurrency, component }: Machine, usual: number, perCore = 1): number {
  const isSet = concurrency !== usual || component.written.some(({ name }) => name === 'concurrency');
  const cores = instance === undefined || isSet ? null : (machineFor(component, instance)?.cores ?? null);
  const workers = isSet ? undefined : workersOf(component);
  const served = cores === null ? (workers ?? concurrency) : Math.min(workers ?? Infinity, perCore * cores);
  return Math.max(1, Math.round(served));
}

function workersOf(component: Component): number | undefined {
  return isKind(component, 'app_server') ? viewOf<'app_server'>(component).workers : undefined;
}

/** Requests that a replica holds at once, those that wait for a call included. Undefined without a limit. */
export function threadsOf(component: Component): number | undefined {
  if (!isKind(component, 'app_server')) return undefined;
  const { workers, threads } = viewOf<'app_server'>(component);
  return (workers ?? threads) === undefined ? undefined : Math.max(1, Math.round((workers ?? 1) * (threads ?? 1)));
}

/** The CPU limit of a replica's container. Undefined without one. */
export function cpuLimitOf(component: Component): number | undefined {
  return isKind(component, 'app_server') ? viewOf<'app_server'>(component).cpu_share : undefined;
}
