// One setting that old folders kept on AWS.
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import type { ManagedPlan } from '../../../catalogue/aws-resources/managed-services.js';
import type { Origin, Plan, RegionPlan } from '../../../catalogue/aws-resources/plan.js';
import type { PreviousComponent } from '../../../catalogue/plan-parts/previous-export.js';
import type { Architecture, Component } from '../../../model/index.js';
import type { MigrationStep } from './contract.js';
import type { OldFolder, Release } from './old-folder.js';

/** A component that the old folder and the new export both have. */
export interface Site {
  readonly old: OldFolder;
  readonly previous: PreviousComponent;
  readonly component: Component;
  readonly design: Architecture;
  readonly plan: Plan;
  /** The value of the setting in `behaviour`. */
  readonly listed: string | undefined;
}

export type Dropped = Omit<MigrationStep, 'component'>;

type Age = (old: OldFolder, tool: Tool) => boolean;

export interface Row {
  /** Its name in the lists of the manifest. */
  readonly setting: string;
  /** True for a folder that has the setting without an entry. */
  readonly isImplied: Age;
  readonly select: (plan: Plan) => { readonly origin: Origin; readonly review: (site: Site) => Dropped[] }[];
}

type Resources = { [Is in ManagedPlan['is']]: Extract<ManagedPlan, { is: Is }> } & {
  [List in (typeof LISTS)[number] as List extends `${infer One}s` ? One : never]: RegionPlan[List][number];
};

const LISTS = ['services', 'balancers', 'caches', 'databases'] as const;

/** `review` gets a resource of the new plan. It returns nothing if that has the old setting, or if the design states another. */
export function row<On extends keyof Resources>(
  setting: string,
  on: readonly On[],
  isImplied: Age,
  review: (resource: Resources[On], site: Site) => Dropped | Dropped[] | false,
): Row {
  const types: readonly string[] = on;
  const listResources = (region: RegionPlan): { readonly origin: Origin }[] => [
    ...LISTS.filter((list) => types.includes(list.slice(0, -1))).flatMap((list): readonly { origin: Origin }[] => region[list]),
    ...region.managed.filter(({ is }) => types.includes(is)),
  ];
  const select: Row['select'] = ({ regions }) =>
    regions
      .flatMap(listResources)
      .map((resource) => ({ origin: resource.origin, review: (site) => [review(resource as Resources[On], site) || []].flat() }));
  return { setting, isImplied, select };
}

export const ONLY_LISTED: Age = () => false;
export const IN_0_1: Age = ({ kept }) => kept.extras === undefined;
export const UP_TO_0_2: Age = ({ kept }) => kept.networks === undefined;
export const BEFORE_0_3: Age = ({ kept }) => kept.types === undefined;

export function upTo(release: Release): Age {
  return (old) => old.isUpTo(release);
}

/** A setting that a running program can need. */
export function asking(message: string, offer: Pick<Dropped, 'edit'> = {}): Dropped {
  return { message, needsConsent: true, ...offer };
}

/** An exposure, which ends without a question. */
export function closing(message: string): Dropped {
  return { message, harm: 'exposure' };
}
