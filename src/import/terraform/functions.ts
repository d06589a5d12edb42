import { isUnknown, unknownFrom } from '../aws/references.js';
import { at, entries, fromJson, list, sum, text, texts, unique } from '../data.js';
import { joined } from '../limits.js';

type Implementation = (...args: unknown[]) => unknown;

/** Terraform's limit for `range`. It also limits `count`. */
export const MAX_RANGE = 1024;

const same: Implementation = (value) => value;
const numeric =
  (operation: (a: number, b: number) => unknown): Implementation =>
  (a, b) =>
    operation(Number(a), Number(b));
const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a ?? null) === JSON.stringify(b ?? null);
const isTrue = (value: unknown): boolean => text(value) === 'true';
const isFalse = (value: unknown): boolean => text(value) === 'false';

/** Functions that keep the known parts of partly unknown arguments. */
const PARTIAL: Record<string, Implementation> = {
  '[]': (...items) => items,
  '[*]': (value) => list(value),
  '{}': (...items) => Object.fromEntries(items.flatMap((key, index) => (index % 2 === 0 ? [[text(key), items[index + 1]]] : []))),
  '""': (...parts) => texts(parts).join(''),
  '&&': (...both) => !both.some(isFalse) && (both.every(isTrue) || unknownFrom(both)),
  '||': (...both) => both.some(isTrue) || (!both.every(isFalse) && unknownFrom(both)),
  try: (...options) => options.find((each) => each !== undefined),
  coalesce: (...options) => options.find((each) => (each ?? '') !== ''),
  coalescelist: (...options) => options.find((each) => list(each).length > 0),
  concat: (...lists) => lists.flat(),
  merge: (...maps) => Object.fromEntries(maps.flatMap((each) => (isUnknown(each) ? [[text(each), each]] : entries(each)))),
  jsonencode: (value) => JSON.stringify(value),
  jsondecode: (value) => fromJson(text(value)) ?? unknownFrom(value),
  join: (separator, items) => joined(texts(items), text(separator)),
  format: (pattern, ...values) => text(pattern).replace(/%[\d.]*[sdvfq]/g, () => text(values.shift())),
  sensitive: same,
  nonsensitive: same,
  // Addresses in encoded user data stay visible.
  base64encode: same,
};

/** Functions whose result is unknown when an argument is. */
const STRICT: Record<string, Implementation> = {
  '==': isEqual,
  '!=': (a, b) => !isEqual(a, b),
  '!': (value) => !isTrue(value),
  '<': numeric((a, b) => a < b),
  '<=': numeric((a, b) => a <= b),
  '>': numeric((a, b) => a > b),
  '>=': numeric((a, b) => a >= b),
  '+': numeric((a, b) => a + b),
  '-': numeric((a, b) => a - b),
  '*': numeric((a, b) => a * b),
  '/': numeric((a, b) => a / b),
  '%': numeric((a, b) => a % b),
  ceil: numeric(Math.ceil),
  floor: numeric(Math.floor),
  min: (...values) => Math.min(...values.map(Number)),
  max: (...values) => Math.max(...values.map(Number)),
  sum: (values) => sum(list(values).map(Number)),
  can: (value) => value !== undefined,
  alltrue: (values) => list(values).every(isTrue),
  anytrue: (values) => list(values).some(isTrue),
  length: (value) => Object.keys(value ?? {}).length,
  lookup: (map, key, fallback) => at(map, text(key)) ?? fallback,
  keys: (map) =>
    entries(map)
      .map(([key]) => key)
      .sort(),
  values: (map) =>
    entries(map)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, value]) => value),
  zipmap: (keys, values) => Object.fromEntries(texts(keys).map((key, index) => [key, list(values)[index]])),
  element: (items, index) => list(items)[Number(index) % list(items).length],
  one: (items) => list(items)[0] ?? null,
  slice: (items, start, end) => list(items).slice(Number(start), Number(end)),
  contains: (items, value) => list(items).includes(value),
  flatten: (items) => list(items).flat(20),
  compact: (items) => texts(items).filter(Boolean),
  distinct: (items) => unique(list(items)),
  sort: (items) => texts(items).sort(),
  range: (...args) => {
    const [start = 0, end = 0, step = 1] = (args.length === 1 ? [0, ...args] : args).map(Number);
    return Array.from({ length: Math.min(MAX_RANGE, Math.ceil((end - start) / step)) }, (_, index) => start + index * step);
  },
  toset: (items) => unique(list(items)),
  tolist: same,
  tomap: same,
  tobool: isTrue,
  tostring: (value) => text(value),
  tonumber: (value) => Number(value),
  lower: (value) => text(value).toLowerCase(),
  upper: (value) => text(value).toUpperCase(),
  trimspace: (value) => text(value).trim(),
  split: (separator, value) => text(value).split(text(separator)),
  replace: (value, part, other) => (/^\/.+\/$/.test(text(part)) ? unknownFrom(value) : joined(text(value).split(text(part)), text(other))),
};

/** Applies an operator or a function of Terraform. The result of any other function is unknown, and keeps the references of its arguments. */
export function apply(name: string, args: readonly unknown[]): unknown {
  if (Object.hasOwn(PARTIAL, name)) return PARTIAL[name]?.(...args);
  // An attribute of a resource is not empty.
  if ((name === '==' || name === '!=') && args.some(isUnknown) && args.some((each) => (each ?? '') === '')) return name === '!=';
  return Object.hasOwn(STRICT, name) && !args.some(isUnknown) ? STRICT[name]?.(...args) : unknownFrom(args);
}
