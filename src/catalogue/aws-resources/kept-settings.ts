import type { Component } from '../../model/index.js';
import type { PlanContext } from './cloud-kind.js';

/** Adds the note that a store keeps a setting of the last export, because AWS cannot change it in place. `what` has the setting and the reason. */
export function noteKept(component: Component, what: string, context: PlanContext): void {
  context.note(component, `It keeps ${what}. To change this, move the data to a new component.`, 'kept');
}

/** An amount that AWS can only raise: the wanted one, or that of the last export with a note. */
export function neverLess(wanted: number, previous: number | undefined, unit: string, component: Component, context: PlanContext): number {
  if (previous === undefined || previous <= wanted) return wanted;
  noteKept(component, `${previous} ${unit} instead of ${wanted}, because AWS cannot reduce them while they hold data`, context);
  return previous;
}
