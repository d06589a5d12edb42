// Recognises the statements that are only drawn: boxes and relations.
import { memoiseByObject } from '../../src/base/index.js';
import type { Component, Connection, Flow, Hop, KindDeclaration, Step } from '../generated/ast.js';
import { isRelationArrow } from '../parser/arrows.js';
import { isStandard } from '../workspace/library.js';

export const BOX = 'box';
/** The kind of the standard library that declares the options of a relation. */
export const RELATION = 'relation';

const isStandardBox = memoiseByObject((kind: KindDeclaration) => kind.name === BOX && isStandard(kind));

/** True for the library's kind `box` and for kinds that extend it. A design can have another kind with that name. */
export function isBoxKind(kind: KindDeclaration | undefined): boolean {
  const seen: KindDeclaration[] = [];
  for (let at = kind; at && !seen.includes(at); at = at.base?.ref) {
    if (isStandardBox(at)) return true;
    seen.push(at);
  }
  return false;
}

export function isBox(component: Component): boolean {
  return isBoxKind(component.kind?.ref);
}

export function isRelation({ arrow }: Hop): boolean {
  return isRelationArrow(arrow);
}

/** The hops of a chain before its first relation. A call after a relation is an error. */
export function callsOfChain(hops: readonly Hop[]): readonly Hop[] {
  const end = hops.findIndex(isRelation);
  return end < 0 ? hops : hops.slice(0, end);
}

/** False for a statement that begins with a relation. */
export function beginsWithCall({ hops: [first] }: Connection): boolean {
  return !first || !isRelation(first);
}

export function hasRelation({ hops, handlers }: Connection): boolean {
  return hops.some(isRelation) || handlers.some((handler) => handler.hops.some(isRelation));
}

/** The statements of a flow that contain a relation. */
export const relationsInFlow = memoiseByObject(({ steps }: Flow): readonly Connection[] => relationsIn(steps));

function relationsIn(steps: readonly Step[]): Connection[] {
  return steps.flatMap((step) => (step.$type !== 'Connection' ? relationsIn(step.steps) : hasRelation(step) ? step : []));
}
