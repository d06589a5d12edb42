import { memoiseByObject } from '../../src/base/index.js';
import { DEFAULT_PROVIDER, isKind, PROVIDER_NAMES, type Component, type Fields, type Hosting } from '../../src/model/index.js';

const REGION_KIND = 'region';

/** Empty for a region of the default provider without machine types of its own. */
const hostingOf = memoiseByObject(({ properties }: Component): { readonly hosting?: Hosting } => {
  const provider = PROVIDER_NAMES.find((name) => name === properties.provider) ?? DEFAULT_PROVIDER;
  const machines = properties.machines as Fields | undefined;
  return provider === DEFAULT_PROVIDER && !machines ? {} : { hosting: { provider, ...(machines && { machines }) } };
});

/** The last result for each component. A component that no edit has changed must stay the same object, because results are cached by it. */
const hosted = new WeakMap<Component, Component>();

/** Gives each component the `hosting` of its region. */
export function withHosting(components: Component[]): Component[] {
  const regions = components.filter((component) => isKind(component, REGION_KIND));
  const [first] = regions;
  if (!first || regions.every((region) => !hostingOf(region).hosting)) return components;
  const byId = new Map(components.map((component) => [component.id, component]));
  const regionOf = (component: Component): Component => {
    const seen = new Set<Component>();
    for (let at: Component | undefined = component; at && !seen.has(at); at = byId.get(at.container ?? '')) {
      if (isKind(at, REGION_KIND)) return at;
      seen.add(at);
    }
    return first;
  };
  return components.map((component) => {
    const { hosting } = hostingOf(regionOf(component));
    if (!hosting) return component;
    const last = hosted.get(component);
    const next = last?.hosting === hosting ? last : { ...component, hosting };
    hosted.set(component, next);
    return next;
  });
}
