import { isKind, loggedCopyOf, type Architecture, type Component, type Fields } from '../../model/index.js';
import type { ComponentView } from './behaviour.js';
import { selector } from './selector.js';
import type { KindName } from './generated/kinds.js';

/**
 * Returns the typed view of a component. The language has checked the properties against the kind's declaration, from which the type is
 * generated. Only this function relies on that.
 */
export function viewOf<K extends KindName>(component: Component): ComponentView<K> {
  let view = views.get(component);
  if (!view) {
    const { id, name, properties } = component;
    // Views of one kind share one object shape. The JavaScript engine reads that many times faster than one shape per component.
    views.set(component, (view = Object.assign(loggedCopyOf(properties) ?? Object.assign({}, properties), { id, name, component })));
  }
  return view as unknown as ComponentView<K>;
}

/** A view with other values for some properties. It reads the rest from `view`, which may record those reads. */
export function viewWith<V extends ComponentView<'component'>>(view: V, values: Partial<NoInfer<V>>): V {
  return new Proxy(view, { get: (target, name) => Reflect.get(Object.hasOwn(values, name) ? values : target, name) });
}

/** Replaces the view of a component, for example with one that records the properties that are read (see `property-tracking.ts`). */
export function setView(component: Component, view: object): void {
  views.set(component, view);
}

/** Views by component. About a hundred rules read each of them. */
const views = new WeakMap<Component, object>();

/** The components of a kind, and of kinds that extend it, in source order. */
export function viewsOf<K extends KindName>(architecture: Architecture, kind: K): readonly ComponentView<K>[] {
  const known = viewsByKind(architecture);
  let all = known.get(kind);
  if (!all) known.set(kind, (all = componentsOf(architecture, kind).map((component) => viewOf(component))));
  return all as readonly ComponentView<K>[];
}

/** Views by kind. About a dozen rules read each list. */
const viewsByKind = selector(() => new Map<KindName, readonly ComponentView<KindName>[]>());

/** The components of a kind, and of kinds that extend it, in source order. */
export function componentsOf(architecture: Architecture, kind: KindName): readonly Component[] {
  return byKind(architecture).get(kind) ?? [];
}

const byKind = selector(({ components }) => {
  const kinds = new Map<string, Component[]>();
  for (const component of components) {
    for (const each of component.lineage) {
      const known = kinds.get(each);
      if (known) known.push(component);
      else kinds.set(each, [component]);
    }
  }
  return kinds;
});

/** The components that store a dataset. */
export function datasetHoldersOf(architecture: Architecture, dataset: string): readonly Component[] {
  return byDataset(architecture).get(dataset) ?? [];
}

const byDataset = selector(({ components }) => Map.groupBy(components, storedDataset));

/** The id of the dataset that a component stores. A cache or a CDN holds only copies of its dataset. */
export function storedDataset(component: Component): string | undefined {
  const { holds } = component.properties;
  return typeof holds === 'string' && !holdsCopies(component) ? holds : undefined;
}

export function holdsCopies(component: Component): boolean {
  return isKind(component, 'cache') || isKind(component, 'cdn');
}

/** The component with an id, or null. */
export function componentAt(architecture: Architecture, id: string): Component | null {
  return byId(architecture).get(id) ?? null;
}

const byId = selector(({ components }) => new Map(components.map((component) => [component.id, component])));

/** The typed view of the component with an id. Null when there is none, or when it is of another kind. */
export function viewAt<K extends KindName>(architecture: Architecture, id: string | undefined, kind: K): ComponentView<K> | null {
  const component = id === undefined ? null : componentAt(architecture, id);
  return component && isKind(component, kind) ? viewOf<K>(component) : null;
}

/** The defined entries of a record whose keys come from the design. */
export function definedEntries<T>(fields: Readonly<Record<string, T>> | Fields | undefined): [string, T][] {
  return fields === undefined ? [] : (Object.entries(fields).filter(([, value]) => value !== undefined) as [string, T][]);
}
