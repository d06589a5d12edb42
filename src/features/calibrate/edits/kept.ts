// The values that a user leaves as written: `api`, `api.time` or `*.rate`.
import { nearest } from '../../../base/index.js';
import { SPELLINGS, type Architecture } from '../../../model/index.js';

function patternsOf(name: string, property: string): string[] {
  return [name, `${name}.${property}`, `*.${property}`];
}

export function isKept(keep: readonly string[], name: string, property: string): boolean {
  return patternsOf(name, property).some((each) => keep.includes(each));
}

/** Adds the name in the model for each value that a pattern names in another spelling. */
export function withModelNames(keep: readonly string[], { components }: Architecture): string[] {
  const others = components.flatMap(({ id, lineage }) =>
    SPELLINGS.filter(({ kind, alias }) => lineage.includes(kind) && isKept(keep, id, alias)).map(({ property }) => `${id}.${property}`),
  );
  return [...keep, ...others];
}

/** The message for the first pattern that names no value. Null when there is none. */
export function unknownKept(keep: readonly string[], { components, flows, catalogue }: Architecture): string | null {
  if (keep.length === 0) return null;
  const propertiesOf = (kind: string): string[] =>
    catalogue.kinds.flatMap((each) => (each.name === kind ? [...each.properties, ...each.aliases] : [])).map(({ name }) => name);
  const known = new Set([
    ...components.flatMap(({ id, kind }) => propertiesOf(kind).flatMap((property) => patternsOf(id, property))),
    ...flows.flatMap(({ name }) => ['share', 'errors', 'network', 'retries'].flatMap((property) => patternsOf(name, property))),
  ]);
  const unknown = keep.find((each) => !known.has(each));
  if (unknown === undefined) return null;
  const similar = nearest(unknown, known);
  return `${unknown} names no component, flow or property${similar === undefined ? '' : `; did you mean ${similar}?`}`;
}
