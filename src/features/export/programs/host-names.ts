// The names of components in Compose and Kubernetes. A renamed component keeps its name, because another one would have an empty volume.
import { groupBy } from '../../../base/index.js';
import { isKind, type Architecture } from '../../../model/index.js';
import { matchPreviousExport, namesToKeep } from '../../../catalogue/plan/stable-names.js';
import { kebab, Keys, slug } from '../../../catalogue/plan-parts/names.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { NO_PREVIOUS_EXPORT, type PreviousComponent } from '../../../catalogue/plan-parts/previous-export.js';

export interface HostNames {
  /** By the ID of the component. */
  readonly names: ReadonlyMap<string, string>;
  /** For the next manifest. */
  readonly components: readonly PreviousComponent[];
  /** A note for each component that was renamed since the last export. It is a warning if only the files show the rename. */
  readonly renamed: readonly PlanNote[];
}

/** A component as exported files show it. */
export interface ExportedPart {
  readonly name: string;
  /** Its kind or its software. */
  readonly type: string;
  readonly text: string;
}

/** The parts of a folder whose manifest lists no components, and those of a new export with some names. */
interface Parts {
  readonly before: readonly ExportedPart[];
  readonly after: (names: ReadonlyMap<string, string>) => readonly ExportedPart[];
}

/** `reserved` has the keys that the export uses itself. */
export function hostNames(
  architecture: Architecture,
  previous: readonly PreviousComponent[],
  parts: Parts,
  reserved: readonly string[] = [],
): HostNames {
  const named = namesAfter(previous, architecture, reserved);
  const formerNames = previous.length > 0 ? new Map<string, string>() : renamedParts(named.names, parts);
  if (formerNames.size === 0) return named;
  const renamed: PlanNote[] = [];
  const recovered = named.components.map((component) => {
    const former = formerNames.get(kebab(component.key));
    if (former === undefined) return component;
    renamed.push({ ...renameNote(component.id, slug(former), former), warning: 'action', harm: 'data' });
    return { ...component, key: slug(former), labels: [slug(former)] };
  });
  return { ...namesAfter(recovered, architecture, reserved), renamed };
}

function namesAfter(previous: readonly PreviousComponent[], architecture: Architecture, reserved: readonly string[]): HostNames {
  const keys = new Keys();
  for (const key of reserved) keys.reserve(key);
  const matched = matchPreviousExport(architecture, { ...NO_PREVIOUS_EXPORT, components: previous }, keys);
  const byId = new Map(architecture.components.map(({ id }) => [id, matched.known.get(id)?.key ?? keys.take(id)]));
  const keyOf = (id: string): string => byId.get(id) ?? '';
  const kept = namesToKeep(architecture, matched, keys, { project: '', home: null, keyOf, networkOf: () => null, zonesOf: () => null });
  return {
    names: new Map([...byId].map(([id, key]) => [id, kebab(key)])),
    components: kept.components.map((each) => ({ ...each, labels: [each.key] })),
    renamed: architecture.components.flatMap((component) => {
      const former = matched.known.get(component.id);
      return !former || former.id === component.id || isKind(component, 'users')
        ? []
        : renameNote(component.id, former.id, kebab(former.key));
    }),
  };
}

function renameNote(component: string, formerId: string, name: string): PlanNote {
  return {
    component,
    message: `It was \`${formerId}\` in the last export. It keeps the name \`${name}\`, also in variables, so that it is not replaced. If it is another component, remove the entry with the key \`${slug(name)}\` from \`kept.components\` in .spandrel.json, and export again.`,
  };
}

/** The former name of each renamed part: it is the only one with its text, or else with its type, that has left and that has arrived. */
function renamedParts(names: ReadonlyMap<string, string>, { before, after }: Parts): Map<string, string> {
  const current = new Set(names.values());
  const removed = new Set(before.filter(({ name }) => !current.has(name)));
  const found = new Map<string, string>();
  if (removed.size === 0) return found;
  const added = new Set(after(names).filter(({ name }) => !before.some((each) => each.name === name)));
  const identities: ((part: ExportedPart) => string)[] = [
    ({ type, name, text }) => type + text.replace(new RegExp(`(?<![a-z])${slug(name).replaceAll('_', '[-_]')}(?![a-z])`, 'gi'), ''),
    ({ type }) => type,
  ];
  for (const identity of identities) {
    const candidates = groupBy([...removed], identity);
    for (const [key, [part, ...others]] of groupBy([...added], identity)) {
      const [former, ...rivals] = candidates.get(key) ?? [];
      if (!part || !former || others.length + rivals.length > 0) continue;
      found.set(part.name, former.name);
      added.delete(part);
      removed.delete(former);
    }
  }
  return found;
}
