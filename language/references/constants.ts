import type { AstNode, Reference } from 'langium';
import { memoiseByObject } from '../../src/base/index.js';
import { isConstant, isPath, type Constant, type Named, type NameValue } from '../generated/ast.js';
import type { Shape } from '../types/shape.js';
import { isStandard } from '../workspace/library.js';
import { referencesIn } from './visit.js';
import { parseQuantity } from '../../src/model/index.js';

/** The references of the paths in a part of the tree, in the order of the text. */
export const namesIn = memoiseByObject((node: AstNode): readonly Reference<Named>[] =>
  referencesIn(node).flatMap(({ container }) => (isPath(container) ? (container.target ?? []) : [])),
);

/** The constants that a part of the tree names, each once, in the order of the text. */
export function constantsIn(node: AstNode): Constant[] {
  return [...new Set(namesIn(node).map(({ ref }) => ref))].filter(isConstant);
}

/**
 * True if a name in a value refers to another declaration, although a constant has that name: a property that the design's own kind
 * declares, or a word or a component where the type allows one. A standard word hides only a constant whose value does not fit there.
 */
export function hidesConstant(other: AstNode, constant: Constant, value: NameValue, shape: Shape | null): boolean {
  if (other.$type === 'PropertyDeclaration') return !isStandard(other);
  const container = value.$container.$type;
  if (other.$type === 'NamedType' && shape && isStandard(other) && mayFit(constant, shape)) return false;
  if (other.$type === 'NamedType') return container !== 'Calculation' && container !== 'Parenthesized' && container !== 'Per';
  return canBeComponent(value, shape);
}

/** True if a component is allowed in the place of a name. */
export function canBeComponent({ $container: { $type: container }, $containerIndex: index }: NameValue, shape: Shape | null): boolean {
  return (shape?.kinds.length ?? 0) > 0 && (container !== 'Calculation' || index === 0) && container !== 'Parenthesized';
}

/** Linking evaluates nothing, so any calculation counts as a quantity that fits. */
function mayFit({ value }: Constant, shape: Shape): boolean {
  if (value?.$type === 'Text') return shape.isText;
  if (value?.$type === 'Flag') return shape.flag;
  if (value?.$type === 'TimeOfDay') return shape.timeOfDay;
  const quantity = value?.$type === 'Quantity' ? parseQuantity(value.literal ?? '') : undefined;
  return shape.quantities.some(({ dimension }) => !quantity || ('dimension' in quantity && quantity.dimension === dimension));
}
