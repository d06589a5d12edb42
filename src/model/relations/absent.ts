// The components that an environment leaves out. Relations are resolved while their calls are still there.
import type { Component, FlowStep } from '../architecture.js';
import { directCallsIn, routedTargetsOf } from './targets.js';

/** The role of a component that is left out. Only the calls of a proxy and of a cache remain. */
export type AbsentRole = 'proxy' | 'cache' | 'other';

/** A component that is left out. */
export interface Absent {
  readonly component: Component;
  readonly role: AbsentRole;
}

/** The components that are left out, by their ids. */
export type AbsentComponents = ReadonlyMap<string, Absent>;

/** True when some steps still make a call without the absent components. */
export function keepsCall(steps: readonly FlowStep[], absent: AbsentComponents): boolean {
  return directCallsIn(steps).some(({ to, then, onMiss }) => {
    const callee = absent.get(to);
    if (!callee) return true;
    if (callee.role === 'other') return false;
    return keepsCall([...then, ...(onMiss ?? [])], absent) || routedTargetsOf(callee.component).some(({ id }) => !absent.has(id));
  });
}
