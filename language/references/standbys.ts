// The names of the components that a recovery plan derives: `west.api` is the copy of `api` in the region `west`.
import { AstUtils } from 'langium';
import { isComponent, isKindDeclaration, isProperty, type Component, type Path } from '../generated/ast.js';
import type { Kinds } from './kinds.js';
import { containerOf } from './placement.js';
import { isSystem } from './systems.js';
import type { VisibleSymbols } from './visible-symbols.js';

export const PLAN_KIND = 'disaster_recovery';

function regionOf({ members }: Component, role: 'primary' | 'secondary'): string | undefined {
  const value = members.filter(isProperty).find(({ declaration }) => declaration?.$refText === role)?.value;
  return value?.$type === 'NameValue' ? value.path?.target?.$refText : undefined;
}

/** The recovery plans whose `secondary` is a region. */
export function plansFor(region: Component, symbols: VisibleSymbols, kinds: Kinds): Component[] {
  return [...symbols.components()].filter((each) => standbyRegionOf(each, kinds) === region.name);
}

/** The `secondary` of a recovery plan. Undefined for any other component. */
export function standbyRegionOf(plan: Component, kinds: Kinds): string | undefined {
  const kind = plan.kind?.ref;
  return kind && kinds.of(kind).standardKinds.includes(PLAN_KIND) ? regionOf(plan, 'secondary') : undefined;
}

/** The components to offer after the name of a standby region. */
export function originalsFor(region: Component, symbols: VisibleSymbols, kinds: Kinds): Component[] {
  const primaries = plansFor(region, symbols, kinds).flatMap((plan) => regionOf(plan, 'primary') ?? []);
  return primaries.length === 0 ? [] : [...symbols.components()].filter((each) => primaries.includes(containerOf(each)?.name ?? ''));
}

/** The region in a path that names a derived component. Undefined for any other path. */
export function standbyRegionIn({ receiver, target }: Path): string | undefined {
  const place = receiver?.target?.ref;
  if (!receiver || !isComponent(place) || !isComponent(target?.ref) || AstUtils.hasContainerOfType(target.ref, isKindDeclaration))
    return undefined;
  return isSystem(place) || containerOf(target.ref) === place ? standbyRegionIn(receiver) : place.name;
}
