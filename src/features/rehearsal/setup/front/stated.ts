import type { CallStep, Component } from '../../../../model/index.js';
import { statedOf, words } from '../../../export/programs/stand-in/unplayed.js';

/** Properties that describe a component, or that have no effect on its requests. */
const DESCRIPTIVE = `owner system tags cost description technology icon links fitted in zones zone instance encryption public managed existing
  instrument series log_rate span_rate trace_sampling mttr`;

/** The stated properties that are not among the words of `played`. */
export function unplayedProperties(component: Component, played: string): string[] {
  return without(statedOf(component), `${DESCRIPTIVE} ${played}`);
}

export function unplayedOptions({ options }: CallStep, played: string): string[] {
  const stated = Object.entries(options).flatMap(([name, value]) => (value === false && name !== 'keep_alive' ? [] : name));
  return without(stated, played);
}

function without(names: readonly string[], list: string): string[] {
  const known = words(list);
  return names.filter((name) => !known.has(name));
}
