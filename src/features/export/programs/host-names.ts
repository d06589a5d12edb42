// The names of components in Compose and Kubernetes. A renamed component keeps its name, because another one would have an empty volume.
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
  /** A note for each component that was renamed since the last export. */
  readonly renamed: readonly PlanNote[];
}

/** `reserved` has the keys that the export uses itself. */
export function hostNames(architecture: Architecture, previous: readonly PreviousComponent[], reserved: readonly string[] = []): HostNames {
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

export function renameNote(component: string, formerId: string, name: string): PlanNote {
  return {
    component,
    message: `It was \`${formerId}\` in the last export. It keeps the name \`${name}\`, also in variables, so that it is not replaced. If it is another component, remove the entry with the key \`${slug(name)}\` from \`kept.components\` in .spandrel.json, and export again.`,
  };
}
