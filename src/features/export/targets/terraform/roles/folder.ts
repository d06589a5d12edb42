/** The settings of an export, joined with those that its folder remembers in `PreviousExport.calls`. */
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { hash } from '../../../../../catalogue/plan-parts/names.js';
import type { PreviousExport } from '../../../../../catalogue/plan-parts/previous-export.js';
import { TERRAFORM_ROLES, type TerraformRole, type TerraformSettings } from '../../../../../model/terraform-settings.js';
import { ExportRefused } from '../../../folder/export-lock.js';
import type { SubnetGroup } from '../data.js';

/** The inputs for an existing account, which every root declares. Terraform only warns of a value for an undeclared variable, and then deploys without it. */
const ACCOUNT_INPUTS = [
  'account_id',
  'assume_role_arn',
  'name_prefix',
  'permissions_boundary',
  'vpc',
  'vpc_cidr',
  'ecs_cluster',
  'kms_key',
];

/** A folder with a module call for each component. */
export class ModularFolder {
  /** A role of a later version stays flat in this folder until the setting asks for it. */
  readonly roles: readonly TerraformRole[];
  /** The roles whose resources move into their modules now. */
  readonly adopted: readonly TerraformRole[];
  /** A variable stays once it was written, because its default could replace resources. */
  readonly exposed: ReadonlySet<string>;
  /** True for a new folder without `layout`. A pipeline that keeps no folder can apply it to the state of any earlier export. */
  readonly hasUnknownState: boolean;
  /** The inputs of an account that the last export did not declare. */
  readonly addedInputs: readonly string[];
  /** The subnet groups that released stores use, as `REGION TYPE`. */
  private readonly keptGroups: ReadonlySet<string>;

  constructor(
    readonly settings: TerraformSettings,
    private readonly last: PreviousExport,
    isNew: boolean,
    releasedGroups: readonly string[],
  ) {
    const had = new Set(this.entries('roles').flat());
    this.roles = TERRAFORM_ROLES.filter((role) => isNew || settings.layout === 'modules' || had.has(role));
    this.hasUnknownState = false;
    const startsEmpty = isNew && !this.hasUnknownState;
    this.adopted = startsEmpty ? [] : this.roles.filter((role) => !had.has(role));
    const hasAll = last.system !== undefined || (!startsEmpty && !last.calls);
    const declared = this.entries('expose').flat();
    const chosen = [...declared, ...(settings.expose ?? []), ...(hasAll ? ['*'] : [])];
    this.exposed = new Set(chosen.includes('*') ? chosen : [...chosen, ...ACCOUNT_INPUTS]);
    this.addedInputs = last.calls && !declared.includes('*') ? ACCOUNT_INPUTS.filter((name) => !declared.includes(name)) : [];
    this.keptGroups = new Set([...this.entries('group').map((words) => words.join(' ')), ...releasedGroups]);
  }

  exposes(name: string): boolean {
    return this.exposed.has('*') || this.exposed.has(name);
  }

  keptGroupsIn({ key, vpc }: RegionPlan): SubnetGroup[] {
    return vpc === 'none' ? [] : (['cache', 'database'] as const).filter((type) => this.keptGroups.has(`${key} ${type}`));
  }

  /** The words of the entries of one kind in the last export. */
  entries(kind: 'roles' | 'expose' | 'store' | 'group' | 'labels' | 'variants' | 'moved' | 'guarded' | 'retired'): string[][] {
    return (this.last.calls ?? []).flatMap((entry) => (entry.startsWith(`${kind} `) ? [entry.split(' ').slice(1)] : []));
  }

  /** True if the texts of the files differ because of the settings, so that a comparison of them says nothing about an upgrade. */
  get isRearranged(): boolean {
    return this.kept.some((entry) => !this.last.calls?.includes(entry));
  }

  get kept(): string[] {
    const sources = hash(JSON.stringify(this.settings.modules ?? {}));
    return [
      `roles ${this.roles.join(' ')}`,
      `sources ${sources}`,
      ...[...this.exposed].map((name) => `expose ${name}`),
      ...[...this.keptGroups].map((group) => `group ${group}`),
    ];
  }
}

/** Chooses the layout of a folder. Returns null for the flat one, which a folder has from an earlier version or by its setting. */
export function modularFolder(
  settings: TerraformSettings,
  last: PreviousExport,
  isNew: boolean,
  releasedGroups: readonly string[] = [],
): ModularFolder | null {
  if (last.calls && settings.layout === 'flat')
    throw new ExportRefused(
      'the folder has module calls, and cannot become flat; remove `terraform.layout` from .archrc.json, or choose another folder',
    );
  if (last.calls || settings.layout === 'modules' || (isNew && settings.layout !== 'flat'))
    return new ModularFolder(settings, last, isNew, releasedGroups);
  return null;
}

/** Applies the setting `vpc`, which only the first export into a folder can choose. */
export function withVpc(last: PreviousExport, { vpc }: TerraformSettings = {}): PreviousExport {
  if (vpc === undefined || last.system !== undefined || (vpc === 'existing') === (last.hasGivenVpc === true)) return last;
  if (last.project === null) return { ...last, hasGivenVpc: true };
  throw new ExportRefused(
    'another VPC would replace the stores of this folder; remove `terraform.vpc` from .archrc.json, or choose another folder',
  );
}
