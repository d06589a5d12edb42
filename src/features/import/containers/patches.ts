import { at, entries, isFields, list, mapFields, text } from '../data.js';
import { checkLimit, type Budget } from '../limits.js';

/** A strategic merge patch: items of lists are matched by `name`, and `null` or `$patch: delete` removes a value. */
export function patched(base: unknown, patch: unknown): unknown {
  if (text(patch, '$patch') === 'delete') return undefined;
  if (isFields(base) && isFields(patch) && text(patch, '$patch') !== 'replace')
    return { ...base, ...mapFields(patch, (inner, key) => patched(at(base, key), inner)) };
  if (!Array.isArray(base) || !Array.isArray(patch) || !patch.every((item) => text(item, 'name') !== '')) return patch ?? undefined;
  // A volume can be mounted at several paths.
  const keyOf = (item: unknown): string => `${text(item, 'name')} ${text(item, 'mountPath')}`;
  return [...Map.groupBy([...list(base), ...list(patch)], keyOf).values()].flatMap((items) => items.reduce(patched) ?? []);
}

/** A JSON patch of RFC 6902. */
export function jsonPatched(base: unknown, operations: readonly unknown[], budget: Budget): unknown {
  const keysOf = (pointer: string): string[] => {
    const keys = pointer.split('/').slice(1);
    checkLimit('nesting', keys.length);
    return keys.map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  };
  return operations.reduce((value, operation) => {
    const [op, path, from] = [text(operation, 'op'), keysOf(text(operation, 'path')), keysOf(text(operation, 'from'))];
    budget.read(value);
    if (op === 'test') return value;
    if (op !== 'move' && op !== 'copy') return changed(value, path, op, at(operation, 'value'));
    const moved = from.reduce((inner, key): unknown => (Array.isArray(inner) ? inner[Number(key)] : at(inner, key)), value);
    return changed(op === 'move' ? changed(value, from, 'remove', undefined) : value, path, 'add', moved);
  }, base);
}

function changed(base: unknown, [key, ...rest]: readonly string[], op: string, value: unknown): unknown {
  if (key === undefined) return op === 'remove' ? undefined : value;
  if (!Array.isArray(base)) return { ...Object.fromEntries(entries(base)), [key]: changed(at(base, key), rest, op, value) };
  const [items, index] = [list(base), key === '-' ? base.length : Number(key)];
  if (rest.length > 0) return items.map((item, each) => (each === index ? changed(item, rest, op, value) : item));
  return items.toSpliced(index, op === 'add' ? 0 : 1, ...(op === 'remove' ? [] : [value]));
}
