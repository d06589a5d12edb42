// Results cross threads and are stored as plain data, so a fact that only our code reads is a field too. No released format has it.
import { isOfferedMetric } from './catalogue.js';

/** Each name starts with `$`, which no name in a design can. The page of the JSON formats leaves out such fields too. */
const INTERNAL_FIELDS: ReadonlySet<string> = new Set([
  '$clauses',
  '$mainClause',
  '$cautions',
  '$overloaded',
  '$needsRecords',
  '$writtenCost',
  '$isInstant',
  '$windows',
  '$suspects',
  '$failures',
  '$fates',
  '$unanswered',
  '$areGuessesTested',
]);

/** Returns plain data without its internal fields and retired metrics, at any depth. It keeps the order of the keys, and copies only the parts that change. */
export function withoutInternalFields<T>(data: T): T {
  return typeof data === 'object' && data !== null ? (released(data) as T) : data;
}

function released(data: object): object {
  if (!Array.isArray(data)) return releasedObject(data as Readonly<Record<string, unknown>>);
  const items: readonly unknown[] = data;
  let copy: unknown[] | undefined;
  for (let index = 0; index < items.length; index++) {
    const item = items[index];
    if (typeof item !== 'object' || item === null) continue;
    const own = released(item);
    if (own !== item) (copy ??= [...items])[index] = own;
  }
  return copy ?? items;
}

function releasedObject(data: Readonly<Record<string, unknown>>): object {
  const keys = Object.keys(data);
  let copy: Record<string, unknown> | undefined;
  for (const key of keys) {
    const value = data[key];
    if (INTERNAL_FIELDS.has(key)) copy ??= releasedFields(data, keys);
    else if (typeof value === 'object' && value !== null) {
      const own = released(key === 'metrics' ? withoutRetiredMetrics(value) : value);
      if (own !== value) (copy ??= releasedFields(data, keys))[key] = own;
    }
  }
  return copy ?? data;
}

function withoutRetiredMetrics(metrics: object): object {
  const names = Array.isArray(metrics) ? [] : Object.keys(metrics);
  return names.every(isOfferedMetric) ? metrics : releasedFields(metrics as Record<string, unknown>, names.filter(isOfferedMetric));
}

/** A table without a prototype stays one, because a design can name a component `__proto__`. */
function releasedFields(data: Readonly<Record<string, unknown>>, keys: readonly string[]): Record<string, unknown> {
  const isTable = Object.getPrototypeOf(data) === null || Object.hasOwn(data, '__proto__');
  const copy = (isTable ? Object.create(null) : {}) as Record<string, unknown>;
  for (const key of keys) if (!INTERNAL_FIELDS.has(key)) copy[key] = data[key];
  return copy;
}
