import { isKind, type CallStep, type Component } from '../../model/index.js';
import { infrastructureOf } from '../providers/infrastructure.js';

/** Lambda's default and maximum for the retries of an asynchronous invocation. */
export const ASYNC_RETRIES = 2;

/** True if Lambda queues the request. Event sources and the proxies of AWS wait for the function. */
export function invokesAsynchronously(caller: Component, { mode }: Pick<CallStep, 'mode'>): boolean {
  return isKind(caller, 'schedule') || (mode === 'async' && ['web_server', 'app_server', 'function'].some((kind) => isKind(caller, kind)));
}

export function isLambda(component: Component): boolean {
  return isKind(component, 'function') && infrastructureOf(component).repeatsEvents === true;
}

/** The retries of a call: the written ones, or those that Lambda makes itself. */
export function retriesOf(call: Pick<CallStep, 'mode' | 'options'>, caller: Component | null, callee: Component): number {
  return call.options.retries ?? (caller && isLambda(callee) && invokesAsynchronously(caller, call) ? ASYNC_RETRIES : 0);
}
