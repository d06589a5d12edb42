import { isKind, type Architecture, type CallStep, type Component } from '../../model/index.js';
import { componentAt } from '../contracts/view.js';
import { callTimeoutOf } from './edge/load_balancer/call-timeout.js';
import { engineOf as webServerEngineOf } from './edge/web_server/engines/index.js';
import { serverTimeout } from './engine-limits.js';

/** Seconds after which a proxy ends a call that has no timeout of its own. */
export function proxyTimeoutOf(component: Component, architecture: Architecture): number | undefined {
  if (isKind(component, 'web_server')) return webServerEngineOf(component.properties).timeout;
  return isKind(component, 'load_balancer') ? callTimeoutOf(architecture, component) : undefined;
}

/** Seconds after which the caller or the callee ends an attempt. Infinite when neither does. */
export function longestWaitOf(call: CallStep, architecture: Architecture): number {
  const [caller, callee] = [componentAt(architecture, call.from), componentAt(architecture, call.to)];
  const own = call.options.timeout ?? (caller && call.mode === 'sync' ? proxyTimeoutOf(caller, architecture) : undefined);
  return Math.min(own ?? Infinity, (callee && serverTimeout(callee, call)) ?? Infinity);
}
