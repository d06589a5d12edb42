import { describedAs, type Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import type { TerraformRole } from '../../../../../model/terraform-settings.js';
import { inputsOf, withoutDefaults } from '../library.js';
import { mapOf, record, textOf, topBlock, type Fields } from '../syntax/blocks.js';
import { ref, template, type Expression, type Given, type Item } from '../syntax/hcl.js';
import type { ModuleCall, Root } from './root.js';

interface NameOptions {
  /** The text after the name, such as `.fifo`. */
  readonly end?: string;
  /** The suffix that the module uses, if it is another one. */
  readonly usual?: string;
}

/** The call of a module for a component, or without one for a region. It has the inputs that all modules share, and a role passes the others. */
export class Call implements ModuleCall {
  readonly label: string;
  readonly id: string;
  count: Expression | undefined;
  variant: string | undefined;
  private readonly inputs: Fields = {};
  private readonly names: [string, Expression][] = [];

  constructor(
    readonly root: Root,
    readonly role: TerraformRole,
    readonly region: RegionPlan,
    readonly origin?: Origin,
    /** Tells a further call of a component from its first. */
    suffix = '',
  ) {
    this.label = origin ? root.callLabel(origin.key) + suffix : root.regionalLabel(region, role);
    this.id = origin ? origin.key + suffix : `${region.key}-${role}`;
    root.calls.push(this);
    if (role !== 'existing_network') root.list(origin ?? region.origin, `module.${this.label}`);
  }

  get address(): string {
    return `module.${this.label}${this.count ? '[0]' : ''}`;
  }

  /** Sets inputs. One that is undefined, or that has the default of the module, is not printed. */
  pass(inputs: Fields): void {
    Object.assign(this.inputs, inputs);
  }

  /** Passes the name of a resource with a length limit, if the usual name of the module is too long. */
  name(purpose: string, suffix: string, length: number, { end = '', usual = suffix }: NameOptions = {}): void {
    const name = template(this.root.named(suffix, length), end);
    if (textOf(name) !== textOf(template(ref('local.name'), `-${kebab(usual)}${end}`))) this.names.push([purpose, name]);
  }

  /** Passes the name of the IAM role `KEY_USE`. */
  nameRole(use: string, purpose = 'role'): void {
    this.name(purpose, `${this.id}_${use}`, ROLE_LENGTH);
  }

  /** Retains a store with `prevent_destroy`, or a key, when it leaves the design. `instance` is its address in the module. */
  guard(instance: string): void {
    this.root.guarded.push({ address: `${this.address}.${addressIn(instance)}`, instance: [this, instance] });
  }

  /** The input for some zones; undefined for all zones of the network. */
  zones(zones: readonly string[]): Given | undefined {
    return zones.length === this.region.network.zones.length ? undefined : zones;
  }

  /** Inputs of one line come first, and each longer one has its own paragraph. */
  print(): Item {
    const { source, version } = this.root.folder.modules[this.role] ?? { source: `./modules/${this.role}` };
    const provider = this.root.provider(this.region);
    const declared = inputsOf(this.role);
    const shared = Object.entries(this.sharedInputs()).filter(([name]) => declared.has(name));
    const group = Object.entries(this.root.groups.get(this.id) ?? {}).filter(([name]) => declared.has(name));
    const inputs = withoutDefaults(this.role, [...shared, ...Object.entries(this.inputs), ...group]);
    const long = inputs.filter(([, value]) => textOf(value).includes('\n'));
    return topBlock(
      'module',
      [this.label],
      [
        ['source', source],
        ['version', version],
        ['count', this.count],
        ['providers', provider && record({ aws: provider })],
        null,
        ...inputs.filter((input) => !long.includes(input)),
        ...long.flatMap((input) => [null, input]),
      ],
    );
  }

  private sharedInputs(): Fields {
    const { root, region, origin } = this;
    return {
      name: origin?.key,
      title: origin && describedAs(origin) !== origin.key ? describedAs(origin) : undefined,
      context: root.regional(region, 'shared', 'context'),
      network: !origin || root.groups.has(origin.key) ? root.network(region) : undefined,
      tags: this.tags(),
      names: mapOf(this.names),
    };
  }

  /** A module adds the tag `Component` itself. */
  private tags(): Expression | undefined {
    const { root } = this;
    const origin = this.origin ?? this.region.origin;
    if (root.plan.system !== undefined) return origin ? root.tags(origin) : ref('local.default_tags');
    if (!this.origin) return origin ? root.tags(origin) : undefined;
    return mapOf(this.origin.tags.flatMap(({ key, value }) => (key === 'Component' && value === origin?.key ? [] : [[key, value]])));
  }
}

export const ROLE_LENGTH = 64;

/** The address of a resource or a call at the start of a longer one. */
export function addressIn(path: string): string {
  return /^\w+\.[\w-]+/.exec(path)?.[0] ?? '';
}
