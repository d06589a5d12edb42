import { isKind, type Component } from '../../model/index.js';

/** Kinds through which users reach an entry point. */
const FRONTS = ['dns', 'waf', 'cdn'];

/** Kinds whose calls can come from the internet. */
const OUTSIDE = ['users', 'external_service'];

/**
 * The IDs of the components that no export may open to the internet: those without `public`, and those that are public only by default and that users
 * reach only through a private `dns`, `waf` or `cdn`.
 */
export function privateComponents(
  components: readonly Component[],
  calls: readonly { readonly from: string; readonly to: string }[],
): ReadonlySet<string> {
  const idsOf = (kinds: readonly string[]): Set<string> =>
    new Set(components.filter((each) => kinds.some((kind) => isKind(each, kind))).map(({ id }) => id));
  const fronts = idsOf(FRONTS);
  const outside = idsOf(OUTSIDE);
  const entering = Map.groupBy(
    calls.filter(({ from }) => fronts.has(from) || outside.has(from)),
    ({ to }) => to,
  );
  const found = new Set(components.filter(({ properties }) => properties.public !== true).map(({ id }) => id));
  const byDefault = components.filter((each) => !found.has(each.id) && !each.written.some(({ name }) => name === 'public'));
  // The loop also visits the IDs that it adds.
  for (const front of found) {
    if (!fronts.has(front)) continue;
    for (const { id } of byDefault) if (entering.get(id)?.every(({ from }) => fronts.has(from) && found.has(from))) found.add(id);
  }
  return found;
}
