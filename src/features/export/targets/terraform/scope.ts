import { ENVIRONMENT_LENGTH, kebab, PROJECT_LENGTH, shorten } from '../../../../catalogue/plan-parts/names.js';
import { homeOf, type Origin, type Plan, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import {
  block,
  comment,
  nested,
  object,
  ref,
  template,
  type Block,
  type Body,
  type Expression,
  type Given,
  type Item,
} from './syntax/hcl.js';
import { isRegional } from './relocation.js';
import { hasAccountInputs } from '../../../../catalogue/aws-plan/network-needs.js';

/** Length limit of the prefix of a bucket name, without the dash at its end. S3 allows 63 characters, and the provider adds 26. */
export const PREFIX_LENGTH = 36;

/** The files of the module, by concern. */
export type FileName =
  | 'network.tf'
  | 'security.tf'
  | 'edge.tf'
  | 'compute.tf'
  | 'data.tf'
  | 'storage.tf'
  | 'messaging.tf'
  | 'search.tf'
  | 'analytics.tf'
  | 'recovery.tf'
  | 'observability.tf';

/** Protects a store for which AWS has no deletion protection. */
export const PREVENT_DESTROY = nested('lifecycle', [['prevent_destroy', true]]);
/** The same for a RabbitMQ broker, which a change of its `user` would replace. */
export const PREVENT_DESTROY_KEEP_USERS = nested('lifecycle', [
  ['prevent_destroy', true],
  ['ignore_changes', [ref('user')]],
]);

/** The same for a store with arguments that AWS changes. */
export function preventDestroyIgnoring(...names: readonly string[]): ReturnType<typeof nested> {
  return nested('lifecycle', [
    ['prevent_destroy', true],
    ['ignore_changes', names.map((name) => ref(name))],
  ]);
}

/** A declared resource, with the key of its component. */
export interface Declared {
  readonly blockType: string;
  readonly type: string;
  readonly label: string;
  readonly component: string | null;
  /** True if it has `prevent_destroy`. */
  readonly isProtected: boolean;
  readonly hasCount: boolean;
}

/**
 * Minimum length of the component in a resource name. The name of a search domain has 28 characters, most of which the project and the environment
 * use.
 */
const SHORTEST = 6;

/** State that the printers of a plan share: names, and the contents of the files. */
export class Scope {
  private readonly files = new Map<FileName, Item[]>();
  private readonly outputs: Item[] = [];
  private readonly known = new Set<string>();
  private readonly written: Declared[] = [];
  private current: string | null = null;
  private shortened = false;
  /** The length that the names so far leave for the prefix with the environment. */
  prefixRoom = PROJECT_LENGTH.full + 1 + ENVIRONMENT_LENGTH;
  /** The region of the default provider. */
  readonly home: string;
  private readonly managedKeys: ReadonlySet<string>;

  /** `relocated` has the keys of the components that have changed their region. */
  constructor(
    readonly plan: Plan,
    private readonly relocated: ReadonlySet<string>,
  ) {
    this.home = homeOf(plan)?.key ?? '';
    this.managedKeys = new Set(plan.regions.flatMap(({ managed }) => managed.map(({ origin }) => origin.key)));
  }

  /**
   * The Terraform label of a resource that a region has one of. In the home region it is `main` or the purpose. In other regions it starts with the
   * key of the region.
   */
  label(region: RegionPlan, what = 'main'): string {
    if (region.key === this.plan.home) return what;
    return what === 'main' ? region.key : this.partLabel(region.key, what);
  }

  /** The label of a part of a component. It gets a second underscore if it is the key of a managed service, which can have the same resource type. */
  partLabel(key: string, part: string): string {
    const label = `${key}_${part}`;
    return this.managedKeys.has(label) ? `${key}__${part}` : label;
  }

  /** The provider of a region; undefined for the default provider. */
  provider(region: RegionPlan): Expression | undefined {
    return region.key === this.home ? undefined : ref(`aws.${region.key}`);
  }

  /** A resource name such as `"${local.name}-web"`. With a low length limit, it uses the short prefix and is truncated. */
  named(suffix: string, length = 255): Expression {
    const { project, short } = this.plan;
    const name = kebab(suffix);
    const roomBeside = (before: string): number => length - before.length - ENVIRONMENT_LENGTH - 2;
    const isShort = project !== short && name.length > roomBeside(project);
    const end = `-${shorten(name, Math.max(SHORTEST, roomBeside(isShort ? short : project)))}`;
    this.shortened ||= isShort;
    this.prefixRoom = Math.min(this.prefixRoom, length - end.length);
    return template(ref(isShort ? 'local.short_name' : 'local.name'), end);
  }

  /** The name of a resource that a region has one of: the project, and in other regions than the home region also the region. */
  namedMain(region: RegionPlan): Expression {
    return region.key === this.plan.home ? ref('local.name') : this.named(this.label(region));
  }

  tags(origin: Origin, name?: Expression): Expression {
    const tags = ref(`local.tags.${origin.key}`);
    return name === undefined ? tags : { is: 'call', name: 'merge', arguments: [tags, object([['Name', name]])] };
  }

  /** The tags of a network: those of its region, if the design has one. */
  regionTags(region: RegionPlan, name: Expression): Expression {
    return region.origin ? this.tags(region.origin, name) : withProjectTags(this.plan, object([['Name', name]]));
  }

  /** Starts the resources of a component, with a comment that names it. */
  heading(file: FileName, origin: Origin, what: string): void {
    this.about(origin);
    this.add(file, comment(`${what}: ${describeOrigin(origin)}`), false);
  }

  /** Assigns the next resources to a component; null assigns them to none. */
  about(origin: Origin | null): void {
    this.current = origin?.key ?? null;
  }

  /** All declared resources, in order. */
  get declared(): readonly Declared[] {
    return this.written;
  }

  remark(file: FileName, text: string): void {
    this.add(file, comment(text), false);
  }

  resource(file: FileName, type: string, label: string, given: Body, region?: RegionPlan): void {
    const hasBoundary = type === 'aws_iam_role' && hasAccountInputs(this.plan);
    const body: Body = hasBoundary ? [...given, ['permissions_boundary', ref('var.permissions_boundary')]] : given;
    const isRelocated = [this.current, region?.key].some((key) => this.relocated.has(key ?? ''));
    const needsRegion =
      isRelocated && isRegional(type) && !body.some((item) => Array.isArray(item) && item[0] === 'region' && item[1] !== undefined);
    this.declare(file, 'resource', type, label, needsRegion ? [...body, ['region', region?.code]] : body, region);
  }

  data(file: FileName, type: string, label: string, body: Body, region?: RegionPlan): void {
    this.declare(file, 'data', type, label, body, region);
  }

  ephemeral(file: FileName, type: string, label: string, body: Body, region?: RegionPlan): void {
    this.declare(file, 'ephemeral', type, label, body, region);
  }

  /** Moves an instance of a resource to another key. */
  moved(file: FileName, from: string, to: string): void {
    this.add(file, {
      is: 'block',
      block: block(
        'moved',
        [],
        [
          ['from', ref(from)],
          ['to', ref(to)],
        ],
      ),
    });
  }

  locals(file: FileName, body: Body): void {
    this.add(file, { is: 'block', block: block('locals', [], body) });
  }

  output(name: string, description: string, value: Given, after: readonly Expression[] = []): void {
    if (this.outputs.length > 0) this.outputs.push({ is: 'gap' });
    this.outputs.push({
      is: 'block',
      block: block(
        'output',
        [name],
        [['description', description], ['value', value], ...(after.length > 0 ? [null, ['depends_on', after] as const] : [])],
      ),
    });
  }

  /** True if any resource name uses the short prefix. */
  get hasShortNames(): boolean {
    return this.shortened;
  }

  /** True if a shared block was already printed. Marks it as printed. */
  isPrinted(block: string): boolean {
    const isPrinted = this.known.has(block);
    this.known.add(block);
    return isPrinted;
  }

  /** True if a resource or data source is declared. */
  has(type: string, label: string): boolean {
    return this.known.has(`resource.${type}.${label}`) || this.known.has(`data.${type}.${label}`);
  }

  finished(): { files: ReadonlyMap<FileName, readonly Item[]>; outputs: readonly Item[] } {
    return { files: this.files, outputs: this.outputs };
  }

  private declare(file: FileName, blockType: string, type: string, label: string, body: Body, region?: RegionPlan): void {
    const address = `${blockType}.${type}.${label}`;
    if (this.known.has(address)) throw new Error(`${address} is declared twice`);
    this.known.add(address);
    const hasCount = body.some((item) => Array.isArray(item) && item[0] === 'count');
    this.written.push({
      blockType,
      type,
      label,
      component: this.current,
      isProtected: body.includes(PREVENT_DESTROY) || body.includes(PREVENT_DESTROY_KEEP_USERS),
      hasCount,
    });
    const provider = region && this.provider(region);
    const written: Block = block(blockType, [type, label], provider ? withProvider(provider, body) : body);
    this.add(file, { is: 'block', block: { ...written, items: inOrder(written.items) } });
  }

  private add(file: FileName, item: Item, gapAfter = true): void {
    const items = this.files.get(file) ?? [];
    this.files.set(file, items);
    const before = items.slice(-1);
    if (before.some(({ is }) => is !== 'gap' && is !== 'comment')) items.push({ is: 'gap' });
    items.push(item);
    if (gapAfter) items.push({ is: 'gap' });
  }
}

/** The module of a system has no provider that adds the tags of the project. */
export function withProjectTags({ system }: Plan, tags: Expression): Expression {
  return system === undefined ? tags : { is: 'call', name: 'merge', arguments: [ref('local.default_tags'), tags] };
}

/** Adds the provider in the usual order: `for_each` or `count`, the provider, then the arguments. */
function withProvider(provider: Expression, body: Body): Body {
  const [first, ...rest] = body;
  if (Array.isArray(first) && (first[0] === 'for_each' || first[0] === 'count')) return [first, ['provider', provider], ...rest];
  return [['provider', provider], null, ...body];
}

/** Sorts the items of a resource into the usual order: arguments, blocks, tags, then `depends_on` and `lifecycle`. */
function inOrder(items: readonly Item[]): Item[] {
  const named = (name: string): Item[] => items.filter((item) => item.is === 'attribute' && item.name === name);
  const lifecycle = items.filter((item) => item.is === 'block' && item.block.type === 'lifecycle');
  const depends = items.findIndex((item) => item.is === 'attribute' && item.name === 'depends_on');
  const reason = depends > 0 ? items.slice(depends - 1, depends).filter(({ is }) => is === 'comment') : [];
  const last = new Set([...named('tags'), ...named('depends_on'), ...lifecycle, ...reason]);
  const rest = items.filter((item) => !last.has(item));
  const blocks = rest.filter(({ is }) => is === 'block');
  const first = rest.filter(({ is }) => is !== 'block');
  const gap: Item = { is: 'gap' };
  return [...first, ...blocks, gap, ...named('tags'), gap, ...reason, ...named('depends_on'), gap, ...lifecycle];
}

/** The component of a resource with its source: `web (web_server), shop.arch`. */
export function describeOrigin(origin: Origin): string {
  return `${origin.component} (${origin.kind}), ${origin.file}`;
}
