import { AstUtils, URI, type AstNode, type LangiumDocuments } from 'langium';
import { escapeRegExp } from '../../../src/base/index.js';
import { isBefore, type Span } from '../../../src/model/index.js';
import { isCalculation, isCall, isNameValue, type Calculation, type Value } from '../../generated/ast.js';
import { isFunction } from '../../types/arithmetic.js';
import { DIMENSIONS } from '../../types/shape.js';
import type { ArchDocument } from '../../workspace/imports.js';

/** The outermost calculations and constants in a range that a new text does not contain any more. */
export function lostExpressions(range: Span, text: string, documents: LangiumDocuments): Value[] {
  const root = (documents.getDocument(URI.parse(range.file)) as ArchDocument | undefined)?.parseResult.value;
  const lost: Value[] = [];
  const visit = (node: AstNode): void => {
    const cst = node.$cstNode;
    if (!cst || !isBefore(cst.range.start, range.end) || !isBefore(range.start, cst.range.end)) return;
    const isInside = !isBefore(cst.range.start, range.start) && !isBefore(range.end, cst.range.end);
    if (!isInside || !isExpression(node)) AstUtils.streamContents(node).forEach(visit);
    else if (occurrences(text, cst.text) < occurrences(textAt(node, range), cst.text)) lost.push(node);
  };
  if (isBefore(range.start, range.end)) root?.elements.forEach(visit);
  return lost;
}

function isExpression(node: AstNode): node is Value {
  if (isNameValue(node)) return node.path?.target?.ref?.$type === 'Constant';
  if (isCalculation(node)) return !isRecord(node);
  return node.$type === 'Parenthesized' || (isCall(node) && isFunction(node));
}

/** True for `6+3` as the value of a property that takes no number. */
function isRecord({ $container: owner, $cstNode }: Calculation): boolean {
  const options = owner.$type === 'Property' ? owner.declaration?.ref?.type?.options : undefined;
  const takesNumber = options?.some((option) => option.$type === 'NamedType' && DIMENSIONS.has(option.word?.$refText ?? ''));
  return takesNumber === false && /^\d+\s*\+\s*\d+$/.test($cstNode?.text ?? '');
}

function textAt(node: AstNode, range: Span): string {
  return AstUtils.getDocument(node).textDocument.getText(range);
}

/** The number of times that a text has an expression as a value, and not as a part of a word or as the name of a field. */
function occurrences(text: string, expression: string): number {
  const escaped = escapeRegExp(expression);
  return text.match(new RegExp(`(?<![\\w.])${escaped}(?![\\w.]|\\s*:)`, 'g'))?.length ?? 0;
}
