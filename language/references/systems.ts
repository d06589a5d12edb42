import { isComponent, type Component, type KindDeclaration, type Property, type PropertyDeclaration } from '../generated/ast.js';
import { isStandard } from '../workspace/library.js';
import { MAX_ANCESTORS } from './kinds.js';

/** The name of the kind, and of the property by which a component joins a system. */
export const SYSTEM = 'system';

/** True for the library's kind `system` and for kinds that extend it. A design can have another kind with that name. */
export function isSystemKind(kind: KindDeclaration | undefined): boolean {
  let at = kind;
  for (let depth = 0; at && depth <= MAX_ANCESTORS; depth++, at = at.base?.ref) if (at.name === SYSTEM && isStandard(at)) return true;
  return false;
}

export function isSystem(component: Component): boolean {
  return isSystemKind(component.kind?.ref);
}

/** True for the library's property `system`. A kind of the design can declare another property with that name. */
export function isSystemProperty(declared: PropertyDeclaration | undefined): boolean {
  return declared?.name === SYSTEM && isStandard(declared.$container);
}

/** The property `system` in the body of a component. */
export function systemPropertyOf({ members }: Component): Property | undefined {
  return members.find((member): member is Property => member.$type === 'Property' && isSystemProperty(member.declaration?.ref));
}

/** The system that a statement names, or else the nearest one that a statement around it is or names. */
export function systemOf(component: Component): Component | undefined {
  const value = systemPropertyOf(component)?.value;
  const named = value?.$type === 'NameValue' ? value.path?.target?.ref : undefined;
  if (isComponent(named)) return named;
  const outer = component.$container;
  if (!isComponent(outer)) return undefined;
  return isSystem(outer) ? outer : systemOf(outer);
}
