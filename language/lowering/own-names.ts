import { ABOUT_PROPERTIES, table, type Component, type Fields, type Value, type WrittenProperty } from '../../src/model/index.js';
import { isAddedProperty, redeclaredIn } from '../references/added-properties.js';
import type { KindTable } from '../references/kinds.js';
import { SYSTEM } from '../references/systems.js';
import { withAbout } from './about.js';

/**
 * Keeps the properties of a design's own kind apart from standard ones of the same name. One that a standard kind would read gets the name
 * of the kind as a prefix: `rails.workers`.
 */
export function withOwnNames(
  kind: KindTable,
  all: Fields,
  written: readonly WrittenProperty[],
): Pick<Component, 'properties' | 'written' | 'about' | 'icon' | 'fitted' | 'redeclared'> {
  const lowered = withAbout(all, (name) => !isAddedProperty(kind.properties.get(name)));
  const own = redeclaredIn(kind).filter((name) => name !== SYSTEM && !ABOUT_PROPERTIES.includes(name));
  if (own.length === 0) return { ...lowered, written };
  const nameOf = (name: string): string => (own.includes(name) ? `${kind.kind.name ?? ''}.${name}` : name);
  const renamed = table<Value>();
  for (const [name, value] of Object.entries(lowered.properties)) if (value !== undefined) renamed[nameOf(name)] = value;
  return { ...lowered, redeclared: own, properties: renamed, written: written.map((each) => ({ ...each, name: nameOf(each.name) })) };
}
