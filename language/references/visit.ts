import { memoiseByObject } from '../../src/base/index.js';
import { isAstNode, isReference, type AstNode, type ReferenceInfo } from 'langium';
import type { Document } from '../generated/ast.js';

/** Every reference in a statement, in the order of the text. It is memoised: a statement keeps its tree when the text around it changes. */
export const referencesIn = memoiseByObject((statement: AstNode): readonly ReferenceInfo[] => {
  const references: ReferenceInfo[] = [];
  visitNodes(statement, (node) => {
    visitReferences(node, (info) => references.push(info));
  });
  return references;
});

/** Every reference in a file, in the order of the text. */
export function referencesOf({ elements }: Document): readonly ReferenceInfo[] {
  const references: ReferenceInfo[] = [];
  for (const element of elements) for (const info of referencesIn(element)) references.push(info);
  return references;
}

/**
 * Calls a function for every node of a tree, parents first, in the order of the text. It uses plain loops, because a tree has tens of
 * thousands of nodes. The parser limits the depth of a tree, so recursion is safe.
 */
export function visitNodes(root: AstNode, visit: (node: AstNode) => void): void {
  visit(root);
  const table = root as unknown as Readonly<Record<string, unknown>>;
  for (const property in table) {
    if (property.startsWith('$')) continue;
    const value = table[property];
    if (Array.isArray(value)) {
      for (const each of value as unknown[]) if (isAstNode(each)) visitNodes(each, visit);
    } else if (isAstNode(value)) visitNodes(value, visit);
  }
}

/** Calls a function for every reference that a node itself contains. */
export function visitReferences(node: AstNode, visit: (info: ReferenceInfo) => void): void {
  const table = node as unknown as Readonly<Record<string, unknown>>;
  for (const property in table) {
    if (property.startsWith('$')) continue;
    const value = table[property];
    if (isReference(value)) visit({ reference: value, container: node, property });
    else if (Array.isArray(value)) {
      for (const [index, reference] of (value as unknown[]).entries()) {
        if (isReference(reference)) visit({ reference, container: node, property, index });
      }
    }
  }
}
