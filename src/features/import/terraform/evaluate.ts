import { sum } from '../../../base/index.js';
import { alternatives, isUnknown, unevaluated, unknownFrom } from '../aws/references.js';
import { at, isFields, list, text, type Fields } from '../data.js';
import type { Budget } from '../limits.js';
import { apply } from './functions.js';
import { dotted, type Body, type Expression, type Loop } from './hcl-syntax.js';
import { collectionOf, isIncomplete, markIncomplete, sortedEntries, typed } from './values.js';

/** The context of an expression. */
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
  /** The file and line of the block. */
  readonly place?: () => string;
  /** True inside `try` and `can`, where an error is undefined and fails each expression around it. Elsewhere it is an unknown value. */
  readonly isTried?: boolean;
}

export function withNames(scope: Scope, names: Fields): Scope {
  scope.budget.spend(1);
  return { ...scope, names: { ...scope.names, ...names } };
}

export function evaluate(expression: Expression | undefined, scope: Scope): unknown {
  const { budget } = scope;
  return expression && budget.nested(() => budget.checked(orUnknown(valueOf(expression, scope), scope)));
}

function orUnknown(value: unknown, { isTried, place }: Scope): unknown {
  return value !== undefined || isTried === true ? value : unevaluated(`${place ? `${place()}: ` : ''}an expression has no valid value`);
}

/** Functions that take the same time for a value of any size. */
const SELECTING = /^(?:\[\]|\{\}|\[\*\]|coalesce|coalescelist|lookup|element|one)$/;
/** Functions that do not look into the items of their arguments. */
const SHALLOW = /^(?:length|keys|values|merge|concat|slice|tolist|tomap)$/;

function valueOf(expression: Expression, scope: Scope): unknown {
  if (expression.is === 'literal') return expression.value;
  if (expression.is === 'name') return at(scope.names, expression.name);
  if (expression.is === 'for') return loop(expression, scope);
  const { name, args, spread } = expression;
  if (name === '?') {
    const condition = evaluate(args[0], scope);
    if (!isUnknown(condition)) {
      const holds = apply('tobool', [condition], scope.budget);
      return typeof holds === 'boolean' ? evaluate(args[holds ? 1 : 2], scope) : undefined;
    }
    const tried = { ...scope, isTried: true };
    const both = scope.budget.read([evaluate(args[1], tried), evaluate(args[2], tried)]);
    return both[0] === both[1] ? both[0] : unknownFrom([condition, alternatives(both)]);
  }
  if (name === 'try' || name === 'can') {
    let value: unknown;
    for (const option of args) if (value === undefined) value = evaluate(option, { ...scope, isTried: true });
    return name === 'try' || isUnknown(value) ? value : value !== undefined;
  }
  const address = dotted(expression);
  if (/^(?:data\.)?[^.]+\.[^.]+$/.test(address) && !Object.hasOwn(scope.names, address.replace(/\..*/, ''))) return scope.declared(address);
  const values = args.map((each) => evaluate(each, scope));
  if (values.includes(undefined)) return undefined;
  const [first, second] = values;
  if (name === 'file' || name === 'templatefile') return scope.file(text(first), second);
  if (values.some(isUnknown) || spread === true || (name === '.' && isIncomplete(first))) scope.budget.read(values);
  else if (SHALLOW.test(name)) scope.budget.spend(sum(values.map((each) => Object.keys(each ?? {}).length)));
  else if (name !== '.' && !SELECTING.test(name)) scope.budget.read(values);
  if (name === '.' && isUnknown(first)) return scope.member(text(first), text(second));
  if (name === '.' && isUnknown(second)) return unknownFrom([second, alternatives(Object.values(first ?? {}))]);
  return apply(name, spread === true ? [...values.slice(0, -1), ...list(values.at(-1))] : values, scope.budget, scope.place);
}

/** The keys and values of a collection, in Terraform's order. An unknown collection has one unknown item. */
export function itemsOf(collection: unknown): [unknown, unknown][] {
  if (isUnknown(collection)) return [[collection, collection]];
  if (collectionOf(collection) === 'set') return list(collection).map((each) => [each, each]);
  return Array.isArray(collection) ? [...list(collection).entries()] : sortedEntries(collection);
}

function loop({ names, collection, key, value, condition, grouped }: Loop, outer: Scope): unknown {
  const source = evaluate(collection, outer);
  if (!isUnknown(source) && !Array.isArray(source) && !isFields(source)) return undefined;
  const all = itemsOf(source).map((item) =>
    withNames(outer, Object.fromEntries(names.map((name, index) => [name, item[index + 2 - names.length]]))),
  );
  const tests = all.map((scope) => (condition ? apply('tobool', [evaluate(condition, scope)], outer.budget) : true));
  const scopes = all.filter((_, index) => tests[index] !== false);
  const values = scopes.map((scope) => evaluate(value, scope));
  const keys = key && scopes.map((scope) => apply('tostring', [evaluate(key, scope)], outer.budget) ?? undefined);
  if ([tests, values, keys].some((each) => each?.includes(undefined))) return undefined;
  const groups = keys && [...Map.groupBy([...values.keys()], (index) => text(keys[index]))];
  if (grouped !== true && groups?.some(([name, own]) => own.length > 1 && !isUnknown(name))) return undefined;
  const result = groups
    ? Object.fromEntries(groups.map(([name, own]) => [name, grouped === true ? own.map((index) => values[index]) : values[own[0] ?? 0]]))
    : typed(names[0] === '*' && collectionOf(source) ? 'list' : undefined, values);
  return isIncomplete(source) || [source, ...tests, ...(keys ?? [])].some(isUnknown) ? markIncomplete(result) : result;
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
