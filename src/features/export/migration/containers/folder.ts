// An old folder of Compose or Kubernetes, beside the plan of today's export.
import { neutralPlan } from '../../../../catalogue/plan/index.js';
import type { NeutralPlan, Part } from '../../../../catalogue/plan/types.js';
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import type { PreviousComponent } from '../../../../catalogue/plan-parts/previous-export.js';
import { withoutServices, withoutStandbys, type Architecture, type Component } from '../../../../model/index.js';
import { playedPart } from '../../programs/guests.js';
import { hostNames, renameNote } from '../../programs/host-names.js';
import type { MigrationStep } from '../contract.js';
import type { OldFolder } from '../old-folder.js';

export interface ContainerFolder {
  readonly old: OldFolder;
  readonly plan: NeutralPlan;
  /** For the manifest. Up to version 0.2, it listed none, so each component of the design counts as deployed. */
  readonly components: readonly PreviousComponent[];
  /** A step for each component whose rename only the files show. */
  readonly renames: readonly MigrationStep[];
}

/** The components in the files of a folder. */
export interface OldParts {
  /** The kind or the software of each, by its name. */
  readonly types: ReadonlyMap<string, string>;
  /** The type that the files would show for a component. Null if they would not show it. */
  readonly typeOf: (component: Component) => string | null;
}

/** `reserved` has the keys that the target uses itself. */
export function planFolder(old: OldFolder, design: Architecture, parts: OldParts, reserved: readonly string[] = []): ContainerFolder {
  const built = withoutServices(withoutStandbys(design));
  const planWith = (components: readonly PreviousComponent[]): NeutralPlan =>
    neutralPlan(playedPart(built), hostNames(built, components, reserved).names);
  if (old.kept.components.length > 0) return { old, plan: planWith(old.kept.components), components: old.kept.components, renames: [] };
  const current = hostNames(built, [], reserved);
  const formerNames = findFormerNames(built, current.names, parts);
  const components = current.components.map((each) => {
    const key = slug(formerNames.get(each.id) ?? each.key);
    return formerNames.has(each.id) ? { ...each, key, labels: [key] } : each;
  });
  const renames = [...formerNames].map(([id, name]): MigrationStep => ({ ...renameNote(id, slug(name), kebab(name)), harm: 'data' }));
  return { old, plan: planWith(components), components, renames };
}

/** The former name of each renamed component, by its ID. It is the only one of its type that has left, and the only one that has arrived. */
function findFormerNames(design: Architecture, names: ReadonlyMap<string, string>, { types, typeOf }: OldParts): Map<string, string> {
  const current = new Set(names.values());
  const left = Map.groupBy(
    [...types.keys()].filter((name) => !current.has(name)),
    (name) => types.get(name),
  );
  const arrived = Map.groupBy(
    design.components.filter(({ id }) => !types.has(names.get(id) ?? '')),
    typeOf,
  );
  const found = new Map<string, string>();
  for (const [type, [component, ...others]] of arrived) {
    const [former, ...rivals] = type === null ? [] : (left.get(type) ?? []);
    if (component && former !== undefined && others.length + rivals.length === 0) found.set(component.id, former);
  }
  return found;
}

/** True if a list of the manifest has the entry `KEY=VALUE` for a part. Undefined for a folder from before that list. */
export function hasEntry(list: readonly string[] | undefined, { name }: Pick<Part, 'name'>, value: string): boolean | undefined {
  return list?.includes(`${slug(name)}=${value}`);
}

/** The records of sensitive settings, with the schedules that a person started in the last export. Version 0.6 did not record them. */
export function recordSingleRuns({ old, plan }: ContainerFolder, wasSingle: (schedule: Part) => boolean): string[] {
  const { sensitive = [] } = old.kept;
  const unrecorded = [...plan.schedules.values()].filter(({ name }) => !sensitive.some((entry) => entry.startsWith(`${slug(name)}.runs=`)));
  return [...sensitive, ...unrecorded.filter(wasSingle).map(({ name }) => `${slug(name)}.runs=once`)];
}
