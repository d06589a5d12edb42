// The figures that follow from the value of a property, such as the peak of a daily curve.
import { AstUtils, type AstNode } from 'langium';
import { isComponent, isProperty } from '../generated/ast.js';
import type { ArchDocument } from '../workspace/imports.js';
import type { ArchLanguageServices } from './all-services.js';
import { subjectOf } from './subjects.js';

/** The text for any node of a property of a component. Null while the design has errors, because an earlier one has other values. */
export function valueHover(node: AstNode, document: ArchDocument, { arch }: ArchLanguageServices): string | null {
  const property = AstUtils.getContainerOfType(node, isProperty);
  if (!property || !isComponent(property.$container)) return null;
  const id = subjectOf(property.$container);
  const component = arch.architectures.of(document).architecture?.components.find((each) => each.id === id);
  return (component && arch.context.insight?.describeValue?.(component, property.declaration?.$refText ?? '')) ?? null;
}
