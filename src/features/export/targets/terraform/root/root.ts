import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import { homeOf, type Plan, type RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { TerraformRole } from '../../../../../model/terraform-settings.js';
import type { Folder } from '../state/folder.js';
import { isRegional } from '../state/relocation.js';
import { GAP, merged, resourceBlock, type Fields } from '../syntax/blocks.js';
import { call, comment, nested, object, ref, type Body, type Expression, type Given, type Item } from '../syntax/hcl.js';
import { Names, withAttribute } from './names.js';

/** The files for the resources that no module has, in their order. */
export const RESOURCE_FILES = ['network.tf', 'security.tf', 'edge.tf', 'compute.tf', 'data.tf', 'storage.tf', 'observability.tf'] as const;

export type FileName = (typeof RESOURCE_FILES)[number];

/** The place of a block of the root. `origin` is the component that it belongs to. */
export interface Place {
  readonly file: FileName;
  readonly region: RegionPlan;
  readonly origin: Origin | null;
}

/** A resource or data source of the root. Its label has the key of its component, also after a rename. */
export interface Declared {
  readonly blockType: 'resource' | 'data' | 'ephemeral';
  readonly type: string;
  readonly label: string;
  readonly component: string | null;
}

/** A call after its role has filled it. */
export interface ModuleCall {
  /** Stays the same when the component is renamed. */
  readonly id: string;
  readonly label: string;
  /** `module.web`, or with a `count` `module.network[0]`. */
  readonly address: string;
  readonly role: TerraformRole;
  readonly region: RegionPlan;
  /** Absent for a call that a region has one of. */
  readonly origin?: Origin | undefined;
  readonly count: Expression | undefined;
  /** The current one of several resources that differ only in their `lifecycle`, such as `aws_ecs_service.fixed[0]`. */
  readonly variant: string | undefined;
  print(): Item;
}

/** A store with `prevent_destroy`, or a key. It stays in the account when it leaves the design. */
export interface Guarded {
  readonly address: string;
  /** For a resource of a module: its call, and its address there with the key of its instance. */
  readonly instance?: readonly [ModuleCall, string];
}

export interface Output {
  readonly name: string;
  readonly description: string;
  readonly value: Given;
  readonly after: readonly Expression[];
}

/** The changes of the design since earlier exports. */
export interface Changes {
  /** The keys of the components that have changed their region. */
  readonly relocated: ReadonlySet<string>;
  /** The addresses of the resources of renamed components, by their addresses with the key. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** The root module while the roles fill it: calls, outputs, and the few resources outside modules. A local is printed only if it was asked for. */
export class Root extends Names {
  readonly calls: ModuleCall[] = [];
  readonly declared: Declared[] = [];
  readonly guarded: Guarded[] = [];
  readonly outputs: Output[] = [];
  /** The names of the optional outputs that are not exposed. */
  readonly hiddenOutputs: string[] = [];
  readonly files = new Map<FileName, Item[]>();
  /** The inputs for the security group of each component that has one. */
  readonly groups = new Map<string, Fields>();
  /** The addresses of the calls and resources of each component, for the README. */
  readonly addresses = new Map<string, Set<string>>();
  /** The keys of the components whose entry of `local.tags` is used. */
  readonly tagged = new Set<string>();
  usesAccount = false;
  usesZones = false;
  /** The region of the default provider. */
  readonly home: RegionPlan | undefined;
  private readonly known = new Set<string>();

  constructor(
    plan: Plan,
    readonly folder: Folder,
    private readonly changes: Changes,
  ) {
    super(plan);
    this.home = homeOf(plan);
  }

  /** The provider of a region; undefined for the default provider. */
  provider(region: RegionPlan): Expression | undefined {
    return region.key === this.home?.key ? undefined : ref(`aws.${region.key}`);
  }

  /** An optional variable. Undefined unless it is exposed, so that the default of the module applies. */
  option(name: string): Expression | undefined {
    return this.folder.exposes(name) ? ref(`var.${name}`) : undefined;
  }

  /** The ID of the AWS account. */
  account(): Expression {
    this.usesAccount = true;
    return ref('data.aws_caller_identity.current.account_id');
  }

  /** The zones of a region with their subnet numbers. */
  zones(region: RegionPlan): Expression {
    this.usesZones = true;
    return ref(this.plan.regions.length === 1 ? 'local.zones' : `local.zones.${region.key}`);
  }

  tags({ key }: Origin, name?: Expression): Expression {
    this.tagged.add(key);
    const tags = ref(`local.tags.${key}`);
    return name === undefined ? tags : call('merge', tags, object([['Name', name]]));
  }

  /** The tags of a resource that a region has one of: those of the region, if the design has one. */
  regionTags(region: RegionPlan, name: Expression): Expression {
    return region.origin ? this.tags(region.origin, name) : withProjectTags(this.plan, object([['Name', name]]));
  }

  output(name: string, description: string, value: Given, after: readonly Expression[] = []): void {
    this.outputs.push({ name, description, value, after });
  }

  /** An output that exists only if it is exposed. */
  optionalOutput(name: string, description: string, value: Given): void {
    if (this.folder.exposes(name)) this.output(name, description, value);
    else this.hiddenOutputs.push(name);
  }

  /** Lists an address under a component in the README. */
  list(origin: Origin | null, address: string): void {
    if (origin) this.addresses.set(origin.key, (this.addresses.get(origin.key) ?? new Set<string>()).add(address));
  }

  /** A resource of the root, or one of its attributes. `address` has the key of its component. */
  ref(address: string, attribute?: string): Expression {
    return ref(withAttribute(this.current(address), attribute));
  }

  /** The address of a resource of the root after a rename of its component. */
  current(address: string): string {
    return this.changes.renamed.get(address) ?? address;
  }

  resource(place: Place, type: string, label: string, body: Body): void {
    const { region, origin } = place;
    const address = this.current(`${type}.${label}`);
    const isRelocated = [origin?.key ?? '', region.key].some((key) => this.changes.relocated.has(key));
    const needsRegion = isRelocated && isRegional(type) && !hasArgument(body, 'region');
    this.declare(place, 'resource', type, label, [
      ...body,
      type === 'aws_iam_role' && ['permissions_boundary', ref('var.permissions_boundary')],
      needsRegion && ['region', region.code],
    ]);
    this.list(origin, address);
    if (type === 'aws_kms_key') this.guarded.push({ address });
  }

  declare({ file, region, origin }: Place, blockType: Declared['blockType'], type: string, label: string, body: Body): void {
    const declared = { blockType, type, label, component: origin?.key ?? null };
    const address = addressOf(declared);
    if (this.known.has(address)) throw new Error(`${address} is declared twice`);
    this.known.add(address);
    this.declared.push(declared);
    const provider = isRegional(type) ? this.provider(region) : undefined;
    this.add(file, resourceBlock(blockType, [type, this.current(address).split('.').at(-1) ?? label], provider, body), GAP);
  }

  has(address: string): boolean {
    return this.known.has(address);
  }

  local(file: FileName, name: string, value: Given): Expression {
    this.add(file, nested('locals', [[name, value]]), GAP);
    return ref(`local.${name}`);
  }

  /** A comment on the next block. */
  remark(file: FileName, text: string): void {
    this.add(file, comment(text));
  }

  /** A comment that names the component of the next blocks. */
  heading(file: FileName, origin: Origin, what: string): void {
    this.remark(file, `${what}: ${describeOrigin(origin)}`);
  }

  add(file: FileName, ...added: readonly Item[]): void {
    const items = this.files.get(file) ?? [];
    items.push(...added);
    this.files.set(file, items);
  }
}

function hasArgument(body: Body, name: string): boolean {
  return body.some((item) => Array.isArray(item) && item[0] === name && item[1] !== undefined);
}

export function addressOf({ blockType, type, label }: Pick<Declared, 'blockType' | 'type' | 'label'>): string {
  return `${blockType === 'resource' ? '' : `${blockType}.`}${type}.${label}`;
}

/** The module of a system has no provider that adds the tags of the project. */
export function withProjectTags({ system }: Plan, tags: Expression): Expression {
  return system === undefined ? tags : merged(ref('local.default_tags'), tags);
}

/** The component of a resource with its source: `web (web_server), shop.arch`. */
export function describeOrigin(origin: Origin): string {
  return `${origin.component} (${origin.kind}), ${origin.file}`;
}
