// The values of Terraform, their types and their conversions. They are JSON values; sets, lists and maps have their type in a side table.
import { isUnknown } from '../aws/references.js';
import { at, entries, isFields, mapFields, text, type Fields } from '../data.js';
import { dotted, type Expression } from './hcl-syntax.js';

type Collection = 'list' | 'set' | 'map';

const collections = new WeakMap<object, Collection>();
const incomplete = new WeakSet<object>();

/** Thrown for an operand that Terraform rejects. One instance serves all, because `try` makes this a frequent event. */
export const INVALID = new Error('invalid operand');

export function invalid(): never {
  throw INVALID;
}

export function collectionOf(value: unknown): Collection | undefined {
  return typeof value === 'object' && value !== null ? collections.get(value) : undefined;
}

/** Gives a new array or object its type. Without one, it is a tuple or an object. */
export function typed<T extends object>(type: Collection | undefined, value: T): T {
  if (type) collections.set(value, type);
  return value;
}

/** True for a collection whose number of items is unknown, such as the concatenation of a known and an unknown list. */
export function isIncomplete(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? incomplete.has(value) : false;
}

export function markIncomplete<T>(value: T): T {
  if (typeof value === 'object' && value !== null) incomplete.add(value);
  return value;
}

export function stringOf(value: unknown): string {
  return typeof value === 'object' || value === undefined ? invalid() : text(value);
}

export function numberOf(value: unknown): number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(value) ? Number(value) : invalid();
}

export function integerOf(value: unknown): number {
  return Number.isInteger(numberOf(value)) ? numberOf(value) : invalid();
}

export function boolOf(value: unknown): boolean {
  if (value === true || value === 'true' || value === '1') return true;
  return value === false || value === 'false' || value === '0' ? false : invalid();
}

export function listOf(value: unknown): unknown[] {
  return Array.isArray(value) ? value : invalid();
}

export function fieldsOf(value: unknown): Fields {
  return isFields(value) ? value : invalid();
}

function ascending(a: unknown, b: unknown): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  return text(a) < text(b) ? -1 : Number(text(a) > text(b));
}

/** The entries of a map or an object, in the order in which Terraform visits them. */
export function sortedEntries(value: unknown): [string, unknown][] {
  return entries(value).sort(([a], [b]) => ascending(a, b));
}

/** JSON with sorted keys. With `withTypes`, two values have the same text exactly if Terraform finds them equal. */
export function encoded(value: unknown, withTypes = true): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const type = withTypes ? (collectionOf(value) ?? '') : '';
  if (Array.isArray(value)) return `${type}[${value.map((each) => encoded(each, withTypes)).join()}]`;
  const pairs = sortedEntries(value).map(([key, each]) => `${JSON.stringify(key)}:${encoded(each, withTypes)}`);
  return `${type}{${pairs.join()}}`;
}

/** The items of a collection have one type, so numbers and booleans beside a string become strings. */
export function unified(items: readonly unknown[]): unknown[] {
  const hasString = items.some((each) => typeof each === 'string' && !isUnknown(each));
  return items.map((each) => (hasString && typeof each !== 'object' ? text(each) : each));
}

export function distinct(items: readonly unknown[]): unknown[] {
  return [...new Map(unified(items).map((each) => [encoded(each), each])).values()];
}

export function setOf(items: readonly unknown[]): unknown[] {
  return typed('set', distinct(items).sort(ascending));
}

const PRIMITIVES = new Map<string, (value: unknown) => unknown>([
  ['string', stringOf],
  ['number', numberOf],
  ['bool', boolOf],
]);

/** A value as a variable with this type constraint has it. A value that does not fit stays as it is. */
export function converted(value: unknown, type: Expression | undefined, valueOf: (fallback: Expression | undefined) => unknown): unknown {
  if (type?.is === 'call' && type.name === 'optional') return converted(value ?? valueOf(type.args[1]) ?? null, type.args[0], valueOf);
  if (value === null || value === undefined || isUnknown(value)) return value;
  if (type?.is !== 'call') {
    try {
      return PRIMITIVES.get(dotted(type))?.(value) ?? value;
    } catch {
      return value;
    }
  }
  const [inner] = type.args;
  const parts = inner?.is === 'call' ? inner.args : [];
  const item = (each: unknown): unknown => converted(each, inner, valueOf);
  let result: unknown = value;
  if (Array.isArray(value)) {
    if (type.name === 'list') result = typed('list', unified(value.map(item)));
    if (type.name === 'set') result = setOf(value.map(item));
    if (type.name === 'tuple') result = value.map((each, index) => converted(each, parts[index], valueOf));
  } else if (isFields(value) && type.name === 'map') result = typed('map', mapFields(value, item));
  else if (isFields(value) && type.name === 'object' && !isIncomplete(value)) {
    const names = parts.filter((_, index) => index % 2 === 0).map(dotted);
    result = Object.fromEntries(names.map((name, index) => [name, converted(at(value, name), parts[2 * index + 1], valueOf)]));
  }
  return isIncomplete(value) ? markIncomplete(result) : result;
}
