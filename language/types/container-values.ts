// The values that connect an image: references in `env`, and `mount_path`.
import type { AstNode } from 'langium';
import { attributesOf, isMountable, type Attribute, type Reference, type Value as Plain } from '../../src/model/index.js';
import { isCalculation, isEntry, isNameValue, isPath, isProperty, type Path, type Value } from '../generated/ast.js';
import type { KindTable } from '../references/kinds.js';
import type { ArchScopeProvider } from '../references/scope-provider.js';
import { replacementFix, type Report } from '../validation/report.js';
import { didYouMean, oneOf } from './describe.js';
import type { EvaluationContext } from './evaluation-context.js';
import { nearestWord } from '../vocabulary/likeness.js';
import { suggestionFix } from '../validation/exact-fixes.js';
import { isStandard } from '../workspace/library.js';

function setsStandard(node: AstNode, name: string): boolean {
  return isProperty(node) && node.declaration?.$refText === name && isStandard(node.declaration.ref);
}

/** True for the value of an entry of the standard property `env`. */
export function isVariableValue({ $container: entry }: Value): boolean {
  return isEntry(entry) && setsStandard(entry.$container.$container, 'env');
}

/** True for `db.host` in `env`. An attribute has no declaration, so the linker does not resolve it. */
export function isAttributePath(node: AstNode, scopes: ArchScopeProvider): boolean {
  if (!isPath(node) || !isNameValue(node.$container) || !scopes.kindTableAt(node.receiver)) return false;
  const value = node.$container;
  return isVariableValue(isCalculation(value.$container) ? value.$container : value);
}

export function attributesOfKind({ standardKinds }: KindTable): readonly Attribute[] {
  return attributesOf(standardKinds);
}

/** A text, or a template if an operand is a reference. `textOf` evaluates any other operand. */
export function evaluateVariable(
  value: Value,
  scopes: ArchScopeProvider,
  context: EvaluationContext,
  textOf: (operand: Value) => Plain | undefined,
): Plain | undefined {
  const operands = isCalculation(value) && value.operators.every((each) => each === '+') ? value.operands : [value];
  const parts = operands.map((operand) => {
    const path = isNameValue(operand) ? operand.path : undefined;
    const receiver = scopes.kindTableAt(path?.receiver);
    const named = scopes.kindTableAt(path);
    if (path && receiver && !named) return evaluateReference(path, receiver, context);
    const attributes = named ? attributesOfKind(named) : [];
    if (attributes.length === 0) return textOf(operand);
    const name = operand.$cstNode?.text ?? '';
    const fixes = [`${name}.${attributes[0] ?? ''}`, `"${name}"`].map((text) => replacementFix(operand, text));
    context.report?.error('wrong-type', `\`${name}\` needs an attribute after a dot: ${oneOf(attributes)}`, operand, ...fixes);
    return undefined;
  });
  if (!parts.every((part) => part !== undefined)) return undefined;
  return parts.every((part) => typeof part === 'string') ? parts.join('') : parts;
}

function evaluateReference(path: Path, kind: KindTable, { report, id }: EvaluationContext): Reference | undefined {
  if (!path.target || !path.receiver) return undefined;
  const name = path.target.$refText;
  const attributes = attributesOfKind(kind);
  const attribute = attributes.find((each) => each === name);
  if (attribute === undefined) {
    const guess = nearestWord(name, attributes);
    const where = { node: path, property: 'target' };
    const lack = attributes.length > 0 ? `attribute \`${name}\`; expected ${oneOf(attributes)}` : 'attributes that `env` can refer to';
    const message = `The ${kind.kind.name ?? ''} \`${path.receiver.$cstNode?.text ?? ''}\` has no ${lack}${didYouMean(guess?.text)}`;
    report?.error('unknown-part', message, where, ...(guess === undefined ? [] : [suggestionFix(where, guess)]));
    return undefined;
  }
  if (path.index) report?.error('unknown-part', 'An attribute has no index', path.index);
  const component = id(path.receiver);
  return component === undefined || path.index ? undefined : { component, attribute };
}

export function isMountPath({ $container }: Value): boolean {
  return setsStandard($container, 'mount_path');
}

/** The path without a slash at its end. Undefined after an error. */
export function checkedMountPath(text: Plain | undefined, value: Value, report: Report | null): string | undefined {
  if (typeof text !== 'string') return undefined;
  const path = text.replace(/\/$/, '');
  if (isMountable(path)) return path;
  const message =
    'Expected an absolute path of letters, digits, `.`, `_` and `-`, such as `"/var/www/html"`; a container has `/`, `/tmp`, `/proc`, `/sys` and `/dev` already';
  report?.error('wrong-type', message, value, ...(isMountable(`/${path}`) ? [replacementFix(value, `"/${path}"`)] : []));
  return undefined;
}
