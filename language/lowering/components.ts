import { standbyId, type Component as Lowered, type Relation, type Value } from '../../src/model/index.js';
import {
  isComponent,
  type Component,
  type Expectation,
  type Hop,
  type KindDeclaration,
  type Path,
  type PropertyDeclaration,
} from '../generated/ast.js';
import { entryFlows, firstStart, isComposite } from '../references/composites.js';
import type { KindTable } from '../references/kinds.js';
import { QUEUE_KIND, SOURCE_KIND } from '../references/well-known-kinds.js';
import { symbolTableOf } from '../references/symbol-table.js';
import type { Shape } from '../types/shape.js';
import { lowerCondition } from './expectations.js';
import { idPrefix, type Owner, type ComponentInstance } from './component-instance.js';
import { isInner } from './composite-properties.js';
import type { ComponentIds, LoweringContext } from './lowering-context.js';
import { Overrides } from './overrides.js';
import { standbyRegionIn } from '../references/standbys.js';
import { ComponentExpansion } from './component-expansion.js';
import { CompositeValues } from './composite-values.js';
import { ComponentLowering } from './component-lowering.js';

/** All components of an architecture. Resolves paths to their ids, and keeps their lowered forms. */
export class Components implements ComponentIds {
  readonly ofUnknownKind: readonly Component[];
  readonly instances: readonly ComponentInstance[];
  readonly overrides: Overrides;
  /** The arrows that are answers of stores, by the prefix of the composite in whose kind they are written. */
  readonly answers = new Map<string, Map<Hop, Relation>>();
  /** False when a declared component is left out. */
  readonly isComplete: boolean;
  private readonly byId: ReadonlyMap<string, ComponentInstance>;
  private readonly compositeValues: CompositeValues;
  private readonly lowering: ComponentLowering;
  private readonly originals = new Map<string, string>();
  private readonly lowered = new Map<string, Lowered>();
  private readonly byKinds = new Map<string, readonly string[]>();
  private fixedCalls: boolean | null = null;
  private idList: string[] | null = null;
  /** The number of results that depended on all components together. Such a result cannot be cached with its statement. */
  globalReads = 0;
  /** The zones in which components are placed. They are checked when the regions are lowered. */
  readonly zones: Path[] = [];
  /** The paths that name derived components. They are checked when the standbys are derived. */
  readonly standbyPaths = new Map<Path, { readonly region: string; readonly original: string }>();

  constructor(private readonly context: LoweringContext) {
    const { instances, ofUnknownKind, byId, isComplete } = new ComponentExpansion(context);
    this.instances = instances;
    this.ofUnknownKind = ofUnknownKind;
    this.byId = byId;
    this.isComplete = isComplete;
    this.compositeValues = new CompositeValues(context, this);
    this.lowering = new ComponentLowering(context, this);
    this.overrides = new Overrides(context, this);
  }

  get all(): readonly string[] {
    this.globalReads++;
    return (this.idList ??= this.instances.flatMap(({ id, isSystem, isBox }) => (isSystem || isBox ? [] : id)));
  }

  /** The components and the boxes that a view selects with `*`, or with some kinds. */
  drawn(kinds?: readonly KindDeclaration[]): readonly string[] {
    const boxes = this.instances.filter(({ isBox, kind }) => isBox && (kinds?.some((each) => kind.lineage.includes(each)) ?? true));
    // A system without contents has no member that would bring it into the view.
    const empty = kinds ? [] : this.instances.filter(({ isSystem, node }) => isSystem && !node.members.some(isComponent));
    return [...(kinds ? this.ofKinds(kinds) : this.all), ...[...boxes, ...empty].map(({ id }) => id)];
  }

  /** A derived component has the instance of its original. */
  get(id: string | undefined): ComponentInstance | undefined {
    return id === undefined ? undefined : this.byId.get(this.originals.get(id) ?? id);
  }

  of(path: Path, owner: Owner): string | undefined {
    const target = path.target?.ref;
    if (target?.$type === 'PropertyDeclaration') return path.receiver ? undefined : this.componentValue(target, owner);
    if (!isComponent(target) || target.name === undefined) return undefined;
    if (!isInner(target)) return this.idIn(standbyRegionIn(path), target.name, path);
    // Finds the composite among the receivers. The others are places inside the composite.
    for (let receiver = path.receiver; receiver; receiver = receiver.receiver) {
      const composite = this.get(this.of(receiver, owner));
      if (composite?.kind.components.get(target.name) === target)
        return this.idIn(this.standbyPaths.get(receiver)?.region, `${composite.id}.${target.name}`, path);
    }
    return idPrefix(owner) + target.name;
  }

  /** The id of a component, or of its copy in a standby region. */
  private idIn(region: string | undefined, original: string, path: Path): string {
    if (region === undefined) return original;
    this.globalReads++;
    this.standbyPaths.set(path, { region, original });
    this.originals.set(standbyId(region, original), original);
    return standbyId(region, original);
  }

  /** A component with the overrides of its copy in a standby region. Null when neither it nor a composite around it has any. */
  inStandby(id: string, region: string): Lowered | null {
    const isChanged = (each: Owner): boolean =>
      each !== null && (this.overrides.changes('component', standbyId(region, each.id)) || isChanged(each.parent));
    const moved = (each: ComponentInstance): ComponentInstance => ({ ...each, standby: region, parent: each.parent && moved(each.parent) });
    const instance = this.byId.get(id);
    return instance && isChanged(instance) ? this.lowering.lower(moved(instance)) : null;
  }

  addDerived(copies: Iterable<Lowered>): void {
    for (const copy of copies) this.lowered.set(copy.id, copy);
  }

  /** The mode of a call. A queue does not wait for its consumers, whichever arrow is written. */
  modeOf({ arrow }: Hop, caller: string): 'sync' | 'async' {
    return arrow === '~>' || this.get(caller)?.kind.standardKinds.includes(QUEUE_KIND) ? 'async' : 'sync';
  }

  /** The inner component at which calls enter a composite, when there is only one. Any other component is its own entry. */
  entryComponent(id: string | undefined): string | undefined {
    let current = id;
    for (let placed = this.get(current); placed && isComposite(placed.kind); placed = this.get(current)) {
      const flows = entryFlows(placed.kind);
      const starts = flows.length > 0 ? flows.map(({ steps }) => firstStart(steps)) : [placed.kind.connections[0]?.from];
      const components = new Set(starts.map((start) => start && this.of(start, placed)));
      const [component] = components;
      if (components.size !== 1 || !component?.startsWith(`${placed.id}.`)) break;
      current = component;
    }
    return current;
  }

  /** The component that is the value of a composite's property. */
  private componentValue(property: PropertyDeclaration, owner: Owner): string | undefined {
    if (!property.type) return undefined;
    const shape = this.context.types.of(property.type);
    // The name of a kind is an error here, although it is a word of the property.
    const value = this.propertyValue(property, shape.standardNames.size > 0 ? { ...shape, standardNames: new Map() } : shape, owner);
    return typeof value === 'string' && this.byId.has(value) ? value : undefined;
  }

  /** True if the connections form the flow `default`: the design declares no flow, and a connection starts at a source of requests. */
  get formsDefaultFlow(): boolean {
    const { symbols, documents } = this.context;
    const starts = (connections: KindTable['connections'], owner: Owner): boolean =>
      connections.some(({ from }) => this.get(from && this.of(from, owner))?.kind.standardKinds.includes(SOURCE_KIND) === true);
    return (
      symbols.hasDefaultFlow &&
      (documents.some((each) => starts(symbolTableOf(each.parseResult.value).connections, null)) ||
        this.instances.some((instance) => starts(instance.kind.connections, instance)))
    );
  }

  condition(test: Expectation, owner: Owner): Value | undefined {
    this.globalReads++;
    return lowerCondition(test, this.context, this, owner);
  }

  propertyValue(property: PropertyDeclaration, shape: Shape, owner: Owner): Value | undefined {
    this.globalReads++;
    return this.compositeValues.of(property, shape, owner);
  }

  ofKinds(kinds: readonly KindDeclaration[]): readonly string[] {
    this.globalReads++;
    const key = kinds.map(({ name }) => name).join(' ');
    let known = this.byKinds.get(key);
    if (!known) {
      known = this.instances.filter(({ kind, isBox }) => !isBox && kinds.some((each) => kind.lineage.includes(each))).map(({ id }) => id);
      this.byKinds.set(key, known);
    }
    return known;
  }

  lower(): Lowered[] {
    const lowered = this.instances.map((instance) => this.lowering.cached(instance));
    for (const component of lowered) this.lowered.set(component.id, component);
    return lowered;
  }

  /** Evaluates the properties of a component that is not in the architecture, to report errors in them. */
  checkProperties(node: Component): void {
    this.lowering.checkProperties(node);
  }

  /** The values of a kind's properties when a component does not set them. */
  defaultsOf(kind: KindTable): Readonly<Record<string, Value>> {
    return this.lowering.defaultsOf(kind);
  }

  /** The value of a component's property. Available when the components are lowered. */
  valueOf(id: string, name: string): Value | undefined {
    return this.lowered.get(id)?.properties[name];
  }

  /** The component that contains another one. Available when the components are lowered. */
  placeOf({ container }: Lowered): Lowered | undefined {
    return container === null ? undefined : this.lowered.get(container);
  }

  /** True if the properties of flows and calls are those of the standard library. */
  get callsAreFixed(): boolean {
    const { symbols, kinds, statementCache } = this.context;
    return (this.fixedCalls ??= ['flow', 'call'].every((name) => {
      const kind = symbols.kind(name);
      return kind !== undefined && statementCache.isFixed(kinds.of(kind));
    }));
  }

  /** True if a component is the one that its name refers to. */
  isCurrent(component: Component): boolean {
    return this.byId.get(component.name ?? '')?.node === component;
  }
}
