import { only } from '../data.js';
import { stemOf } from '../deployments/stages.js';
import { isRouter, isSource } from '../kinds.js';
import type { Component, Property, Step } from '../system.js';
import type { Flow } from './flows.js';

/** The differences of a variant from the imported deployment. */
export interface Environment {
  readonly name: string;
  readonly paths: readonly string[];
  /** The values that differ. Undefined for a property that the variant does not state. */
  readonly overrides: ReadonlyMap<Component, ReadonlyMap<string, Property | undefined>>;
  readonly missing: ReadonlySet<Component>;
  /** The names of the components that only the variant has. An environment cannot add them. */
  readonly added: readonly string[];
}

/** Compares two deployments. Undefined when the variant is another system, or when the language cannot state the difference. */
export function environmentOf(
  name: string,
  paths: readonly string[],
  base: readonly Component[],
  variant: readonly Component[],
): Environment | undefined {
  const byName = Map.groupBy(variant, (each) => `${each.kind} ${stemOf(each.name)}`);
  const same = new Map(
    base.flatMap((component) => {
      const found = byName.get(`${component.kind} ${stemOf(component.name)}`) ?? [];
      const twin =
        only(found) ??
        only(found.filter((each) => stemOf(each.scope ?? '') === stemOf(component.scope ?? '') && each.region === component.region));
      return twin ? [[component, twin] as const] : [];
    }),
  );
  const missing = new Set(base.filter((each) => !same.has(each)));
  const isNeeded = ({ properties }: Component): boolean =>
    [...properties.values()].flatMap(({ value }) => value).some((each) => typeof each !== 'string' && missing.has(each));
  if (same.size === 0 || same.size * 2 < base.length || [...same.keys()].some(isNeeded)) return undefined;
  const overrides = new Map<Component, Map<string, Property | undefined>>();
  for (const [own, other] of same) {
    const changed = [...new Set([...own.properties.keys(), ...other.properties.keys()])].flatMap((key) => {
      const [before, after] = [own, other].map(({ properties }) => properties.get(key)?.value);
      // Without the property, the variant or the base has the default that the other one shows.
      const isDefault = [own, other].every(({ properties }) => properties.get(key)?.isAbsent ?? !properties.has(key));
      return isDefault || before === after || typeof before === 'object' || typeof after === 'object'
        ? []
        : [[key, other.properties.get(key)] as const];
    });
    if (changed.length > 0) overrides.set(own, new Map(changed));
  }
  const twins = new Set(same.values());
  return { name, paths, overrides, missing, added: variant.filter((each) => !twins.has(each)).map((each) => each.name) };
}

/** The flows whose requests have no target in an environment, and the sources that have only such flows. */
export function unusedIn({ missing }: Environment, flows: readonly Flow[]): (Flow | Component)[] {
  const arrives = (steps: readonly Step[]): boolean =>
    steps.some((step) => {
      if ('block' in step) return arrives(step.steps);
      return isRouter(step.to) && step.steps.length > 0 ? arrives(step.steps) : !missing.has(step.to);
    });
  return [...Map.groupBy(flows, ({ source }) => source)].flatMap(([source, own]): (Flow | Component)[] => {
    const unused = own.filter(({ steps }) => missing.has(source) || !arrives(steps));
    return unused.length === own.length && isSource(source) && !missing.has(source) ? [source, ...unused] : unused;
  });
}
