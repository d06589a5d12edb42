import type { AstNode } from 'langium';
import { memoiseByObject } from '../../src/base/index.js';
import type { Component, Document, Environment, Path } from '../generated/ast.js';

/** The declaration of an environment in one file. The parser cannot tell one without content from a component. */
export type EnvironmentBlock = Environment | Component;

/** True for `environment name {}`. It declares a component when the design has a kind with the name `environment`. */
export function mayBeEnvironment({ kind, members, $container }: Component): boolean {
  return kind?.$refText === 'environment' && members.length === 0 && $container.$type === 'Document';
}

/** True for an environment that was parsed as a component. */
export function isEmptyEnvironment(node: AstNode): boolean {
  return node.$type === 'Component' && mayBeEnvironment(node as Component) && !(node as Component).kind?.ref;
}

/** The environments that a file declares, in source order. */
export function environmentsIn(root: Document): EnvironmentBlock[] {
  return possibleEnvironments(root).filter((each) => each.$type === 'Environment' || isEmptyEnvironment(each));
}

const possibleEnvironments = memoiseByObject(({ elements }: Document): readonly EnvironmentBlock[] =>
  elements.filter(
    (each): each is EnvironmentBlock => each.$type === 'Environment' || (each.$type === 'Component' && mayBeEnvironment(each)),
  ),
);

/** The statements of an environment. */
export function changesIn(block: EnvironmentBlock): Environment['members'] {
  return block.$type === 'Environment' ? block.members : [];
}

/** True for a path that names the target of an override or of `without`. */
export function isChangedByEnvironment({ $container }: Path): boolean {
  return $container.$type === 'Override' || $container.$type === 'Omission';
}
