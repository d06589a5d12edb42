import { isComponent, type Component, type Flow, type KindDeclaration, type Path, type Step } from '../generated/ast.js';
import { MAX_ANCESTORS, type Kinds, type KindTable } from './kinds.js';
import { SERVER_KIND, SOURCE_KIND } from './well-known-kinds.js';
import { beginsWithCall, isBox } from './drawn.js';
import { isStandard } from '../workspace/library.js';
import { PLACE_PROPERTY } from './placement.js';

/**
 * True if components of a kind consist only of inner components. Such a kind has inner components, and extends no kind that works without
 * them. A cache that contains its own dataset is a cache. A storefront of servers and a cache is a composite.
 */
export function isComposite({ components, lineage }: KindTable): boolean {
  // A box must not change the meaning of the kind around it.
  const hasParts = ({ members }: KindDeclaration): boolean => members.some((member) => isComponent(member) && !isBox(member));
  return components.size > 0 && lineage.some(hasParts) && lineage.every((kind) => kind.abstract || hasParts(kind));
}

/** True if a kind of the design declares the name of a standard property that has an effect. Those of servers have none on a composite. */
export function hidesStandardProperty(table: KindTable, name: string): boolean {
  const standard = table.hiddenProperties.get(name);
  return standard !== undefined && !(standard.$container.name === SERVER_KIND && name !== PLACE_PROPERTY && isComposite(table));
}

/**
 * True if a component of a kind is allowed where one of some kinds is expected. A composite is allowed in place of a server: it can be
 * called, and components can be placed in it.
 */
export function isAssignable(kind: KindDeclaration, expected: readonly KindDeclaration[], kinds: Kinds): boolean {
  return (
    expected.some((each) => kinds.is(kind, each)) ||
    (expected.some((each) => each.name === SERVER_KIND && isStandard(each)) && isComposite(kinds.of(kind)))
  );
}

/** True for an entry flow: a flow in a kind that other flows call. It starts at an inner component that sends no requests of its own. */
export function isEntryFlow(flow: Flow): boolean {
  const start = firstStart(flow.steps)?.target?.ref;
  return start !== undefined && !(isComponent(start) && sendsRequests(start));
}

/** The entry flows of a composite. */
export function entryFlows({ flows }: KindTable): Flow[] {
  return flows.filter(isEntryFlow);
}

/** The path at which the first chain of some steps starts. */
export function firstStart(steps: readonly Step[]): Path | undefined {
  for (const step of steps) {
    const start = step.$type !== 'Connection' ? firstStart(step.steps) : beginsWithCall(step) && step.from;
    if (start) return start;
  }
  return undefined;
}

function sendsRequests(component: Component): boolean {
  let kind: KindDeclaration | undefined = component.kind?.ref;
  for (let depth = 0; kind && depth <= MAX_ANCESTORS; depth++, kind = kind.base?.ref)
    if (kind.name === SOURCE_KIND && isStandard(kind)) return true;
  return false;
}
