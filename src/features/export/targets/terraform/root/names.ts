import type { Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ENVIRONMENT_LENGTH, kebab, PROJECT_LENGTH, shorten } from '../../../../../catalogue/plan-parts/names.js';
import type { TerraformRole } from '../../../../../model/terraform-settings.js';
import { ref, template, type Expression } from '../syntax/hcl.js';

/** Length limit of the prefix of a bucket name, without the dash at its end. S3 allows 63 characters, and the provider adds 26. */
export const PREFIX_LENGTH = 36;

/**
 * Minimum length of the component in a resource name. The name of a search domain has 28 characters, most of which the project and the environment
 * use.
 */
const SHORTEST = 6;

/** The labels of the regional calls, which no component can take. */
const REGIONAL: readonly string[] = ['shared', 'network', 'existing_network', 'access_logs', 'cluster', 'database_group'];

/** The labels in Terraform and the names on AWS. Both follow from the plan alone, so a role can refer to a call that comes later. */
export class Names {
  /** The length that the names so far leave for the prefix with the environment. */
  prefixRoom = PROJECT_LENGTH.full + 1 + ENVIRONMENT_LENGTH;
  /** True if a name so far has the short prefix. */
  hasShortNames = false;
  private readonly managedKeys: ReadonlySet<string>;
  private readonly labels: ReadonlyMap<string, string | undefined>;

  constructor(readonly plan: Plan) {
    this.managedKeys = new Set(plan.regions.flatMap(({ managed }) => managed.map(({ origin }) => origin.key)));
    this.labels = new Map(plan.kept.components.map(({ key, labels }) => [key, labels.at(-1)]));
  }

  /** The label of a resource, a variable or an output that a region has one of. Outside the home region it starts with the key of the region. */
  label(region: RegionPlan, what = 'main'): string {
    if (region.key === this.plan.home) return what;
    return what === 'main' ? region.key : this.partLabel(region.key, what);
  }

  /** The label of a part of a component. It gets a second underscore if it is the key of a managed service. */
  partLabel(key: string, part: string): string {
    const label = `${key}_${part}`;
    return this.managedKeys.has(label) ? `${key}__${part}` : label;
  }

  /** The label of the call of a component: its current name, unless another call has that. No key has a dash. */
  callLabel(key: string): string {
    const name = this.labels.get(key) ?? key;
    const label = this.labels.has(name) ? key : name;
    return REGIONAL.includes(label) ? `${label}-component` : label;
  }

  regionalLabel(region: RegionPlan, role: TerraformRole): string {
    return region.key === this.plan.home ? role : `${role}-in-${region.key}`;
  }

  /** An output of the call of a component, or the whole call. `suffix` selects a further call of the component. */
  module(key: string, output?: string, suffix = ''): Expression {
    return ref(withAttribute(`module.${this.callLabel(key)}${suffix}`, output));
  }

  /** An output of a call that a region has one of, or the whole call. */
  regional(region: RegionPlan, role: TerraformRole, output?: string): Expression {
    return ref(withAttribute(`module.${this.regionalLabel(region, role)}`, output));
  }

  /** An output of the network of a region, or all of them. Where a variable chooses between two networks, a local has the chosen one. */
  network(region: RegionPlan, output?: string): Expression {
    if (region.vpc === 'given') return this.regional(region, 'existing_network', output);
    return ref(withAttribute(`local.${this.regionalLabel(region, 'network')}`, output));
  }

  /** A resource name such as `"${local.name}-web"`. With a low length limit, it uses the short prefix and is truncated. */
  named(suffix: string, length = 255): Expression {
    const { project, short } = this.plan;
    const name = kebab(suffix);
    const roomBeside = (before: string): number => length - before.length - ENVIRONMENT_LENGTH - 2;
    const isShort = project !== short && name.length > roomBeside(project);
    const end = `-${shorten(name, Math.max(SHORTEST, roomBeside(isShort ? short : project)))}`;
    this.hasShortNames ||= isShort;
    this.prefixRoom = Math.min(this.prefixRoom, length - end.length);
    return template(ref(isShort ? 'local.short_name' : 'local.name'), end);
  }
}

export function withAttribute(address: string, attribute: string | undefined): string {
  return attribute === undefined ? address : `${address}.${attribute}`;
}
