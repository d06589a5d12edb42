import { isAboutProperty, spellingOf, valueFor, type Architecture, type Component } from '../../model/index.js';
import type { PreviousExport, PreviousComponent } from '../plan-parts/previous-export.js';
import { hash, type Keys, MAX_KEY_LENGTH, shorten, slug } from '../plan-parts/names.js';

/** The components that the previous export already had. */
export interface MatchedComponents {
  readonly known: ReadonlyMap<string, PreviousComponent>;
  /** Notes on renamed components, if they have resources. */
  readonly notes: readonly { readonly component: string; readonly message: string }[];
  /** Warnings on new components that could be renamed ones, if they store data. */
  readonly warnings: readonly { readonly component: string; readonly message: string }[];
}

/**
 * Matches the components of the previous export with those of the design. A component matches by its ID. A renamed one matches by the last part of
 * its ID, if only its parent was renamed, or otherwise by its kind and properties, if that is unambiguous.
 */
export function matchPreviousExport(architecture: Architecture, kept: PreviousExport, keys: Keys): MatchedComponents {
  const previous = new Map(kept.components.map((each) => [each.id, each]));
  const known = new Map<string, PreviousComponent>();
  const added: Component[] = [];
  for (const component of architecture.components) {
    const former = previous.get(component.id);
    if (former) known.set(component.id, former);
    else added.push(component);
  }
  const currentIds = new Set(architecture.components.map(({ id }) => id));
  const removed = new Set(kept.components.filter(({ id }) => !currentIds.has(id)));
  const notes: { component: string; message: string }[] = [];
  const hashOf = propertyHashes(architecture);
  const identities: ((of: Component | PreviousComponent) => string)[] = [
    (of) => `${of.kind} ${of.id.split('.').pop() ?? ''}`,
    (of) => `${of.kind} ${'print' in of ? of.print : hashOf(of)}`,
  ];
  for (const identity of identities) {
    for (const [component, former] of pairs(added, removed, identity)) {
      known.set(component.id, former);
      removed.delete(former);
      added.splice(added.indexOf(component), 1);
      notes.push({
        component: component.id,
        message: `It was \`${former.id}\` in the last export and keeps its names on AWS, so that its resources are not replaced. If it is another component, remove the entry with the key \`${former.key}\` from \`kept.components\` in .spandrel.json, and export again.`,
      });
    }
  }
  const warnings = pairs(added, removed, ({ kind }) => kind).map(([component, former]) => ({
    component: component.id,
    message: `It is new, and \`${former.id}\`, of the same kind, is no longer in the design: AWS will delete that one with its data. If it was only renamed, write \`${component.id}\` for \`${former.id}\` in .spandrel.json and export again.`,
  }));
  const valid = reserved(known, keys);
  // Other parts, such as alarms, keep these keys if no new component wants them.
  const wanted = new Set(added.map(({ id }) => slug(id)));
  for (const key of partKeys(kept)) if (wanted.has(key)) keys.reserve(key);
  return { known: valid, notes, warnings };
}

/** The keys of existing dead-letter queues, log buckets and vaults. A new component with such a key would take over their Terraform address. */
function partKeys({ components, stores = [], home }: PreviousExport): string[] {
  return [
    ...stores.flatMap(({ key, type, settings }) =>
      settings.deadLetters ? [`${key}_dead_letters`] : type === 'copies' ? [`${key}_copies`] : [],
    ),
    ...components.filter(({ kind, key }) => kind === 'cdn' || (kind === 'region' && key !== home)).map(({ key }) => `${key}_logs`),
  ];
}

/** Reserves the keys and labels of known components. Keys that are reserved or in use are dropped. */
function reserved(known: ReadonlyMap<string, PreviousComponent>, keys: Keys): Map<string, PreviousComponent> {
  const valid = [...known].filter(([, { key }]) => keys.reserve(key));
  return new Map(
    valid.map(([id, each]) => {
      const labels = each.labels.filter((label) => label === each.key || keys.reserve(label));
      return [id, { ...each, labels: labels.length > 0 ? labels : [each.key] }];
    }),
  );
}

/** Pairs of an added and a removed component with the same identity, if no other component has it. */
function pairs(
  added: readonly Component[],
  removed: ReadonlySet<PreviousComponent>,
  identity: (of: Component | PreviousComponent) => string,
): (readonly [Component, PreviousComponent])[] {
  if (removed.size === 0) return [];
  const unique = <T extends Component | PreviousComponent>(all: Iterable<T>): Map<string, T | null> => {
    const byIdentity = new Map<string, T | null>();
    for (const each of all) byIdentity.set(identity(each), byIdentity.has(identity(each)) ? null : each);
    return byIdentity;
  };
  const candidates = unique(removed);
  return [...unique(added)].flatMap(([key, component]) => {
    const former = candidates.get(key);
    return component && former ? [[component, former] as const] : [];
  });
}

/** A stored hash has the alias of a property. */
function hashedEntry({ lineage, properties }: Component, name: string): readonly [string, unknown] {
  const spelling = spellingOf(lineage, name);
  const value = properties[name];
  return spelling && value !== undefined ? [spelling.alias, valueFor(spelling.alias, spelling, value) ?? value] : [name, value ?? null];
}

/** Returns a function that hashes the properties of a component. References to other components are left out, because those can be renamed too. */
export function propertyHashes({ components }: Architecture): (component: Component) => string {
  const names = new Set(components.flatMap(({ id, name }) => [id, name]));
  const withoutNames = (_: string, value: unknown): unknown => (typeof value === 'string' && names.has(value) ? '' : value);
  return (component) => {
    const written = component.written.flatMap(({ name }) => (isAboutProperty(component, name) ? [] : name));
    const values = written.map((name) => hashedEntry(component, name)).sort(([a], [b]) => Number(a > b) - Number(a < b));
    return hash(JSON.stringify(values, withoutNames));
  };
}

/**
 * The names to store for the next export. `keyOf` returns the key of a component, `networkOf` the network number of a region, and `zonesOf` the number
 * of zones that a region must keep.
 */
export function namesToKeep(
  architecture: Architecture,
  { known }: MatchedComponents,
  keys: Keys,
  of: {
    readonly project: string;
    readonly home: string | null;
    keyOf(id: string): string;
    networkOf(id: string): number | null;
    zonesOf(id: string): number | null;
  },
): PreviousExport {
  const hashOf = propertyHashes(architecture);
  return {
    project: of.project,
    home: of.home,
    components: architecture.components.map((component) => {
      const { id, kind } = component;
      const key = of.keyOf(id);
      const network = of.networkOf(id);
      const zones = of.zonesOf(id);
      const labels = labelsOf(known.get(id), component, key, keys);
      return {
        id,
        ...firstIdOf(known.get(id), id),
        kind,
        key,
        labels,
        print: hashOf(component),
        ...(network === null ? {} : { network }),
        ...(zones === null ? {} : { zones }),
      };
    }),
  };
}

/** The ID of a renamed component in its first export; empty if it has that ID. */
export function firstIdOf(former: PreviousComponent | undefined, id: string): { readonly firstId?: string } {
  const firstId = former?.firstId ?? former?.id ?? id;
  return firstId === id ? {} : { firstId };
}

function labelsOf(former: PreviousComponent | undefined, { id }: Component, key: string, keys: Keys): readonly string[] {
  if (!former) return [key];
  if (former.id === id) return former.labels;
  const wanted = shorten(slug(id), MAX_KEY_LENGTH);
  // A component with an old name again gets its old address.
  const index = former.labels.indexOf(wanted);
  if (index >= 0) return [...former.labels.slice(index + 1), wanted];
  return [...former.labels, keys.take(id)];
}
