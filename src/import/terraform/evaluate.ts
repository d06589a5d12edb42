import { groupBy } from '../../model/index.js';
import { isUnknown, unknownFrom } from '../aws/references.js';
import { at, entries, list, sum, text, type Fields } from '../data.js';
import type { Budget } from '../limits.js';
import { apply } from './functions.js';
import type { Body, Expression, Loop } from './hcl-syntax.js';

/** The context of an expression. A missing value is undefined. */
export interface Scope {
  /** Names of loops, `each` and `count`. */
  readonly names: Fields;
  /** The value of `var.x`, `local.x`, `module.x`, `TYPE.x` or `data.TYPE.x`. Undefined for the incomplete `data.TYPE`. */
  readonly declared: (address: string) => unknown;
  /** An attribute of a resource or an output of a module, by the reference to it. */
  readonly member: (reference: string, key: string) => unknown;
  /** The result of `file` or, with variables, of `templatefile`. */
  readonly file: (path: string, variables: unknown) => unknown;
  readonly budget: Budget;
}

/** An expression such as `aws.west` as text. Empty for anything but names with dots. */
export function dotted(expression: Expression | undefined): string {
  let [first, rest] = [expression, ''];
  for (; first?.is === 'call' && first.name === '.' && first.args[1]?.is === 'literal'; first = first.args[0])
    rest = `.${text(first.args[1].value)}${rest}`;
  if (first?.is === 'name') return first.name + rest;
  return (first?.is === 'literal' ? text(first.value) : '') + rest;
}

export function withNames(scope: Scope, names: Fields): Scope {
  scope.budget.spend(1);
  return { ...scope, names: { ...scope.names, ...names } };
}

export function evaluate(expression: Expression | undefined, scope: Scope): unknown {
  const { budget } = scope;
  return expression && budget.nested(() => budget.checked(valueOf(expression, scope)));
}

/** Functions that take the same time for a value of any size. */
const SELECTING = /^(?:\[\]|\{\}|\[\*\]|try|can|coalesce|coalescelist|lookup|element|one)$/;
/** Functions that do not look into the items of their arguments. */
const SHALLOW = /^(?:length|keys|values|contains|merge|concat|slice|toset|tolist|tomap|distinct)$/;

function valueOf(expression: Expression, scope: Scope): unknown {
  if (expression.is === 'literal') return expression.value;
  if (expression.is === 'name') return at(scope.names, expression.name);
  if (expression.is === 'for') return loop(expression, scope);
  const { name, args, spread } = expression;
  if (name === '?') {
    const condition = evaluate(args[0], scope);
    if (!isUnknown(condition)) return evaluate(args[text(condition) === 'true' ? 1 : 2], scope);
    return unknownFrom(scope.budget.read([condition, evaluate(args[1], scope), evaluate(args[2], scope)]));
  }
  const address = dotted(expression);
  if (/^(?:data\.)?[^.]+\.[^.]+$/.test(address) && !Object.hasOwn(scope.names, address.replace(/\..*/, ''))) return scope.declared(address);
  const values = args.map((each) => evaluate(each, scope));
  const [first, second] = values;
  if (name === 'file' || name === 'templatefile') return scope.file(text(first), second);
  if (values.some(isUnknown) || spread === true) scope.budget.read(values);
  else if (SHALLOW.test(name)) scope.budget.spend(sum(values.map((each) => Object.keys(each ?? {}).length)));
  else if (name !== '.' && !SELECTING.test(name)) scope.budget.read(values);
  if (name !== '.') return apply(name, spread === true ? [...values.slice(0, -1), ...list(values.at(-1))] : values);
  if (isUnknown(first)) return scope.member(text(first), text(second));
  if (isUnknown(second)) return unknownFrom(values);
  return Array.isArray(first) ? first[Number(second)] : at(first, text(second));
}

/** The keys and values of a collection. An unknown collection has one unknown item. */
export function itemsOf(collection: unknown): [unknown, unknown][] {
  if (isUnknown(collection)) return [[collection, collection]];
  return Array.isArray(collection) ? [...list(collection).entries()] : entries(collection);
}

function loop({ names, collection, key, value, condition, grouped }: Loop, outer: Scope): unknown {
  const scopes = itemsOf(evaluate(collection, outer))
    .map((item) => withNames(outer, Object.fromEntries(names.map((name, index) => [name, item[index + 2 - names.length]]))))
    .filter((scope) => evaluate(condition, scope) !== false);
  if (!key) return scopes.map((scope) => evaluate(value, scope));
  const groups = [...groupBy(scopes, (scope) => text(evaluate(key, scope)))];
  return Object.fromEntries(
    groups.map(([name, own]) => [name, grouped === true ? own.map((scope) => evaluate(value, scope)) : evaluate(value, own[0] ?? outer)]),
  );
}

/** The values of a body as in a plan: nested blocks are lists. */
export function evaluateBody({ attributes, blocks }: Body, scope: Scope): Fields {
  scope.budget.spend(1 + blocks.length);
  const values = new Map<string, unknown>();
  for (const [name, expression] of attributes) {
    if (!/^(?:depends_on|count|for_each|providers?)$/.test(name)) values.set(name, evaluate(expression, scope));
  }
  for (const block of blocks.filter(({ type }) => type !== 'lifecycle')) {
    const isDynamic = block.type === 'dynamic';
    const name = isDynamic ? (block.labels[0] ?? '') : block.type;
    const iterator = dotted(block.attributes.get('iterator')) || name;
    const bodies = isDynamic
      ? itemsOf(evaluate(block.attributes.get('for_each'), scope)).flatMap(([key, value]) =>
          block.blocks.map((content) => evaluateBody(content, withNames(scope, { [iterator]: { key, value } }))),
        )
      : [evaluateBody(block, scope)];
    values.set(name, scope.budget.checked([...list(values.get(name)), ...bodies]));
  }
  return Object.fromEntries(values);
}
