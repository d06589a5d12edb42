import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { PreviousExport } from '../../../../../catalogue/plan-parts/previous-export.js';
import type { TerraformRole, TerraformSettings } from '../../../../../model/terraform-settings.js';
import { ExportRefused } from '../../../folder/export-lock.js';

/** The settings of an export, joined with those that its folder remembers in `PreviousExport.calls`. */
export class Folder {
  /** The user's modules, by the role that each replaces. */
  readonly modules: NonNullable<TerraformSettings['modules']>;
  /** A variable stays once it was written, because its default could replace resources. */
  private readonly exposed: ReadonlySet<string>;
  /** The subnet groups that released stores use, as `REGION TYPE`. */
  private readonly keptGroups: ReadonlySet<string>;

  constructor(
    settings: TerraformSettings,
    private readonly last: PreviousExport,
    releasedGroups: readonly string[],
  ) {
    const chosen = [...this.entries('expose').flat(), ...(settings.expose ?? []), ...(last.system === undefined ? [] : ['*'])];
    this.modules = settings.modules ?? {};
    this.exposed = new Set(chosen);
    this.keptGroups = new Set([...this.entries('group').map((words) => words.join(' ')), ...releasedGroups]);
  }

  exposes(name: string): boolean {
    return this.exposed.has('*') || this.exposed.has(name);
  }

  /** True for a role with a module of the user. */
  replaces(role: TerraformRole): boolean {
    return this.modules[role] !== undefined;
  }

  keepsSubnetGroup({ key, vpc }: RegionPlan, type: 'cache' | 'database'): boolean {
    return vpc !== 'none' && this.keptGroups.has(`${key} ${type}`);
  }

  /** The words of the entries of one kind in the last export. */
  entries(kind: 'expose' | 'store' | 'group' | 'labels' | 'variants' | 'moved' | 'guarded' | 'retired'): string[][] {
    return (this.last.calls ?? []).flatMap((entry) => (entry.startsWith(`${kind} `) ? [entry.split(' ').slice(1)] : []));
  }

  /** The entries for the next export. */
  get kept(): string[] {
    return [...[...this.exposed].map((name) => `expose ${name}`), ...[...this.keptGroups].map((group) => `group ${group}`)];
  }
}

/** Applies the setting `vpc`, which only the first export into a folder can choose. */
export function withVpc(last: PreviousExport, { vpc }: TerraformSettings = {}): PreviousExport {
  if (vpc === undefined || last.system !== undefined || (vpc === 'existing') === (last.hasGivenVpc === true)) return last;
  if (last.project === null) return { ...last, hasGivenVpc: true };
  throw new ExportRefused(
    'another VPC would replace the stores of this folder; remove `terraform.vpc` from .archrc.json, or choose another folder',
  );
}
