/** Returns true when two values of plain data are deeply equal, to the last bit of every number. Two objects for which `isIgnored` is true count as equal. */
export function isDeepEqual(one: unknown, other: unknown, isIgnored?: (value: object) => boolean): boolean {
  if (one === other) return one !== 0 || Object.is(one, other);
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null)
    return Number.isNaN(one) && Number.isNaN(other);
  if (Array.isArray(one)) {
    if (!Array.isArray(other) || one.length !== other.length) return false;
    for (let index = 0; index < one.length; index++) if (!isDeepEqual(one[index], other[index], isIgnored)) return false;
    return true;
  }
  if (isIgnored?.(one)) return isIgnored(other);
  const first = one as Record<string, unknown>;
  const second = other as Record<string, unknown>;
  const names = Object.keys(first);
  if (names.length !== Object.keys(second).length) return false;
  for (const name of names) if (!Object.hasOwn(second, name) || !isDeepEqual(first[name], second[name], isIgnored)) return false;
  return true;
}

export function haveSameElements(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((each, index) => each === other[index]);
}
