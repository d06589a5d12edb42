/** The results of the calculations and constants inside a value, as text. */
import { memoiseByObject } from '../../src/base/index.js';
import { quantityLiteral } from '../../src/model/index.js';
import type { Value } from '../generated/ast.js';
import { dimensionOf, exactValue, formatAmount, isRatio, type Amount } from './amounts.js';
import { Arithmetic, isFunction } from './arithmetic.js';
import { perOfWhole } from './calculated-values.js';
import type { ConstantValue, EvaluationContext } from './evaluation-context.js';
import { ExpectedTypes } from './expected-types.js';
import type { Shape } from './shape.js';
import type { Types } from './types.js';

export interface ExpressionResult {
  /** A whole calculation, or the name of a constant. */
  readonly expression: Value;
  /** For a person. Null when the expression has an error. */
  readonly shown: string | null;
  /** As it would be written in a file. */
  readonly literal: string | null;
}

/** The outermost expressions in a value, in the order of the text. Their errors are not reported. */
export function expressionsIn(value: Value | undefined, context: Omit<EvaluationContext, 'report'>, types: Types): ExpressionResult[] {
  const inside = (values: readonly (Value | undefined)[]): ExpressionResult[] =>
    values.flatMap((each) => expressionsIn(each, context, types));
  if (!value || value.$type === 'Quantity') return [];
  if (value.$type === 'List') return inside(value.items);
  if (value.$type === 'Entries') return inside(value.entries.map((entry) => entry.value));
  if (value.$type === 'Condition') return inside([value.test?.limit]);
  if (value.$type === 'Call' && !isFunction(value)) return inside(value.arguments.map((argument) => argument.value));
  if (value.$type === 'Per' && value.amount?.$type === 'Quantity') return [];
  const target = value.$type === 'NameValue' ? value.path?.target?.ref : undefined;
  if (target?.$type === 'Constant') {
    const constant = context.constants.valueOf(target);
    if (!constant?.amount?.isCalculated)
      return [
        { expression: value, shown: constant ? showConstant(constant) : null, literal: constant ? literalOfConstant(constant) : null },
      ];
  } else if (!CALCULATED.has(value.$type)) return [];
  const shape = new ExpectedTypes(types).at(value);
  // `shoppers * 2` is a load, and `6+3` can be a record.
  if (value.$type === 'Calculation' && shape && shape.quantities.length + shape.per.length === 0) return inside(value.operands);
  const silent = { ...context, report: null };
  const result = (shape ? perOfWhole(value, shape, silent, types) : undefined) ?? new Arithmetic(types, silent).of(value);
  const amount = result && inNotationOf(value, shape, result);
  return [{ expression: value, shown: amount ? formatAmount(amount) : null, literal: amount ? literalOf(amount) : null }];
}

const CALCULATED: ReadonlySet<Value['$type']> = new Set(['Calculation', 'Call', 'Parenthesized', 'Per']);

/** The text of a value, with each of its expressions replaced by the result. */
export function withResults({ $cstNode: cst }: Value, results: readonly ExpressionResult[]): string {
  let text = cst?.text ?? '';
  for (const { expression, literal } of results.toReversed()) {
    const part = expression.$cstNode;
    if (cst && part && literal !== null) text = text.slice(0, part.offset - cst.offset) + literal + text.slice(part.end - cst.offset);
  }
  return text;
}

/** The value of a constant for a person. */
export const showConstant = memoiseByObject((constant: ConstantValue): string =>
  constant.amount ? formatAmount(constant.amount) : literalOfConstant(constant),
);

/** The value of a constant as it would be written in a file. */
export function literalOfConstant({ amount, written, resolved }: ConstantValue): string {
  if (amount && (written.$type !== 'Quantity' || amount.per !== null)) return literalOf(amount);
  return (resolved ?? written.$cstNode?.text ?? '').replace(/\s*\n\s*/g, ' ');
}

/** A ratio is shown as a percentage where its place expects one. */
function inNotationOf(value: Value, shape: Shape | null, amount: Amount): Amount {
  if (!isRatio(amount)) return amount;
  const allowed = shape?.quantities.map(({ dimension }) => dimension) ?? [];
  const isShare = value.$containerProperty === 'probability' || value.$containerProperty === 'share';
  const ratio = isShare ? 'percent' : [amount.ratio, 'percent' as const, 'factor' as const].find((each) => allowed.includes(each));
  return ratio === undefined ? amount : { ...amount, ratio };
}

function literalOf(amount: Amount): string {
  if (amount.per !== null) return `${literalOf({ ...amount, per: null })} per ${amount.per}`;
  const dimension = dimensionOf(amount);
  const value = exactValue(amount);
  if (dimension === 'number' && Number.isSafeInteger(value)) return String(value);
  return dimension === null || dimension === 'size' || dimension === 'bandwidth' ? formatAmount(amount) : quantityLiteral(value, dimension);
}
