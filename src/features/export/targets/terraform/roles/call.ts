import { describedAs, type Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import type { ModuleSource, TerraformRole } from '../../../../../model/terraform-settings.js';
import { access, block, ref, template, type Block, type Expression, type Given } from '../syntax/hcl.js';
import type { Scope } from '../scope.js';
import { inputsOf } from './library.js';
import { addressIn, addressOfItem, argumentsOf, at, entriesOf, mapOf, record, textOf, type Fields, type RootFiles } from './printed.js';

/** The outputs of a module, by the attribute of a printed block that each replaces. `*` is the whole block, with any path after it. */
type Outputs = Readonly<Record<string, string>>;

/** A printed block that a module replaces. */
interface Taken {
  readonly by: Call;
  /** Its address in the module. Empty for a block without state. */
  readonly inner: string;
  readonly outputs: Outputs;
  /** The ends of its addresses in the root and in the module, such as the keys of its instances. */
  readonly instances: readonly (readonly [string, string])[];
}

/** The printed blocks of an export, and the calls that replace them. */
export class Calls {
  readonly all: Call[] = [];
  readonly taken = new Map<string, Taken>();
  readonly blocks = new Map<string, Block>();
  readonly locals = new Map<string, Expression>();
  /** The port of the output `endpoint` of each component. */
  readonly ports = new Map<string, number>();
  private readonly labels: ReadonlyMap<string, string | undefined>;

  constructor(
    readonly scope: Scope,
    printed: RootFiles,
    /** True for a role with a module of the user, which may lack the inputs of later versions. */
    readonly isReplaced: (role: TerraformRole) => boolean,
  ) {
    this.labels = new Map(scope.plan.kept.components.map(({ key, labels }) => [key, labels.at(-1)]));
    for (const item of [...printed.values()].flat()) {
      if (item.is !== 'block') continue;
      if (item.block.type !== 'locals') this.blocks.set(addressOfItem(item), item.block);
      else for (const [name, value] of entriesOf(argumentsOf(item.block))) this.locals.set(name, value);
    }
  }

  /** The label of the call of a component: its current name, unless another call has that. No key has a dash. */
  labelOf(key: string): string {
    const name = this.labels.get(key) ?? key;
    const label = this.labels.has(name) ? key : name;
    return REGIONAL.includes(label) ? `${label}-component` : label;
  }

  regionalLabel(region: RegionPlan, role: TerraformRole): string {
    return region.key === this.scope.plan.home ? role : `${role}-in-${region.key}`;
  }

  /** True if a variable decides between a new VPC and an existing one. */
  hasBothNetworks(region: RegionPlan): boolean {
    return region.vpc === 'optional';
  }

  /** The path of the outputs of the network of a region. */
  networkOf(region: RegionPlan): string {
    if (this.hasBothNetworks(region)) return `local.${this.regionalLabel(region, 'network')}`;
    return `module.${this.regionalLabel(region, region.vpc === 'given' ? 'existing_network' : 'network')}`;
  }

  /** The reference to an output in place of one to a printed block. */
  outputFor(path: string): string {
    const address = addressIn(path);
    const taken = this.taken.get(address);
    if (!taken) return path;
    const rest = path.slice(address.length);
    const whole = taken.outputs['*'];
    const output = taken.outputs[rest.replace(/^(?:\[0\])?\.?/, '')] ?? (whole === undefined ? undefined : whole + rest);
    if (output === undefined) throw new Error(`the module ${taken.by.role} has no output for ${path}`);
    return /^(?:local|module)\./.test(output) ? output : `${taken.by.address}.${output}`;
  }
}

const REGIONAL: readonly string[] = ['shared', 'network', 'existing_network', 'access_logs', 'cluster', 'database_group'];

/** The call of a module for a component, or without one for a region. */
export class Call {
  readonly label: string;
  /** Stays the same when the component is renamed. */
  readonly id: string;
  count: Expression | undefined;
  /** The current one of several resources that differ only in their `lifecycle`. */
  variant: string | undefined;
  private readonly inputs: Fields = {};
  private readonly names: [string, Expression][] = [];

  constructor(
    readonly calls: Calls,
    readonly role: TerraformRole,
    readonly region: RegionPlan,
    readonly origin?: Origin,
    /** Tells a further call of a component from its first. */
    suffix = '',
  ) {
    this.label = origin ? calls.labelOf(origin.key) + suffix : calls.regionalLabel(region, role);
    this.id = origin ? origin.key + suffix : `${region.key}-${role}`;
    calls.all.push(this);
  }

  get address(): string {
    return `module.${this.label}${this.count ? '[0]' : ''}`;
  }

  /** Replaces a printed block, if it exists. `label` is that in the module, with the key of its instance. `module` is one that the module calls. */
  take(
    address: string,
    label: string,
    outputs: Outputs = {},
    { instances, module }: { instances?: Taken['instances'] | undefined; module?: string } = {},
  ): Block | undefined {
    const printed = this.calls.blocks.get(address);
    if (!printed) return undefined;
    const [name = '', key = ''] = label.split(/(?=\[)/);
    const inner = printed.type === 'resource' ? `${module === undefined ? '' : `module.${module}.`}${printed.labels[0] ?? ''}.${name}` : '';
    this.calls.taken.set(address, { by: this, inner, outputs, instances: instances ?? [[at(printed, 'count') ? '[0]' : '', key]] });
    return printed;
  }

  /** Takes the IAM role `KEY_PURPOSE`, which has its purpose as its label in the module. */
  takeRole(purpose: string, instance = '', outputs: Outputs = {}): void {
    const label = `${this.id}_${purpose}`;
    this.name('role', at(this.take(`aws_iam_role.${label}`, purpose + instance, outputs), 'name'), label);
  }

  takeLocal(name: string, output: string): void {
    this.calls.taken.set(`local.${name}`, { by: this, inner: '', outputs: { '*': output }, instances: [] });
  }

  pass(inputs: Fields): void {
    Object.assign(this.inputs, inputs);
  }

  /** Passes a name if it is not the prefix with the usual suffix. */
  name(purpose: string, printed: Expression | undefined, suffix: string): void {
    if (printed && textOf(printed) !== textOf(template(ref('local.name'), `-${kebab(suffix)}`))) this.names.push([purpose, printed]);
  }

  /** A variable of the root. Folders of earlier versions lack some. */
  variable(name: string): Expression | undefined {
    return this.calls.blocks.has(`var.${name}`) ? ref(`var.${name}`) : undefined;
  }

  /** The label of a printed block that the region has one of. */
  own(what?: string): string {
    return this.calls.scope.label(this.region, what);
  }

  /** The outputs of another call of the region. */
  sibling(role: TerraformRole): Expression {
    return ref(`module.${this.calls.regionalLabel(this.region, role)}`);
  }

  /** Undefined for all zones of the network. */
  zones(zones: readonly string[]): Given | undefined {
    return zones.length === this.region.network.zones.length ? undefined : zones;
  }

  /** The block, with the references of the printers and with the inputs that have their default. */
  printed({ source, version }: ModuleSource = { source: `./modules/${this.role}` }): Block {
    const { calls, region, origin } = this;
    const provider = calls.scope.provider(region);
    const common: Fields = {
      name: origin?.key,
      title: origin && describedAs(origin) !== origin.key ? describedAs(origin) : undefined,
      context: access(this.sibling('shared'), 'context'),
      network: !origin || calls.blocks.has(`aws_security_group.${origin.key}`) ? ref(calls.networkOf(region)) : undefined,
      tags: this.tags(),
      names: mapOf(this.names),
    };
    return block(
      'module',
      [this.label],
      [
        ['source', source],
        ['version', version],
        ['count', this.count],
        ['providers', provider && record({ aws: provider })],
        null,
        ...Object.entries(common).filter(([name]) => inputsOf(this.role).has(name)),
        ...Object.entries(this.inputs),
      ],
    );
  }

  /** A module adds the tag `Component` itself. */
  private tags(): Expression | undefined {
    const { scope } = this.calls;
    const origin = this.origin ?? this.region.origin;
    if (scope.plan.system !== undefined) return origin ? scope.tags(origin) : ref('local.default_tags');
    if (!this.origin) return origin ? scope.tags(origin) : undefined;
    return mapOf(this.origin.tags.flatMap(({ key, value }) => (key === 'Component' && value === origin?.key ? [] : [[key, value]])));
  }
}
